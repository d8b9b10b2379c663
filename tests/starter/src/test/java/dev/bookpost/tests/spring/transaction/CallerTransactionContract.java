package dev.bookpost.tests.spring.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.atomikos.icatch.jta.UserTransactionManager;
import com.atomikos.jdbc.AtomikosDataSourceBean;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.outbox.MailOutboxBuilder;
import dev.bookpost.outbox.OutboxConsole;
import dev.bookpost.outbox.OutgoingEmail;
import dev.bookpost.spring.TransactionalOutbox;
import dev.bookpost.tests.jdbc.Jdbc;
import dev.bookpost.tests.jdbc.OnDatabases;
import dev.bookpost.tests.outbox.FakeGateway;
import dev.bookpost.tests.spring.transaction.FailingDatabase.Failure;
import dev.bookpost.tests.spring.transaction.FailingDatabase.Injection;
import dev.bookpost.tests.spring.transaction.FailingDatabase.Refusal;
import dev.bookpost.tests.spring.transaction.FailingDatabase.SavepointCall;
import dev.bookpost.tests.spring.transaction.FailingDatabase.SavepointFailure;
import dev.bookpost.tests.spring.transaction.TransactionHost.Kind;
import dev.bookpost.tests.store.StoreFixture;
import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.hibernate.Session;
import org.hibernate.SessionFactory;
import org.jooq.impl.DSL;
import org.jooq.tools.jdbc.JDBCUtils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aop.support.AopUtils;
import org.springframework.boot.jdbc.DatabaseDriver;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.mail.MailSendException;
import org.springframework.mail.SimpleMailMessage;
import org.springframework.mail.javamail.JavaMailSender;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.jta.JtaTransactionManager;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.Assert;
import org.springframework.util.function.ThrowingConsumer;

/** Whatever the outbox does inside an application's transaction, the application's row exists exactly if its commit returned. */
@Tag("slow")
@OnDatabases
class CallerTransactionContract extends StoreFixture {

    private static final List<Class<?>> TYPES = PublicMethods.types();

    private final Map<Kind, TransactionHost> hosts = new EnumMap<>(Kind.class);
    private final Map<Kind, ConfigurableApplicationContext> contexts = new EnumMap<>(Kind.class);
    private int order;
    private UUID deadEmail;

    @BeforeParameterizedClassInvocation
    void startApplications() throws SQLException {
        Jdbc.query(database.pool, "create table shop_order (id int primary key)");
        for (Kind kind : Kind.values()) {
            hosts.put(kind, new TransactionHost(kind, database.url));
            contexts.put(kind, hosts.get(kind).start(new FakeGateway()));
        }
    }

    @AfterParameterizedClassInvocation
    void stopApplications() {
        contexts.values().forEach(ConfigurableApplicationContext::close);
        hosts.values().forEach(TransactionHost::close);
    }

    private void insertOrder(Kind kind) {
        new JdbcTemplate(hosts.get(kind).pool).update("insert into shop_order values (?)", ++order);
    }

    private boolean isOrderCommitted() {
        return Jdbc.count(database.pool, "shop_order where id = " + order) == 1;
    }

    private void inTransaction(Kind kind, Consumer<TransactionStatus> work) {
        new TransactionTemplate(hosts.get(kind).manager).executeWithoutResult(work);
    }

    private void send(Kind kind) {
        contexts.get(kind).getBean(JavaMailSender.class).send(PublicMethods.message());
    }

    /** The library gets a data source that returns the transaction's connection, except with JPA, which uses the starter's. */
    @ParameterizedTest
    @EnumSource
    void no_method_ends_the_transaction_whichever_statement_fails(Kind kind) {
        DataSource pool = hosts.get(kind).pool;
        MailOutboxBuilder builder = MailOutbox.builder(
                        kind == Kind.JDBC ? new TransactionAwareDataSourceProxy(pool) : pool)
                .gateway(gateway)
                .from("hello@shop.example");
        JdbcMailOutbox library = kind == Kind.JPA ? contexts.get(kind).getBean(JdbcMailOutbox.class) : builder.build();
        Map<Class<?>, Object> targets = Map.of(
                MailOutboxBuilder.class, builder,
                JdbcMailOutbox.class, library,
                OutboxConsole.class,
                        OutboxConsole.builder(library).behindOwnLogin().build(),
                TransactionalOutbox.class, contexts.get(kind).getBean(TransactionalOutbox.class),
                JavaMailSender.class, contexts.get(kind).getBean(JavaMailSender.class));
        assertThat(targets).containsOnlyKeys(TYPES);

        int failures = 0;
        for (Class<?> type : TYPES) {
            boolean isStarter = type == TransactionalOutbox.class || type == JavaMailSender.class;
            for (Method method : PublicMethods.of(type)) {
                Call call = new Call(kind, targets.get(type), method);
                failures += call.failEachStatement(Failure.ERROR)
                        + (isStarter ? call.failEachStatement(Failure.DEADLOCK) : 0);
            }
        }
        assertThat(failures).isGreaterThan(100);
    }

    /** One method, which an application calls after inserting an order. It catches every exception. */
    private final class Call {
        private final Kind kind;
        private final Object target;
        private final Method method;
        private Throwable thrown;

        Call(Kind kind, Object target, Method method) {
            this.kind = kind;
            this.target = target;
            this.method = method;
        }

        /** Returns the number of statements. In the last round, none fails. */
        int failEachStatement(Failure failure) {
            for (int statement = 1; ; statement++) {
                Injection injection = new Injection(failure, statement);
                check(injection, failure);
                if (injection.failedStatement == null) {
                    if (kind == Kind.JTA && target instanceof TransactionalOutbox) {
                        assertThat(thrown).isInstanceOf(IllegalTransactionStateException.class);
                    } else {
                        assertThat(thrown).as("%s", method).isNull();
                    }
                    return statement - 1;
                }
            }
        }

        private void check(Injection injection, Failure failure) {
            prepareDeadEmail();
            long emails = database.emailsTo(ANN);
            Throwable commitError = catchThrowable(() -> inTransaction(kind, status -> {
                insertOrder(kind);
                invoke(injection);
                assertThat(isOrderCommitted()).as("committed early").isFalse();
                if (thrown instanceof SQLException) { // a method that takes a Connection leaves this to its caller
                    throw new IllegalStateException("Rolling back", thrown);
                }
            }));

            String description = "%s, with %s in %s".formatted(method, failure, injection.failedStatement);
            assertThat(isOrderCommitted()).as(description).isEqualTo(commitError == null);
            boolean mayRollBack = thrown instanceof SQLException
                    || (thrown != null && failure == Failure.DEADLOCK)
                    || (isPostgres()
                            && String.valueOf(injection.failedStatement).matches("setSavepoint|savepoint \\w+"));
            if (!mayRollBack) {
                assertThat(commitError).as(description).isNull();
            }
            if (thrown != null && method.getName().matches("send|enqueue")) {
                assertThat(database.emailsTo(ANN)).as(description).isEqualTo(emails);
            }
        }

        private void invoke(Injection injection) {
            Object[] arguments =
                    PublicMethods.argumentsFor(method, DataSourceUtils.getConnection(hosts.get(kind).pool), deadEmail);
            AtomicReference<Object> result = new AtomicReference<>();
            thrown = injection.during(
                    () -> result.set(AopUtils.invokeJoinpointUsingReflection(target, method, arguments)));
            if ((method.getReturnType() == void.class ? target : result.get()) instanceof JdbcMailOutbox running
                    && running.isRunning()) {
                running.close();
            }
        }
    }

    private void prepareDeadEmail() {
        if (deadEmail == null
                || outbox.status(deadEmail)
                        .filter(email -> email.state() == MailState.DEAD)
                        .isEmpty()) {
            database.empty();
            deadEmail = dead(welcome(ANN), Reason.REFUSED, "550 Refused");
            commit(welcome(ANN));
        }
    }

    @ParameterizedTest
    @EnumSource
    void reading_works_before_and_after_the_first_write_and_a_rollback_undoes_everything(Kind kind) {
        DataSource pool = new TransactionAwareDataSourceProxy(hosts.get(kind).pool);
        UUID earlier = commit(welcome("bob@mail.example"));
        for (MailOutbox each : List.of(
                MailOutbox.builder(pool).from(ANN).build(), contexts.get(kind).getBean(MailOutbox.class))) {
            inTransaction(kind, status -> {
                assertThat(each.status(earlier)).isPresent();
                insertOrder(kind);
                UUID id = new JdbcTemplate(pool)
                        .execute((Connection connection) -> each.enqueue(connection, welcome(ANN)));
                assertThat(each.status(id)).isEmpty();
                status.setRollbackOnly();
            });

            assertThat(isOrderCommitted()).isFalse();
            assertThat(database.emailsTo(ANN)).isZero();
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"JDBC", "JPA"})
    void a_caught_mail_exception_keeps_the_order_and_the_other_emails(Kind kind) {
        inTransaction(kind, status -> {
            insertOrder(kind);
            send(kind);
            assertThat(new Injection(Failure.ERROR, 2)
                            .during(() -> contexts.get(kind)
                                    .getBean(JavaMailSender.class)
                                    .send(PublicMethods.message(), PublicMethods.message())))
                    .isInstanceOf(MailSendException.class);
        });

        assertThat(isOrderCommitted()).isTrue();
        assertThat(database.emailsTo(ANN)).isOne();
    }

    @ParameterizedTest
    @EnumSource(names = {"JDBC", "JPA"})
    void a_savepoint_call_that_fails_never_undoes_the_order_silently_or_fails_a_send_needlessly(Kind kind) {
        for (SavepointCall call : SavepointCall.values()) {
            for (Refusal refusal : Refusal.values()) {
                SavepointFailure failure = new SavepointFailure(call, refusal);
                boolean abortsOnPostgres = call == SavepointCall.SET && refusal == Refusal.BY_DATABASE;
                boolean endsTransaction = isPostgres()
                        ? abortsOnPostgres || (refusal == Refusal.WITH_ROLLBACK && call != SavepointCall.ROLL_BACK)
                        : refusal == Refusal.WITH_ROLLBACK && call == SavepointCall.SET;

                assertThat(sendTwoDuring(failure, kind, 0)).as("%s", failure).isEqualTo(!endsTransaction);
                for (int statement = 1; statement <= 5; statement++) {
                    sendTwoDuring(failure, kind, statement);
                }
            }
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"JDBC", "JPA"})
    void an_invalid_email_keeps_the_order_even_without_a_savepoint(Kind kind) {
        SavepointFailure failure = new SavepointFailure(SavepointCall.SET, Refusal.BY_DRIVER);
        TransactionalOutbox emails = contexts.get(kind).getBean(TransactionalOutbox.class);

        inTransaction(kind, status -> {
            insertOrder(kind);
            failure.open();
            Throwable thrown = catchThrowable(() -> emails.enqueue(OutgoingEmail.to(ANN)));
            failure.close();
            assertThat(thrown).isInstanceOf(IllegalArgumentException.class);
        });

        assertThat(isOrderCommitted()).isTrue();
    }

    @ParameterizedTest
    @EnumSource(names = {"JDBC", "JPA"})
    void the_valid_message_of_a_call_is_queued_once_even_without_a_savepoint(Kind kind) {
        SavepointFailure failure = new SavepointFailure(SavepointCall.SET, Refusal.BY_DRIVER);
        JavaMailSender sender = contexts.get(kind).getBean(JavaMailSender.class);
        SimpleMailMessage withoutRecipient = PublicMethods.message();
        withoutRecipient.setTo(new String[0]);
        long before = database.emailsTo(ANN);

        inTransaction(kind, status -> {
            failure.open();
            Throwable thrown = catchThrowable(() -> sender.send(PublicMethods.message(), withoutRecipient));
            failure.close();
            assertThat(((MailSendException) thrown).getFailedMessages()).containsOnlyKeys(withoutRecipient);
        });

        assertThat(database.emailsTo(ANN)).isEqualTo(before + 1);
    }

    /** Also fails the statement with that number, unless it is 0. Returns whether the emails were committed. */
    private boolean sendTwoDuring(SavepointFailure failure, Kind kind, int failingStatement) {
        long before = database.emailsTo(ANN);
        AtomicReference<Throwable> thrown = new AtomicReference<>();
        JavaMailSender sender = contexts.get(kind).getBean(JavaMailSender.class);

        Throwable commitError = catchThrowable(() -> inTransaction(kind, status -> {
            insertOrder(kind);
            failure.open();
            thrown.set(new Injection(Failure.ERROR, failingStatement)
                    .during(() -> sender.send(PublicMethods.message(), PublicMethods.message())));
            failure.close();
        }));

        boolean isSent = thrown.get() == null && commitError == null;
        String description = failure + ", statement " + failingStatement;
        assertThat(isOrderCommitted()).as(description).isEqualTo(commitError == null);
        assertThat(database.emailsTo(ANN) - before).as(description).isEqualTo(isSent ? 2 : 0);
        return isSent;
    }

    private boolean isPostgres() {
        return database.url.startsWith("jdbc:postgresql");
    }

    @Test
    void a_connection_that_breaks_during_a_send_outside_a_transaction_shows_the_cause() {
        Injection breaking = new Injection(Failure.DISCONNECT, 1);

        assertThat(breaking.during(() -> send(Kind.JDBC))).rootCause().hasMessage("The server has gone away");
    }

    /** Runs the work from both kinds of callback, as when a listener calls a {@code @Transactional} mail service. */
    private void afterwards(Kind kind, Runnable work) {
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void afterCommit() {
                work.run();
            }

            @Override
            public void afterCompletion(int result) {
                inTransaction(kind, joined -> work.run());
            }
        });
    }

    @ParameterizedTest
    @EnumSource(names = {"JDBC", "JPA"})
    void an_email_is_stored_by_a_method_that_joins_a_finished_transaction(Kind kind) {
        Runnable sendTwo = () -> {
            send(kind);
            contexts.get(kind).getBean(TransactionalOutbox.class).enqueue(welcome(ANN));
        };

        inTransaction(kind, status -> afterwards(kind, sendTwo));
        assertThat(database.emailsTo(ANN)).isEqualTo(4);

        inTransaction(kind, status -> {
            afterwards(kind, sendTwo);
            inTransaction(kind, TransactionStatus::setRollbackOnly);
            status.setRollbackOnly();
        });
        assertThat(database.emailsTo(ANN)).isEqualTo(6);
    }

    @ParameterizedTest
    @EnumSource(names = {"JDBC", "JPA"})
    void the_end_of_an_inner_transaction_on_another_resource_does_not_commit_the_outer_one(Kind kind) {
        inTransaction(kind, outer -> {
            insertOrder(kind);
            inTransaction(Kind.JTA, inner -> afterwards(kind, () -> send(kind)));
            outer.setRollbackOnly();
        });

        assertThat(isOrderCommitted()).isFalse();
        assertThat(database.emailsTo(ANN)).isZero();
    }

    @Test
    void a_transaction_that_has_not_written_yet_keeps_its_savepoint() {
        MailOutbox library = MailOutbox.builder(new TransactionAwareDataSourceProxy(hosts.get(Kind.JDBC).pool))
                .build();

        inTransaction(Kind.JDBC, status -> {
            Object savepoint = status.createSavepoint();
            library.findByReference("order");
            insertOrder(Kind.JDBC);
            status.rollbackToSavepoint(savepoint);
        });

        assertThat(isOrderCommitted()).isFalse();
    }

    @Test
    void a_call_that_would_move_to_another_tenants_database_is_refused() {
        ThreadLocal<DataSource> tenant = ThreadLocal.withInitial(() -> new DriverManagerDataSource("jdbc:h2:mem:"));
        DataSource routed = new DelegatingDataSource() {
            @Override
            public DataSource getTargetDataSource() {
                return tenant.get();
            }
        };
        tenant.set(hosts.get(Kind.JTA).pool);
        JdbcMailOutbox library = MailOutbox.builder(routed).build();

        inTransaction(
                Kind.JTA,
                status -> assertThatThrownBy(library::pause).hasStackTraceContaining("outside the transaction"));
        assertThat(library.stats().paused()).isFalse();
    }

    /** Unlike Agroal, Atomikos enlists a connection at its first statement, and may enlist several. */
    @Test
    void with_atomikos_enqueue_can_come_first_and_other_calls_keep_no_connection() throws Exception {
        AtomikosDataSourceBean pool = new AtomikosDataSourceBean();
        pool.setUniqueResourceName(UUID.randomUUID().toString());
        pool.setXaDataSourceClassName(DatabaseDriver.fromJdbcUrl(database.url).getXaDataSourceClassName());
        pool.getXaProperties().setProperty("url", database.url);
        pool.setLocalTransactionMode(true);
        pool.setMaxPoolSize(3);
        UserTransactionManager manager = new UserTransactionManager();
        manager.init();
        try (MailOutbox onXa = MailOutbox.builder(pool).from(ANN).build()) {
            for (boolean commits : List.of(false, true)) {
                new TransactionTemplate(new JtaTransactionManager(manager, manager)).executeWithoutResult(status -> {
                    IntStream.range(0, 5).forEach(call -> onXa.findByReference("order"));
                    UUID id = new JdbcTemplate(pool)
                            .execute((Connection connection) -> onXa.enqueue(connection, welcome(ANN)));
                    assertThat(onXa.status(id)).isEmpty();
                    if (!commits) {
                        status.setRollbackOnly();
                    }
                });
                assertThat(database.emailsTo(ANN)).isEqualTo(commits ? 1 : 0);
            }
        } finally {
            pool.close();
            manager.close();
        }
    }

    /** The recipes in docs/transactions.md. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void the_library_joins_the_transactions_of_hibernate_jooq_and_jta(boolean commits) {
        OutgoingEmail email = welcome(ANN);
        MailOutbox onJta =
                MailOutbox.builder(hosts.get(Kind.JTA).pool).from(ANN).build();
        Runnable end = () -> Assert.state(commits, "Rolling back");
        List<ThrowingCallable> recipes = List.of(
                () -> hosts.get(Kind.JPA)
                        .entityManagers
                        .unwrap(SessionFactory.class)
                        .inTransaction(entityManager -> {
                            entityManager.unwrap(Session.class).doWork(connection -> outbox.enqueue(connection, email));
                            end.run();
                        }),
                () -> DSL.using(database.pool, JDBCUtils.dialect(database.url)).transaction(transaction -> {
                    transaction.dsl().connection(connection -> outbox.enqueue(connection, email));
                    end.run();
                }),
                () -> inTransaction(Kind.JTA, ThrowingConsumer.of(status -> {
                    try (Connection connection = hosts.get(Kind.JTA).pool.getConnection()) {
                        onJta.enqueue(connection, email);
                    }
                    end.run();
                })));

        assertThat(recipes)
                .map(recipe -> String.valueOf(catchThrowable(recipe)))
                .allMatch(error -> error.endsWith(commits ? "null" : "Rolling back"));
        assertThat(outbox.sendDue()).isEqualTo(commits ? 3 : 0);
    }
}
