<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>dev.bookpost</groupId><artifactId>bookpost</artifactId><version>0.13.0</version></parent>
  <artifactId>wiring</artifactId>
  <name>Bookpost wiring</name>

  <properties>
    <!-- The simulation runs long enough to gain from the optimizing compiler. With less inlining, that compiler finishes much sooner. -->
    <test.jit.options>-XX:FreqInlineSize=50 -XX:InlineSmallCode=500 -XX:MaxInlineLevel=6</test.jit.options>
  </properties>

  <dependencies>
    <dependency><groupId>dev.bookpost</groupId><artifactId>application</artifactId></dependency>
    <dependency><groupId>dev.bookpost</groupId><artifactId>adapters-smtp</artifactId></dependency>
    <dependency><groupId>dev.bookpost</groupId><artifactId>adapters-providers</artifactId></dependency>
    <dependency><groupId>dev.bookpost</groupId><artifactId>adapters-kafka</artifactId></dependency>
  </dependencies>
</project>
