<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>dev.bookpost</groupId><artifactId>tests</artifactId><version>0.12.0</version></parent>
  <artifactId>tests-system</artifactId>
  <name>Bookpost system tests</name>
  <description>Browsers, chaos, the packaged jars, upgrades, architecture and compatibility</description>

  <dependencies>
    <!-- It comes first: before it is packaged, the library has classes with the same names as those of adapters-persistence. -->
    <dependency><groupId>dev.bookpost</groupId><artifactId>bootstrap</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.bookpost</groupId><artifactId>tests-support</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.bookpost</groupId><artifactId>tests-outbox</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>dev.bookpost</groupId><artifactId>tests-booking</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>dev.bookpost</groupId><artifactId>tests-bench</artifactId><version>${project.version}</version><scope>test</scope></dependency>
    <!-- Inherited from tests-support, it would get the older Docker client that axe-core depends on. -->
    <dependency><groupId>org.testcontainers</groupId><artifactId>testcontainers-postgresql</artifactId><scope>test</scope></dependency>
    <!-- JavaApiTest loads every public class, including the one for code generation. -->
    <dependency><groupId>org.jooq</groupId><artifactId>jooq-meta</artifactId><scope>test</scope></dependency>
    <!-- PackagedContractsTest runs other tests in a JVM of their own. -->
    <dependency><groupId>org.junit.platform</groupId><artifactId>junit-platform-console</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.seleniumhq.selenium</groupId><artifactId>selenium-chrome-driver</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.deque.html.axe-core</groupId><artifactId>selenium</artifactId><scope>test</scope></dependency>
  </dependencies>

  <profiles>
    <profile>
      <id>all</id>
      <properties><tests.jvms>3</tests.jvms></properties> <!-- This module runs alone. -->
      <dependencies>
        <dependency>
          <groupId>dev.bookpost</groupId><artifactId>bookpost-examples</artifactId><version>${project.version}</version><type>pom</type><scope>test</scope>
          <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
