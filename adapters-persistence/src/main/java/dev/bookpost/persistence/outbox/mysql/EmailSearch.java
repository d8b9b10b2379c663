package dev.bookpost.persistence.outbox.mysql;

import static dev.bookpost.persistence.outbox.mysql.generated.Tables.EMAIL;
import static java.util.Objects.requireNonNullElse;

import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.health.Overview;
import dev.bookpost.domain.outbox.search.EmailQuery;
import dev.bookpost.domain.outbox.search.RecipientPatterns;
import dev.bookpost.persistence.outbox.sql.StoreConventions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Record2;
import org.jooq.SortOrder;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Finds emails without locks. It forces the index that has them in order, so that a page reads little more than its own rows.
 */
@NullMarked
record EmailSearch(DSLContext db, EmailQuery query) {

    /** The stored reasons that only dead emails have, except that discarded ones share the reason of those over the limit per recipient. */
    private static final Set<Reason> REASONS_OF_DEATH =
            EnumSet.complementOf(EnumSet.of(Reason.SUPPRESSED, Reason.TOO_OLD, Reason.ROLLED_BACK));

    /** Returns the ids of the first emails, in the order of enqueueing or its reverse. */
    List<UUID> first(Condition also, SortOrder order, int limit) {
        String index = indexInOrder();
        List<Condition> ranges = index.equals("by_reason")
                ? REASONS_OF_DEATH.stream()
                        .map(reason -> EMAIL.REASON.eq(reason.name()))
                        .toList()
                : List.of(DSL.noCondition());
        Comparator<Record2<UUID, Long>> oldestFirst = Comparator.comparing(Record2::value2);
        return ranges.stream()
                .flatMap(range -> db
                        .select(EMAIL.ID, EMAIL.SEQ)
                        .from(Sql.forceIndex(db, EMAIL, index))
                        .where(matches(), range, also)
                        .orderBy(EMAIL.SEQ.sort(order))
                        .limit(limit)
                        .fetch()
                        .stream())
                .sorted(order == SortOrder.DESC ? oldestFirst.reversed() : oldestFirst)
                .limit(limit)
                .map(Record2::value1)
                .toList();
    }

    int count(int limit) {
        String index = requireNonNullElse(indexOfFilter(), isCountedByKind() ? "by_kind" : "by_lane");
        return db.fetchCount(DSL.select(EMAIL.SEQ)
                .from(Sql.forceIndex(db, EMAIL, index))
                .where(matches())
                .limit(limit));
    }

    /** A kind's index includes its history, so it counts a queue only if the queue is long and the kind is rare. */
    private boolean isCountedByKind() {

        if (query.kind() == null || !isQueue()) {
            return query.kind() != null;
        }
        return !isFew(EmailQuery.ANY.in(query.states())) && isFew(EmailQuery.ANY.ofKind(query.kind()));
    }

    private boolean isQueue() {
        return query.states() != null && query.states().stream().noneMatch(EmailWrites::isFinal);
    }

    private boolean isFew(EmailQuery matching) {
        return new EmailSearch(db, matching).count(Overview.MOST_COUNTED) < Overview.MOST_COUNTED;
    }

    /** A short queue is sorted, because the whole history may be newer. A long one is found among the newest emails. */
    private String indexInOrder() {
        String ofFilter = indexOfFilter();
        if (ofFilter != null) {
            return ofFilter;
        }

        boolean isDead = Set.of(MailState.DEAD).equals(query.states());
        if (isQueue() && (!isDead || hasDiscards()) && isFew(EmailQuery.ANY.in(query.states()))) {
            return "by_lane";
        }
        if (isDead) {
            return "by_reason";
        }
        return query.kind() == null ? "by_seq" : "by_kind";
    }

    /** Whether the index of reasons may have discarded emails among the dead ones. */
    private boolean hasDiscards() {
        return db.fetchExists(Sql.forceIndex(db, EMAIL, "by_reason"), EMAIL.REASON.eq(Reason.OPERATOR.name()));
    }

    private @Nullable String indexOfFilter() {

        if (query.ids() != null) {
            return "primary";
        }
        if (query.afterSeq() != 0) {
            return "by_seq";
        }
        if (query.reference() != null) {
            return "by_reference";
        }
        return query.recipients() == null || query.recipients().stream().anyMatch(RecipientPatterns::isDomain)
                ? null
                : "by_recipient";
    }

    Condition matches() {
        Set<MailState> states = query.states();

        List<Condition> all = new ArrayList<>();
        all.add(StoreConventions.otherConditions(
                query, EMAIL.ID, EMAIL.SEQ, EMAIL.ENQUEUED_AT, MysqlProvisional.REASONS));
        all.add(MysqlRestoreRepository.matches(query.restored()));
        if (states != null) {
            all.add(Lane.hasAny(states));
            all.add(EMAIL.STATE.in(states.stream().map(MailState::name).toList()));
        }
        Optional.ofNullable(query.kind()).map(EMAIL.KIND::eq).ifPresent(all::add);
        Optional.ofNullable(query.reference()).map(EMAIL.REFERENCE::eq).ifPresent(all::add);
        Optional.ofNullable(query.since()).map(EMAIL.ENQUEUED_AT::ge).ifPresent(all::add);
        if (query.recipients() != null) {
            all.add(query.recipients().stream()
                    .map(EmailSearch::isRecipient)
                    .reduce(DSL.falseCondition(), Condition::or));
        }
        return DSL.and(all);
    }

    private static Condition isRecipient(String given) {
        if (RecipientPatterns.isDomain(given)) {
            return EMAIL.RECIPIENT.endsWith(given);
        }
        return given.endsWith("*")
                ? EMAIL.RECIPIENT.like(given.replaceAll("[!%_]", "!$0").replace('*', '%'), '!')
                : EMAIL.RECIPIENT.eq(given);
    }
}
