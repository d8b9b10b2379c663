package dev.bookpost.tests.library;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.outbox.RelayState;
import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.outbox.MailServer;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.spring.SpringHost;
import java.net.URI;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.mail.javamail.JavaMailSender;
import org.springframework.transaction.support.TransactionTemplate;

/** Closing waits for emails, but not for a database that has stopped while there were none. */
@Tag("slow")
class ClosingTest extends SpringHost {

    /** Less than any wait for a dispatcher or a drain in these tests. */
    private static final Duration WITHOUT_WAITING = Duration.ofSeconds(20);

    private final AtomicInteger requests = new AtomicInteger();
    private final AtomicInteger blockedCalls = new AtomicInteger();
    private volatile CompletableFuture<Void> available;
    private final DataSource stoppable = new DelegatingDataSource(pool) {
        @Override
        public Connection getConnection() throws SQLException {
            if (Thread.currentThread().getName().equals("outbox")) {
                requests.incrementAndGet();
                blockedCalls.addAndGet(available.isDone() ? 0 : 1);
            }
            available.join(); // ignores interrupts, as a socket does
            return super.getConnection();
        }
    };

    @BeforeEach
    void startDatabase() {
        blockedCalls.set(0);
        available = CompletableFuture.completedFuture(null);
    }

    @AfterEach
    void releaseBlockedThreads() {
        available.complete(null);
    }

    private void stopDatabase() {
        available = new CompletableFuture<>();
    }

    @ParameterizedTest
    @ValueSource(strings = {"nothing", "commit", "rollback"})
    void a_spring_context_closes_at_once_after_its_database_has_stopped(String earlier) {
        start(stoppable, beans -> {}, "bookpost.outbox.shutdown-wait=5m", "bookpost.outbox.poll-interval=50ms");
        if (!earlier.equals("nothing")) {
            new TransactionTemplate(new DataSourceTransactionManager(stoppable)).executeWithoutResult(status -> {
                context.getBean(JavaMailSender.class).send(message(ANN));
                if (earlier.equals("rollback")) {
                    status.setRollbackOnly();
                }
            });
        }
        Eventually.until(() -> db.fetch("select id from bookpost.email_outbox").isEmpty());
        int seen = requests.get();
        Eventually.until(() -> requests.get() > seen + 10);
        stopDatabase();
        Eventually.until(() -> blockedCalls.get() > 0);

        assertThat(CompletableFuture.runAsync(context::close)).succeedsWithin(WITHOUT_WAITING);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_job_waits_for_a_slow_database_to_send_its_email(boolean wakesUp) {
        outbox = MailOutbox.builder(stoppable)
                .skipMigrations()
                .smtp(MailServer.unencrypted("127.0.0.1", provider.port()))
                .from("hello@shop.example")
                .open();
        Eventually.until(() -> outbox.stats().relay().state() == RelayState.REACHABLE);
        stopDatabase();
        Eventually.until(() -> blockedCalls.get() > 0);
        commit(welcome(ANN));
        if (wakesUp) {
            outbox.wakeUp();
        }

        assertDeliversOnceTheDatabaseAnswers();
    }

    private void assertDeliversOnceTheDatabaseAnswers() {
        CompletableFuture<Void> exit = CompletableFuture.runAsync(() -> {
            outbox.drain(Duration.ofMinutes(1));
            outbox.close();
        });
        assertThat(exit).failsWithin(Duration.ofSeconds(5));
        available.complete(null);

        assertThat(exit).succeedsWithin(Eventually.LONGEST);
        assertThat(provider.recipients()).containsExactly(ANN);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void an_email_from_before_the_start_is_waited_for_too(boolean isFromEarlierRun) {
        if (isFromEarlierRun) {
            commit(welcome(ANN));
        }
        AtomicBoolean isSlow = new AtomicBoolean();
        outbox = MailOutbox.builder(new DelegatingDataSource(stoppable) {
                    @Override
                    public Connection getConnection() throws SQLException {
                        return isSlow.get() || Thread.currentThread().getName().equals("outbox")
                                ? super.getConnection()
                                : pool.getConnection();
                    }
                })
                .skipMigrations()
                .smtp(MailServer.unencrypted("127.0.0.1", provider.port()))
                .from("hello@shop.example")
                .build();
        if (!isFromEarlierRun) {
            commit(welcome(ANN));
            outbox.wakeUp();
        }
        stopDatabase();
        outbox.start();
        isSlow.set(true);

        assertDeliversOnceTheDatabaseAnswers();
    }

    @Test
    void an_outbox_that_has_sent_nothing_has_three_threads_and_leaves_none() {
        Set<Thread> earlier = Thread.getAllStackTraces().keySet();
        Supplier<List<String>> added = () -> Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> !earlier.contains(thread))
                .map(Thread::getName)
                .filter(name -> name.matches("(outbox|housekeeping|relay|HttpClient).*"))
                .sorted()
                .toList();

        outbox = builder()
                .alertWebhook(URI.create("http://127.0.0.1:" + provider.port()))
                .open();
        Eventually.until(() -> added.get().equals(List.of("housekeeping-timer", "outbox", "outbox-sender-1")));

        commit(welcome(ANN));
        awaitAccepted(1);
        outbox.close();
        Eventually.until(() -> added.get().isEmpty());
    }

    @ParameterizedTest
    @ValueSource(strings = {"GREETING", "MAIL"})
    void a_drain_outlasts_a_brief_failure(String failingStage) {
        AtomicBoolean hasFailed = new AtomicBoolean();
        provider.script = (stage, argument) ->
                stage.equals(failingStage) && !hasFailed.getAndSet(true) ? "421 4.3.2 Service not available" : null;
        commit(welcome(ANN));

        outbox.start();
        outbox.drain(Duration.ofMinutes(5));
        outbox.close();

        assertThat(provider.recipients()).containsExactly(ANN);
    }

    @Test
    void a_drain_does_not_wait_for_a_failure_that_lasts() {
        provider.answer("GREETING", "421 4.3.2 Service not available");
        commit(welcome(ANN));

        outbox.start();

        assertThat(CompletableFuture.runAsync(() -> outbox.drain(Duration.ofMinutes(5))))
                .succeedsWithin(WITHOUT_WAITING);
    }
}
