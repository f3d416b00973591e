<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.nextval</groupId>
    <artifactId>nextval-hibernate-tests</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>nextval-hibernate-8-tests</artifactId>
  <name>Nextval driver tests: Hibernate 8</name>
  <properties>
    <unpublished>true</unpublished>
    <!-- Error Prone checks the same sources in orm-7. -->
    <errorprone.skip>true</errorprone.skip>
  </properties>
  <dependencies>
    <dependency>
      <groupId>org.hibernate.orm</groupId>
      <artifactId>hibernate-core</artifactId>
      <version>${hibernate-8.version}</version>
      <scope>test</scope>
    </dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <testExcludes>
            <!-- Hibernate 8 has another API for dialects, with which this one cannot link. -->
            <testExclude>**/NextvalMySQLDialectIT.java</testExclude>
          </testExcludes>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
