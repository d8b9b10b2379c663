<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>dev.bookpost</groupId><artifactId>bookpost-library</artifactId><version>0.13.0</version></parent>
  <artifactId>bookpost-examples</artifactId>
  <name>Bookpost examples</name>
  <description>Lints the examples, whose own builds know nothing of ours, and has them built before the tests</description>

  <properties>
    <formatted.sources>*/src/*/java/**/*.java</formatted.sources>
  </properties>

  <dependencies>
    <dependency><groupId>example</groupId><artifactId>jdbc-example</artifactId><version>1</version><type>pom</type></dependency>
    <dependency><groupId>example</groupId><artifactId>spring-boot3-example</artifactId><version>1</version><type>pom</type></dependency>
    <dependency>
      <groupId>example</groupId><artifactId>spring-example</artifactId><version>1</version><type>pom</type>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency>
      <groupId>example</groupId><artifactId>reservations-example</artifactId><version>1</version><type>pom</type>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>org.springframework</groupId><artifactId>spring-web</artifactId><version>6.2.19</version></dependency>
  </dependencies>

  <build>
    <sourceDirectory>.</sourceDirectory>
    <pluginManagement>
      <plugins>
        <plugin>
          <artifactId>maven-compiler-plugin</artifactId>
          <configuration>
            <includes><include>*/src/main/java/**/*.java</include></includes>
            <!-- The setups part builds it, so that other builds need not download Quarkus. -->
            <excludes><exclude>quarkus/**</exclude></excludes>
          </configuration>
        </plugin>
      </plugins>
    </pluginManagement>
  </build>
</project>
