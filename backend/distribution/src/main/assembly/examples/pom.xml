<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>io.nextval.examples</groupId>
  <artifactId>nextval-examples</artifactId>
  <version>@project.version@</version>
  <packaging>pom</packaging>

  <modules>
    <module>quickstart</module>
    <module>fencing</module>
    <module>ledger</module>
    <module>registers</module>
    <module>tickets</module>
    <module>shards</module>
    <module>invoices</module>
    <module>spring-boot</module>
  </modules>

  <properties>
    <maven.compiler.release>17</maven.compiler.release>
    <maven.compiler.parameters>true</maven.compiler.parameters>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
  </properties>

  <repositories>
    <repository>
      <!-- The directory maven/ of the distribution, as seen from the directory of each example. -->
      <id>nextval</id>
      <url>${project.baseUri}../../maven</url>
    </repository>
  </repositories>

  <dependencies>
    <dependency>
      <groupId>io.nextval</groupId>
      <artifactId>nextval-jdbc</artifactId>
      <version>@project.version@</version>
    </dependency>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
      <version>@jspecify.version@</version>
    </dependency>
  </dependencies>

  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <artifactId>maven-resources-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-compiler-plugin</artifactId>
          <version>3.16.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>3.6.1</version>
        </plugin>
        <plugin>
          <artifactId>maven-jar-plugin</artifactId>
          <version>3.5.1</version>
        </plugin>
        <plugin>
          <artifactId>maven-dependency-plugin</artifactId>
          <version>3.11.0</version>
        </plugin>
      </plugins>
    </pluginManagement>
  </build>
</project>
