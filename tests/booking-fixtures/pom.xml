<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>dev.bookpost</groupId><artifactId>tests</artifactId><version>0.13.0</version></parent>
  <artifactId>tests-booking-fixtures</artifactId>
  <name>Bookpost booking fixtures</name>
  <description>Helpers that several modules share to start the service and use it</description>

  <properties>
    <!-- The sources are test code, but contain no tests. They are built as the main jar, as those of tests/support are. -->
    <maven.test.skip>true</maven.test.skip>
    <nullaway.options>-Xep:NullAway:OFF -Xep:RequireExplicitNullMarking:OFF</nullaway.options>
  </properties>

  <dependencies>
    <dependency><groupId>dev.bookpost</groupId><artifactId>bootstrap</artifactId></dependency>
    <dependency><groupId>dev.bookpost</groupId><artifactId>tests-support</artifactId></dependency>
    <dependency><groupId>com.networknt</groupId><artifactId>json-schema-validator</artifactId></dependency>
    <dependency><groupId>com.standardwebhooks</groupId><artifactId>standardwebhooks</artifactId><version>1.3.0</version></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>compile</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>compile</scope></dependency>
  </dependencies>

  <build>
    <sourceDirectory>src/test/java</sourceDirectory>
  </build>
</project>
