<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.nextval</groupId>
    <artifactId>nextval-hibernate-tests</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>nextval-hibernate-7-tests</artifactId>
  <name>Nextval driver tests: Hibernate 7</name>
  <properties>
    <unpublished>true</unpublished>
    <!-- The version on which every CI run has all tests. -->
    <thorough.tags>any() | none()</thorough.tags>
    <ordinary.tags>!nightly</ordinary.tags>
  </properties>
  <dependencies>
    <dependency>
      <groupId>org.hibernate.orm</groupId>
      <artifactId>hibernate-core</artifactId>
      <version>${hibernate-7.version}</version>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
