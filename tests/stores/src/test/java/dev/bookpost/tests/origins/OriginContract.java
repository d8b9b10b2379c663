package dev.bookpost.tests.origins;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.bookpost.application.outbox.runtime.OutboxOptions;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.RelayState;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.WaitingOrigin;
import dev.bookpost.domain.outbox.health.DispatcherReport;
import dev.bookpost.domain.outbox.origins.Claimant;
import dev.bookpost.domain.outbox.origins.Origin;
import dev.bookpost.domain.outbox.restore.CleanStop;
import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.outbox.MailOutboxBuilder;
import dev.bookpost.outbox.MailServer;
import dev.bookpost.outbox.OutboxConsole;
import dev.bookpost.outbox.OutgoingEmail;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.jdbc.OnDatabases;
import dev.bookpost.tests.operations.ConsoleClient;
import dev.bookpost.tests.outbox.OutboxContract;
import dev.bookpost.tests.smtp.MockProvider;
import dev.bookpost.tests.store.StoreFixture;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Who sends an email when processes with different settings share the outbox, on every database. */
@OnDatabases
class OriginContract extends StoreFixture {

    private static final String REMOTE = "smtp.mail.example";

    private final List<AutoCloseable> opened = new ArrayList<>();
    private MockProvider server;
    private MockProvider otherServer;

    @BeforeEach
    void startServers() {
        server = closing(new MockProvider());
        otherServer = closing(new MockProvider());
    }

    @AfterEach
    void closeAll() throws Exception {
        for (AutoCloseable each : opened.reversed()) {
            each.close();
        }
        opened.clear();
    }

    private <T extends AutoCloseable> T closing(T resource) {
        opened.add(resource);
        return resource;
    }

    private MailOutboxBuilder application(String name) {
        return MailOutbox.builder(database.pool).sendsFor(name).from("hello@" + name + ".example");
    }

    private static MailServer local(MockProvider provider) {
        return MailServer.unencrypted("127.0.0.1", provider.port());
    }

    /** Takes a setup such as "shop local": the application's name, and then its way out. Nothing connects to the remote server. */
    private JdbcMailOutbox build(String setup) {
        String[] words = setup.split(" ");
        MailOutboxBuilder builder =
                words[0].equals("unmarked") ? MailOutbox.builder(database.pool).from(ANN) : application(words[0]);
        return closing((switch (words[1]) {
                    case "local" -> builder.smtp(local(server));
                    case "other-local" -> builder.smtp(local(otherServer));
                    case "other-login" -> builder.smtp(local(server).login("bob", "secret"));
                    case "remote" -> builder.smtp(MailServer.startTls(REMOTE, 587));
                    case "gateway" -> builder.gateway(gateway);
                    case "capture" -> builder.url("capture://default");
                    case "allow-list" -> builder.smtp(local(server)).allowedRecipients(ANN);
                    default -> throw new IllegalArgumentException(setup);
                })
                .build());
    }

    private UUID commit(JdbcMailOutbox through, OutgoingEmail email) {
        try (Connection connection = begin()) {
            UUID id = through.enqueue(connection, email);
            connection.commit();
            return id;
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    private Origin originOf(String setup) {
        UUID id = commit(build(setup), welcome(ANN));
        Origin origin = database.originOf(id);
        outbox.discard(id);
        return origin;
    }

    private UUID heartbeat(Claimant claimant, RelayState state) {
        UUID dispatcher = UUID.randomUUID();
        database.store.call(tx -> tx.report(dispatcher, new DispatcherReport(state, null, 0, 0, claimant)));
        return dispatcher;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', useHeadersInDisplayName = true, textBlock = """
            queued by      | which is         | claimed by       | sent
            shop local     | running          | shop local       | true
            shop local     | running          | shop other-local | false
            shop local     | running          | blog local       | false
            shop local     | only consuming   | shop other-local | true
            shop local     | stopped          | shop other-local | true
            shop local     | killed           | shop other-local | true
            shop local     | unknown          | shop gateway     | true
            shop remote    | stopped          | shop local       | true
            shop remote    | stopped, proven  | shop local       | false
            shop remote    | stopped, proven  | shop gateway     | true
            shop gateway   | stopped, proven  | shop local       | false
            job local      | stopped          | shop local       | true
            job other-login| stopped          | shop local       | false
            blog local     | stopped          | shop other-local | false
            blog gateway   | stopped          | shop gateway     | false
            shop local     | stopped          | shop capture     | false
            shop local     | stopped          | shop allow-list  | false
            shop capture   | stopped          | shop local       | false
            shop allow-list| stopped          | shop local       | false
            shop capture   | stopped          | shop allow-list  | true
            unmarked local | unknown          | blog other-local | true
            unmarked local | unknown          | shop capture     | true
            unmarked local | beside a real one| shop capture     | false
            unmarked local | beside a real one| blog other-local | true
            unmarked local | beside 0.12      | shop capture     | false
            unmarked local | beside a trial   | shop capture     | true
            """)
    void the_origin_decides_who_claims_an_email(String queuedBy, String situation, String claimedBy, boolean isSent) {
        UUID id = commit(build(queuedBy), welcome(ANN));
        arrange(situation, database.originOf(id));

        assertThat(build(claimedBy).sendDue()).isEqualTo(isSent ? 1 : 0);
        assertThat(status(id).state()).isEqualTo(isSent ? MailState.SENT : MailState.PENDING);
    }

    private void arrange(String situation, Origin origin) {
        Claimant own = new Claimant(origin, false);
        switch (situation) {
            case "running" -> heartbeat(own, RelayState.REACHABLE);
            case "only consuming" -> heartbeat(new Claimant(origin, true), RelayState.REACHABLE);
            case "stopped" -> heartbeat(own, CleanStop.STATE);
            case "killed" -> database.ageReport(heartbeat(own, RelayState.REACHABLE), Duration.ofSeconds(31));
            case "stopped, proven" ->
                database.store.call(tx -> {
                    tx.origins().register(origin, "production", true);
                    return true;
                });
            case "beside a real one" -> heartbeat(new Claimant(originOf("shop remote"), false), RelayState.REACHABLE);
            case "beside a trial" -> heartbeat(new Claimant(originOf("blog capture"), false), RelayState.REACHABLE);
            case "beside 0.12" -> heartbeat(Claimant.OF_EVERY_EMAIL, RelayState.REACHABLE);
            default -> assertThat(situation).isEqualTo("unknown");
        }
    }

    private JdbcMailOutbox start(String setup) {
        JdbcMailOutbox process = build(setup);
        process.start();
        return process;
    }

    private void awaitState(UUID id, MailState state) {
        Eventually.until(() -> status(id).state() == state);
    }

    @Test
    void two_applications_and_a_capturing_laptop_each_send_their_own_emails() {
        Map<String, JdbcMailOutbox> processes =
                Map.of("shop", start("shop local"), "blog", start("blog other-local"), "laptop", start("shop capture"));
        List<UUID> ids = new ArrayList<>();
        for (int i = 0; i < 10; i++) {
            String suffix = i + "@mail.example";
            processes.forEach((name, process) -> ids.add(commit(process, welcome(name + suffix))));
            ids.add(commit(welcome("unmarked" + suffix)));
            processes.values().forEach(JdbcMailOutbox::wakeUp);
        }
        ids.forEach(id -> awaitState(id, MailState.SENT));

        assertThat(server.recipients()).allMatch(address -> address.matches("(shop|unmarked).*"));
        assertThat(otherServer.recipients()).allMatch(address -> address.matches("(blog|unmarked).*"));
        assertThat(server.recipients().size() + otherServer.recipients().size()).isEqualTo(30);
        assertThat(outbox.listCaptured(null, 200).items())
                .hasSize(10)
                .allMatch(email -> email.recipient().startsWith("laptop"));
    }

    @Test
    void an_abandoned_email_is_not_taken_by_another_origin() {
        UUID id = commit(build("shop local"), welcome(ANN));
        Origin origin = database.originOf(id);
        database.store.call(tx -> {
            tx.save(tx.lockDue(1).stream()
                    .map(mail -> mail.with(OutboxOptions.DEFAULT.rules().onClaim(mail, UUID.randomUUID())))
                    .toList());
            return true;
        });
        database.passTime(Duration.ofMinutes(2));

        assertThat(database.store.<Optional<Mail>>call(
                        tx -> tx.ofOrigins(Set.of(Origin.UNMARKED)).lockAbandoned()))
                .isEmpty();
        assertThat(outbox.waitingOrigins()).extracting(WaitingOrigin::id).containsExactly(origin.id());

        start("shop other-local");
        awaitState(id, MailState.SENT);
    }

    @Test
    void a_corrected_server_gets_the_queue_as_soon_as_the_old_process_has_stopped() {
        server.answer("GREETING", "421 4.3.2 Service not available");
        JdbcMailOutbox old = start("shop local");
        UUID id = commit(old, welcome(ANN));
        Eventually.until(() -> !outbox.stats().relay().state().isUp());
        start("shop other-local");
        assertThat(outbox.waitingOrigins()).singleElement().matches(WaitingOrigin::isRunning);

        old.close();
        database.passTime(Duration.ofMinutes(1));

        awaitState(id, MailState.SENT);
        assertThat(otherServer.recipients()).containsExactly(ANN);
    }

    @Test
    void a_test_server_never_gets_the_emails_of_a_sender_that_has_had_one_accepted() {
        JdbcMailOutbox production = start("shop gateway");
        awaitState(commit(production, welcome(ANN)), MailState.SENT);
        production.close();
        commit(production, welcome(ANN));

        assertThat(build("shop local").sendDue()).isZero();
    }

    @Test
    void an_outbox_marks_emails_and_copies_only_once_it_sends() {
        JdbcMailOutbox process = build("unmarked gateway");
        UUID dead = dead(welcome(ANN), Reason.GIVEN_UP, "no");
        process.pause();
        assertThat(database.originOf(commit(process, welcome(ANN)))).isEqualTo(Origin.UNMARKED);

        process.start();

        Origin own = database.originOf(commit(process, welcome(ANN)));
        assertThat(own).isNotEqualTo(Origin.UNMARKED);
        assertThat(database.originOf(process.resend(dead).id())).isEqualTo(own);
    }

    @ParameterizedTest
    @CsvSource({"250 OK, SENT", "550 5.1.1 User unknown, DEAD"})
    void a_copy_has_the_origin_of_its_original_whoever_resends_it(String reply, MailState state) {
        server.answer("RCPT", reply);
        JdbcMailOutbox blog = closing(application("blog")
                .smtp(local(server))
                .keepContents(Duration.ofDays(1))
                .open());
        UUID original = commit(blog, welcome(ANN));
        awaitState(original, state);
        blog.close();
        Origin origin = database.originOf(commit(blog, welcome(ANN)));

        UUID copy = start("shop capture").resend(original, "bob@mail.example").id();

        assertThat(database.originOf(copy)).isEqualTo(origin);
    }

    @Test
    void a_capturing_process_takes_real_emails_only_if_their_origin_is_named() {
        UUID id = commit(build("blog local"), welcome(ANN));
        Origin real = database.originOf(id);
        JdbcMailOutbox laptop = start("shop capture");

        assertThatIllegalStateException()
                .isThrownBy(laptop::handOver)
                .withMessageContainingAll("captures emails", real.id());

        assertThat(laptop.asOperator("ann").handOver(real.id())).isOne();
    }

    @Test
    void a_hand_over_moves_due_scheduled_and_dead_emails() {
        JdbcMailOutbox blog = build("blog local");
        UUID dead = end(
                commit(blog, welcome(ANN)),
                OutboxContract.ended(MailState.DEAD, Reason.GIVEN_UP),
                new Reply(550, "no"));
        UUID due = commit(blog, welcome(ANN));
        UUID scheduled = commit(blog, welcome(ANN).bulk().dueAt(Instant.parse("2999-01-01T00:00:00Z")));
        assertThatIllegalStateException().isThrownBy(outbox::handOver).withMessageContaining("No running process");
        JdbcMailOutbox shop = start("shop other-local");

        assertThat(shop.handOver()).isEqualTo(2);

        awaitState(due, MailState.SENT);
        assertThat(status(scheduled).nextAttemptAt()).isEqualTo("2999-01-01T00:00:00Z");
        assertThat(database.originOf(dead)).isEqualTo(database.originOf(scheduled));
        assertThat(status(dead).state()).isEqualTo(MailState.DEAD);
        assertThat(shop.handOver()).isZero();
    }

    @Test
    void a_hand_over_never_chooses_a_capturing_laptop_by_itself() {
        UUID id = commit(build("blog other-local"), welcome(ANN));
        start("shop capture");
        assertThatIllegalStateException().isThrownBy(outbox::handOver).withMessageContaining("captures emails");
        server.answer("GREETING", "421 4.3.2 Service not available");
        JdbcMailOutbox failing = start("shop local");
        UUID own = commit(failing, welcome(ANN));
        Eventually.until(() -> !outbox.stats().relay().state().isUp());

        assertThat(failing.handOver()).isOne();

        assertThat(database.originOf(id)).isEqualTo(database.originOf(own));
    }

    @Test
    void a_hand_over_needs_a_choice_among_several_origins() {
        UUID blog = commit(build("blog local"), welcome(ANN));
        UUID laptop = commit(build("shop capture"), welcome(ANN));
        Origin chosen = database.originOf(blog);
        JdbcMailOutbox shop = start("shop other-local");

        assertThatIllegalStateException().isThrownBy(shop::handOver).withMessageContaining(chosen.id());
        assertThat(shop.asOperator("ann").handOver(chosen.id())).isOne();

        awaitState(blog, MailState.SENT);
        assertThat(status(laptop).state()).isEqualTo(MailState.PENDING);
    }

    @Test
    void the_console_says_what_an_email_waits_for_and_hands_it_over_once() {
        JdbcMailOutbox blog = closing(
                application("blog").sendsFor("<b>blog</b>").smtp(local(server)).open());
        blog.close();
        UUID id = commit(blog, welcome(ANN));
        Origin origin = database.originOf(id);
        JdbcMailOutbox shop = start("shop other-local");
        ConsoleClient console = new ConsoleClient(() -> OutboxConsole.builder(shop));
        assertThat(console.page("/")).doesNotContain("/hand-over");
        database.passTime(Duration.ofMinutes(5));

        assertThat(console.page("/"))
                .contains(
                        "Some emails have no running sender",
                        "&lt;b&gt;blog",
                        "127.0.0.1:" + server.port(),
                        "/hand-over?from=" + origin.id())
                .doesNotContain("being picked up", "Sending normally");
        String question = console.page("/hand-over?from=" + origin.id());
        assertThat(question).contains("1 email was queued by", "127.0.0.1:" + otherServer.port());
        String form =
                "from=" + origin.id() + "&to=" + question.replaceFirst("(?s).*name=\"to\" value=\"(\\w+).*", "$1");

        assertThat(console.post("/hand-over", "from=" + origin.id() + "&to=stopped")
                        .status())
                .isEqualTo(409);
        assertThat(console.post("/hand-over", form).status()).isEqualTo(303);
        assertThat(console.post("/hand-over", form).status()).isEqualTo(303);
        awaitState(id, MailState.SENT);
        assertThat(console.page("/")).containsOnlyOnce("1 email handed over").doesNotContain("/hand-over");
    }

    @Test
    void a_drain_does_not_wait_for_the_emails_of_another_origin() {
        commit(build("blog local"), welcome(ANN));
        JdbcMailOutbox shop = start("shop other-local");
        UUID own = commit(shop, welcome(ANN));

        shop.drain(Duration.ofDays(1));

        assertThat(status(own).state()).isEqualTo(MailState.SENT);
    }

    @Test
    void a_login_is_neither_stored_nor_shown() {
        JdbcMailOutbox process = closing(application("shop")
                .smtp(local(server).login("server-token", "server-token"))
                .open());
        process.close();
        commit(process, welcome(ANN));

        assertThat(outbox.waitingOrigins())
                .extracting(WaitingOrigin::description)
                .containsExactly("shop, 127.0.0.1:" + server.port() + ", from hello@shop.example");
    }

    @Test
    void a_start_deletes_the_origins_that_nothing_refers_to() {
        UUID id = commit(build("blog local"), welcome(ANN));
        Origin unused = originOf("old local");
        Origin proven = originOf("shop remote");
        Origin withEmail = database.originOf(id);
        database.store.call(tx -> {
            tx.origins().register(unused, "unused", false);
            tx.origins().register(withEmail, "has an email", false);
            tx.origins().register(proven, "proven", true);
            tx.origins().register(proven, "proven", false);
            return true;
        });

        start("shop other-local");

        Eventually.until(
                () -> !database.store.call(tx -> tx.origins().descriptions()).containsKey(unused));
        assertThat(database.store
                        .<Map<Origin, String>>call(tx -> tx.origins().descriptions())
                        .values())
                .contains("has an email", "proven");
    }
}
