<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>dev.bookpost</groupId><artifactId>tests</artifactId><version>0.12.0</version></parent>
  <artifactId>tests-booking</artifactId>
  <name>Bookpost booking tests</name>
  <description>The service, through its API, pages and commands</description>

  <!-- These have the default scope, so that the system tests inherit them. -->
  <dependencies>
    <dependency><groupId>dev.bookpost</groupId><artifactId>bootstrap</artifactId></dependency>
    <dependency><groupId>dev.bookpost</groupId><artifactId>tests-support</artifactId></dependency>
    <dependency>
      <groupId>dev.bookpost</groupId><artifactId>bookpost-outbox-testkit</artifactId><version>${project.version}</version>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>com.icegreen</groupId><artifactId>greenmail</artifactId></dependency>
    <dependency><groupId>com.networknt</groupId><artifactId>json-schema-validator</artifactId></dependency>
    <dependency><groupId>com.standardwebhooks</groupId><artifactId>standardwebhooks</artifactId><version>1.3.0</version></dependency>
  </dependencies>
</project>
