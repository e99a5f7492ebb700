<?xml version="1.0" encoding="UTF-8"?>
<!-- Logging for a role in its own process. The launcher redirects standard output to the log folder. -->
<configuration>
  <statusListener class="ch.qos.logback.core.status.NopStatusListener"/>
  <appender name="OUT" class="ch.qos.logback.core.ConsoleAppender">
    <encoder>
      <pattern>%d{yyyy-MM-dd HH:mm:ss.SSS,UTC} %-5level [%thread] %logger{24} %msg%n</pattern>
    </encoder>
  </appender>
  <logger name="org.redisson" level="WARN"/>
  <logger name="io.netty" level="WARN"/>
  <logger name="org.jooq" level="WARN"/>
  <logger name="org.flywaydb" level="WARN"/>
  <logger name="com.zaxxer.hikari" level="WARN"/>
  <!-- This library warns about the defaults of unused functions. -->
  <logger name="com.password4j" level="ERROR"/>
  <root level="INFO">
    <appender-ref ref="OUT"/>
  </root>
</configuration>
