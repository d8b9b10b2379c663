package dev.bookpost.tests.spring.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.tests.http.LogRecorder;
import dev.bookpost.tests.spring.SpringHost;
import dev.bookpost.tests.spring.job.AsyncSignUps;
import dev.bookpost.tests.spring.job.Invitations;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.RejectedExecutionException;
import java.util.stream.Stream;
import kotlin.Unit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.core.task.TaskExecutor;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.mail.javamail.JavaMailSender;
import org.springframework.scheduling.annotation.Async;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Mail methods that run on another thread than their caller's transaction. */
class AsyncAfterCommitTest extends SpringHost {

    private static final String ON = "bookpost.outbox.async-after-commit=true";

    private final DataSourceTransactionManager manager = new DataSourceTransactionManager(pool);
    private final TransactionTemplate transaction = new TransactionTemplate(manager);
    private final List<Runnable> started = new CopyOnWriteArrayList<>();
    private LogRecorder log;

    /** A Kotlin function can return Unit instead of void. */
    static class KotlinMailer {
        @Autowired
        JavaMailSender sender;

        @Async
        public Unit welcome() {
            sender.send(message(ANN));
            return Unit.INSTANCE;
        }
    }

    /** With a null executor, the application uses its own thread. */
    private AsyncSignUps.Mailer startWith(TaskExecutor executor, String... properties) {
        started.clear();
        log = closeLater(new LogRecorder("dev.bookpost.spring"));
        start(
                pool,
                beans -> {
                    if (executor != null) {
                        beans.registerBean("taskExecutor", TaskExecutor.class, () -> executor);
                    }
                    beans.registerBean(DataSourceTransactionManager.class, () -> manager);
                    beans.registerBean(AsyncSignUps.class);
                    beans.registerBean("kotlin", KotlinMailer.class, bean -> bean.setLazyInit(true));
                },
                Stream.concat(Stream.of("bookpost.outbox.dispatch=false"), Stream.of(properties))
                        .toArray(String[]::new));
        return context.getBean(AsyncSignUps.Mailer.class);
    }

    private List<String> warnings() {
        return log.messages().stream()
                .filter(line -> line.contains("sent even after a rollback"))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void only_commits_send_and_a_template_error_keeps_its_sign_up(boolean runsOnCallersThread) {
        startWith(runsOnCallersThread ? Runnable::run : null, ON);

        assertThat(AsyncSignUps.signUpWithEach(context)).isEqualTo(11 * AsyncSignUps.MAILERS.size());

        outbox.sendDue();
        assertThat(provider.recipients()).containsExactlyInAnyOrderElementsOf(AsyncSignUps.committedRecipients());
        assertThat(log.events)
                .filteredOn(event -> event.getLevel() == Level.WARN)
                .singleElement()
                .satisfies(event -> assertThat(event.getFormattedMessage())
                        .contains(AsyncSignUps.MAILERS + " start after", "not atomic", "dropped", "async-beans"));
    }

    @Test
    void by_default_rollbacks_send_too_and_each_method_is_warned_about_once() {
        startWith(null);

        AsyncSignUps.signUpWithEach(context);

        assertThat(outbox.stats().due()).isEqualTo(20L * AsyncSignUps.MAILERS.size());
        assertThat(warnings().stream().sorted())
                .zipSatisfy(
                        AsyncSignUps.MAILERS,
                        (line, name) -> assertThat(line).contains(name + ".welcome", "catch", "remove its @Async"));
        assertThat(log.messages())
                .filteredOn(line -> line.contains("not atomic"))
                .isEqualTo(warnings());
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

        start(ON, "bookpost.outbox.dispatch=false").send(message(ANN));

        assertThat(log.messages())
                .anyMatch(line -> line.contains("not atomic"))
                .noneMatch(line -> line.contains("@Async"));
    }

    @Test
    void a_future_and_a_call_without_a_writable_transaction_start_at_once() {
        AsyncSignUps.Mailer mailer = startWith(started::add, ON);
        TransactionTemplate readOnly = new TransactionTemplate(manager);
        readOnly.setReadOnly(true);

        mailer.welcome(ANN);
        readOnly.executeWithoutResult(status -> {
            mailer.welcome(ANN);
            assertThat(started).hasSize(2);
        });
        transaction.executeWithoutResult(status -> {
            assertThat(mailer.welcomeAndReport(ANN)).isNotDone();
            assertThat(started).hasSize(3);
        });
        started.forEach(Runnable::run);
        assertThat(warnings()).singleElement().asString().contains("welcomeAndReport");
    }

    @Test
    void a_list_of_beans_replaces_those_that_were_found() {
        AsyncSignUps.Mailer mailer = startWith(started::add, ON, "bookpost.outbox.async-beans=audit,kotlin");

        transaction.executeWithoutResult(status -> {
            context.getBean(AsyncSignUps.Audit.class).record(new CompletableFuture<>());
            context.getBean(KotlinMailer.class).welcome();
            assertThat(started).isEmpty();
            mailer.welcome(ANN);
            assertThat(started).hasSize(1);
        });

        assertThat(started).hasSize(3);
        assertThat(log.events).noneMatch(event -> event.getLevel() == Level.WARN);
        assertThatThrownBy(() -> startWith(null, ON, "bookpost.outbox.async-beans=typo"))
                .hasMessageContaining("'typo'");
    }

    @Test
    void a_nested_rollback_drops_only_its_own_calls() {
        AsyncSignUps.Mailer mailer = startWith(started::add, ON);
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
        outbox.sendDue();
        assertThat(provider.recipients()).containsExactly(ANN);
    }

    @Test
    void a_call_that_the_executor_rejects_runs_on_the_committing_thread() {
        AsyncSignUps.Mailer mailer = startWith(
                task -> {
                    throw new RejectedExecutionException("Full");
                },
                ON);

        transaction.executeWithoutResult(status -> {
            mailer.welcome("template-error");
            mailer.welcome(ANN);
        });

        assertThat(outbox.sendDue()).isOne();
        assertThat(log.messages()).anyMatch(line -> line.contains("provided.welcome failed"));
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
                ON,
                "bookpost.outbox.async-beans=inviter",
                "bookpost.outbox.dispatch=false",
                "job.invitations=" + setup);

        outbox.sendDue();
        assertThat(provider.recipients()).containsExactlyInAnyOrderElementsOf(Invitations.committedRecipients());
    }

    @Test
    void a_call_from_a_listener_for_the_rollback_is_not_dropped() {
        AsyncSignUps.Mailer mailer = startWith(started::add, ON);

        transaction.executeWithoutResult(status -> {
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void afterCompletion(int result) {
                    transaction.executeWithoutResult(joined -> mailer.welcome(ANN));
                }
            });
            transaction.executeWithoutResult(TransactionStatus::setRollbackOnly);
            status.setRollbackOnly();
        });

        assertThat(started).hasSize(1);
    }
}
