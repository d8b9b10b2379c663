package dev.bookpost.tests.spring.operations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.tests.spring.SpringHost;
import dev.bookpost.tests.store.StoreFixture;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.mail.javamail.JavaMailSender;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.transaction.support.TransactionTemplate;

/** A job without a web server queues more emails than can be sent in the ten seconds of the default wait, and ends. */
@Tag("full")
@Tag("spring")
@NullMarked
class JobExitTest extends SpringHost {

    private static final String SLOWLY = "bookpost.outbox.max-per-second=4";

    private static String[] recipients(int count) {
        return IntStream.range(0, count).mapToObj(n -> n + "@mail.example").toArray(String[]::new);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void it_waits_for_all_of_its_own_emails(boolean isOneMessage) {
        JavaMailSender sender = start(SLOWLY);
        if (isOneMessage) {
            sender.send(message(recipients(80)));
        } else {
            Stream.of(recipients(80)).forEach(recipient -> sender.send(message(recipient)));
        }

        context.close();

        assertThat(provider.accepted).hasSize(80);
    }

    @Test
    void it_waits_for_them_also_if_it_has_then_scheduled_many_more() throws SQLException {
        start(SLOWLY);
        MailOutbox outbox = context.getBean(MailOutbox.class);
        Instant tomorrow = Instant.now().plus(Duration.ofDays(1));
        try (Connection connection = pool.getConnection()) {
            connection.setAutoCommit(false);
            for (String recipient : recipients(80)) {
                outbox.enqueue(connection, StoreFixture.welcome(recipient).from(ANN));
            }
            for (String recipient : recipients(1_000)) {
                outbox.enqueue(
                        connection, StoreFixture.welcome(recipient).from(ANN).dueAt(tomorrow));
            }
            connection.commit();
        }

        context.close();

        assertThat(provider.accepted).hasSize(80);
    }

    @EnableAsync
    static class Newsletter {

        @Async
        public CompletableFuture<Void> send(JavaMailSender sender, String... recipients) {
            Stream.of(recipients).forEach(recipient -> sender.send(message(recipient)));
            return CompletableFuture.completedFuture(null);
        }
    }

    @Test
    void it_waits_for_those_of_an_async_method_whose_caller_has_just_committed() {
        DataSourceTransactionManager manager = new DataSourceTransactionManager(pool);
        start(
                pool,
                beans -> {
                    beans.registerBean(DataSourceTransactionManager.class, () -> manager);
                    beans.registerBean(Newsletter.class);
                },
                SLOWLY);

        new TransactionTemplate(manager).executeWithoutResult(unused -> {
            context.getBean(Newsletter.class)
                    .send(context.getBean(JavaMailSender.class), recipients(80))
                    .join();
            assertThat(provider.accepted).isEmpty();
        });
        context.close();

        assertThat(provider.accepted).hasSize(80);
    }

    @Test
    void it_does_not_wait_for_all_those_of_others() {
        start(SLOWLY).send(message(ANN));
        awaitAccepted(1);
        // Otherwise, the next emails could be its siblings.
        db.execute("update bookpost.email_history set due_at = due_at - interval '1 minute'");
        db.execute(
                "select bookpost.outbox_enqueue(n || '@mail.example', 'News', 'Hello') from generate_series(1, 1000) n");

        context.close();

        assertThat(provider.accepted).hasSizeLessThan(1000);
    }

    @Test
    void it_ends_if_no_email_is_accepted() {
        provider.answer("DOT", "451 4.3.0 Try again later");
        start("bookpost.outbox.retry-delay=1s", "bookpost.outbox.max-attempts=100")
                .send(message(recipients(5)));

        assertThat(CompletableFuture.runAsync(context::close)).succeedsWithin(Duration.ofMinutes(2));
        assertThat(db.fetch("select id from bookpost.email_outbox")).hasSize(5);
    }

    @Test
    void an_explicit_wait_is_a_limit() {
        start(SLOWLY, "bookpost.outbox.shutdown-wait=1s").send(message(recipients(1000)));

        context.close();

        assertThat(provider.accepted).hasSizeLessThan(1000);
    }

    @Test
    void so_is_the_default_after_a_signal() throws InterruptedException {
        start(SLOWLY).send(message(recipients(1000)));

        Thread.ofPlatform().name("SIGTERM handler").start(context::close).join();

        assertThat(provider.accepted).hasSizeLessThan(1000);
    }
}
