package dev.bookpost.tests.spring.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.spring.internal.config.OutboxSetupException;
import dev.bookpost.tests.http.LogRecorder;
import dev.bookpost.tests.spring.SpringHost;
import dev.bookpost.tests.spring.job.AsyncSignUps;
import dev.bookpost.tests.spring.job.Invitations;
import jakarta.persistence.RollbackException;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.core.task.TaskExecutor;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.mail.javamail.JavaMailSender;
import org.springframework.scheduling.annotation.Async;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionSystemException;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Mail methods that run on another thread than their caller's transaction. {@link RollbackContract} has the cases for every database. */
class AsyncMethodsTest extends SpringHost {

    private final DataSourceTransactionManager manager = new DataSourceTransactionManager(pool);
    private final TransactionTemplate transaction = new TransactionTemplate(manager);
    private final List<Runnable> started = new CopyOnWriteArrayList<>();
    private LogRecorder log;

    /** With a null executor, the application uses its own thread. */
    private AsyncSignUps.Mailer startWith(TaskExecutor executor, String... properties) {
        return startWith(manager, executor, properties);
    }

    private AsyncSignUps.Mailer startWith(
            DataSourceTransactionManager transactions, TaskExecutor executor, String... properties) {
        started.clear();
        log = closeLater(new LogRecorder("dev.bookpost.spring"));
        start(
                pool,
                beans -> {
                    if (executor != null) {
                        beans.registerBean("taskExecutor", TaskExecutor.class, () -> executor);
                    }
                    beans.registerBean(DataSourceTransactionManager.class, () -> transactions);
                    beans.registerBean(AsyncSignUps.class);
                },
                Stream.concat(Stream.of("bookpost.outbox.dispatch=false"), Stream.of(properties))
                        .toArray(String[]::new));
        return context.getBean(AsyncSignUps.Mailer.class);
    }

    private List<String> warnings() {
        return log.messages().stream()
                .filter(line -> line.contains("AFTER_ROLLBACK"))
                .toList();
    }

    @Test
    void only_commits_send_and_a_template_error_keeps_its_sign_up() {
        startWith(null);

        assertThat(AsyncSignUps.signUpWithEach(context)).isEqualTo(11 * AsyncSignUps.MAILERS.size());

        context.getBean(MailOutbox.class).sendDue();
        assertThat(provider.recipients()).containsExactlyInAnyOrderElementsOf(AsyncSignUps.committedRecipients());
        assertThat(warnings().stream().map(line -> line.split(" ")[3]))
                .containsExactlyInAnyOrder(
                        "behindInterface.welcome", "plain.welcome", "provided.welcome", "transactional.welcome");
        assertThat(log.messages()).noneMatch(line -> line.contains("not atomic"));
    }

    @Test
    void no_edit_is_advised_where_it_would_not_help() {
        AsyncSignUps.Mailer mailer = startWith(started::add);
        mailer.welcome(ANN); // there is no transaction to join
        transaction.executeWithoutResult(status -> mailer.welcome("template-error")); // it sends no email
        started.forEach(Runnable::run);
        context.getBean(JavaMailSender.class).send(message(ANN));

        assertThat(log.messages())
                .anyMatch(line -> line.contains("not atomic"))
                .noneMatch(line -> line.contains("@Async"));

        AsyncSignUps.Mailer atomic = startWith(Runnable::run);
        transaction.executeWithoutResult(status -> atomic.welcome(ANN));

        assertThat(log.messages()).noneMatch(line -> line.contains("not atomic"));
    }

    @Test
    void an_application_without_async_methods_hears_nothing_about_them() {
        log = closeLater(new LogRecorder("dev.bookpost.spring"));

        start("bookpost.outbox.dispatch=false").send(message(ANN));

        assertThat(log.messages())
                .anyMatch(line -> line.contains("not atomic"))
                .noneMatch(line -> line.contains("@Async"));
    }

    @Test
    void a_nested_rollback_stops_only_its_own_emails() {
        AsyncSignUps.Mailer mailer = startWith(started::add);
        TransactionTemplate nested = new TransactionTemplate(manager);
        nested.setPropagationBehavior(TransactionDefinition.PROPAGATION_NESTED);

        transaction.executeWithoutResult(outer -> {
            mailer.welcome(ANN);
            nested.executeWithoutResult(inner -> {
                mailer.welcome("rollback@mail.example");
                inner.setRollbackOnly();
            });
        });

        started.forEach(Runnable::run);
        context.getBean(MailOutbox.class).sendDue();
        assertThat(provider.recipients()).containsExactly(ANN);
    }

    @ParameterizedTest
    @EnumSource
    void fifty_invitations_in_one_transaction_give_fifty_emails_and_a_rollback_none(Invitations.Setup setup) {
        HikariDataSource own = pool(DATABASE_URL, setup == Invitations.Setup.FULL_POOL ? 1 : 5);
        start(
                own,
                beans -> {
                    beans.registerBean(DataSourceTransactionManager.class, () -> new DataSourceTransactionManager(own));
                    beans.registerBean(Invitations.class);
                },
                "bookpost.outbox.dispatch=false",
                "job.invitations=" + setup);

        context.getBean(MailOutbox.class).sendDue();
        assertThat(provider.recipients()).containsExactlyInAnyOrderElementsOf(Invitations.committedRecipients());
    }

    @ParameterizedTest
    @CsvSource({"23505, 0", "40001, 0", ", 0", "08006, 1"})
    void a_commit_that_fails_sends_only_if_it_may_have_succeeded(String sqlState, int sent) {
        DataSourceTransactionManager failing = new DataSourceTransactionManager(pool) {
            @Override
            protected void doCommit(DefaultTransactionStatus status) {
                throw new TransactionSystemException(
                        "Could not commit",
                        new RollbackException(
                                sqlState == null
                                        ? new IllegalStateException("Invalid entity")
                                        : new SQLException("Failed", sqlState)));
            }
        };
        AsyncSignUps.Mailer mailer = startWith(failing, null);

        assertThatThrownBy(() -> new TransactionTemplate(failing)
                        .executeWithoutResult(
                                status -> mailer.welcomeAndReport(ANN).join()))
                .isInstanceOf(TransactionSystemException.class);

        assertThat(context.getBean(MailOutbox.class).sendDue()).isEqualTo(sent);
        assertThat(warnings()).hasSize(1 - sent);
    }

    @Test
    void a_caller_that_loses_its_connection_before_it_commits_sends_nothing() {
        AsyncSignUps.Mailer mailer = startWith(null);

        assertThatThrownBy(() -> transaction.executeWithoutResult(status -> {
                    mailer.welcomeAndReport(ANN).join();
                    new JdbcTemplate(pool).execute("select pg_terminate_backend(pg_backend_pid())");
                }))
                .isInstanceOf(TransactionSystemException.class);

        assertThat(context.getBean(MailOutbox.class).sendDue()).isZero();
    }

    /** Reports the failure of its own transaction, as an {@code AFTER_ROLLBACK} listener does. */
    static class Reporter {

        @Async
        public CompletableFuture<Void> fail(TransactionTemplate own, JavaMailSender sender) {
            own.executeWithoutResult(status -> {
                TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                    @Override
                    public void afterCompletion(int outcome) {
                        sender.send(message(ANN));
                    }
                });
                status.setRollbackOnly();
            });
            return CompletableFuture.completedFuture(null);
        }
    }

    @Test
    void an_alert_about_the_method_s_own_rollback_is_sent_although_its_caller_rolls_back_too() {
        start(
                pool,
                beans -> {
                    beans.registerBean(DataSourceTransactionManager.class, () -> manager);
                    beans.registerBean(AsyncSignUps.class);
                    beans.registerBean(Reporter.class);
                },
                "bookpost.outbox.dispatch=false");

        transaction.executeWithoutResult(status -> {
            context.getBean(Reporter.class)
                    .fail(transaction, context.getBean(JavaMailSender.class))
                    .join();
            status.setRollbackOnly();
        });

        assertThat(context.getBean(MailOutbox.class).sendDue()).isOne();
    }

    @Test
    void async_after_commit_stops_the_start_and_names_its_replacement() {
        assertThatThrownBy(() -> startWith(null, "bookpost.outbox.async-after-commit=true"))
                .isInstanceOfSatisfying(
                        OutboxSetupException.class,
                        error -> assertThat(error.toString())
                                .contains("async-after-commit", "@Async on a @TransactionalEventListener"));
        assertThat(startWith(null, "bookpost.outbox.async-after-commit=false")).isNotNull();
    }
}
