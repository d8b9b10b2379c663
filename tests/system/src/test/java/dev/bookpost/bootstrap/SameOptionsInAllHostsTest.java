package dev.bookpost.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.bookpost.application.outbox.runtime.Running;
import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.outbox.MailOutboxBuilder;
import dev.bookpost.spring.MailOutboxAutoConfiguration;
import dev.bookpost.tests.install.Shell;
import dev.bookpost.tests.jdbc.H2Database;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.core.env.MapPropertySource;
import picocli.CommandLine.Model.CommandSpec;

/** A new option must be added to the service, the builder and the starter, or be listed here with the reason why not. */
class SameOptionsInAllHostsTest {

    static final Path METADATA = Shell.PROJECT.resolve(
            "library/spring-boot-starter/target/classes/META-INF/spring-configuration-metadata.json");

    /** The service's flag, the builder's method, the starter's property, and a value if it ends up in the runtime's options. */
    static final List<List<String>> OPTIONS =
            """
            mail-url                   url                 url
            mail-fallback-url          fallbackUrl         fallback-url
            mail-allowed-recipients    allowedRecipients   allowed-recipients
            mail-from                  from                from
            mail-from-name             from                from-name
            mail-reply-to              replyTo             reply-to
            mail-envelope-from         envelopeFrom        envelope-from
            smtp-host                  smtp                spring.mail.host
            smtp-port                  smtp                spring.mail.port
            smtp-user                  smtp                spring.mail.username
            smtp-password              smtp                spring.mail.password
            smtp-security              smtp                spring.mail.properties
            smtp-oauth-token-url       smtp                oauth.token-url
            smtp-oauth-client-id       smtp                oauth.client-id
            smtp-oauth-client-secret   smtp                oauth.client-secret
            smtp-oauth-refresh-token   smtp                oauth.refresh-token
            smtp-oauth-scope           smtp                oauth.scope
            smtp-ca                    trustedCertificates trusted-certificates
            smtp-connections           connections         connections                  7
            smtp-max-per-second        maxPerSecond        max-per-second               2.5
            smtp-pipelining            pipelining          pipelining
            smtp-combine-recipients    combineRecipients   combine-recipients
            smtp-messages-per-connection messagesPerConnection messages-per-connection
            dkim-domain                dkim                dkim.domain
            dkim-selector              dkim                dkim.selector
            dkim-key                   dkim                dkim.key
            outbox-schema              schema              schema
            outbox-poll                pollInterval        poll-interval                3s
            outbox-batch               batch               batch                        11
            outbox-lease               lease               lease                        2m
            outbox-send-deadline       sendDeadline        send-deadline                33s
            outbox-final-reply-timeout finalReplyTimeout   final-reply-timeout
            outbox-max-attempts        maxAttempts         max-attempts                 5
            outbox-retry-delay         retryDelay          retry-delay                  90s
            outbox-backoff             backoff             backoff                      exponential
            outbox-retry-for           retryFor            retry-for                    3d
            outbox-count-all-failures  countAllFailures    count-all-failures           true
            outbox-hold-uncertain      holdUncertain       hold-uncertain               invoice,code
            outbox-max-per-recipient   maxPerRecipient     max-per-recipient            100
            outbox-unlimited-recipients unlimitedRecipients unlimited-recipients        *@shop.example
            history-retention          retention           retention                    7d
            keep-contents              keepContents        keep-contents                2d
            secret-key                 secretKey           secret-key
            alert-webhook-url          alertWebhook        alert-webhook-url
            bounce-imap-host           bounceMailbox       bounce-mailbox.host
            bounce-imap-port           bounceMailbox       bounce-mailbox.port
            bounce-imap-security       bounceMailbox       bounce-mailbox.security
            bounce-imap-user           bounceMailbox       bounce-mailbox.username
            bounce-imap-password       bounceMailbox       bounce-mailbox.password
            bounce-imap-folder         bounceFolder        bounce-mailbox.folder
            bounce-poll                bouncePollInterval  bounce-mailbox.poll-interval 5m
            roles                      kafka               kafka.mode
            kafka-bootstrap            kafka               kafka.bootstrap-servers
            kafka-topic                kafka               kafka.topic
            kafka-group                kafka               kafka.group
            kafka-client-config        kafka               kafka.properties
            kafka-partitions           kafka               kafka.partitions
            kafka-replication          kafka               kafka.replication
            kafka-retention            kafka               kafka.retention
            kafka-republish-after      kafkaRepublishAfter kafka.republish-after        4m
            kafka-in-flight            kafkaInFlight       kafka.in-flight              9
            """.lines().map(line -> List.of(line.split(" +"))).toList();

    /** These configure the service's database, its web server, and the studio with its own emails. */
    private static final String NOT_ABOUT_SENDING =
            "(db|http|management|admin|console|events)-.*|config|embedded|data-dir|log-format|metrics"
                    + "|public-url|trusted-proxies|throttle-factor|cors-origins"
                    + "|operators-mail|require-confirmed-email|mail-domain";

    /** These take code, or concern the application's database. The starter derives fallbackFrom from spring.mail. */
    private static final String ONLY_IN_CODE = "gateway|sendsFor|smtpSource|listener|onComplaint|alerts|metrics|tracing"
            + "|skipMigrations|migrationDataSource|fallbackFrom";

    /** The library keeps a subject when it enqueues. The service's own emails have titles instead. */
    private static final String ONLY_AT_ENQUEUE = "|keepSubjects|keep-subjects";

    /** These fit the outbox into a Spring application. */
    private static final String ONLY_IN_SPRING =
            "enabled|dispatch|migrate|migration-script|data-source|spare-connections"
                    + "|shutdown-wait|mail-sender|mail-sender-bean|expire-after|tracing|webhooks|console\\..*";

    private static void assertSameAsColumn(int column, Stream<String> names, String exceptions) {
        assertThat(names.filter(name -> !name.matches(exceptions)).distinct())
                .containsExactlyInAnyOrderElementsOf(OPTIONS.stream()
                        .map(row -> row.get(column))
                        .filter(name -> !name.startsWith("spring."))
                        .distinct()
                        .toList());
    }

    @Test
    void the_service_has_the_shared_options_and_no_others_about_sending() {
        Stream<String> flags = CommandSpec.forAnnotatedObject(new Settings()).options().stream()
                .map(option -> option.longestName().substring(2));

        assertSameAsColumn(0, flags, NOT_ABOUT_SENDING);
    }

    @Test
    void the_builder_has_the_shared_options_and_no_others() {
        Stream<String> methods = Stream.of(MailOutboxBuilder.class.getMethods())
                .filter(method -> method.getReturnType() == MailOutboxBuilder.class)
                .map(Method::getName);

        assertSameAsColumn(1, methods, ONLY_IN_CODE + ONLY_AT_ENQUEUE);
    }

    /** Another test checks that the metadata lists exactly the properties that are bound. */
    @Test
    void the_starter_has_the_shared_options_and_no_others() throws IOException {
        Stream<String> properties = new JsonMapper()
                .readTree(METADATA.toFile()).get("properties").findValuesAsText("name").stream()
                        .map(name -> name.substring("bookpost.outbox.".length()));

        assertSameAsColumn(2, properties, ONLY_IN_SPRING + ONLY_AT_ENQUEUE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"retryFor", "countAllFailures"}) // they exclude each other
    void the_same_values_give_the_runtime_the_same_options(String leftOut) throws IOException {
        List<List<String>> withValues = OPTIONS.stream()
                .filter(row -> row.size() == 4 && !row.contains(leftOut))
                .toList();
        Settings settings = Cli.settings(
                Map.of(),
                withValues.stream()
                        .map(row -> "--" + row.get(0) + "=" + row.get(3))
                        .toArray(String[]::new));
        Map<String, Object> properties = new HashMap<>(Map.of("bookpost.outbox.dispatch", "false"));
        withValues.forEach(row -> properties.put("bookpost.outbox." + row.get(2), row.get(3)));
        JdbcDataSource database = new JdbcDataSource();
        database.setURL(H2Database.inMemory());

        try (var context = new AnnotationConfigApplicationContext()) {
            context.getEnvironment().getPropertySources().addFirst(new MapPropertySource("given", properties));
            context.getBeanFactory().registerSingleton("dataSource", database);
            context.register(MailOutboxAutoConfiguration.class);
            context.refresh();

            assertThat(context.getBean(JdbcMailOutbox.class))
                    .extracting("options")
                    .usingRecursiveComparison()
                    .isEqualTo(new OutboxWiring(settings, null, new Running()).options());
        }
    }
}
