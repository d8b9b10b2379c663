<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>dev.bookpost</groupId><artifactId>tests</artifactId><version>0.13.0</version></parent>
  <artifactId>tests-outbox-fixtures</artifactId>
  <name>Bookpost outbox fixtures</name>
  <description>Helpers that several modules share to test the library, and the libraries of an application that uses it</description>

  <properties>
    <!-- The sources are test code, but contain no tests. They are built as the main jar, as those of tests/support are. -->
    <maven.test.skip>true</maven.test.skip>
    <nullaway.options>-Xep:NullAway:OFF -Xep:RequireExplicitNullMarking:OFF</nullaway.options>
  </properties>

  <dependencies>
    <dependency><groupId>dev.bookpost</groupId><artifactId>tests-support</artifactId></dependency>
    <dependency><groupId>dev.bookpost</groupId><artifactId>adapters-persistence</artifactId></dependency>
    <dependency><groupId>dev.bookpost</groupId><artifactId>adapters-http</artifactId></dependency>
    <dependency><groupId>dev.bookpost</groupId><artifactId>adapters-metrics</artifactId></dependency>
    <dependency><groupId>dev.bookpost</groupId><artifactId>wiring</artifactId></dependency>
    <dependency><groupId>com.h2database</groupId><artifactId>h2</artifactId></dependency>
    <dependency><groupId>com.icegreen</groupId><artifactId>greenmail</artifactId></dependency>
    <dependency><groupId>com.mysql</groupId><artifactId>mysql-connector-j</artifactId></dependency>
    <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit</artifactId></dependency>
    <dependency><groupId>org.mariadb.jdbc</groupId><artifactId>mariadb-java-client</artifactId></dependency>
    <dependency>
      <groupId>dev.bookpost</groupId><artifactId>bookpost-outbox</artifactId><version>${project.version}</version><classifier>unshaded</classifier>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency>
      <groupId>dev.bookpost</groupId><artifactId>bookpost-outbox-testkit</artifactId><version>${project.version}</version>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency>
      <groupId>dev.bookpost</groupId><artifactId>bookpost-outbox-spring-boot-starter</artifactId><version>${project.version}</version>
      <exclusions><exclusion><groupId>dev.bookpost</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-jdbc</artifactId><version>${spring-boot3.version}</version>
      <exclusions><exclusion><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-logging</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-actuator</artifactId><version>${spring-boot3.version}</version></dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId><artifactId>spring-boot-actuator-autoconfigure</artifactId><version>${spring-boot3.version}</version>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-test</artifactId><version>${spring-boot3.version}</version></dependency>
    <dependency><groupId>org.springframework</groupId><artifactId>spring-orm</artifactId><version>6.2.19</version></dependency>
    <dependency><groupId>org.hibernate.orm</groupId><artifactId>hibernate-core</artifactId><version>6.6.59.Final</version></dependency>
    <dependency><groupId>org.springframework</groupId><artifactId>spring-web</artifactId><version>6.2.19</version></dependency>
    <dependency><groupId>jakarta.persistence</groupId><artifactId>jakarta.persistence-api</artifactId><version>3.1.0</version></dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId><artifactId>spring-boot-health</artifactId><version>${spring-boot4.version}</version>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <!-- PackagedContracts runs tests in a JVM of their own. -->
    <dependency><groupId>org.junit.platform</groupId><artifactId>junit-platform-console</artifactId></dependency>
    <!-- TestKafka runs the broker as a child process. -->
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka_2.13</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>compile</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>compile</scope></dependency>
  </dependencies>

  <build>
    <sourceDirectory>src/test/java</sourceDirectory>
    <resources><resource><directory>src/test/resources</directory></resource></resources>
    <plugins>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>embedded-kafka</id>
            <phase>process-classes</phase>
            <goals><goal>copy-dependencies</goal></goals>
            <configuration><includeScope>provided</includeScope><outputDirectory>${project.build.directory}/lib-kafka</outputDirectory></configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
