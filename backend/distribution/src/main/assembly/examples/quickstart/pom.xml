<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.nextval.examples</groupId>
    <artifactId>nextval-examples</artifactId>
    <version>@project.version@</version>
  </parent>
  <artifactId>nextval-example-quickstart</artifactId>
</project>
