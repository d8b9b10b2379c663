<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>dev.bookpost</groupId><artifactId>bookpost</artifactId><version>0.5.0</version></parent>
  <artifactId>bookpost-library</artifactId>
  <name>Bookpost library</name>
  <packaging>pom</packaging>

  <modules>
    <module>outbox</module>
    <module>spring-boot-starter</module>
    <module>testkit</module>
  </modules>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-source-plugin</artifactId>
        <version>3.4.0</version>
        <executions><execution><goals><goal>jar-no-fork</goal></goals></execution></executions>
      </plugin>
      <plugin>
        <artifactId>maven-javadoc-plugin</artifactId>
        <version>3.12.0</version>
        <configuration>
          <doclint>all,-missing</doclint>
          <quiet>true</quiet>
          <detectOfflineLinks>false</detectOfflineLinks>
          <additionalJOption>-J-XX:TieredStopAtLevel=1</additionalJOption>
          <sourcepath>${project.build.sourceDirectory}</sourcepath>
        </configuration>
        <executions><execution><goals><goal>jar</goal></goals></execution></executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- For ./bookpost package library. -->
      <id>publish</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>flatten-maven-plugin</artifactId>
            <version>1.8.0</version>
            <configuration><pomElements><name>keep</name><description>keep</description></pomElements></configuration>
            <executions><execution><phase>package</phase><goals><goal>flatten</goal></goals></execution></executions>
          </plugin>
          <plugin>
            <!-- The class path for Javadoc. -->
            <artifactId>maven-dependency-plugin</artifactId>
            <executions><execution><phase>package</phase><goals><goal>copy-dependencies</goal></goals></execution></executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <id>examples</id>
      <activation><property><name>!skipExamples</name></property></activation>
      <modules>
        <module>examples/jdbc</module>
        <module>examples/reservations</module>
        <module>examples/spring</module>
        <module>examples/spring-boot3</module>
        <module>examples</module>
      </modules>
    </profile>
  </profiles>
</project>
