<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>dev.bookpost</groupId><artifactId>tests</artifactId><version>0.13.0</version></parent>
  <artifactId>tests-stores</artifactId>
  <name>Bookpost store tests</name>
  <description>The contracts of the outbox's stores and its console, on every database</description>

  <properties>
    <maven.test.additionalClasspath>${test.logging}</maven.test.additionalClasspath>
    <!-- These tests often wait for a timer. In one JVM, they would still be running when the other modules have ended. -->
    <tests.jvms>2</tests.jvms>
  </properties>

  <dependencies>
    <dependency><groupId>dev.bookpost</groupId><artifactId>tests-outbox-fixtures</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
