package dev.bookpost.persistence.outbox.sql;

import static dev.bookpost.persistence.outbox.sql.ResendTables.tableOf;

import dev.bookpost.domain.outbox.resend.ResendRepository.Shortened;
import dev.bookpost.domain.outbox.store.Portions;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.Record2;
import org.jooq.Records;
import org.jooq.TableField;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;

/**
 * Deletes kept contents and links. A method that finds its own rows changes one {@linkplain Portions portion} of them. Each statement
 * has a limit, which also satisfies MySQL's sql_safe_updates.
 */
@NullMarked
record KeptCleanup(DSLContext db, ResendTables tables) {

    /** Gives these rows a shorter period, if theirs is longer. */
    Shortened shorten(Condition which, Duration period, Field<Instant> newEnd, int limit) {
        ResendTables.Kept kept = tables.kept();
        Condition losesTime = kept.omitted().isNull().and(kept.until().gt(newEnd));
        Map<UUID, Boolean> found = db.select(kept.id(), DSL.field(losesTime))
                .from(tableOf(kept.id()))
                .where(which, kept.periodMillis().gt(period.toMillis()))
                .orderBy(kept.periodMillis())
                .limit(limit)
                .collect(Records.intoMap());
        List<UUID> ids = firstPortion(found.keySet());
        if (!ids.isEmpty()) {
            db.update(tableOf(kept.id()))
                    .set(kept.periodMillis(), period.toMillis())
                    .set(kept.until(), DSL.least(kept.until(), newEnd))
                    .where(kept.id().in(ids))
                    .limit(limit)
                    .execute();
        }
        return new Shortened(
                (int) ids.stream().filter(id -> found.getOrDefault(id, false)).count(), !ids.isEmpty());
    }

    private List<UUID> firstPortion(Collection<UUID> ids) {
        if (ids.isEmpty()) {
            return List.of();
        }
        ResendTables.Kept kept = tables.kept();
        List<Record2<UUID, Integer>> sizes = db.select(kept.id(), kept.bytes())
                .from(tableOf(kept.id()))
                .where(kept.id().in(ids))
                .fetch();
        return Portions.first(sizes, Record2::value2).stream()
                .map(Record2::value1)
                .toList();
    }

    /** Reads the rows that end first. History is deleted oldest first too, so these are the ones that can have lost theirs. */
    int deleteOutdated(int limit) {
        ResendTables.Kept kept = tables.kept();
        TableField<?, UUID> emailId = tables.emails().id();
        Map<UUID, Boolean> isOver = db.select(kept.id(), DSL.field(kept.until().le(tables.now())))
                .from(tableOf(kept.id()))
                .orderBy(kept.until())
                .limit(limit)
                .collect(Records.intoMap());
        if (isOver.isEmpty()) {
            return 0;
        }
        Set<UUID> withHistory = db.select(emailId)
                .from(tableOf(emailId))
                .where(emailId.in(isOver.keySet()))
                .fetchSet(emailId);
        return delete(firstPortion(isOver.entrySet().stream()
                .filter(row -> row.getValue() || !withHistory.contains(row.getKey()))
                .map(Map.Entry::getKey)
                .toList()));
    }

    /** Deletes the contents that were left when an earlier release erased their recipient. It reads only the erased history. */
    int deleteErased(int limit) {
        ResendTables.Emails emails = tables.emails();
        TableField<?, UUID> keptId = tables.kept().id();
        if (!db.fetchExists(tableOf(keptId))) {
            return 0;
        }
        // An erased recipient is empty, and MariaDB's EMPTY_STRING_IS_NULL would read an empty literal as null.
        return delete(firstPortion(db.select(emails.id())
                .from(tableOf(emails.id()))
                .where(emails.recipient().eq(DSL.field("left('x', 0)", String.class)))
                .and(DSL.field(DSL.select(keptId).from(tableOf(keptId)).where(keptId.eq(emails.id())))
                        .isNotNull())
                .limit(limit)
                .fetch(emails.id())));
    }

    int delete(Collection<UUID> ids) {
        TableField<?, UUID> id = tables.kept().id();
        if (!ids.isEmpty()) {
            db.deleteFrom(tableOf(id)).where(id.in(ids)).limit(ids.size()).execute();
        }
        return ids.size();
    }

    /** A link stays while its copy has a history, because it says whether a later copy has repaired that one. */
    int deleteLinks(Instant before, int limit) {
        ResendTables.Links links = tables.links();
        TableField<?, UUID> emailId = tables.emails().id();
        List<UUID> ids = db.select(links.copyId())
                .from(tableOf(links.copyId()))
                .where(links.copiedAt().lt(before))
                .and(DSL.field(DSL.selectCount().from(tableOf(emailId)).where(emailId.eq(links.copyId())))
                        .eq(0))
                .limit(limit)
                .fetch(links.copyId());
        if (!ids.isEmpty()) {
            db.deleteFrom(tableOf(links.copyId()))
                    .where(links.copyId().in(ids))
                    .limit(limit)
                    .execute();
        }
        return ids.size();
    }
}
