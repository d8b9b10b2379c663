package dev.bookpost.tests.spring.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.spring.TransactionalOutbox;
import dev.bookpost.spring.internal.transaction.TransactionStates;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.jdbc.OnDatabases;
import dev.bookpost.tests.outbox.FakeGateway;
import dev.bookpost.tests.spring.transaction.TransactionHost.Kind;
import dev.bookpost.tests.store.StoreFixture;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.mail.javamail.JavaMailSender;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.transaction.CannotCreateTransactionException;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** A JDBC manager beside JPA's, on one data source. Spring runs its transactions on the connection that JPA has bound to the thread. */
@Tag("slow")
@OnDatabases
class TwoManagersContract extends StoreFixture {

    enum Callback {
        LISTENER,
        AFTER_COMMIT;

        void register(Runnable work) {
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void afterCommit() {
                    if (Callback.this == AFTER_COMMIT) {
                        work.run();
                    }
                }

                @Override
                public void afterCompletion(int status) {
                    if (Callback.this == LISTENER) {
                        work.run();
                    }
                }
            });
        }
    }

    @EnableAsync
    static class Background {
        @Async
        public void run(Runnable work) {
            work.run();
        }
    }

    private TransactionHost host;
    private ConfigurableApplicationContext context;

    @BeforeParameterizedClassInvocation
    void startApplication() throws SQLException {
        host = new TransactionHost(Kind.JPA, database.url);
        context = host.start(new FakeGateway(), List.of(Background.class), "bookpost.outbox.dispatch=false");
    }

    @AfterParameterizedClassInvocation
    void stopApplication() {
        context.close();
        host.close();
    }

    private TransactionTemplate jpa() {
        return new TransactionTemplate(host.manager);
    }

    private TransactionTemplate jdbcBean() {
        DataSourceTransactionManager manager = new DataSourceTransactionManager(host.pool);
        new TransactionStates().postProcessBeforeInitialization(manager, "manager");
        return new TransactionTemplate(manager);
    }

    private void send() {
        context.getBean(JavaMailSender.class).send(PublicMethods.message());
    }

    private void sendWithUnknownManager(boolean commits) {
        new TransactionTemplate(new DataSourceTransactionManager(host.pool)).executeWithoutResult(status -> {
            send();
            if (!commits) {
                status.setRollbackOnly();
            }
        });
    }

    private void assertOneEmailIsSent() {
        assertThat(database.emailsTo(ANN)).isOne();
        Eventually.until(() -> outbox.sendDue() == 1);
    }

    private void assertEmailIsRolledBack() {
        assertThat(outbox.sendDue()).isZero();
        Eventually.until(() -> outbox.list(Set.of(MailState.DEAD), null, 1).items().stream()
                .anyMatch(email -> email.reason() == Reason.ROLLED_BACK));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void an_email_belongs_to_jpas_transaction_after_a_jdbc_transaction_inside_it(boolean commits) {
        jpa().executeWithoutResult(status -> {
            jdbcBean().executeWithoutResult(unused -> {});
            send();
            if (!commits) {
                status.setRollbackOnly();
            }
        });

        assertThat(database.emailsTo(ANN)).isEqualTo(commits ? 1 : 0);
    }

    @Test
    void in_an_async_method_it_still_waits_for_the_caller() {
        FutureTask<?> method = new FutureTask<>(() -> jpa().execute(unused -> {
            jdbcBean().executeWithoutResult(inner -> {});
            send();
            return null;
        }));

        jpa().executeWithoutResult(caller -> {
            context.getBean(Background.class).run(method);
            assertThat(method).succeedsWithin(Duration.ofMinutes(5));
            caller.setRollbackOnly();
        });

        assertEmailIsRolledBack();
    }

    @ParameterizedTest
    @EnumSource
    void a_transaction_in_a_callback_of_jpa_sends_its_email(Callback callback) {
        jpa().executeWithoutResult(unused -> callback.register(() -> sendWithUnknownManager(true)));

        assertOneEmailIsSent();
    }

    @ParameterizedTest
    @EnumSource
    void but_not_if_it_rolls_back(Callback callback) {
        jpa().executeWithoutResult(unused -> callback.register(() -> sendWithUnknownManager(false)));

        assertEmailIsRolledBack();
    }

    @Test
    void nor_if_a_bean_has_used_the_connection_before_it() {
        jpa().executeWithoutResult(unused -> Callback.LISTENER.register(() -> {
            jdbcBean().executeWithoutResult(inner -> {});
            sendWithUnknownManager(false);
        }));

        assertEmailIsRolledBack();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_transaction_in_the_listener_of_jpas_rollback_decides_about_its_email(boolean commits) {
        jpa().executeWithoutResult(status -> {
            Callback.LISTENER.register(() -> sendWithUnknownManager(commits));
            status.setRollbackOnly();
        });

        assertThat(outbox.sendDue()).isEqualTo(commits ? 1 : 0);
    }

    @Test
    void a_listener_can_enqueue_after_a_jdbc_transaction_has_failed_to_begin() {
        TransactionTemplate failing = new TransactionTemplate(new DataSourceTransactionManager(host.pool) {
            @Override
            protected void prepareTransactionalConnection(Connection connection, TransactionDefinition definition)
                    throws SQLException {
                throw new SQLException("The setting was refused");
            }
        });

        jpa().executeWithoutResult(unused -> Callback.LISTENER.register(() -> {
            assertThatThrownBy(() -> failing.executeWithoutResult(inner -> {}))
                    .isInstanceOf(CannotCreateTransactionException.class);
            jpa().executeWithoutResult(
                            inner -> context.getBean(TransactionalOutbox.class).enqueue(welcome(ANN)));
        }));

        assertOneEmailIsSent();
    }
}
