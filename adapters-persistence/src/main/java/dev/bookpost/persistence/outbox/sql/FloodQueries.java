package dev.bookpost.persistence.outbox.sql;

import static java.util.Objects.requireNonNull;

import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.health.BusyRecipient;
import dev.bookpost.domain.outbox.health.Overview;
import dev.bookpost.domain.outbox.rules.RecipientLimit;
import dev.bookpost.domain.outbox.store.OperatorRepository;
import dev.bookpost.domain.outbox.store.Portions;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.Table;
import org.jooq.impl.DSL;
import org.jooq.impl.SQLDataType;
import org.jspecify.annotations.NullMarked;

/**
 * The queries about too many emails to one address, which are the same on every database.
 *
 * @param emails all queued and finished emails, with the columns that follow
 */
@NullMarked
public record FloodQueries(
        Table<?> emails,
        Field<UUID> id,
        Field<Long> seq,
        Field<String> recipient,
        Field<String> group,
        Field<String> state,
        StoredReasons reasons,
        Field<Instant> dueAt) {
    private static final List<String> CANCELLED =
            List.of(MailState.WITHDRAWN.name(), MailState.EXPIRED.name(), MailState.DISCARDED.name());

    private static final int IDS_PER_QUERY = 500;

    /** Returns those of the emails that were withdrawn or discarded, or have expired. */
    Set<UUID> cancelled(DSLContext db, List<UUID> ids) {
        Set<UUID> found = new HashSet<>();
        for (List<UUID> batch : Portions.ofSize(ids, IDS_PER_QUERY)) {
            found.addAll(db.select(id)
                    .from(emails)
                    .where(id.in(batch), state.in(CANCELLED))
                    .fetch(id));
        }
        return found;
    }

    /** Implements {@link OperatorRepository#busyRecipients}, for emails that became due between the two times. */
    public List<BusyRecipient> busyRecipients(DSLContext db, int most, Instant from, Instant to) {
        long newest = db.select(seq)
                .from(emails)
                .orderBy(seq.desc())
                .limit(1)
                .fetchOptional(seq)
                .orElse(0L);
        return db.select(recipient, DSL.count(), DSL.max(id.cast(SQLDataType.CHAR(36))))
                .from(emails)
                .where(
                        seq.gt(newest - Overview.MOST_COUNTED),
                        dueAt.between(from, to),
                        state.notIn(CANCELLED),
                        DSL.not(reasons.isRolledBack()),
                        DSL.length(recipient).gt(0))
                .groupBy(recipient)
                .having(DSL.count().gt(most))
                .fetch(row -> new BusyRecipient(row.value1(), row.value2(), UUID.fromString(row.value3())));
    }

    /**
     * Returns those of the emails that are over the limit, and are followed in their group only by their own siblings and by
     * other emails that are over the limit.
     *
     * @param dead a table that has these emails, under another name than {@code emails}
     * @param isSibling whether a row of {@code emails} is a sibling of a row of {@code dead}
     */
    public Set<UUID> followedOnlyByStopped(DSLContext db, List<UUID> ids, Table<?> dead, Condition isSibling) {
        // A discarded email has the same reason.
        Condition isStopped = state.eq(MailState.DEAD.name()).and(reasons.matches(RecipientLimit.REASON));
        var excess = db.select(id, seq, group)
                .from(emails)
                .where(id.in(ids), isStopped, group.isNotNull())
                .fetch();
        if (excess.isEmpty()) {
            return Set.of();
        }
        Map<String, Long> lastOther = db.select(group, DSL.max(seq))
                .from(emails)
                .where(group.in(excess.intoSet(group)), isStopped.not())
                .groupBy(group)
                .fetchMap(group, DSL.max(seq));
        Set<UUID> free = new HashSet<>(excess.intoSet(id));
        Set<UUID> followed = excess.stream()
                .filter(row -> row.value2() < lastOther.getOrDefault(row.value3(), 0L))
                .map(row -> row.value1())
                .collect(Collectors.toCollection(HashSet::new));
        // The last other email decides unless it is a sibling.
        // So a long group is not read again for each of its emails.
        for (Condition later : List.of(seq.in(lastOther.values()), isStopped.not())) {
            Set<UUID> superseded = followedBy(db, followed, dead, later.andNot(isSibling));
            followed.removeAll(superseded);
            free.removeAll(superseded);
        }
        return free;
    }

    private Set<UUID> followedBy(DSLContext db, Set<UUID> ids, Table<?> dead, Condition later) {
        Field<UUID> deadId = requireNonNull(dead.field(id));
        return ids.isEmpty()
                ? Set.of()
                : db.select(deadId)
                        .from(dead)
                        .where(deadId.in(ids))
                        .andExists(DSL.selectOne()
                                .from(emails)
                                .where(group.eq(dead.field(group)), seq.gt(dead.field(seq)), later))
                        .fetchSet(deadId);
    }
}
