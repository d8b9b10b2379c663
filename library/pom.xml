<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>dev.bookpost</groupId><artifactId>bookpost</artifactId><version>0.13.0</version></parent>
  <artifactId>bookpost-library</artifactId>
  <name>Bookpost library</name>
  <packaging>pom</packaging>

  <modules>
    <module>outbox</module>
    <module>spring-boot-starter</module>
    <module>testkit</module>
  </modules>

  <properties>
    <module.name/> <!-- Set by the modules that are published. -->
  </properties>

  <build>
    <resources>
      <resource><directory>src/main/resources</directory></resource>
      <resource>
        <directory>${maven.multiModuleProjectDirectory}</directory>
        <includes><include>LICENSE</include></includes>
        <targetPath>META-INF</targetPath>
      </resource>
    </resources>
    <pluginManagement>
      <plugins>
        <plugin><artifactId>maven-antrun-plugin</artifactId><version>3.2.0</version></plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <compilerArgs combine.children="append"><arg>-Xdoclint:all/protected,-missing</arg></compilerArgs>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <id>default-jar</id>
            <configuration>
              <archive><manifestEntries><Automatic-Module-Name>${module.name}</Automatic-Module-Name></manifestEntries></archive>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- For ./bookpost package library and bundle. The steps read the shaded jar, so they run after the package phase. -->
      <id>publish</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>properties-maven-plugin</artifactId>
            <version>1.5.0</version>
            <executions>
              <execution>
                <id>api</id>
                <phase>validate</phase>
                <goals><goal>read-project-properties</goal></goals>
                <configuration><files><file>${maven.multiModuleProjectDirectory}/config/api.properties</file></files></configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>flatten-maven-plugin</artifactId>
            <version>1.10.2</version>
            <configuration><pomElements><name>keep</name><description>keep</description></pomElements></configuration>
            <executions><execution><phase>package</phase><goals><goal>flatten</goal></goals></execution></executions>
          </plugin>
          <plugin>
            <artifactId>maven-antrun-plugin</artifactId>
            <executions>
              <execution>
                <id>sources</id>
                <phase>pre-integration-test</phase>
                <goals><goal>run</goal></goals>
                <configuration>
                  <target><ant antfile="${maven.multiModuleProjectDirectory}/library/publish/build.xml" target="sources"/></target>
                </configuration>
              </execution>
              <execution>
                <id>repository</id>
                <phase>verify</phase>
                <goals><goal>run</goal></goals>
                <configuration>
                  <target><ant antfile="${maven.multiModuleProjectDirectory}/library/publish/build.xml" target="repository"/></target>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <artifactId>maven-jar-plugin</artifactId>
            <executions>
              <execution>
                <id>sources</id>
                <phase>integration-test</phase>
                <goals><goal>jar</goal></goals>
                <configuration>
                  <classifier>sources</classifier>
                  <classesDirectory>${project.build.directory}/sources</classesDirectory>
                  <skipIfEmpty>true</skipIfEmpty>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <artifactId>maven-javadoc-plugin</artifactId>
            <version>3.12.0</version>
            <configuration>
              <doclint>all,-missing</doclint>
              <quiet>true</quiet>
              <use>false</use> <!-- Those pages would link to types that are left out. -->
              <detectOfflineLinks>false</detectOfflineLinks>
              <additionalJOption>-J-XX:TieredStopAtLevel=1</additionalJOption>
              <sourcepath>${project.build.directory}/sources</sourcepath>
              <sourceFileIncludes>${api.sources},${api.overviews}</sourceFileIncludes>
              <bottom>Licensed under the Apache License, Version 2.0.</bottom>
              <archive><manifest><addDefaultImplementationEntries>true</addDefaultImplementationEntries></manifest></archive>
            </configuration>
            <executions><execution><phase>integration-test</phase><goals><goal>jar</goal></goals></execution></executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- Lets "-pl library/examples/reservations" find the example. The launcher opts out, to avoid downloading its POMs. -->
      <id>reservations</id>
      <activation><property><name>!skipReservations</name></property></activation>
      <modules>
        <module>examples/reservations</module>
      </modules>
    </profile>
    <profile>
      <id>all</id>
      <modules>
        <module>examples/jdbc</module>
        <module>examples/reservations</module>
        <module>examples/spring</module>
        <module>examples/spring-boot3</module>
        <module>examples</module>
      </modules>
    </profile>
  </profiles>
</project>
