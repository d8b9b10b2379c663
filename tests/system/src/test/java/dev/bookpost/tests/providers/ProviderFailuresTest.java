package dev.bookpost.tests.providers;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.bootstrap.KafkaServer;
import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.TestDatabase;
import dev.bookpost.tests.http.MockEndpoint;
import dev.bookpost.tests.providers.StandIn.Behaviour;
import dev.bookpost.tests.smtp.MockProvider;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jooq.DSLContext;
import org.jooq.SQLDialect;
import org.jooq.impl.DSL;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Real processes against providers that lose replies or go down. Each test prints what it counted. */
class ProviderFailuresTest {
    private static final Duration PATIENCE = Duration.ofMinutes(5);
    private static final AtomicInteger DATABASES = new AtomicInteger();
    private static final int EMAILS = 2_000;
    private static final int KILLS = 20;

    private final String name = "provider_failures_" + DATABASES.incrementAndGet();
    private final String databaseUrl = TestDatabase.createEmpty(name);
    private final HikariDataSource pool = TestDatabase.pool(databaseUrl);
    private final DSLContext db = DSL.using(pool, SQLDialect.POSTGRES);
    private final Random random = new Random(30);
    private final AtomicInteger enqueued = new AtomicInteger();
    private final Map<String, String> settings = new HashMap<>();
    private final List<AutoCloseable> opened = new ArrayList<>(List.of(pool));
    private volatile boolean hasProviderRecovered;

    @TempDir
    private Path folder;

    @BeforeEach
    void createOutbox() {
        MailOutbox.builder(pool).build().close();
    }

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable each : opened.reversed()) {
            each.close();
        }
    }

    private <T extends AutoCloseable> T closeLater(T resource) {
        opened.add(resource);
        return resource;
    }

    private void enqueue(int emails) {
        int last = enqueued.addAndGet(emails);
        db.fetch(
                "select bookpost.outbox_enqueue(i || '@mail.example', 'Hello', 'Hello') from generate_series(?::int, ?::int) i",
                last - emails + 1,
                last);
    }

    private int count(String condition) {
        return db.fetchSingle("select count(*) from bookpost.email where " + condition)
                .get(0, int.class);
    }

    private void use(String transport) throws IOException {
        if (transport.equals("kafka")) {
            KafkaServer kafka = closeLater(KafkaServer.start(folder));
            Path client = Files.writeString( // so that a killed consumer gives up its partitions soon
                    folder.resolve("client.properties"), "session.timeout.ms=6000\nheartbeat.interval.ms=1000");
            settings.putAll(Map.of(
                    "ROLES", "publisher,consumer",
                    "KAFKA_BOOTSTRAP", kafka.address(),
                    "KAFKA_CLIENT_CONFIG", client.toString()));
        }
    }

    private boolean losesReply() {
        return !hasProviderRecovered && random.nextInt(100) < 5;
    }

    /** Kills the process 20 times while it is sending, and returns how many acceptances were repeats. */
    private long sendWithKills(String what, String url, Supplier<Map<String, Long>> acceptances) throws IOException {
        settings.putAll(Map.of(
                "MAIL_URL", url,
                "OUTBOX_SEND_DEADLINE", "PT4S",
                "OUTBOX_LEASE", "PT15S",
                "OUTBOX_RETRY_DELAY", "PT5S",
                "SMTP_MAX_PER_SECOND", "200"));
        enqueue(EMAILS);
        SendingProcess process = closeLater(new SendingProcess(name, databaseUrl, settings));
        for (int kill = 1; kill <= KILLS; kill++) {
            int goal = kill * 80;
            Eventually.repeat(PATIENCE, () -> acceptances.get().size() >= goal);
            process.killAndRestart();
        }
        Eventually.within(PATIENCE, () -> {
            if (!url.startsWith("resend:")) { // with an idempotency key, a last attempt must not wait
                recoverIfOnlyLastAttemptsRemain();
            }
            return count("state in ('SENT', 'DEAD')") == enqueued.get();
        });
        long repeats = acceptances.get().values().stream()
                .mapToLong(times -> times - 1)
                .sum();
        System.out.printf(
                "%s: %d of %d emails accepted, %d repeats, %d uncertain, %d dead%n",
                what, acceptances.get().size(), enqueued.get(), repeats, count("uncertain"), count("state = 'DEAD'"));
        assertThat(acceptances.get()).hasSize(enqueued.get());
        return repeats;
    }

    /** After a lost reply, last attempts wait for an hour unless another email is accepted. */
    private void recoverIfOnlyLastAttemptsRemain() {
        int onLastAttempt = count("state = 'PENDING' and attempt_count >= 2");
        if (onLastAttempt > 0 && onLastAttempt == count("state not in ('SENT', 'DEAD')")) {
            hasProviderRecovered = true; // another lost reply would start the wait again
            enqueue(1);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"direct", "kafka"})
    @Tag("full")
    @Tag("duplicates")
    void resend_accepts_each_email_exactly_once(String transport) throws IOException {
        use(transport);
        StandIn resend = closeLater(StandIn.of("resend"));
        resend.script = request -> losesReply() ? Behaviour.LOSE_REPLY : Behaviour.ACCEPT;
        assertThat(sendWithKills("Resend, " + transport, resend.url(), resend::acceptances))
                .isZero();
    }

    @Test
    @Tag("full")
    @Tag("duplicates")
    void ses_accepts_each_email_exactly_once_when_its_events_arrive_in_time() throws IOException {
        StandIn ses = closeLater(StandIn.of("ses"));
        ses.script = request -> losesReply() ? Behaviour.LOSE_REPLY : Behaviour.ACCEPT;
        JdbcMailOutbox webhooks =
                closeLater(MailOutbox.builder(pool).url(ses.url()).build());
        ScheduledExecutorService sns = closeLater(Executors.newScheduledThreadPool(4));
        // An event is in time if it is stored before its email is claimed again.
        recordClaims();
        Set<String> inTime = ConcurrentHashMap.newKeySet();
        Set<String> seen = ConcurrentHashMap.newKeySet();
        ses.onAccepted = email -> {
            boolean isFirst = seen.add(email.recipient());
            int claims = claimsOf(email);
            Runnable report = () -> {
                Webhook event = ses.event(StandIn.Event.DELIVERED, email);
                webhooks.receiveWebhook("ses", event::header, new ByteArrayInputStream(event.bytes()));
                if (isFirst && claimsOf(email) == claims) {
                    inTime.add(email.recipient());
                }
            };
            sns.schedule(report, random.nextInt(1_000), TimeUnit.MILLISECONDS);
        };
        sendWithKills("SES with events", ses.url(), ses::acceptances);
        Map<String, Long> acceptances = ses.acceptances();
        assertThat(inTime).hasSizeGreaterThan(EMAILS * 9 / 10).allMatch(recipient -> acceptances.get(recipient) == 1);
        Eventually.until(() -> count("state = 'SENT'") == enqueued.get()); // the last events may still be on their way
    }

    private void recordClaims() {
        db.execute("""
                create table public.claim (recipient text);
                create index on public.claim (recipient);
                create function record_claim() returns trigger language plpgsql
                    as 'begin insert into public.claim values (new.recipient); return null; end';
                create trigger record_claim after update on bookpost.email_outbox for each row
                    when (new.lease is not null and new.lease is distinct from old.lease)
                    execute function record_claim()""");
    }

    private int claimsOf(StandIn.Email email) {
        return db.fetchCount(DSL.table("public.claim"), DSL.condition("recipient = ?", email.recipient()));
    }

    @Test
    @Tag("full")
    @Tag("providers")
    void two_hundred_seconds_of_server_errors_kill_nothing_with_the_default_settings() throws IOException {
        StandIn resend = closeLater(StandIn.of("resend"));
        AtomicLong firstRequest = new AtomicLong();
        resend.script = request -> {
            firstRequest.compareAndSet(0, System.nanoTime());
            boolean isOver = System.nanoTime() - firstRequest.get() > TimeUnit.SECONDS.toNanos(200);
            return isOver ? Behaviour.ACCEPT : new StandIn.Response(500, "");
        };
        enqueue(30);
        closeLater(new SendingProcess(name, databaseUrl, Map.of("MAIL_URL", resend.url())));

        Eventually.within(PATIENCE.multipliedBy(3), () -> count("state in ('SENT', 'DEAD')") == 30);

        System.out.printf(
                "Server errors for 200 s: %d requests, all ended after %d s%n",
                resend.requests().size(), TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - firstRequest.get()));
        assertThat(count("state = 'SENT'")).isEqualTo(30);
        assertThat(resend.accepted()).hasSize(30);
    }

    @Test
    @Tag("full")
    @Tag("duplicates")
    void smtp_repeats_only_emails_that_it_marks_as_uncertain() throws IOException {
        MockProvider smtp = closeLater(new MockProvider());
        Map<String, Long> acceptances = new ConcurrentHashMap<>();
        smtp.script = (stage, recipient) -> {
            if (stage.equals("DOT")) {
                acceptances.merge(recipient, 1L, Long::sum);
                if (losesReply()) {
                    throw new InterruptedException("closes the connection");
                }
            }
            return null;
        };
        sendWithKills("SMTP", "smtp://127.0.0.1:" + smtp.port() + "?security=none", () -> acceptances);
        assertThat(db.fetch("select recipient from bookpost.email where not uncertain")
                        .getValues(0, String.class))
                .allMatch(recipient -> acceptances.get(recipient) == 1);
    }

    @ParameterizedTest
    @CsvSource({"direct, refuses", "direct, hangs", "kafka, refuses"})
    @Tag("full")
    @Tag("providers")
    void a_burst_survives_an_outage_of_the_primary(String transport, String outage) throws IOException {
        use(transport);
        StandIn primary = closeLater(StandIn.of("resend"));
        StandIn fallback = closeLater(StandIn.of("postmark"));
        MockEndpoint alerts = closeLater(new MockEndpoint(request -> ""));
        settings.putAll(Map.of(
                "MAIL_URL", primary.url(),
                "MAIL_FALLBACK_URL", fallback.url(),
                "ALERT_WEBHOOK_URL", alerts.url().toString(),
                "OUTBOX_SEND_DEADLINE", "PT4S",
                "SMTP_MAX_PER_SECOND", "100"));
        AtomicLong firstFallback = new AtomicLong();
        fallback.onAccepted = email -> firstFallback.compareAndSet(0, System.nanoTime());
        enqueue(500);
        closeLater(new SendingProcess(name, databaseUrl, settings));

        Eventually.within(PATIENCE, () -> primary.accepted().size() >= 100);
        long failedAt = System.nanoTime();
        if (outage.equals("hangs")) {
            primary.always(Behaviour.HOLD_REPLY);
        } else {
            primary.stop();
        }
        enqueue(primary.accepted().size() - 100); // so that 400 meet the outage, however late this thread noticed
        Eventually.within(PATIENCE, () -> count("state <> 'SENT' and not uncertain") == 0);
        Eventually.within(PATIENCE, () -> alerts.requests.toString().contains("through the fallback provider"));

        primary.release();
        if (outage.equals("refuses")) {
            primary.start();
        }
        Eventually.within(PATIENCE, () -> {
            if (count("state <> 'SENT' and not uncertain") == 0 && count("enqueued_at > now() - interval '1 s'") == 0) {
                enqueue(1); // an idle outbox has nothing to probe with
            }
            return alerts.requests.toString().contains("through the primary provider");
        });
        Eventually.within(PATIENCE, () -> count("state <> 'SENT'") == 0);
        System.out.printf(
                "Primary %s, %s: the fallback began after %.1f s and sent %d; %d were uncertain%n",
                outage,
                transport,
                (firstFallback.get() - failedAt) / 1e9,
                fallback.accepted().size(),
                count("uncertain"));
        assertThat(Stream.concat(primary.accepted().stream(), fallback.accepted().stream())
                        .map(StandIn.Email::recipient))
                .hasSize(enqueued.get())
                .doesNotHaveDuplicates();
        assertThat(primary.acceptances()).containsKey(enqueued.get() + "@mail.example");
    }
}
