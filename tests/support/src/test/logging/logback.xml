<configuration>
  <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder><pattern>%d{HH:mm:ss.SSS} %-5level %logger{0} - %msg%n%ex</pattern></encoder>
  </appender>
  <logger name="dev.bookpost" level="INFO"/>
  <logger name="org.apache.kafka" level="OFF"/>
  <logger name="org.simplejavamail" level="OFF"/>
  <logger name="org.subethamail" level="ERROR"/>
  <logger name="org.jooq.impl.DefaultExecuteContext.logVersionSupport" level="ERROR"/>
  <root level="WARN"><appender-ref ref="console"/></root>
</configuration>
