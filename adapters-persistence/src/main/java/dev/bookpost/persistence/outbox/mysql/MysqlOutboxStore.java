package dev.bookpost.persistence.outbox.mysql;

import static dev.bookpost.persistence.outbox.mysql.generated.Tables.CAPTURE;
import static dev.bookpost.persistence.outbox.mysql.generated.Tables.EMAIL;
import static dev.bookpost.persistence.outbox.mysql.generated.Tables.TALLY;

import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.domain.outbox.bounces.BounceRepository;
import dev.bookpost.domain.outbox.bounces.MailboxStatus;
import dev.bookpost.domain.outbox.capture.CaptureRepository;
import dev.bookpost.domain.outbox.contents.AddedEmail;
import dev.bookpost.domain.outbox.contents.SiblingEmails;
import dev.bookpost.domain.outbox.contents.TrackingCode;
import dev.bookpost.domain.outbox.health.AlertRepository;
import dev.bookpost.domain.outbox.health.HeartbeatReply;
import dev.bookpost.domain.outbox.origins.Origin;
import dev.bookpost.domain.outbox.store.Idleness;
import dev.bookpost.domain.outbox.store.OperatorRepository;
import dev.bookpost.domain.outbox.store.OutboxRepository;
import dev.bookpost.domain.outbox.store.OutboxStore;
import dev.bookpost.persistence.outbox.sql.Autocommit;
import dev.bookpost.persistence.outbox.sql.FloodQueries;
import dev.bookpost.persistence.outbox.sql.FreeEventsProbe;
import dev.bookpost.persistence.outbox.sql.JooqCaptures;
import dev.bookpost.persistence.outbox.sql.JooqTally;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.jooq.DSLContext;
import org.jooq.SQLDialect;
import org.jooq.Table;
import org.jooq.exception.DataAccessException;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The library's outbox in MySQL, MariaDB or H2. {@link Sql} explains how it stays out of the application's way.
 *
 * <p>{@code stats()} and {@code list} read all unfinished emails in an index. Listing a rare final state, such as
 * {@code EXPIRED}, can read the whole history. Shared contents stay until the hourly cleanup if their last email is
 * withdrawn.
 *
 * <p>It keeps times as numbers and text as bytes, which no driver or server setting converts.
 */
@NullMarked
public final class MysqlOutboxStore implements OutboxStore {

    static final JooqCaptures.Columns CAPTURES = new JooqCaptures.Columns(
            CAPTURE.EMAIL_ID,
            CAPTURE.SEQ,
            CAPTURE.RECIPIENT,
            CAPTURE.ADDRESSES,
            CAPTURE.CAPTURED_AT,
            CAPTURE.BYTES,
            CAPTURE.SUBJECT,
            CAPTURE.MESSAGE,
            EMAIL.ID,
            Sql.NOW);

    private static final int SECOND_CONNECTION_SECONDS = 3;

    private final OwnTransactions transactions;
    private final Supplier<Origin> origin;
    private final FreeEventsProbe events = new FreeEventsProbe(MysqlEvents.EVENTS.hasFree(), System::nanoTime);
    private final ParkedGroups parkedGroups = new ParkedGroups();

    /** Uses the tables with this prefix in this database, or on H2 in this schema. */
    public MysqlOutboxStore(DataSource dataSource, SQLDialect dialect, String database, String prefix) {
        this(dataSource, dialect, database, prefix, () -> Origin.UNMARKED);
    }

    /** Also takes what gives the mark for each new email and copy. */
    public MysqlOutboxStore(
            DataSource dataSource, SQLDialect dialect, String database, String prefix, Supplier<Origin> origin) {
        this.origin = origin;
        transactions = new OwnTransactions(
                dataSource, H2FreshReads.addTo(TableNames.configuration(dialect, database, prefix)));
    }

    @Override
    public UUID add(Connection connection, SiblingEmails siblings) throws SQLException {
        return write(
                connection,
                writes -> writes.keeping(siblings.keptSubject())
                        .addSiblings(CallerWrites.newCodes(siblings.emails()), siblings.emails()));
    }

    @Override
    public AddedEmail addReturningCode(Connection connection, SiblingEmails siblings, @Nullable UUID sharedId)
            throws SQLException {
        List<TrackingCode> codes = CallerWrites.newCodes(siblings.emails());
        UUID id = write(
                connection, writes -> writes.keeping(siblings.keptSubject()).addSiblings(codes, siblings.emails()));
        return id.equals(codes.getFirst().emailId())
                ? AddedEmail.inserted(codes.getFirst(), sharedId)
                        .withSiblings(codes.stream()
                                .skip(1)
                                .map(TrackingCode::emailId)
                                .toList())
                : AddedEmail.of(id, codeOfOriginal(connection, id, sharedId != null));
    }

    private Optional<TrackingCode> codeOfOriginal(Connection connection, UUID id, boolean shared) throws SQLException {
        if (connection.getTransactionIsolation() == Connection.TRANSACTION_SERIALIZABLE) {
            return Optional.empty(); // reading it would lock it
        }
        // The original of a duplicate can be newer than the caller's snapshot. Locking it would block its sender.
        return write(connection, writes -> writes.trackingCode(id, shared))
                .or(() -> onSecondConnection(
                        db -> new CallerWrites(db, origin.get(), null).trackingCode(id, shared), Optional.empty()));
    }

    @Override
    public void postpone(Connection connection, List<UUID> ids, Duration delay, @Nullable Instant notBefore)
            throws SQLException {
        write(connection, writes -> {
            new MysqlProvisional(writes.db()).makeDue(ids, delay, notBefore);
            return ids;
        });
    }

    @Override
    public boolean withdraw(Connection connection, UUID id) throws SQLException {
        return write(connection, writes -> writes.withdraw(id, () -> isWithdrawableNow(id)));
    }

    private boolean isWithdrawableNow(UUID id) {
        return onSecondConnection(db -> db.fetchExists(EMAIL, EMAIL.ID.eq(id), CallerWrites.IS_WITHDRAWABLE), false);
    }

    /** Gives up soon, because the caller may be holding the pool's last connection. */
    private <R> R onSecondConnection(Function<DSLContext, R> query, R otherwise) {
        return CompletableFuture.supplyAsync(() -> transactions.call(query), Thread::startVirtualThread)
                .orTimeout(SECOND_CONNECTION_SECONDS, TimeUnit.SECONDS)
                .exceptionally(unavailable -> otherwise)
                .join();
    }

    /** Throws the driver's own exception, so that the application recognises a deadlock. */
    private <R> R write(Connection connection, Function<CallerWrites, R> work) throws SQLException {
        try {
            return work.apply(new CallerWrites(transactions.on(connection), origin.get(), null));
        } catch (DataAccessException e) {
            throw e.getCause() instanceof SQLException cause ? cause : new SQLException(e.getMessage(), e);
        }
    }

    @Override
    public <R> R call(Function<OutboxRepository, R> work) {
        return transactions.call(db -> work.apply(new MysqlOutboxRepository(db)));
    }

    @Override
    public <R> R manage(Function<OperatorRepository, R> work) {
        return transactions.call(db -> work.apply(new MysqlOperatorRepository(db, origin.get())));
    }

    @Override
    public List<TrackedMail> findByReference(UUID reference) {
        return transactions.call(db -> new TrackedEmails(db).oldestFirst(EMAIL.REFERENCE.eq(reference)));
    }

    @Override
    public void erase(EmailAddress address) {
        new Erasure(transactions, address).run();
    }

    @Override
    public Idleness idleness() {
        return events.check(hasFreeEvents -> Autocommit.call(
                transactions.dataSource(), connection -> Claims.idleness(transactions.on(connection), hasFreeEvents)));
    }

    @Override
    public Optional<HeartbeatReply> renewHeartbeat(UUID dispatcher, @Nullable Instant retryAt, Duration extraLifetime) {
        return Autocommit.call(
                transactions.dataSource(),
                connection -> MysqlHeartbeats.HEARTBEATS.renew(
                        transactions.on(connection), dispatcher, retryAt, extraLifetime));
    }

    @Override
    public boolean parkLongGroups() {
        return transactions.call(parkedGroups::runPass);
    }

    @Override
    public CaptureRepository captures() {
        return new JooqCaptures(transactions, CAPTURES);
    }

    @Override
    public BounceRepository bounces() {
        return new MysqlBounceRepository(transactions);
    }

    @Override
    public MailboxStatus mailboxStatus() {
        return new MysqlMailboxStatus(transactions, UUID.randomUUID());
    }

    @Override
    public AlertRepository alerts() {
        return new MysqlAlertRepository(transactions);
    }

    static JooqTally tally(DSLContext db) {
        return new JooqTally(db, TALLY.RECIPIENT_HASH, TALLY.DUE_AT, TALLY.EMAIL_ID, floods(Sql.byKey(db, EMAIL)));
    }

    static FloodQueries floods(Table<?> emails) {
        return new FloodQueries(
                emails,
                EMAIL.ID,
                EMAIL.SEQ,
                EMAIL.RECIPIENT,
                EMAIL.GROUP_KEY,
                EMAIL.STATE,
                MysqlProvisional.REASONS,
                EMAIL.DUE_AT);
    }
}
