<?xml version="1.0" encoding="UTF-8"?>
<!-- The log of an application that knows nothing of Nextval, and writes everything. -->
<configuration>
  <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
    <encoder>
      <pattern>%level %logger: %msg%n</pattern>
    </encoder>
  </appender>
  <root level="DEBUG">
    <appender-ref ref="console" />
  </root>
</configuration>
