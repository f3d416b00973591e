<?xml version="1.0" encoding="UTF-8"?>
<!-- Nodes in the JVM of a test log as servers do: see io/nextval/server/cli/logback.xml. -->
<configuration>
  <statusListener class="ch.qos.logback.core.status.NopStatusListener" />

  <appender name="stderr" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <charset>UTF-8</charset>
      <pattern>%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX} %-5level [%thread] %logger{0}: %msg%n</pattern>
    </encoder>
  </appender>

  <logger name="io.nextval" level="${nextval.log.level:-INFO}" />
  <logger name="org.apache.ratis" level="ERROR" />

  <root level="WARN">
    <appender-ref ref="stderr" />
  </root>
</configuration>
