package dev.bookpost.persistence.outbox;

import static dev.bookpost.persistence.generated.tables.EmailOutbox.EMAIL_OUTBOX;

import dev.bookpost.domain.outbox.BounceRepository;
import dev.bookpost.domain.outbox.MailDesk;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.MessageContent;
import dev.bookpost.domain.outbox.NewMessage;
import dev.bookpost.domain.outbox.OutboxRepository;
import dev.bookpost.domain.outbox.OutboxTransactions;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.persistence.Json;
import dev.bookpost.persistence.jdbc.JdbcTransactions;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import javax.sql.DataSource;
import org.jooq.DSLContext;
import org.jooq.SQLDialect;
import org.jooq.conf.MappedSchema;
import org.jooq.conf.RenderMapping;
import org.jooq.conf.Settings;
import org.jooq.exception.DataAccessException;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** An outbox in a schema of its own, inside another application's database. */
@NullMarked
public final class JooqOutboxStore implements OutboxTransactions {

    private final JdbcTransactions transactions;
    private final JdbcTransactions dispatcherTransactions;
    private final Settings qualifiedNames;
    private final String insert;
    private final ClaimCursor cursor = new ClaimCursor();

    public JooqOutboxStore(DataSource dataSource, String schema) {
        transactions = JdbcTransactions.withCustomPlans(dataSource, schema);
        dispatcherTransactions = JdbcTransactions.forDispatcher(dataSource, schema);
        // On the caller's connection, names are qualified, because even SET LOCAL would affect the caller's own SQL.
        qualifiedNames = new Settings()
                .withRenderMapping(new RenderMapping()
                        .withSchemata(new MappedSchema().withInput("").withOutput(schema)));
        String function = DSL.using(SQLDialect.POSTGRES).render(DSL.quotedName(schema, "outbox_insert"));
        insert = "select " + function + "(?, ?::jsonb, ?, ?, ?, ?, ?, ?, ?)";
    }

    @Override
    public <R> R call(Function<OutboxRepository, R> work) {
        return dispatcherTransactions.call(db -> work.apply(new JooqOutboxRepository(db, cursor, Set.of())));
    }

    /** Runs an operator's query or action in a transaction of its own. */
    public <R> R manage(Function<MailDesk, R> work) {
        return transactions.call(db -> work.apply(new JooqMailDesk(db)));
    }

    public BounceRepository bounces() {
        return new JooqBounceRepository(transactions);
    }

    /** Returns all emails with this reference, oldest first. */
    public List<TrackedMail> findByReference(UUID reference) {
        return transactions.call(db -> new JooqOutbox(db, new AtomicBoolean()).about(List.of(reference)));
    }

    /** Stores the email in the caller's transaction, with one round trip, and returns its id. */
    public UUID add(Connection connection, NewMessage email) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(insert)) {
            statement.setString(1, email.recipient().value());
            statement.setString(
                    2, Json.write(new MessageContent.Payload(email.content())).data());
            statement.setString(3, email.kind());
            statement.setString(4, email.reference());
            statement.setString(5, email.group());
            statement.setObject(6, inUtc(email.dueAt()), Types.TIMESTAMP_WITH_TIMEZONE);
            statement.setObject(7, inUtc(email.expiresAt()), Types.TIMESTAMP_WITH_TIMEZONE);
            statement.setString(8, email.dedupKey());
            statement.setBoolean(9, email.bulk());
            try (ResultSet result = statement.executeQuery()) {
                result.next();
                return result.getObject(1, UUID.class);
            }
        }
    }

    private static @Nullable OffsetDateTime inUtc(@Nullable Instant time) {
        return time == null ? null : time.atOffset(ZoneOffset.UTC);
    }

    /** Withdraws the email in the caller's transaction, unless it is in flight or finished. */
    public boolean withdraw(Connection connection, UUID id) throws SQLException {
        try {
            DSLContext db = DSL.using(connection, SQLDialect.POSTGRES, qualifiedNames);
            return History.receive(
                            db, EMAIL_OUTBOX.ID.eq(id).and(EMAIL_OUTBOX.LEASE.isNull()), MailState.WITHDRAWN, null)
                    > 0;
        } catch (DataAccessException e) {
            throw new SQLException("Could not withdraw the email", e.sqlState(), e);
        }
    }
}
