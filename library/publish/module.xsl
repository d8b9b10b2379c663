<?xml version="1.0" encoding="UTF-8"?>
<!-- Repeats a POM as Gradle module metadata. Unlike a POM, that states the Java version, so Gradle refuses an older one. -->
<xsl:stylesheet version="1.0" xmlns:xsl="http://www.w3.org/1999/XSL/Transform" xmlns:pom="http://maven.apache.org/POM/4.0.0">
  <xsl:output method="text" encoding="UTF-8"/>
  <xsl:param name="java"/>

  <xsl:template match="/pom:project">{
  "formatVersion": "1.1",
  "component": {<xsl:call-template name="id"/>, "version": "<xsl:value-of select="pom:version"/>"},
  "variants": [<xsl:call-template name="variant"><xsl:with-param name="usage">api</xsl:with-param></xsl:call-template>,
    <xsl:call-template name="variant"><xsl:with-param name="usage">runtime</xsl:with-param></xsl:call-template>]
}
</xsl:template>

  <xsl:template name="variant">
    <xsl:param name="usage"/>
    <xsl:variable name="jar" select="concat(pom:artifactId, '-', pom:version, '.jar')"/>{
    "name": "<xsl:value-of select="$usage"/>Elements",
    "attributes": {
      "org.gradle.category": "library",
      "org.gradle.libraryelements": "jar",
      "org.gradle.usage": "java-<xsl:value-of select="$usage"/>",
      "org.gradle.jvm.version": <xsl:value-of select="$java"/>
    },
    "dependencies": [<xsl:apply-templates select="pom:dependencies/*[not(pom:optional = 'true')]
        [not(pom:scope) or pom:scope = 'compile' or pom:scope = $usage]"/>
    ],
    "files": [{"name": "<xsl:value-of select="$jar"/>", "url": "<xsl:value-of select="$jar"/>"}]
  }</xsl:template>

  <xsl:template match="pom:dependency">
      {<xsl:call-template name="id"/>, "version": {"requires": "<xsl:value-of select="pom:version"/>"},
       "excludes": [<xsl:apply-templates select="pom:exclusions/*"/>]}<xsl:if test="position() != last()">,</xsl:if>
  </xsl:template>

  <xsl:template match="pom:exclusion">{<xsl:call-template name="id"/>}<xsl:if test="position() != last()">, </xsl:if></xsl:template>

  <xsl:template name="id">"group": "<xsl:value-of select="pom:groupId"/>", "module": "<xsl:value-of select="pom:artifactId"/>"</xsl:template>
</xsl:stylesheet>
