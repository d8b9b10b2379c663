<?xml version="1.0" encoding="UTF-8"?>
<!-- Turns a flattened POM into the published one. The parameters are given only for the bundle. -->
<xsl:stylesheet version="1.0" xmlns:xsl="http://www.w3.org/1999/XSL/Transform" xmlns="http://maven.apache.org/POM/4.0.0"
                xmlns:pom="http://maven.apache.org/POM/4.0.0" exclude-result-prefixes="pom">
  <xsl:output encoding="UTF-8" indent="yes"/>
  <xsl:strip-space elements="*"/>
  <xsl:param name="project"/>
  <xsl:param name="source"/>
  <xsl:param name="developer"/>
  <xsl:param name="email"/>

  <xsl:template match="@*|node()">
    <xsl:copy><xsl:apply-templates select="@*|node()"/></xsl:copy>
  </xsl:template>

  <!-- Gradle reads the .module file only if the POM has this comment. -->
  <xsl:template match="pom:modelVersion">
    <xsl:comment> do_not_remove: published-with-gradle-metadata </xsl:comment>
    <xsl:copy-of select="."/>
  </xsl:template>

  <xsl:template match="pom:licenses">
    <xsl:copy-of select="."/>
    <xsl:if test="$project != ''">
      <url><xsl:value-of select="$project"/></url>
      <developers>
        <developer><name><xsl:value-of select="$developer"/></name><email><xsl:value-of select="$email"/></email></developer>
      </developers>
      <scm>
        <connection>scm:git:<xsl:value-of select="$source"/></connection>
        <developerConnection>scm:git:<xsl:value-of select="$source"/></developerConnection>
        <url><xsl:value-of select="$source"/></url>
      </scm>
    </xsl:if>
  </xsl:template>

  <!-- These are copied into bookpost-outbox, and the modules are not published. -->
  <xsl:template match="pom:dependency[pom:artifactId = 'jte-runtime']"/>
  <xsl:template match="pom:dependency[pom:groupId = 'dev.bookpost' and not(starts-with(pom:artifactId, 'bookpost-outbox'))]"/>
</xsl:stylesheet>
