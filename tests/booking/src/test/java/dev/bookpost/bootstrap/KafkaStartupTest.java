package dev.bookpost.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.bookpost.application.outbox.runtime.Running;
import dev.bookpost.kafka.embedded.LocalKafka;
import dev.bookpost.tests.Client;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.Program;
import dev.bookpost.tests.jdbc.Sql;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** The whole service on a real broker that is not ready for it. */
@Tag("full")
@Tag("servers")
class KafkaStartupTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final String AUTHORIZER = """
            authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
            allow.everyone.if.no.acl.found=true
            """;

    @TempDir
    Path folder;

    private final Sql database = Sql.sampleDatabase();
    private final Running running = new Running();
    private String address;

    @BeforeEach
    void chooseAddress() throws IOException {
        address = LocalKafka.freeAddress();
    }

    @AfterEach
    void stop() {
        running.close();
    }

    @Test
    void a_late_broker_gets_the_configured_partitions_even_if_it_creates_topics_itself() throws Exception {
        startServiceAndSignUp();
        awaitKafkaError(address);

        Admin admin = startBroker("auto.create.topics.enable=true");
        awaitSent();
        assertThat(admin.describeTopics(List.of("emails"))
                        .allTopicNames()
                        .get()
                        .get("emails")
                        .partitions())
                .hasSize(5);
    }

    @Test
    void a_missing_group_permission_is_reported_without_flooding_the_log() throws Exception {
        Admin admin = startBroker(AUTHORIZER);
        AclBinding denial = new AclBinding(
                new ResourcePattern(ResourceType.GROUP, "*", PatternType.LITERAL),
                new AccessControlEntry("User:*", "*", AclOperation.ALL, AclPermissionType.DENY));
        admin.createAcls(List.of(denial)).all().get();
        ListAppender<ILoggingEvent> log = captureLog();

        startServiceAndSignUp();
        awaitKafkaError("Not authorized to access group");
        assertThat(database.count("email_outbox where attempt_count = 0")).isOne();

        admin.deleteAcls(List.of(denial.toFilter())).all().get();
        awaitSent();
        running.close();
        assertThat(log.list)
                .filteredOn(event -> event.getLevel().isGreaterOrEqual(Level.WARN))
                .hasSizeBetween(1, 10);
    }

    private ListAppender<ILoggingEvent> captureLog() {
        Logger root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.start();
        root.addAppender(log);
        running.<AutoCloseable>add(() -> root.detachAppender(log));
        return log;
    }

    private Admin startBroker(String config) throws IOException {
        running.add(KafkaServer.start(folder, address, config));
        return running.add(Admin.create(Map.of("bootstrap.servers", address)));
    }

    private void startServiceAndSignUp() {
        Bookpost service = running.add(Program.start(database.url(), running.add(new Inbox()), settings -> {
            settings.roles =
                    Set.of(Settings.ProcessRole.HTTP, Settings.ProcessRole.PUBLISHER, Settings.ProcessRole.CONSUMER);
            settings.kafkaBootstrap = address;
            settings.kafkaTopic = "emails";
            settings.kafkaPartitions = 5;
        }));
        new Client("http://127.0.0.1:" + service.httpPort(), null)
                .post("/api/members", Program.signUpAs("ann@mail.example"))
                .expect(201);
    }

    private void awaitKafkaError(String text) {
        String errors = "select last_error from outbox_dispatcher where exact_state = 'KAFKA_UNAVAILABLE'";
        Eventually.within(TIMEOUT, () -> database.column(errors).toString().contains(text));
    }

    private void awaitSent() {
        Eventually.within(TIMEOUT, () -> database.count("email where state = 'SENT' and attempt_count = 0") == 1);
    }
}
