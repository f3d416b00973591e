<?xml version="1.0" encoding="UTF-8"?>
<!--
  Logging configuration of `nextval server`: conf/logback.xml in the distribution. Changes take
  effect within 30 seconds, without a restart. To use another file, add
  -Dlogback.configurationFile=FILE to NEXTVAL_JAVA_OPTS.

  By default the log goes to standard error, which systemd and container runtimes collect. To write
  files, uncomment the variable nextval.log.folder.
-->
<configuration scan="true" scanPeriod="30 seconds">
  <!-- Directory for nextval.log, audit.log and their rotated .gz files. Use one per node.
  <variable name="nextval.log.folder" value="/var/log/nextval" />
  -->

  <!-- INFO, or DEBUG for a server that was started with the option "verbose". -->
  <variable name="level" value="${nextval.log.level:-INFO}" />
  <!-- An invisible character such as U+202E in an error's text could reorder the line on a screen. -->
  <variable name="line" value="%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX} %-5level [%thread] %logger{0}: %replace(%msg%n%ex){'\p{Cf}', '?'}%nopex" />

  <condition class="ch.qos.logback.core.boolex.IsPropertyDefinedCondition">
    <key>nextval.log.folder</key>
  </condition>
  <if>
    <then>
      <appender name="log" class="ch.qos.logback.core.rolling.RollingFileAppender">
        <file>${nextval.log.folder}/nextval.log</file>
        <rollingPolicy class="ch.qos.logback.core.rolling.SizeAndTimeBasedRollingPolicy">
          <fileNamePattern>${nextval.log.folder}/nextval.%d.%i.log.gz</fileNamePattern>
          <maxFileSize>100MB</maxFileSize>
          <maxHistory>30</maxHistory>
          <totalSizeCap>1GB</totalSizeCap>
        </rollingPolicy>
        <encoder>
          <charset>UTF-8</charset>
          <pattern>${line}</pattern>
        </encoder>
      </appender>
      <appender name="audit" class="ch.qos.logback.core.rolling.RollingFileAppender">
        <file>${nextval.log.folder}/audit.log</file>
        <rollingPolicy class="ch.qos.logback.core.rolling.SizeAndTimeBasedRollingPolicy">
          <fileNamePattern>${nextval.log.folder}/audit.%d.%i.log.gz</fileNamePattern>
          <maxFileSize>100MB</maxFileSize>
          <maxHistory>365</maxHistory>
          <totalSizeCap>1GB</totalSizeCap>
        </rollingPolicy>
        <encoder>
          <charset>UTF-8</charset>
          <pattern>%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX} %msg%n</pattern>
        </encoder>
      </appender>
      <logger name="io.nextval.audit" additivity="false">
        <appender-ref ref="audit" />
      </logger>
    </then>
    <else>
      <appender name="log" class="ch.qos.logback.core.ConsoleAppender">
        <target>System.err</target>
        <encoder>
          <charset>UTF-8</charset>
          <pattern>${line}</pattern>
        </encoder>
      </appender>
    </else>
  </if>

  <logger name="io.nextval" level="${level}" />

  <!-- Ratis reports every unreachable peer and every election; the node logs the relevant ones. -->
  <logger name="org.apache.ratis" level="ERROR" />
  <logger name="org.apache.ratis.server.raftlog" level="OFF" />
  <logger name="io.netty" level="WARN" />

  <!-- The pool of `nextval number` reports each broken connection; the command logs the outage once. -->
  <logger name="com.zaxxer.hikari" level="ERROR" />

  <root level="WARN">
    <appender-ref ref="log" />
  </root>
</configuration>
