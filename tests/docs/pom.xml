<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>dev.bookpost</groupId><artifactId>tests</artifactId><version>0.13.0</version></parent>
  <artifactId>tests-docs</artifactId>
  <name>Bookpost docs tests</name>
  <description>The manual's links, code and commands</description>

  <dependencies>
    <!-- It comes first: before it is packaged, the library has classes with the same names as those of adapters-persistence. -->
    <dependency><groupId>dev.bookpost</groupId><artifactId>bootstrap</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.bookpost</groupId><artifactId>tests-booking-fixtures</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.bookpost</groupId><artifactId>tests-outbox-fixtures</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
