<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>dev.bookpost</groupId><artifactId>tests</artifactId><version>0.13.0</version></parent>
  <artifactId>tests-system</artifactId>
  <name>Bookpost system tests</name>
  <description>The architecture, browsers, chaos, and what must be the same in the service and the library</description>

  <dependencies>
    <!-- It comes first: before it is packaged, the library has classes with the same names as those of adapters-persistence. -->
    <dependency><groupId>dev.bookpost</groupId><artifactId>bootstrap</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.bookpost</groupId><artifactId>tests-booking-fixtures</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.bookpost</groupId><artifactId>tests-outbox-fixtures</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.bookpost</groupId><artifactId>tests-bench</artifactId><version>${project.version}</version><scope>test</scope></dependency>
    <!-- Inherited from tests-support, it would get the older Docker client that axe-core depends on. -->
    <dependency><groupId>org.testcontainers</groupId><artifactId>testcontainers-postgresql</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.jooq</groupId><artifactId>jooq-meta</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.seleniumhq.selenium</groupId><artifactId>selenium-chrome-driver</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.deque.html.axe-core</groupId><artifactId>selenium</artifactId><scope>test</scope></dependency>
  </dependencies>

  <profiles>
    <profile>
      <id>all</id>
      <dependencies>
        <dependency>
          <groupId>dev.bookpost</groupId><artifactId>bookpost-examples</artifactId><version>${project.version}</version><type>pom</type><scope>test</scope>
          <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
