package dev.bookpost.tests.library;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bookpost.bootstrap.Bookpost;
import dev.bookpost.bootstrap.Cli;
import dev.bookpost.bootstrap.Inbox;
import dev.bookpost.bootstrap.KafkaServer;
import dev.bookpost.bootstrap.Settings;
import dev.bookpost.domain.outbox.BounceType;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.outbox.KafkaTransport;
import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.outbox.MailOutboxBuilder;
import dev.bookpost.outbox.OutboxMetrics;
import dev.bookpost.tests.Browser;
import dev.bookpost.tests.Client;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.Program;
import dev.bookpost.tests.outbox.FakeGateway;
import dev.bookpost.tests.smtp.MockProvider;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.jooq.impl.DSL;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.simplejavamail.api.email.Email;
import org.simplejavamail.converter.EmailConverter;

@Tag("slow")
class MailOutboxTest extends HostApplication {

    @Test
    void only_a_commit_sends_and_the_callers_session_is_untouched() throws SQLException {
        try (Connection connection = begin()) {
            outbox.withdraw(connection, outbox.enqueue(connection, welcome("withdrawn@mail.example")));
            outbox.enqueue(connection, welcome("never@mail.example"));
            assertThat(DSL.using(connection).fetch("select theirs from email_outbox"))
                    .isEmpty();
            assertThat(DSL.using(connection).fetchValue("show idle_in_transaction_session_timeout"))
                    .isEqualTo("0");
            connection.rollback();
        }
        UUID id = commit(welcome(ANN).reference("42"));
        assertThat(outbox.sendDue()).isOne();
        assertThat(provider.recipients()).containsExactly(ANN);
        assertThat(outbox.findByReference("42")).extracting(TrackedMail::id).containsExactly(id);
    }

    @Test
    void auto_commit_is_refused_with_an_explanation() throws SQLException {
        try (Connection connection = pool.getConnection()) {
            assertThatThrownBy(() -> outbox.enqueue(connection, welcome(ANN)))
                    .hasMessageContaining("setAutoCommit(false)");
        }
    }

    @Test
    void every_part_arrives_in_ascii() throws IOException {
        byte[] file = "a,b\n1,2\r\n".getBytes(UTF_8);
        commit(welcome(ANN)
                .subject("환영해요")
                .html("<p>안녕</p>")
                .from("sales@shop.example", "가게")
                .replyTo("help@shop.example")
                .header("X-Campaign", "spring")
                .attach("영수증.csv", "text/csv", file));
        outbox.sendDue();
        String source = provider.accepted.getFirst().source();
        Email email = EmailConverter.emlToEmail(source);
        assertThat(source)
                .isASCII()
                .contains("Reply-To: help@shop.example", "X-Campaign: spring", "<sales@shop.example>");
        assertThat(List.of(email.getSubject(), email.getPlainText(), email.getHTMLText()))
                .containsExactly("환영해요", "Hello", "<p>안녕</p>");
        assertThat(email.getAttachments().getFirst().getDataSource().getName()).isEqualTo("영수증.csv");
        assertThat(email.getAttachments().getFirst().readAllBytes()).isEqualTo(file);
    }

    @Test
    void an_outbox_that_only_enqueues_keeps_its_own_sender() throws SQLException {
        try (MailOutbox billing = MailOutbox.builder(pool)
                        .skipMigrations()
                        .from("billing@shop.example", "Billing")
                        .build();
                Connection connection = begin()) {
            billing.enqueue(connection, welcome(ANN));
            connection.commit();
        }
        outbox.sendDue();
        assertThat(provider.accepted.getFirst().source()).contains("From: Billing <billing@shop.example>");
    }

    @Test
    void a_new_sender_replaces_the_previous_name() {
        commit(welcome(ANN).from("billing@shop.example", "Billing").from("sales@shop.example"));
        outbox.sendDue();
        assertThat(provider.accepted.getFirst().source()).contains("From: sales@shop.example");
    }

    @Test
    void unusual_text_cannot_add_a_header() {
        // Cut to bytes, these two letters are CR and LF. Some parts of Simple Java Mail decode encoded words.
        for (String text : List.of("ačĊX-Added: 1", "=?UTF-8?Q?a=0D=0AX-Added:_1?=", "a\"; b=\\", " ")) {
            commit(welcome(ANN)
                    .text("")
                    .subject(text)
                    .from("sales@shop.example", text)
                    .header("X-Note", text)
                    .attach(text, "text/plain", new byte[] {1}));
            assertThat(outbox.sendDue()).as(text).isOne();
            assertThat(provider.accepted.getLast().source()).isASCII().doesNotContain("\nX-Added");
        }
    }

    @Test
    void a_repeated_key_gives_the_first_id_until_its_history_is_gone() throws InterruptedException {
        List<UUID> ids = Eventually.atOnce(8, thread -> commit(welcome(ANN).dedupKey("once")));
        assertThat(outbox.sendDue()).isOne();
        assertThat(ids).containsOnly(commit(welcome(ANN).dedupKey("once")));
        outbox = builder().retention(Duration.ofMillis(1)).open();
        Eventually.until(() -> outbox.status(ids.getFirst()).isEmpty());
        assertThat(commit(welcome(ANN).dedupKey("once"))).isNotIn(ids);
    }

    @Test
    void scheduling_expiry_groups_and_withdrawal() throws SQLException {
        UUID later = commit(welcome(ANN).group("g").dueAt(Instant.now().plus(Duration.ofDays(1))));
        UUID behind = commit(welcome(ANN).group("g"));
        UUID expired = commit(welcome(ANN).expiresAt(Instant.EPOCH));
        assertThat(outbox.sendDue()).isZero();
        try (Connection connection = pool.getConnection()) {
            assertThat(outbox.withdraw(connection, later)).isTrue();
        }
        outbox.sendDue();
        assertThat(Stream.of(later, behind, expired).map(this::state))
                .containsExactly(MailState.WITHDRAWN, MailState.SENT, MailState.EXPIRED);
    }

    @Test
    void a_dead_email_can_be_requeued_once_its_address_is_allowed_again() {
        provider.answer("RCPT", "550 5.1.1 User unknown");
        UUID id = commit(welcome(ANN));
        outbox.sendDue();
        provider.answer("RCPT", null);
        assertThat(outbox.requeue(id)).isFalse();
        assertThat(outbox.liftSuppression(ANN)).isTrue();
        assertThat(outbox.requeue(id)).isTrue();
        assertThat(outbox.sendDue()).isOne();
    }

    @Test
    void a_short_lease_sends_and_metrics_and_bounces_follow() throws IOException {
        SimpleMeterRegistry registry = new SimpleMeterRegistry();
        UUID id = commit(welcome(ANN));
        outbox = builder()
                .lease(Duration.ofSeconds(30))
                .retryDelay(Duration.ofSeconds(1)) // a slow machine can miss the deadline, a third of the lease
                .metrics(new OutboxMetrics(registry))
                .open();
        Eventually.until(() -> registry.counter("bookpost.mails.finished", "kind", "email", "outcome", "SENT")
                        .count()
                == 1);
        String bounce = "From: mailer-daemon@mx.example\n\n550 5.1.1 <" + ANN + "> unknown\n\n"
                + provider.accepted.getFirst().source();
        assertThat(outbox.readBounce(new ByteArrayInputStream(bounce.getBytes(UTF_8))))
                .isTrue();
        assertThat(outbox.status(id).orElseThrow().bounce().type()).isEqualTo(BounceType.HARD);
    }

    @Test
    @Tag("full")
    @Tag("servers")
    void emails_can_pass_through_kafka(@TempDir Path folder) throws IOException {
        try (KafkaServer broker = KafkaServer.start(folder)) {
            Map<String, String> client = Map.of("bootstrap.servers", broker.address(), "group.id", "shop");
            UUID id = commit(welcome(ANN));
            outbox = builder()
                    .kafka(new KafkaTransport("emails", client, KafkaTransport.Mode.PUBLISH))
                    .open();
            Eventually.within(Duration.ofMinutes(2), () -> state(id) == MailState.PUBLISHED);
            outbox.close();
            outbox = builder()
                    .kafka(new KafkaTransport("emails", client, KafkaTransport.Mode.CONSUME))
                    .open();
            Eventually.within(Duration.ofMinutes(1), () -> state(id) == MailState.SENT);
        }
    }

    @Test
    @Tag("slow")
    void commands_and_the_console_work_on_the_schema_and_offer_nothing_else() {
        UUID id = commit(welcome(ANN).reference("user:42"));
        assertThat(Cli.on(DATABASE_URL, "outbox", "list", "--outbox-schema", "bookpost", "--reference", "user:42")
                        .succeeded())
                .contains(id.toString());
        try (Inbox inbox = new Inbox();
                Bookpost console = Program.start(DATABASE_URL, inbox, settings -> {
                    settings.outboxSchema = "bookpost";
                    settings.roles = Set.of(Settings.ProcessRole.HTTP);
                    settings.adminEmail = new EmailAddress("op@shop.example");
                    settings.adminPassword = "long enough";
                })) {
            Client visitor = new Client("http://127.0.0.1:" + console.httpPort(), null);
            Browser browser = new Browser(visitor);
            browser.send("/sign-in", "who=new", "name=Ann", "email=" + ANN, "newPassword=long enough");
            assertThat(browser.status()).isEqualTo(404);
            visitor.post("/api/members", Program.signUpAs(ANN)).expect(404);
            browser.send("/sign-in", "email=op@shop.example", "password=long enough");
            assertThat(browser.path()).isEqualTo("/console");
            assertThat(browser.open("/console/mails/" + id))
                    .contains(ANN, "user:42")
                    .doesNotContain("/studio/resources");
            assertThat(browser.open("/console/mails/" + id + "/preview")).contains("Hello");
        }
        assertThat(db.fetch("select tablename from pg_tables where schemaname = 'public'"))
                .hasSize(3);
    }

    @Test
    void changing_a_builder_does_not_change_an_outbox_that_it_built() {
        MailOutboxBuilder builder = builder();
        outbox = builder.build();
        builder.from("other@shop.example")
                .maxAttempts(1)
                .gateway(new FakeGateway())
                .build()
                .close();
        commit(welcome(ANN));
        UUID refused = commit(welcome("later@mail.example"));
        provider.script = (stage, argument) -> argument.startsWith("later@") ? "450 4.2.0 later" : null;

        assertThat(outbox.sendDue()).isOne();

        assertThat(provider.accepted).extracting(MockProvider.Accepted::sender).containsExactly("hello@shop.example");
        assertThat(state(refused)).isEqualTo(MailState.PENDING);
    }

    @Test
    void erasing_an_address_removes_its_queued_emails_and_its_history() {
        UUID sent = commit(welcome(ANN));
        outbox.sendDue();
        UUID queued = commit(welcome(ANN));
        UUID other = commit(welcome("bo@mail.example"));

        outbox.erase("Ann@Mail.example");

        assertThat(outbox.status(sent).orElseThrow().recipient()).isEmpty();
        assertThat(outbox.status(queued)).isEmpty();
        assertThat(state(other)).isEqualTo(MailState.PENDING);
    }
}
