package dev.bookpost.persistence.outbox.sql;

import static java.util.Objects.requireNonNull;

import dev.bookpost.domain.outbox.contents.References;
import dev.bookpost.domain.outbox.store.RecipientTally;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.Table;
import org.jooq.TableField;
import org.jspecify.annotations.NullMarked;

/** Stores the tally, with the same SQL on every database. It has hashes instead of addresses, because 0.5 cannot erase from it. */
@NullMarked
public record JooqTally(
        DSLContext db,
        TableField<?, UUID> recipientHash,
        Field<Instant> dueAt,
        Field<UUID> emailId,
        FloodQueries emails)
        implements RecipientTally {
    /** Longer than an email is usually retried, so that a backlog is still compared with the emails before it. */
    private static final Duration KEPT_FOR = Duration.ofDays(7);

    private Table<?> table() {
        return requireNonNull(recipientHash.getTable());
    }

    @Override
    public List<RecipientTally.Entry> find(Set<String> recipients, Instant from, Instant to) {
        Map<UUID, String> byHash = recipients.stream()
                .collect(Collectors.toMap(References::toId, recipient -> recipient, (first, same) -> first));
        List<RecipientTally.Entry> entries = db.select(recipientHash, dueAt, emailId)
                .from(table())
                .where(recipientHash.in(byHash.keySet()), dueAt.between(from, to))
                .fetch(row ->
                        new RecipientTally.Entry(requireNonNull(byHash.get(row.value1())), row.value2(), row.value3()));
        Set<UUID> cancelled = emails.cancelled(
                db, entries.stream().map(RecipientTally.Entry::emailId).toList());
        return entries.stream()
                .filter(entry -> !cancelled.contains(entry.emailId()))
                .toList();
    }

    @Override
    public void add(List<RecipientTally.Entry> entries) {
        if (entries.isEmpty()) {
            return;
        }
        var insert = db.insertInto(table(), recipientHash, dueAt, emailId);
        for (RecipientTally.Entry entry : entries) {
            insert = insert.values(References.toId(entry.recipient()), entry.dueAt(), entry.emailId());
        }
        insert.execute();
    }

    /** Deletes the entries of an address. */
    public void erase(String address) {
        db.deleteFrom(table()).where(recipientHash.eq(References.toId(address))).execute();
    }

    /** Deletes old entries, and returns how many. It may read the whole table. */
    public int deleteOld(Instant now, int limit) {
        return db.deleteFrom(table())
                .where(dueAt.lt(now.minus(KEPT_FOR)))
                .limit(limit)
                .execute();
    }
}
