<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>dev.bookpost</groupId><artifactId>tests</artifactId><version>0.13.0</version></parent>
  <artifactId>tests-starter</artifactId>
  <name>Bookpost starter tests</name>
  <description>The Spring Boot starter, and other applications that use the published library</description>

  <properties>
    <maven.compiler.release>${spring.release}</maven.compiler.release>
    <maven.test.additionalClasspath>${test.logging}</maven.test.additionalClasspath>
  </properties>

  <dependencies>
    <dependency><groupId>dev.bookpost</groupId><artifactId>tests-outbox-fixtures</artifactId><scope>test</scope></dependency>
    <!-- The JTA pool of Quarkus, and Atomikos. -->
    <dependency><groupId>io.agroal</groupId><artifactId>agroal-pool</artifactId><version>2.8</version></dependency>
    <dependency><groupId>io.agroal</groupId><artifactId>agroal-narayana</artifactId><version>2.8</version></dependency>
    <dependency>
      <groupId>org.jboss.narayana.jta</groupId><artifactId>narayana-jta</artifactId><version>7.3.4.Final</version>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency>
      <groupId>org.jboss</groupId><artifactId>jboss-transaction-spi</artifactId><version>8.0.0.Final</version>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>org.jboss.logging</groupId><artifactId>jboss-logging</artifactId><version>3.6.3.Final</version></dependency>
    <dependency><groupId>jakarta.resource</groupId><artifactId>jakarta.resource-api</artifactId><version>2.1.0</version></dependency>
    <dependency><groupId>com.atomikos</groupId><artifactId>transactions-jta</artifactId><version>6.0.0</version><classifier>jakarta</classifier></dependency>
    <dependency>
      <groupId>com.atomikos</groupId><artifactId>transactions-jdbc</artifactId><version>6.0.0</version>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <!-- Other pools, a JDBC tracer, Liquibase, and the spies of applications. -->
    <dependency><groupId>com.alibaba</groupId><artifactId>druid</artifactId><version>1.2.28</version></dependency>
    <dependency>
      <groupId>org.apache.commons</groupId><artifactId>commons-dbcp2</artifactId><version>2.14.0</version>
      <exclusions><exclusion><groupId>jakarta.transaction</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>org.apache.tomcat</groupId><artifactId>tomcat-dbcp</artifactId><version>11.0.30</version></dependency>
    <dependency><groupId>org.apache.tomcat</groupId><artifactId>tomcat-jdbc</artifactId><version>11.0.30</version></dependency>
    <dependency>
      <groupId>net.ttddyy.observation</groupId><artifactId>datasource-micrometer</artifactId><version>1.1.2</version>
      <exclusions><exclusion><groupId>io.micrometer</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <!-- Later versions send usage statistics. -->
    <dependency><groupId>org.liquibase</groupId><artifactId>liquibase-core</artifactId><version>4.29.2</version></dependency>
    <dependency><groupId>org.springframework</groupId><artifactId>spring-webmvc</artifactId><version>6.2.19</version></dependency>
    <dependency><groupId>org.mockito</groupId><artifactId>mockito-core</artifactId><version>5.25.0</version></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <!-- Versions of pools that end a connection in different ways. -->
          <execution>
            <id>pool-versions</id>
            <phase>process-test-classes</phase>
            <goals><goal>copy</goal></goals>
            <configuration>
              <artifactItems>
                <artifactItem><groupId>io.agroal</groupId><artifactId>agroal-api</artifactId><version>3.0.1</version></artifactItem>
                <artifactItem><groupId>io.agroal</groupId><artifactId>agroal-pool</artifactId><version>3.0.1</version></artifactItem>
                <artifactItem><groupId>io.agroal</groupId><artifactId>agroal-api</artifactId><version>3.2.1</version></artifactItem>
                <artifactItem><groupId>io.agroal</groupId><artifactId>agroal-pool</artifactId><version>3.2.1</version></artifactItem>
                <artifactItem><groupId>io.agroal</groupId><artifactId>agroal-api</artifactId><version>3.3</version></artifactItem>
                <artifactItem><groupId>io.agroal</groupId><artifactId>agroal-pool</artifactId><version>3.3</version></artifactItem>
                <artifactItem><groupId>org.apache.tomcat</groupId><artifactId>tomcat-jdbc</artifactId><version>10.1.48</version></artifactItem>
              </artifactItems>
              <outputDirectory>${project.build.directory}/lib-pools</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
