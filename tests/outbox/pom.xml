<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>dev.bookpost</groupId><artifactId>tests</artifactId><version>0.12.0</version></parent>
  <artifactId>tests-outbox</artifactId>
  <name>Bookpost outbox tests</name>
  <description>The stores, the library and the starter, without any booking code</description>

  <properties>
    <maven.test.additionalClasspath>${test.logging}</maven.test.additionalClasspath>
    <!-- Only the Kafka broker needs Log4j. Spring and Hibernate would prefer it to Logback, where the tests read the log. -->
    <maven.test.dependency.excludes>org.apache.logging.log4j:*</maven.test.dependency.excludes>
  </properties>

  <!-- These have the default scope, so that the system tests inherit them. -->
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
    <!-- JPA, the JTA pool of Quarkus, and Atomikos. -->
    <dependency><groupId>org.springframework</groupId><artifactId>spring-orm</artifactId><version>6.2.19</version></dependency>
    <dependency><groupId>org.hibernate.orm</groupId><artifactId>hibernate-core</artifactId><version>6.6.53.Final</version></dependency>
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
    <dependency><groupId>org.springframework</groupId><artifactId>spring-web</artifactId><version>6.2.19</version></dependency>
    <dependency><groupId>jakarta.persistence</groupId><artifactId>jakarta.persistence-api</artifactId><version>3.1.0</version></dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId><artifactId>spring-boot-health</artifactId><version>${spring-boot4.version}</version>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <!-- PackagedContractsTest skips FirewallContract, but needs this to discover it. -->
    <dependency><groupId>com.alibaba</groupId><artifactId>druid</artifactId><version>1.2.27</version></dependency>
    <!-- Other pools, a JDBC tracer, Liquibase, and the spies of applications. The system tests do not need them. -->
    <dependency>
      <groupId>org.apache.commons</groupId><artifactId>commons-dbcp2</artifactId><version>2.13.0</version><scope>test</scope>
      <exclusions><exclusion><groupId>jakarta.transaction</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>org.apache.tomcat</groupId><artifactId>tomcat-dbcp</artifactId><version>10.1.48</version><scope>test</scope></dependency>
    <dependency><groupId>org.apache.tomcat</groupId><artifactId>tomcat-jdbc</artifactId><version>10.1.48</version><scope>test</scope></dependency>
    <dependency>
      <groupId>net.ttddyy.observation</groupId><artifactId>datasource-micrometer</artifactId><version>1.1.2</version><scope>test</scope>
      <exclusions><exclusion><groupId>io.micrometer</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <!-- Later versions send usage statistics. -->
    <dependency><groupId>org.liquibase</groupId><artifactId>liquibase-core</artifactId><version>4.29.2</version><scope>test</scope></dependency>
    <dependency><groupId>org.mockito</groupId><artifactId>mockito-core</artifactId><version>5.23.0</version><scope>test</scope></dependency>
    <!-- TestKafka runs the broker as a child process. -->
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka_2.13</artifactId><scope>provided</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>embedded-kafka</id>
            <phase>process-test-classes</phase>
            <goals><goal>copy-dependencies</goal></goals>
            <configuration><includeScope>provided</includeScope><outputDirectory>${project.build.directory}/lib-kafka</outputDirectory></configuration>
          </execution>
          <execution>
            <id>older-drivers</id>
            <phase>process-test-classes</phase>
            <goals><goal>copy</goal></goals>
            <configuration>
              <artifactItems>
                <artifactItem><groupId>org.postgresql</groupId><artifactId>postgresql</artifactId><version>42.7.7</version></artifactItem>
                <artifactItem><groupId>org.postgresql</groupId><artifactId>postgresql</artifactId><version>42.7.9</version></artifactItem>
              </artifactItems>
              <outputDirectory>${project.build.directory}/lib-drivers</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
