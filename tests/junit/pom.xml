<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>dev.bookpost</groupId><artifactId>tests</artifactId><version>0.13.0</version></parent>
  <artifactId>tests-junit</artifactId>
  <name>Bookpost JUnit settings</name>
  <description>What applies to the tests of every module, including domain</description>

  <properties>
    <!-- The code generator of adapters-persistence resolves that module's test dependencies. -->
    <resources.phase>generate-sources</resources.phase>
    <compile.phase>generate-sources</compile.phase>
  </properties>

  <dependencies>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>compile</scope></dependency>
  </dependencies>
</project>
