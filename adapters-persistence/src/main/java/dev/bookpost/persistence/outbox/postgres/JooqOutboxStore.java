package dev.bookpost.persistence.outbox.postgres;

import static dev.bookpost.persistence.generated.Tables.EMAIL;
import static dev.bookpost.persistence.generated.Tables.EMAIL_CAPTURE;
import static dev.bookpost.persistence.generated.Tables.EMAIL_TALLY;
import static dev.bookpost.persistence.generated.tables.EmailOutbox.EMAIL_OUTBOX;

import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.domain.outbox.bounces.BounceRepository;
import dev.bookpost.domain.outbox.bounces.MailboxStatus;
import dev.bookpost.domain.outbox.capture.CaptureRepository;
import dev.bookpost.domain.outbox.contents.AddedEmail;
import dev.bookpost.domain.outbox.contents.EncodedEmail;
import dev.bookpost.domain.outbox.contents.SiblingEmails;
import dev.bookpost.domain.outbox.health.AlertRepository;
import dev.bookpost.domain.outbox.health.HeartbeatReply;
import dev.bookpost.domain.outbox.origins.Origin;
import dev.bookpost.domain.outbox.store.Idleness;
import dev.bookpost.domain.outbox.store.OperatorRepository;
import dev.bookpost.domain.outbox.store.OutboxRepository;
import dev.bookpost.domain.outbox.store.OutboxStore;
import dev.bookpost.persistence.jdbc.CallerSavepoint;
import dev.bookpost.persistence.jdbc.JdbcTransactions;
import dev.bookpost.persistence.jdbc.QualifiedNames;
import dev.bookpost.persistence.jdbc.SessionProbe;
import dev.bookpost.persistence.outbox.sql.FloodQueries;
import dev.bookpost.persistence.outbox.sql.JooqCaptures;
import dev.bookpost.persistence.outbox.sql.JooqTally;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.jooq.Condition;
import org.jooq.Configuration;
import org.jooq.DSLContext;
import org.jooq.exception.DataAccessException;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The outbox in PostgreSQL, for both the service and the library.
 *
 * <p>A trigger deletes shared contents. It also covers emails that an earlier release removes. It takes no lock,
 * because settling must never wait for an application's transaction, so hourly retention deletes what a race leaves
 * behind.
 */
@NullMarked
public final class JooqOutboxStore implements OutboxStore {

    static final JooqCaptures.Columns CAPTURES = new JooqCaptures.Columns(
            EMAIL_CAPTURE.EMAIL_ID,
            EMAIL_CAPTURE.SEQ,
            EMAIL_CAPTURE.RECIPIENT,
            EMAIL_CAPTURE.ADDRESSES,
            EMAIL_CAPTURE.CAPTURED_AT,
            EMAIL_CAPTURE.BYTES,
            EMAIL_CAPTURE.SUBJECT,
            EMAIL_CAPTURE.MESSAGE,
            EMAIL_OUTBOX.ID,
            DSL.currentInstant());

    static final FloodQueries FLOODS = new FloodQueries(
            EMAIL,
            EMAIL.ID,
            EMAIL.SEQ,
            EMAIL.RECIPIENT,
            EMAIL.GROUP_KEY,
            EMAIL.STATE,
            JooqProvisional.reasonsIn(EMAIL),
            EMAIL.DUE_AT);

    private final JdbcTransactions transactions;
    private final JdbcTransactions dispatcherTransactions;
    private final Configuration qualifiedNames;
    private final MessageInserts inserts;
    private final IdleCheck idleCheck;
    private final Supplier<Origin> origin;
    private final ClaimCursor cursor = new ClaimCursor();
    private final DatabaseEncoding encoding = new DatabaseEncoding();

    /** Uses the tables in the given schema, or on the search path if it is null. */
    public JooqOutboxStore(DataSource dataSource, @Nullable String schema) {
        this(dataSource, schema, () -> Origin.UNMARKED);
    }

    /** Also takes what gives the mark for each new email and copy. */
    public JooqOutboxStore(DataSource dataSource, @Nullable String schema, Supplier<Origin> origin) {
        this.origin = origin;
        transactions = JdbcTransactions.withCustomPlans(dataSource, schema);
        dispatcherTransactions = JdbcTransactions.forDispatcher(dataSource, schema);
        qualifiedNames = QualifiedNames.in(schema);
        inserts = new MessageInserts(schema, origin);
        idleCheck = new IdleCheck(dataSource, qualifiedNames);
    }

    @Override
    public <R> R call(Function<OutboxRepository, R> work) {
        return dispatcherTransactions.call(db -> work.apply(new JooqOutboxRepository(db, cursor, Set.of(), null)));
    }

    @Override
    public <R> R manage(Function<OperatorRepository, R> work) {
        return transactions.call(db -> work.apply(new JooqOperatorRepository(db, origin.get())));
    }

    @Override
    public Idleness idleness() {
        return idleCheck.check();
    }

    @Override
    public Optional<HeartbeatReply> renewHeartbeat(UUID dispatcher, @Nullable Instant retryAt, Duration extraLifetime) {
        return idleCheck.renewHeartbeat(
                db -> DispatcherReports.HEARTBEATS.renew(db, dispatcher, retryAt, extraLifetime));
    }

    @Override
    public boolean parkLongGroups() {
        return dispatcherTransactions.call(ParkedGroups::park) > 0;
    }

    @Override
    public CaptureRepository captures() {
        return new JooqCaptures(transactions::call, CAPTURES);
    }

    @Override
    public BounceRepository bounces() {
        return new JooqBounceRepository(transactions::call);
    }

    @Override
    public MailboxStatus mailboxStatus() {
        return new JooqMailboxStatus(transactions);
    }

    @Override
    public AlertRepository alerts() {
        return new JooqAlertRepository(transactions);
    }

    @Override
    public void erase(EmailAddress address) {
        new AddressErasure(transactions::call, address).run();
    }

    @Override
    public List<TrackedMail> findByReference(UUID reference) {
        return transactions.call(db -> new JooqOutbox(db, new AtomicBoolean()).about(List.of(reference)));
    }

    @Override
    public UUID add(Connection connection, SiblingEmails siblings) throws SQLException {
        return encoding.write(connection, isOneRow(siblings), savepoint -> {
            UUID first = inserts.insert(savepoint, siblings.emails().getFirst());
            addOthersAndSubject(savepoint, siblings, first);
            return first;
        });
    }

    @Override
    public AddedEmail addReturningCode(Connection connection, SiblingEmails siblings, @Nullable UUID sharedId)
            throws SQLException {
        return encoding.write(connection, isOneRow(siblings), savepoint -> {
            AddedEmail first =
                    inserts.insertReturningCode(savepoint, siblings.emails().getFirst(), sharedId);
            return first.withSiblings(addOthersAndSubject(savepoint, siblings, first.id()));
        });
    }

    private static boolean isOneRow(SiblingEmails siblings) {
        return siblings.emails().size() == 1
                && siblings.emails().getFirst().contentKey() == null
                && siblings.keptSubject() == null;
    }

    /** Returns the ids of the others. */
    private List<UUID> addOthersAndSubject(CallerSavepoint connection, SiblingEmails siblings, UUID firstId)
            throws SQLException {
        List<EncodedEmail> emails = siblings.emails();
        List<UUID> ids = new ArrayList<>(List.of(firstId));
        if (emails.size() > 1 && !inserts.wasDuplicate(connection, emails.getFirst())) {
            for (EncodedEmail sibling : emails.subList(1, emails.size())) {
                ids.add(inserts.insert(connection, sibling));
            }
        }
        if (siblings.keptSubject() != null) {
            inserts.keepSubject(connection, ids, siblings.keptSubject());
        }
        return ids.subList(1, ids.size());
    }

    @Override
    public void postpone(Connection connection, List<UUID> ids, Duration delay, @Nullable Instant notBefore)
            throws SQLException {
        inCallersTransaction(connection, "Could not postpone the email", db -> {
            new JooqProvisional(db).makeDue(ids, delay, notBefore);
            return ids;
        });
    }

    @Override
    public boolean withdraw(Connection connection, UUID id) throws SQLException {
        Condition isWithdrawable = EMAIL_OUTBOX.ID.eq(id).and(EMAIL_OUTBOX.LEASE.isNull());
        return inCallersTransaction(
                connection,
                "Could not withdraw the email",
                db -> History.receive(db, isWithdrawable, MailState.WITHDRAWN, null) > 0);
    }

    private <T> T inCallersTransaction(Connection connection, String failure, Function<DSLContext, T> work)
            throws SQLException {
        return CallerSavepoint.around(connection, false, savepoint -> {
            if (new SessionProbe(connection).isInTransaction()) {
                savepoint.setNow();
            }
            try {
                return work.apply(qualifiedNames.derive(connection).dsl());
            } catch (DataAccessException e) {
                throw new SQLException(failure, e.sqlState(), e);
            }
        });
    }

    static JooqTally tally(DSLContext db) {
        return new JooqTally(db, EMAIL_TALLY.RECIPIENT_HASH, EMAIL_TALLY.DUE_AT, EMAIL_TALLY.EMAIL_ID, FLOODS);
    }
}
