package dev.bookpost.tests.library;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bookpost.application.outbox.runtime.Running;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.SendOutcome;
import dev.bookpost.domain.outbox.SendRequest;
import dev.bookpost.http.outbox.webhook.WebhookAlertChannel;
import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.outbox.OutboxStoreException;
import dev.bookpost.smtp.outbox.client.ClockedGateway;
import dev.bookpost.smtp.outbox.client.Relay;
import dev.bookpost.smtp.outbox.client.SmtpMailGateway;
import dev.bookpost.smtp.outbox.client.SmtpOptions;
import dev.bookpost.smtp.outbox.mime.ApplicationComposer;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.http.MockEndpoint;
import dev.bookpost.tests.providers.Emails;
import dev.bookpost.tests.providers.StandIn;
import java.io.EOFException;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.web.util.DisconnectedClientHelper;

/** The application runs out of memory, blocks or loses its database, and the outbox carries on or says so. */
@Tag("slow")
class HostFailuresTest extends HostApplication {

    /** Logging it fails too, as it does while there is no memory. */
    private static final class UnloggableError extends OutOfMemoryError {
        @Override
        public String getMessage() {
            throw new OutOfMemoryError();
        }
    }

    @Test
    void housekeeping_outlives_an_error_that_cannot_be_logged() {
        AtomicInteger runs = new AtomicInteger();
        try (Running running = new Running()) {
            running.every(Duration.ofMillis(1), () -> {
                if (runs.incrementAndGet() == 1) {
                    throw new UnloggableError();
                }
            });

            Eventually.until(() -> runs.get() > 1);
        }
    }

    @Test
    void an_error_while_one_part_closes_leaves_no_other_open() {
        AtomicBoolean isClosed = new AtomicBoolean();
        try (Running running = new Running()) {
            running.add(() -> isClosed.set(true));
            running.add(() -> {
                throw new StackOverflowError();
            });
        }
        assertThat(isClosed).isTrue();
    }

    @Test
    void the_smtp_deadline_outlives_an_error() {
        AtomicLong clock = new AtomicLong();
        provider.script = (stage, argument) -> {
            if (stage.equals("DOT")) {
                clock.addAndGet(ClockedGateway.DEADLINE.toNanos());
                new CountDownLatch(1).await();
            }
            return null;
        };
        AtomicInteger questions = new AtomicInteger();
        BooleanSupplier mayKeepWaiting = () -> {
            if (questions.incrementAndGet() == 1) {
                throw new UnloggableError();
            }
            return false;
        };
        EmailAddress sender = new EmailAddress("hello@shop.example");
        try (SmtpMailGateway gateway = ClockedGateway.of(
                new Relay("127.0.0.1", provider.port(), Relay.Security.NONE, null, null),
                sender,
                new ApplicationComposer(sender, null),
                SmtpOptions.DEFAULT,
                clock::get)) {
            assertThat(CompletableFuture.supplyAsync(
                            () -> gateway.submit(new SendRequest(Emails.simple(), mayKeepWaiting))
                                    .outcome()))
                    .succeedsWithin(Eventually.LONGEST)
                    .isNotInstanceOf(SendOutcome.Delivered.class);
        }
        assertThat(questions).hasValue(2);
    }

    @Test
    void an_api_is_reached_again_after_its_http_client_has_died() throws Exception {
        try (StandIn resend = StandIn.of("resend")) {
            Set<Thread> earlier = threads();
            try (JdbcMailOutbox sending = MailOutbox.builder(pool)
                    .skipMigrations()
                    .url(resend.url())
                    .from("hello@shop.example")
                    .open()) {
                endHttpClientsSince(earlier);

                UUID id = commit(welcome(ANN));
                sending.wakeUp();

                Eventually.until(() -> state(id) == MailState.SENT);
            }
        }
    }

    @Test
    void an_alert_keeps_no_http_client_that_could_die() throws IOException {
        try (MockEndpoint webhook = new MockEndpoint(number -> "ok")) {
            Set<Thread> earlier = threads();
            WebhookAlertChannel alerts = new WebhookAlertChannel(webhook.url(), "");

            alerts.post("Stopped");
            Eventually.until(() -> selectorsSince(earlier).isEmpty());
            alerts.post("Recovered");

            assertThat(webhook.requests).hasSize(2);
        }
    }

    private static Set<Thread> threads() {
        return new HashSet<>(Thread.getAllStackTraces().keySet());
    }

    private static List<Thread> selectorsSince(Set<Thread> earlier) {
        return threads().stream()
                .filter(thread -> !earlier.contains(thread) && thread.getName().endsWith("-SelectorManager"))
                .toList();
    }

    /** An interrupt ends the client's only thread, as an error on that thread does. */
    private static void endHttpClientsSince(Set<Thread> earlier) {
        List<Thread> selectors = selectorsSince(earlier);
        assertThat(selectors).isNotEmpty().allSatisfy(Thread::interrupt);
        Eventually.until(() -> selectors.stream().noneMatch(Thread::isAlive));
    }

    @Test
    void closing_does_not_wait_for_an_alert_channel_that_never_returns() {
        provider.answer("RCPT", "550 5.1.1 Unknown");
        commit(welcome(ANN));
        outbox.sendDue();
        Semaphore blocked = new Semaphore(0);
        JdbcMailOutbox alerting =
                builder().alerts(message -> blocked.acquireUninterruptibly()).open();
        try {
            Eventually.until(blocked::hasQueuedThreads);
            assertThat(alerting.isRunning()).isTrue();

            assertThat(CompletableFuture.runAsync(alerting::close)).succeedsWithin(Duration.ofSeconds(20));

            assertThat(alerting.isRunning()).isFalse();
        } finally {
            blocked.release(100);
        }
    }

    /** Spring MVC answers 200 if an exception's root cause looks as if the HTTP client had disconnected. */
    @Test
    void a_database_crash_is_thrown_as_a_public_exception_that_spring_reports() {
        AtomicBoolean hasCrashed = new AtomicBoolean();
        DataSource crashing = new DelegatingDataSource(pool) {
            @Override
            public Connection getConnection() throws SQLException {
                if (hasCrashed.get()) {
                    throw new SQLException("An I/O error occurred", "08006", new EOFException("Broken pipe"));
                }
                return super.getConnection();
            }
        };
        UUID id = UUID.randomUUID();
        List<Consumer<JdbcMailOutbox>> calls = List.of(
                each -> each.erase(ANN),
                each -> each.status(id),
                each -> each.findByReference("order:1"),
                each -> each.requeue(id),
                each -> each.discard(id),
                each -> each.list(Set.of(MailState.DEAD), null, 1),
                each -> each.liftSuppression(ANN),
                each -> each.delivery(id),
                JdbcMailOutbox::pause,
                JdbcMailOutbox::resume,
                JdbcMailOutbox::providers,
                JdbcMailOutbox::stats,
                JdbcMailOutbox::sendDue);
        try (JdbcMailOutbox failing = MailOutbox.builder(crashing)
                .skipMigrations()
                .gateway(mail -> null)
                .build()) {
            hasCrashed.set(true);

            assertThat(calls)
                    .allSatisfy(call -> assertThatThrownBy(() -> call.accept(failing))
                            .matches(error -> !DisconnectedClientHelper.isClientDisconnectedException(error))
                            .hasStackTraceContaining("Broken pipe")
                            .isInstanceOf(OutboxStoreException.class)
                            .cause()
                            .isInstanceOfSatisfying(
                                    SQLException.class,
                                    cause -> assertThat(cause.getSQLState()).isEqualTo("08006")));
        }
    }
}
