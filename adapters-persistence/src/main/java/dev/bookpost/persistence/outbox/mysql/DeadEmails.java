package dev.bookpost.persistence.outbox.mysql;

import static dev.bookpost.persistence.outbox.mysql.generated.Tables.EMAIL;
import static dev.bookpost.persistence.outbox.mysql.generated.Tables.SUPPRESSION;

import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.origins.Origin;
import dev.bookpost.domain.outbox.rules.RequeueRule;
import dev.bookpost.domain.outbox.store.OperatorRepository;
import dev.bookpost.domain.outbox.store.OperatorRepository.DeadMail;
import dev.bookpost.persistence.outbox.mysql.generated.tables.Email;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.Records;
import org.jooq.SortOrder;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;

/** Finds and requeues dead emails, inside an open transaction. */
@NullMarked
record DeadEmails(DSLContext db) {

    List<DeadMail> find(OperatorRepository.DeadFilter filter, long afterSeq, int limit) {
        Collection<UUID> chosen = filter.query().ids(); // read in batches, because there may be very many
        EmailSearch search = new EmailSearch(db, filter.query().among(null).in(Set.of(MailState.DEAD)));
        Condition also = DSL.and(
                EMAIL.SEQ.gt(afterSeq),
                filter.deadBefore() == null ? DSL.noCondition() : EMAIL.NEXT_ATTEMPT_AT.lt(filter.deadBefore()));
        List<UUID> ids = chosen == null ? search.first(also, SortOrder.ASC, limit) : List.copyOf(Set.copyOf(chosen));
        List<RequeueRule.Facts> found = Sql.batches(ids).stream()
                .flatMap(batch ->
                        factsOf(EMAIL.ID.in(batch).and(search.matches()).and(also)).stream())
                .sorted(Comparator.comparingLong(RequeueRule.Facts::seq))
                .limit(limit)
                .toList();
        return RequeueRule.judge(
                found, filter, new MysqlOperatorRepository(db, Origin.UNMARKED), this::followedOnlyByStopped);
    }

    private Set<UUID> followedOnlyByStopped(List<UUID> ids) {
        Email dead = EMAIL.as("stopped");
        return Sql.batches(ids).stream()
                .flatMap(batch ->
                        MysqlOutboxStore.floods(EMAIL).followedOnlyByStopped(db, batch, dead, isSibling(dead)).stream())
                .collect(Collectors.toSet());
    }

    private List<RequeueRule.Facts> factsOf(Condition byKey) {
        // For an email without a group, H2 would search the index for null, and so read the whole history.
        Condition hasLaterEmail = EMAIL.GROUP_KEY
                .isNotNull()
                .and(lastSeqInGroup(true).gt(EMAIL.SEQ).or(lastSeqInGroup(false).gt(EMAIL.SEQ)));
        Condition isSuppressed =
                DSL.exists(DSL.selectOne().from(SUPPRESSION).where(SUPPRESSION.RECIPIENT.eq(EMAIL.RECIPIENT)));
        return db.select(
                        EMAIL.ID,
                        EMAIL.SEQ,
                        EMAIL.EXPIRES_AT,
                        Sql.NOW,
                        EMAIL.GROUP_KEY,
                        DSL.field(hasLaterEmail),
                        DSL.field(isSuppressed))
                .from(Sql.byKey(db, EMAIL))
                .where(byKey)
                .fetch(Records.mapping(RequeueRule.Facts::new));
    }

    /**
     * Returns the last sequence number in the email's group, apart from its siblings, or 0. The index keeps the emails that
     * hold the group apart from the rest, so each part is read from its own end.
     */
    private Field<Long> lastSeqInGroup(boolean holdsGroup) {
        Email other = EMAIL.as("other");
        Field<Long> last = DSL.field(DSL.select(other.SEQ)
                .from(Sql.forceIndex(db, other, "by_group"))
                .where(
                        other.GROUP_KEY.eq(EMAIL.GROUP_KEY),
                        other.HOLDS_GROUP.eq(DSL.inline(holdsGroup)),
                        DSL.not(isSibling(other)))
                .orderBy(other.GROUP_KEY.desc(), other.HOLDS_GROUP.desc(), other.SEQ.desc())
                .limit(DSL.inline(1)));
        return DSL.coalesce(last, DSL.inline(0L));
    }

    private static Condition isSibling(Email other) {
        return other.RECIPIENT
                .ne(EMAIL.RECIPIENT)
                .and(RowIds.areOfOneMessage(other.ID, EMAIL.ID)
                        // The ids of 0.4 do not show it.
                        .or(other.CONTENT_ID.isNotNull().and(other.CONTENT_ID.isNotDistinctFrom(EMAIL.CONTENT_ID))));
    }

    /** Also lifts their recipients' suppressions, and returns how many were still dead. */
    int requeue(Collection<UUID> ids, UUID act) {
        List<UUID> locked = Sql.lock(db, EMAIL.ID, ids, Lane.DEAD.hasEmail());
        for (List<UUID> batch : Sql.batches(locked)) {
            List<String> recipients = db.selectDistinct(EMAIL.RECIPIENT)
                    .from(Sql.byKey(db, EMAIL))
                    .where(EMAIL.ID.in(batch))
                    .fetch(EMAIL.RECIPIENT);
            Sql.deleteExisting(db, SUPPRESSION.RECIPIENT, recipients);
            EmailWrites.enter(db, MailState.PENDING, null)
                    .set(EMAIL.ATTEMPT_COUNT, 0)
                    .setNull(EMAIL.FAILING_SINCE)
                    .set(EMAIL.DUE_AT, Sql.NOW)
                    .set(EMAIL.NEXT_ATTEMPT_AT, Sql.NOW)
                    .set(EMAIL.ACT, act)
                    .where(EMAIL.ID.in(batch))
                    .execute();
        }
        return locked.size();
    }
}
