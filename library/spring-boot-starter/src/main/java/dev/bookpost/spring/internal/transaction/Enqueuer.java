package dev.bookpost.spring.internal.transaction;

import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.outbox.OutgoingEmail;
import dev.bookpost.persistence.jdbc.OwnConnections.Work;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.regex.Pattern;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.InvalidDataAccessResourceUsageException;
import org.springframework.jdbc.UncategorizedSQLException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Stores emails in the current Spring transaction, or in one of their own. {@code TransactionalOutbox} delegates to it. */
@NullMarked
public final class Enqueuer {

    private static final Logger log = LoggerFactory.getLogger(Enqueuer.class);

    /** The SQL states for a missing table or schema, on all databases. */
    private static final Pattern MISSING_TABLE = Pattern.compile("42S0[234]|42P01|3F000");

    private final MailOutbox outbox;
    private final DataSource dataSource;
    private final JdbcTemplate jdbc;
    private final ThreadConnection threadConnection;
    private final ThreadTransaction transaction;
    private final CallerTransaction callerTransaction;
    private final OutboxConnections connections;
    private final Executor outsideJta;
    private final NonAtomicSends nonAtomicSends = new NonAtomicSends();

    public Enqueuer(MailOutbox outbox, OutboxConnections connections, Executor outsideJta) {
        this.outbox = outbox;
        this.connections = connections;
        this.outsideJta = outsideJta;
        dataSource = connections.application();
        jdbc = new JdbcTemplate(this.dataSource);
        threadConnection = new ThreadConnection(this.dataSource);
        transaction = new ThreadTransaction(dataSource, outbox instanceof JdbcMailOutbox);
        callerTransaction = new CallerTransaction(this.dataSource);
    }

    /** Stores the email in the current transaction, or commits it at once if that has already ended. */
    public UUID enqueue(OutgoingEmail email) {
        if (TransactionStates.isTransactionOpen() && transaction.hasEnded()) {
            return enqueueInNewTransaction(EmailBatch.of(email), triggerOrWarning(true))
                    .getFirst();
        }
        return enqueueInCurrentTransaction(EmailBatch.of(email)).getFirst();
    }

    /** In an {@code @Async} method's own transaction, the emails also wait for its caller. */
    private List<UUID> enqueueInCurrentTransaction(EmailBatch batch) {
        Optional<MethodTransaction> own =
                AsyncCall.transactionOf(TransactionSynchronizationManager.getResource(dataSource));
        Optional<Trigger> trigger = own.flatMap(MethodTransaction::trigger);
        Stored stored = inCurrentTransaction(
                batch.emails().size() == 1 && trigger.isEmpty(),
                connection -> storeAll(requireDispatchedDatabase(connection), batch, trigger));
        stored.provisional().ifPresent(sends -> own.orElseThrow().add(sends));
        return stored.ids();
    }

    private record Stored(List<UUID> ids, Optional<ProvisionalSends> provisional) {}

    private Stored storeAll(Connection connection, EmailBatch batch, Optional<Trigger> trigger) throws SQLException {
        Optional<ProvisionalSends> provisional = trigger.isPresent()
                        && outbox instanceof JdbcMailOutbox jdbcOutbox
                        && connections.isReachableInBackground(connection)
                ? Optional.of(new ProvisionalSends(jdbcOutbox, trigger.get(), nonAtomicSends))
                : Optional.empty();
        if (trigger.isPresent() && provisional.isEmpty()) {
            nonAtomicSends.onSendThatCannotWait();
        }
        List<UUID> ids = new ArrayList<>();
        for (OutgoingEmail email : batch.emails()) {
            try {
                ids.add(store(connection, email, provisional));
            } catch (IllegalArgumentException e) {
                batch.onInvalid().accept(email, e);
            }
        }
        return new Stored(ids, provisional);
    }

    private UUID store(Connection connection, OutgoingEmail email, Optional<ProvisionalSends> provisional)
            throws SQLException {
        try {
            return provisional.isPresent()
                    ? provisional.get().enqueue(connection, email)
                    : outbox.enqueue(connection, email);
        } catch (SQLException e) {
            if (MISSING_TABLE.matcher(String.valueOf(e.getSQLState())).matches()) {
                throw new InvalidDataAccessResourceUsageException(
                        "The outbox's tables are missing. If a test drops them, as Flyway's clean does, create them"
                                + " again after your own with MailOutbox.builder(dataSource).build().close().",
                        e);
            }
            throw e;
        }
    }

    private Connection requireDispatchedDatabase(Connection connection) throws SQLException {
        if (!connections.isDispatchedDatabase(connection)) {
            throw new IllegalTransactionStateException(
                    "This transaction is on another database than the one that the outbox"
                            + " sends from, so the email would stay queued. Send it after the transaction, or set"
                            + " bookpost.outbox.dispatch=false and run a dispatcher for each database.");
        }
        return connection;
    }

    /** Cancels a queued or dead email in the current transaction. */
    public boolean withdraw(UUID id) {
        return inCurrentTransaction(true, connection -> outbox.withdraw(connection, id));
    }

    private <T> T inCurrentTransaction(boolean isOneCall, Work<T> work) {
        requireTransaction();
        boolean mayCommit = transaction.mayCommitInCallback();
        T result = Objects.requireNonNull(jdbc.execute((Connection connection) ->
                isOneCall && outbox instanceof JdbcMailOutbox && connections.isKnown(connection)
                        ? callerTransaction.withOneCall(connection, work)
                        : callerTransaction.withSavepoint(connection, work)));
        TransactionSynchronizationManager.registerSynchronization(
                new CommitAndWakeUp(DataSourceUtils.getConnection(dataSource), mayCommit));
        return result;
    }

    private void requireTransaction() {
        if (!TransactionStates.isTransactionOpen()) {
            throw new IllegalTransactionStateException("There is no transaction on the outbox's DataSource. Call this"
                    + " from a @Transactional method, so that the email commits with your other changes.");
        }
        if (!threadConnection.isManaged()) {
            throw new IllegalTransactionStateException(
                    "There is no transaction on the outbox's DataSource, because the current one"
                            + " belongs to a transaction manager that does not manage it. Use that DataSource's own manager, name this"
                            + " transaction's DataSource in bookpost.outbox.data-source, or send after the transaction. With JTA, see"
                            + " docs/transactions.md.");
        }
    }

    /**
     * Existing code also sends outside transactions, in read-only ones, after a commit, and in transactions that manage
     * no connection, such as those of JTA or a Spring Batch step. Those emails commit at once, and may then wait for a {@link Trigger}.
     */
    public void enqueueInCurrentOrNewTransaction(EmailBatch batch) {
        if (batch.emails().isEmpty()) {
            return;
        }
        boolean hasConnection = threadConnection.isManaged() || threadConnection.isAnotherManaged();
        if (hasConnection && transaction.acceptsWrites()) {
            enqueueInCurrentTransaction(batch);
            return;
        }
        Optional<Trigger> trigger = triggerOrWarning(hasConnection);
        if (hasConnection) {
            enqueueInNewTransaction(batch, trigger);
        } else {
            outsideJta.execute(() -> enqueueInNewTransaction(batch, trigger));
        }
    }

    /** Returns what an email that commits by itself must wait for: a transaction that it cannot join, or the caller of an {@code @Async} method. */
    private Optional<Trigger> triggerOrWarning(boolean hasConnection) {
        if ((hasConnection ? transaction.mayHaveEnded() : connections.isInJta()) && CallerOutcome.isAwaited()) {
            return Trigger.ofThisThread(NonAtomicSends::callSite);
        }
        if (AsyncCall.isRunning()) {
            return AsyncCall.undecided().map(AsyncCall::trigger);
        }
        if (!hasConnection && TransactionStates.isTransactionOpen()) {
            nonAtomicSends.onSendInOtherTransaction();
        } else {
            nonAtomicSends.onSendWithoutTransaction();
        }
        return Optional.empty();
    }

    private List<UUID> enqueueInNewTransaction(EmailBatch batch, Optional<Trigger> trigger) {
        Stored stored;
        try {
            // After a commit, the thread still holds its connection.
            Optional<Connection> held = threadConnection.ifIdle();
            if (held.isPresent() && connections.isKnown(held.get())) {
                stored = enqueueAndCommit(held.get(), batch, trigger);
            } else {
                stored = connections.call(connection -> enqueueAndCommit(connection, batch, trigger));
            }
        } catch (SQLException e) {
            throw new UncategorizedSQLException("Enqueueing an email", null, e);
        }
        stored.provisional().ifPresentOrElse(ProvisionalSends::onCommit, outbox::wakeUp);
        return stored.ids();
    }

    private Stored enqueueAndCommit(Connection connection, EmailBatch batch, Optional<Trigger> trigger)
            throws SQLException {
        boolean autoCommit = connection.getAutoCommit();
        connection.setAutoCommit(false);
        try {
            Stored stored = storeAll(connection, batch, trigger);
            connection.commit();
            return stored;
        } finally {
            reset(connection, autoCommit);
        }
    }

    /** An error here would hide why the work failed, or make the caller repeat an email that is committed. */
    private static void reset(Connection connection, boolean autoCommit) {
        try {
            connection.rollback(); // does nothing after the commit
            connection.setAutoCommit(autoCommit);
        } catch (SQLException broken) {
            log.debug("Could not reset the connection after enqueueing", broken);
        }
    }

    private final class CommitAndWakeUp implements TransactionSynchronization {

        private final Connection connection;
        private final boolean mayCommit;
        private boolean enqueuedBeforeCommit;

        CommitAndWakeUp(Connection connection, boolean mayCommit) {
            this.connection = connection;
            this.mayCommit = mayCommit;
        }

        @Override
        public void beforeCompletion() {
            enqueuedBeforeCommit = true;
        }

        @Override
        public void afterCompletion(int status) {
            if (status != STATUS_COMMITTED) {
                outbox.wakeUp(); // it finds no email, and then no longer expects one at shutdown
                return;
            }
            try {
                // Work done in an afterCommit callback is on the same connection, and nothing else would commit it.
                boolean isUncommitted = !enqueuedBeforeCommit && !connection.getAutoCommit();
                if (isUncommitted && mayCommit) {
                    connection.commit();
                } else if (isUncommitted) {
                    log.warn(
                            "An email was enqueued in afterCommit() on a connection that has uncommitted writes. It is sent only if"
                                    + " they are committed. Use @TransactionalEventListener instead.");
                }
            } catch (SQLException e) {
                throw new UncategorizedSQLException("Committing an email", null, e);
            }
            outbox.wakeUp();
        }
    }
}
