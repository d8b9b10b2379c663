package dev.bookpost.tests.spring.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.spring.internal.transaction.TransactionStates;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.jdbc.Jdbc;
import dev.bookpost.tests.jdbc.OnDatabases;
import dev.bookpost.tests.outbox.FakeGateway;
import dev.bookpost.tests.spring.transaction.TransactionHost.Kind;
import dev.bookpost.tests.store.StoreFixture;
import java.sql.SQLException;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.mail.javamail.JavaMailSender;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.jta.JtaTransactionManager;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Sends from the callbacks of a transaction whose manager is not a bean. The pool has no auto-commit, so nothing hides a missing commit. */
@Tag("slow")
@OnDatabases
class UnknownManagerContract extends StoreFixture {

    enum Ending {
        COMMIT,
        ROLLBACK,
        ROLLBACK_BY_AN_INNER_METHOD
    }

    private TransactionHost host;
    private TransactionHost jta;
    private ConfigurableApplicationContext context;

    @BeforeParameterizedClassInvocation
    void startApplication() throws SQLException {
        Jdbc.query(database.pool, "create table shop_order (id int primary key)");
        host = new TransactionHost(Kind.JDBC, database.url);
        jta = new TransactionHost(Kind.JTA, database.url);
        context = host.start(new FakeGateway());
    }

    @BeforeEach
    void deleteOrders() {
        Jdbc.query(database.pool, "delete from shop_order");
    }

    @AfterParameterizedClassInvocation
    void stopApplication() {
        context.close();
        host.close();
        jta.close();
    }

    private TransactionTemplate unknown() {
        return new TransactionTemplate(new DataSourceTransactionManager(host.pool));
    }

    private void insertOrder() {
        new JdbcTemplate(host.pool).update("insert into shop_order values (1)");
    }

    private void send() {
        context.getBean(JavaMailSender.class).send(PublicMethods.message());
    }

    /** Like a {@code @Transactional} method. */
    private void joining(Runnable work) {
        new TransactionTemplate(host.manager).executeWithoutResult(unused -> work.run());
    }

    /** Like a {@code @TransactionalEventListener}. */
    private static void inListener(Runnable work) {
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void afterCompletion(int status) {
                work.run();
            }
        });
    }

    private static void afterCommit(Runnable work) {
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void afterCommit() {
                work.run();
            }
        });
    }

    private void assertOneEmailIsSent() {
        assertThat(database.emailsTo(ANN)).isOne();
        Eventually.until(() -> outbox.sendDue() == 1);
    }

    @ParameterizedTest
    @EnumSource
    void a_method_that_joins_the_finished_transaction_sends_its_email(Ending ending) {
        unknown().executeWithoutResult(status -> {
            insertOrder();
            inListener(() -> joining(this::send));
            if (ending == Ending.ROLLBACK_BY_AN_INNER_METHOD) {
                unknown().executeWithoutResult(TransactionStatus::setRollbackOnly);
            }
            if (ending != Ending.COMMIT) {
                status.setRollbackOnly();
            }
        });

        assertThat(Jdbc.count(database.pool, "shop_order")).isEqualTo(ending == Ending.COMMIT ? 1 : 0);
        assertOneEmailIsSent();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_callback_of_an_inner_transaction_does_not_commit_the_outer_one(boolean isListener) {
        unknown().executeWithoutResult(outer -> {
            new TransactionTemplate(jta.manager).executeWithoutResult(unused -> {
                Runnable work = () -> {
                    send();
                    insertOrder();
                };
                if (isListener) {
                    inListener(() -> joining(work));
                } else {
                    afterCommit(work);
                }
            });
            outer.setRollbackOnly();
        });

        assertThat(Jdbc.count(database.pool, "shop_order")).isZero();
        assertOneEmailIsSent();
    }

    @Test
    void nor_does_after_commit_of_another_data_source() {
        unknown().executeWithoutResult(outer -> {
            asBean(new DataSourceTransactionManager(database.pool))
                    .executeWithoutResult(unused -> afterCommit(() -> {
                        send();
                        insertOrder();
                    }));
            outer.setRollbackOnly();
        });

        assertThat(Jdbc.count(database.pool, "shop_order")).isZero();
        assertOneEmailIsSent();
    }

    @Test
    void nor_does_after_commit_in_the_listener_of_a_beans_rollback() {
        unknown().executeWithoutResult(outer -> {
            insertOrder();
            jtaBean().executeWithoutResult(status -> {
                inListener(() -> jtaBean().executeWithoutResult(unused -> afterCommit(this::send)));
                status.setRollbackOnly();
            });
            outer.setRollbackOnly();
        });

        assertThat(Jdbc.count(database.pool, "shop_order")).isZero();
        assertOneEmailIsSent();
    }

    @Test
    void a_transaction_in_after_commit_of_another_data_source_stores_no_email_if_it_rolls_back() {
        asBean(new DataSourceTransactionManager(database.pool))
                .executeWithoutResult(unused -> afterCommit(() -> unknown().executeWithoutResult(status -> {
                    send();
                    status.setRollbackOnly();
                })));

        assertThat(database.emailsTo(ANN)).isZero();
    }

    @Test
    void nor_if_it_sends_in_an_open_transaction_of_another_data_source() {
        TransactionTemplate other = asBean(new DataSourceTransactionManager(database.pool));
        other.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);

        other.executeWithoutResult(unused -> afterCommit(() -> unknown().executeWithoutResult(status -> {
            other.executeWithoutResult(inner -> send());
            status.setRollbackOnly();
        })));

        assertThat(database.emailsTo(ANN)).isZero();
    }

    @Test
    void after_commit_sends_its_email_from_a_new_transaction_of_another_data_source() {
        TransactionTemplate other = asBean(new DataSourceTransactionManager(database.pool));

        unknown().executeWithoutResult(unused -> afterCommit(() -> other.executeWithoutResult(inner -> send())));

        assertOneEmailIsSent();
    }

    @Test
    void a_transaction_in_after_commit_of_a_second_such_manager_stores_no_email_if_it_rolls_back() {
        new TransactionTemplate(new DataSourceTransactionManager(database.pool))
                .executeWithoutResult(unused -> afterCommit(() -> unknown().executeWithoutResult(status -> {
                    send();
                    status.setRollbackOnly();
                })));

        assertThat(database.emailsTo(ANN)).isZero();
    }

    private TransactionTemplate jtaBean() {
        return asBean(new JtaTransactionManager(((JtaTransactionManager) jta.manager).getTransactionManager()));
    }

    private static TransactionTemplate asBean(PlatformTransactionManager manager) {
        new TransactionStates().postProcessBeforeInitialization(manager, "manager");
        return new TransactionTemplate(manager);
    }

    @Test
    void an_email_from_the_listener_of_a_beans_rollback_commits_with_the_outer_transaction() {
        unknown()
                .executeWithoutResult(unused -> jtaBean().executeWithoutResult(status -> {
                    inListener(() -> joining(this::send));
                    status.setRollbackOnly();
                }));

        assertThat(outbox.sendDue()).isOne();
    }

    @Test
    void a_transaction_in_the_listener_of_another_data_source_stores_no_email_if_it_rolls_back() {
        asBean(new DataSourceTransactionManager(database.pool))
                .executeWithoutResult(unused -> inListener(() -> unknown().executeWithoutResult(status -> {
                    send();
                    status.setRollbackOnly();
                })));

        assertThat(database.emailsTo(ANN)).isZero();
    }

    @Test
    void a_new_transaction_in_a_listener_sends_no_email_if_it_rolls_back() {
        TransactionTemplate separate = unknown();
        separate.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);

        unknown()
                .executeWithoutResult(unused -> inListener(() -> separate.executeWithoutResult(status -> {
                    insertOrder();
                    send();
                    status.setRollbackOnly();
                })));

        Eventually.until(() -> outbox.list(Set.of(MailState.DEAD), null, 1).items().stream()
                .anyMatch(email -> email.reason() == Reason.ROLLED_BACK));
        assertThat(Jdbc.count(database.pool, "shop_order")).isZero();
        assertThat(outbox.sendDue()).isZero();
    }
}
