package dev.bookpost.tests;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.application.outbox.dispatch.DispatchObserver;
import dev.bookpost.application.outbox.dispatch.DispatcherSettings;
import dev.bookpost.application.outbox.dispatch.Providers;
import dev.bookpost.application.outbox.dispatch.TestDispatch;
import dev.bookpost.bootstrap.Bookpost;
import dev.bookpost.bootstrap.Inbox;
import dev.bookpost.bootstrap.KafkaServer;
import dev.bookpost.bootstrap.Settings.ProcessRole;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailGateway;
import dev.bookpost.domain.outbox.RelayState;
import dev.bookpost.domain.outbox.rules.MailRules;
import dev.bookpost.domain.outbox.store.ClaimSource;
import dev.bookpost.domain.outbox.store.OutboxTransactions;
import dev.bookpost.kafka.outbox.KafkaMailConsumer;
import dev.bookpost.kafka.outbox.KafkaMailPublisher;
import dev.bookpost.kafka.outbox.Topic;
import dev.bookpost.kafka.outbox.TopicLayout;
import dev.bookpost.persistence.outbox.postgres.JooqOutboxStore;
import dev.bookpost.persistence.studio.Database;
import dev.bookpost.tests.outbox.FakeGateway;
import dev.bookpost.tests.outbox.OutboxContract;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.UUID;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The way through Kafka, with a real broker. What tests leave in the topic matches no mail of the next. */
@Tag("slow")
class KafkaTest {

    private static final Duration MOMENT = Duration.ofMillis(20);
    private static final Duration DEADLINE = Duration.ofSeconds(45); // each call to Kafka gets a third
    private static final MailRules RULES = new MailRules(OutboxContract.MINUTE, 3, OutboxContract.MINUTE);

    private static final Database DATABASE = new Database(TestDatabase.shared(), null);
    private static KafkaServer broker;
    private static Topic topic;

    private final OutboxTransactions outbox = new JooqOutboxStore(DATABASE.dataSource(), DATABASE.schema());
    private final FakeGateway relay = new FakeGateway();
    private final Deque<AutoCloseable> running = new ArrayDeque<>();

    @BeforeAll
    static void startBroker(@TempDir Path folder) throws Exception {
        broker = KafkaServer.start(folder);
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", broker.address()))) { // waits until it is up
            admin.createTopics(List.of(new NewTopic("one-partition", 1, (short) 1))).all().get();
        }
        topic = topic("mails");
    }

    private static Topic topic(String name) {
        return topic(name, broker.address(), "group", TopicLayout.DEFAULT);
    }

    private static Topic topic(String name, String address, String group, TopicLayout layout) {
        return topic(name, address, group, layout, DEADLINE);
    }

    private static Topic topic(String name, String address, String group, TopicLayout layout, Duration deadline) {
        Properties clientConfig = new Properties();
        clientConfig.put("bootstrap.servers", address);
        clientConfig.put("group.id", group);
        return new Topic(name, clientConfig, deadline, layout);
    }

    @AfterAll
    static void stopBroker() throws IOException {
        topic.close();
        broker.close();
    }

    @BeforeEach
    void empty() {
        TestDatabase.run("truncate email_outbox, email_history, email_suppression");
    }

    @AfterEach
    void stop() throws Exception {
        while (!running.isEmpty()) {
            running.pop().close();
        }
    }

    @Test
    void a_mail_is_published_once_and_sent_once() {
        add("first");
        startPublisher();
        untilStatesAre("PUBLISHED");
        Object publishedAt = TestDatabase.get("select published_at from email_outbox").getFirst();
        add("second"); // published by a later poll
        untilStatesAre("PUBLISHED", "PUBLISHED");
        assertThat(TestDatabase.get("select published_at from email_outbox order by seq")).startsWith(publishedAt);

        startConsumer();
        untilStatesAre("SENT", "SENT");
        assertThat(relay.given()).extracting(Mail::kind).containsExactlyInAnyOrder("first", "second");
        assertThat(TestDatabase.get("select attempt_count from email_history")).containsExactly(0, 0);
    }

    @Test
    void a_mail_whose_record_is_lost_is_published_again() {
        add("greeting");
        TestDatabase.run("update email_outbox set published_at = now() - interval '61 minutes'");
        startPublisher();
        startConsumer();
        untilStatesAre("SENT");
    }

    @ParameterizedTest
    @ValueSource(strings = {"passed", "removed", "recreated"})
    void an_email_is_republished_only_when_its_record_can_no_longer_be_consumed(String fate) throws Exception {
        Supplier<KafkaMailPublisher> restart = () -> keep(new KafkaMailPublisher(
                keep(topic(fate, broker.address(), fate, new TopicLayout(1, null, null))), Duration.ofMillis(200)));
        add("greeting");
        start(restart.get());
        untilStatesAre("PUBLISHED");
        stop();
        TestDatabase.run("""
                update email_outbox set next_attempt_at = now(), published_at = now() - interval '33 minutes',
                    due_at = now() - interval '33 minutes'""");
        int oldestDue = DATABASE.transactions(() -> {}).call(tx -> tx.emails().stats()).oldestDueSeconds();
        assertThat(oldestDue).isGreaterThanOrEqualTo(33 * 60);

        TestDatabase.run("update email_outbox set published_at = now() - interval '1 day'");
        KafkaMailPublisher lagging = restart.get();
        Eventually.until(() -> outbox.call(tx -> lagging.lockDue(tx, 10)).isEmpty()); // once it has read the offsets
        stop();

        TestDatabase.run("update email_outbox set published_at = now() - interval '33 minutes'");
        Admin admin = keep(Admin.create(Map.of("bootstrap.servers", broker.address())));
        TopicPartition partition = new TopicPartition(fate, 0);
        switch (fate) {
            case "passed" -> admin.alterConsumerGroupOffsets(fate, Map.of(partition, new OffsetAndMetadata(1))).all().get();
            case "removed" -> admin.deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(1))).all().get();
            default -> admin.deleteTopics(List.of(fate)).all().get();
        }
        start(restart.get());
        Eventually.until(() -> TestDatabase.get("select republish_count from email_outbox").equals(List.of(1)));
    }

    @ParameterizedTest
    @CsvSource({"0, 59, 0", "0, 61, 1", "2, 239, 0", "2, 241, 1"})
    void without_an_offset_the_interval_starts_at_an_hour_and_doubles(int republished, int minutes, int claimed) {
        add("greeting");
        TestDatabase.run("update email_outbox set republish_count = %d, published_at = now() - interval '%d minutes'"
                .formatted(republished, minutes));
        assertThat(claim(keep(new KafkaMailPublisher(topic, MailRules.CHECK_PUBLICATION_AFTER)))).hasSize(claimed);
    }

    @Test
    void a_broker_name_that_does_not_resolve_is_reported_and_stops_nothing() {
        Topic nowhere = keep(topic("mails", "kafka.invalid:9092", "group", TopicLayout.DEFAULT));
        for (MailGateway gateway :
                List.of(keep(new KafkaMailPublisher(nowhere, MailRules.CHECK_PUBLICATION_AFTER)), keep(new KafkaMailConsumer(nowhere, relay)))) {
            assertThat(claim((ClaimSource) gateway)).isEmpty();
            Eventually.until(() -> gateway.problem().isPresent());
            assertThat(gateway.problem().orElseThrow().why()).isEqualTo(RelayState.KAFKA_UNAVAILABLE);
        }
    }

    @Test
    void a_consumer_that_dies_after_its_claim_loses_nothing() {
        add("greeting");
        startPublisher();
        untilStatesAre("PUBLISHED");
        KafkaMailConsumer dying = new KafkaMailConsumer(topic, relay);
        Eventually.until(() -> !claim(dying).isEmpty());
        dying.close(); // without having committed its offset

        TestDatabase.run("update email_outbox set next_attempt_at = now()"); // the lease ends
        add("another");
        untilStatesAre("SENDING", "PUBLISHED"); // publishers leave lost mails alone
        startConsumer();
        untilStatesAre("SENT", "SENT");
        assertThat(relay.given()).hasSize(2);
        assertThat(TestDatabase.get("select uncertain from email_history order by seq")).containsExactly(true, false);
    }

    @Test
    void a_record_is_kept_while_its_mail_is_locked() {
        Topic onePartition = keep(topic("one-partition"));
        add("locked");
        add("free");
        List<Mail> mails = claim(ClaimSource.QUEUE);
        KafkaMailPublisher publisher = keep(new KafkaMailPublisher(onePartition, MailRules.CHECK_PUBLICATION_AFTER));
        mails.forEach(publisher::send);

        KafkaMailConsumer consumer = keep(new KafkaMailConsumer(onePartition, relay));
        outbox.call(other -> {
            other.lockLeased(List.of(mails.getFirst().id()));
            Eventually.until(() -> claim(consumer).stream().anyMatch(mail -> mail.kind().equals("free")));
            return null;
        });
        assertThat(claim(consumer)).singleElement().satisfies(mail -> {
            assertThat(mail.kind()).isEqualTo("locked");
            assertThat(mail.progress().uncertain()).isFalse(); // only its publisher had it
        });
    }

    @Test
    void what_strangers_write_into_the_topic_is_skipped() throws Exception {
        Topic onePartition = keep(topic("one-partition"));
        Map<String, Object> config = Map.of("bootstrap.servers", broker.address());
        try (var stranger = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
            stranger.send(new ProducerRecord<>("one-partition", "Hello?")).get();
        }
        add("greeting");
        claim(ClaimSource.QUEUE).forEach(keep(new KafkaMailPublisher(onePartition, MailRules.CHECK_PUBLICATION_AFTER))::send);
        KafkaMailConsumer consumer = keep(new KafkaMailConsumer(onePartition, relay));
        Eventually.until(() -> !claim(consumer).isEmpty());
    }

    @Test
    void mails_wait_uncounted_while_the_broker_is_away() throws Exception {
        Topic impatient = keep(topic("mails", broker.address(), "group", TopicLayout.DEFAULT, Duration.ofSeconds(6)));
        start(keep(new KafkaMailPublisher(impatient, MailRules.CHECK_PUBLICATION_AFTER)));
        add("before");
        untilStatesAre("PUBLISHED");
        signalBroker("-STOP");
        add("meanwhile");
        untilStatesAre("PUBLISHED", "SENDING");
        untilStatesAre("PUBLISHED", "PENDING");
        signalBroker("-CONT");
        untilStatesAre("PUBLISHED", "PUBLISHED");
        assertThat(TestDatabase.get("select attempt_count from email_outbox")).containsExactly(0, 0);
    }

    @Test
    void the_program_publishes_and_consumes_if_its_roles_say_so() {
        try (Inbox inbox = new Inbox();
                Bookpost program = Program.start(TestDatabase.create("kafka"), inbox, settings -> {
                    settings.roles = EnumSet.of(ProcessRole.HTTP, ProcessRole.PUBLISHER, ProcessRole.CONSUMER);
                    settings.kafkaBootstrap = broker.address();
                    settings.kafkaTopic = "mails";
                })) {
            Client nobody = new Client("http://127.0.0.1:" + program.httpPort(), null);
            nobody.post("/api/members", Program.signUpAs("minji@mail.example")).expect(201);
            Eventually.until(() -> !inbox.mails().isEmpty());
        }
    }

    private static void signalBroker(String signal) throws IOException, InterruptedException {
        ProcessHandle java = broker.process().descendants()
                .filter(process -> process.info().command().orElseThrow().endsWith("/java"))
                .findAny()
                .orElseThrow();
        new ProcessBuilder("sh", "-c", "kill " + signal + " " + java.pid()).start().waitFor();
    }

    /** What a dispatcher does before it sends. */
    private List<Mail> claim(ClaimSource source) {
        return outbox.call(tx -> {
            List<Mail> claimed = source.lockDue(tx, 10).stream()
                    .map(mail -> mail.with(RULES.onClaim(mail, UUID.randomUUID())))
                    .toList();
            tx.save(claimed);
            return claimed;
        });
    }

    private void add(String kind) {
        DATABASE.transactions(() -> {}).call(tx -> {
            tx.outbox().add(OutboxContract.greeting(kind, null));
            return null;
        });
    }

    private void startPublisher() {
        start(keep(new KafkaMailPublisher(topic, MailRules.CHECK_PUBLICATION_AFTER)));
    }

    private void startConsumer() {
        start(keep(new KafkaMailConsumer(topic, relay)));
    }

    private <G extends MailGateway & ClaimSource> void start(G gateway) {
        DispatcherSettings settings = new DispatcherSettings(4, 20, MOMENT, DEADLINE, MOMENT);
        keep(TestDispatch.dispatcher(outbox, RULES, settings, new DispatchObserver() {},
                Providers.unnamed(gateway).claimingFrom(gateway))).start();
    }

    private <T extends AutoCloseable> T keep(T part) {
        running.push(part);
        return part;
    }

    private static void untilStatesAre(String... states) {
        Eventually.until(() -> TestDatabase.get("select state from email order by seq").equals(List.of(states)));
    }
}
