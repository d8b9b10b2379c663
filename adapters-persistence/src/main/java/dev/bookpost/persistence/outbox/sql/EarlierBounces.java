package dev.bookpost.persistence.outbox.sql;

import static dev.bookpost.persistence.outbox.sql.ResendTables.tableOf;

import dev.bookpost.domain.outbox.Bounce;
import dev.bookpost.domain.outbox.BounceType;
import dev.bookpost.domain.outbox.bounces.DatedBounce;
import java.time.Instant;
import java.util.UUID;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.Record;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Makes room for the bounce of a later attempt, because an email has only one of each type. */
@NullMarked
public record EarlierBounces(DSLContext db, ResendTables tables) {

    /** Deletes the stored bounce if a new report {@linkplain DatedBounce#replaces replaces} it, and returns whether it did. */
    public boolean deleteIfReplaced(UUID emailId, BounceType type, @Nullable Instant reportedAt) {
        ResendTables.Bounces bounces = tables.bounces();
        Condition isStored = bounces.emailId().eq(emailId).and(bounces.type().eq(type.name()));
        Field<Instant> now = tables.now().as("read_at");
        Record row = db.select(bounces.datedColumns())
                .select(tables.lastAttemptColumns())
                .select(now)
                .from(tableOf(bounces.emailId()), tableOf(tables.emails().id()))
                .where(
                        isStored,
                        tables.emails().id().eq(emailId),
                        tables.outcomes().uncertain().eq(true))
                .fetchOne();
        if (row == null || type == BounceType.COMPLAINT) {
            return false;
        }
        DatedBounce stored = bounces.readDated(row);
        return new DatedBounce(new Bounce(type, null, row.get(now)), reportedAt)
                        .replaces(stored, tables.readLastAttempt(row))
                // Another process may have replaced it meanwhile.
                && db.deleteFrom(tableOf(bounces.emailId()))
                                .where(
                                        isStored,
                                        bounces.receivedAt().eq(stored.bounce().at()))
                                .execute()
                        > 0;
    }
}
