package dev.bookpost.tests.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.application.outbox.dispatch.DispatchObserver;
import dev.bookpost.application.outbox.dispatch.Dispatcher;
import dev.bookpost.application.outbox.dispatch.DispatcherClock;
import dev.bookpost.application.outbox.dispatch.DispatcherSettings;
import dev.bookpost.application.outbox.dispatch.TestDispatch;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.MailGateway;
import dev.bookpost.domain.outbox.contents.NewMail;
import dev.bookpost.domain.outbox.contents.PayloadCipher;
import dev.bookpost.domain.outbox.health.MailFlow;
import dev.bookpost.domain.outbox.health.Overview;
import dev.bookpost.domain.outbox.origins.Origin;
import dev.bookpost.domain.outbox.rules.MailRules;
import dev.bookpost.domain.outbox.store.Outbox;
import dev.bookpost.persistence.outbox.postgres.JooqOutbox;
import dev.bookpost.persistence.outbox.postgres.JooqOutboxStore;
import dev.bookpost.persistence.outbox.sql.AesPayloadCipher;
import dev.bookpost.smtp.outbox.client.Relay;
import dev.bookpost.smtp.outbox.client.SmtpMailGateway;
import dev.bookpost.smtp.outbox.client.SmtpOptions;
import dev.bookpost.smtp.outbox.client.SmtpProvider;
import dev.bookpost.smtp.outbox.mime.EmailComposer;
import dev.bookpost.smtp.outbox.mime.Recipients;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.TestDatabase;
import dev.bookpost.tests.smtp.MockProvider;
import jakarta.mail.Message.RecipientType;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Locale;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.jooq.DSLContext;
import org.jooq.SQLDialect;
import org.jooq.impl.DSL;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInstance;
import org.simplejavamail.email.EmailBuilder;

/** A real dispatcher, database and SMTP adapter in front of a mock provider. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
public abstract class OutboxFixture {

    public static final EmailAddress SENDER = new EmailAddress("studio@hangang.example");
    protected static final Duration MINUTE = Duration.ofMinutes(1);
    protected static final Duration MOMENT = Duration.ofMillis(30);
    protected static final EmailComposer COMPOSER = mail -> EmailBuilder.startingBlank()
            .from(SENDER.value())
            .withRecipients(Recipients.of(null, mail.recipient(), RecipientType.TO))
            .withSubject("100%0A off")
            .withPlainText(mail.contents());
    private static final String DATABASE_URL = TestDatabase.createOutbox("delivery");

    record Link(String token) {}

    protected final HikariDataSource pool = TestDatabase.pool(DATABASE_URL);
    protected final DSLContext db = DSL.using(pool, SQLDialect.POSTGRES);
    protected MockProvider provider;
    protected MailRules rules;
    protected DispatcherSettings settings;
    private final Deque<AutoCloseable> running = new ArrayDeque<>();

    @BeforeEach
    void reset() {
        Stream.of(
                        "email_outbox",
                        "email_history",
                        "email_suppression",
                        "email_bounce",
                        "outbox_dispatcher",
                        "outbox_alert")
                .forEach(table -> db.execute("delete from " + table));
        provider = new MockProvider();
        rules = new MailRules(MINUTE, 3, MOMENT);
        settings = new DispatcherSettings(4, 20, MOMENT, Duration.ofSeconds(20), Duration.ofSeconds(10));
    }

    @AfterEach
    void stop() throws Exception {
        provider.close();
        while (!running.isEmpty()) {
            running.pop().close();
        }
    }

    @AfterAll
    void closePool() {
        pool.close();
    }

    /** Returns a store that remembers nothing, as in a new process. */
    protected JooqOutboxStore newStore() {
        return new JooqOutboxStore(pool, null);
    }

    protected Relay relay() {
        return new Relay("127.0.0.1", provider.port(), Relay.Security.NONE, null, null);
    }

    protected SmtpMailGateway gateway(Relay relay, SmtpOptions options) {
        return closeLater(
                new SmtpMailGateway(relay, SENDER, COMPOSER, settings.sendDeadline(), options, SmtpProvider.of(relay)));
    }

    protected SmtpMailGateway closeLater(SmtpMailGateway gateway) {
        running.push(gateway);
        return gateway;
    }

    protected Dispatcher start() {
        return start(gateway(relay(), SmtpOptions.DEFAULT));
    }

    protected Dispatcher start(MailGateway gateway) {
        Dispatcher dispatcher =
                TestDispatch.dispatcher(newStore(), gateway, rules, settings, new DispatchObserver() {});
        running.push(dispatcher);
        dispatcher.start();
        return dispatcher;
    }

    protected DispatcherClock startWithClock(MailGateway gateway) {
        DispatcherClock clock = new DispatcherClock(newStore(), gateway, rules, settings);
        running.push(clock.dispatcher());
        clock.dispatcher().start();
        return clock;
    }

    /** Lets two leases pass, for both the dispatcher and the database. The only email must stay leased throughout. */
    protected void assertLeaseIsRenewed(DispatcherClock clock) {
        Duration step = rules.leaseLength().dividedBy(2);
        for (int i = 0; i < 4; i++) {
            db.execute("update email_outbox set next_attempt_at = next_attempt_at - ?::interval", step.toString());
            clock.advance(step);
            assertThat(db.fetch("select id from email_outbox where lease is not null and next_attempt_at > now()"))
                    .hasSize(1);
        }
    }

    protected static NewMail email(String recipient, String group) {
        return new NewMail(
                "test",
                UUID.randomUUID(),
                group,
                new EmailAddress(recipient),
                Locale.ENGLISH,
                new Link("s3cret"),
                null,
                null);
    }

    protected void enqueue(NewMail email) {
        enqueue(email, new AesPayloadCipher(null));
    }

    void enqueue(NewMail email, PayloadCipher cipher) {
        db.transaction(tx -> new JooqOutbox(tx.dsl(), new AtomicBoolean(), cipher, Origin.UNMARKED).add(email));
    }

    /** Returns the side of the outbox that an application uses. Each statement commits by itself. */
    Outbox outbox() {
        return new JooqOutbox(db, new AtomicBoolean());
    }

    protected void enqueue(int emails, String domain) {
        db.execute("""
                insert into email_outbox (kind, version, reference, recipient, locale, payload)
                select 'test', 1, gen_random_uuid(), i || '@' || ?, 'en', '{}' from generate_series(1, ?) i""", domain, emails);
    }

    protected int count(String condition) {
        return db.fetchSingle("select count(*) from email where " + condition).get(0, int.class);
    }

    protected void await(int emails, String condition) {
        Eventually.within(MINUTE, () -> count(condition) == emails);
    }

    protected void awaitSentOnce(int emails) {
        await(emails, "state in ('SENT', 'DEAD')");
        assertThat(count("state = 'SENT' and attempt_count = 0 and not uncertain"))
                .isEqualTo(emails);
        assertThat(provider.recipients()).hasSize(emails).doesNotHaveDuplicates();
    }

    protected Overview overview() {
        return newStore().manage(repository -> repository.overview(Instant.EPOCH));
    }

    protected void awaitFlow(MailFlow flow) {
        Eventually.until(() -> MailFlow.of(overview()) == flow);
    }
}
