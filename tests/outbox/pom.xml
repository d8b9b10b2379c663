<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>dev.bookpost</groupId><artifactId>tests</artifactId><version>0.13.0</version></parent>
  <artifactId>tests-outbox</artifactId>
  <name>Bookpost outbox tests</name>
  <description>Sending through the library: the dispatcher, SMTP and the providers</description>

  <properties>
    <maven.test.additionalClasspath>${test.logging}</maven.test.additionalClasspath>
  </properties>

  <dependencies>
    <dependency><groupId>dev.bookpost</groupId><artifactId>tests-outbox-fixtures</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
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
