<configuration>
  <!-- text or json: BOOKPOST_LOG_FORMAT -->
  <include resource="log-${bookpost.log:-text}.xml"/>
  <logger name="dev.bookpost" level="INFO"/>
  <!-- its texts hold subjects and addresses -->
  <logger name="org.simplejavamail" level="OFF"/>
  <!-- it repeats its settings, and every failure each second; Topic says what matters -->
  <logger name="org.apache.kafka" level="OFF"/>
  <logger name="org.subethamail" level="ERROR"/>
  <!-- it warns of each request that is too large -->
  <logger name="io.javalin" level="ERROR"/>
  <logger name="io.zonky.test" level="ERROR"/>
  <!-- It warns about every PostgreSQL version before the latest, including those that Bookpost supports. -->
  <logger name="org.jooq.impl.DefaultExecuteContext.logVersionSupport" level="ERROR"/>
  <root level="WARN"><appender-ref ref="console"/></root>
</configuration>
