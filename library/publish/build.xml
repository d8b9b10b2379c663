<?xml version="1.0" encoding="UTF-8"?>
<!-- The file handling of the "publish" profile. Maven runs it in each module of the library. -->
<project name="publish">
  <dirname property="publish" file="${ant.file.publish}"/>
  <property name="root" location="${publish}/../.."/>
  <property name="name" value="${project.artifactId}-${project.version}"/>
  <property name="build" location="${project.build.directory}"/>
  <condition property="published"><length string="${module.name}" when="greater" length="0"/></condition>

  <!-- Gathers the source of every class in the jar. Those of bookpost-outbox come from several modules. -->
  <target name="sources" if="published">
    <unzip src="${build}/${name}.jar" dest="${build}/packaged">
      <patternset includes="dev/bookpost/**/*.class" excludes="dev/bookpost/shaded/**"/>
    </unzip>
    <copy todir="${build}/sources">
      <fileset dir="${root}" includes="*/src/main/java/**,library/*/src/main/java/**">
        <present targetdir="${build}/packaged"><mapper type="regexp" from="src/main/java/(.*)\.java$" to="\1.class"/></present>
      </fileset>
      <regexpmapper from="src/main/java/(.*)" to="\1"/>
    </copy>
    <copy file="${root}/LICENSE" todir="${build}/sources/META-INF"/>
    <copy file="${root}/LICENSE" todir="${build}/reports/apidocs/META-INF"/>
  </target>

  <target name="repository" if="published">
    <property name="folder" location="${root}/target/repository/dev/bookpost/${project.artifactId}/${project.version}"/>
    <copy todir="${folder}">
      <filelist dir="${build}" files="${name}.jar,${name}-sources.jar,${name}-javadoc.jar"/>
    </copy>
    <copy todir="${folder}">
      <fileset dir="${build}/classes" includes="META-INF/sbom/*"/>
      <mergemapper to="${name}-cyclonedx.json"/>
    </copy>
    <xslt in="${build}/.flattened-pom.xml" out="${folder}/${name}.pom" style="${publish}/pom.xsl">
      <param name="project" if="release.project" expression="${release.project}"/>
      <param name="source" if="release.source" expression="${release.source}"/>
      <param name="developer" if="release.developer" expression="${release.developer}"/>
      <param name="email" if="release.email" expression="${release.email}"/>
    </xslt>
    <xslt in="${folder}/${name}.pom" out="${folder}/${name}.module" style="${publish}/module.xsl">
      <param name="java" expression="${java.release}"/>
    </xslt>
    <checksum algorithm="MD5" fileext=".md5"><fileset dir="${folder}"/></checksum>
    <checksum algorithm="SHA-1" fileext=".sha1"><fileset dir="${folder}" excludes="*.md5"/></checksum>
  </target>
</project>
