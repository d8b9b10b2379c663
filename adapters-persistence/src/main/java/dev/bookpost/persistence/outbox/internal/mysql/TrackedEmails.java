package dev.bookpost.persistence.outbox.internal.mysql;

import static dev.bookpost.persistence.outbox.internal.mysql.generated.Tables.BOUNCE;
import static dev.bookpost.persistence.outbox.internal.mysql.generated.Tables.EMAIL;
import static dev.bookpost.persistence.outbox.internal.mysql.generated.Tables.SUPPRESSION;

import dev.bookpost.domain.Page;
import dev.bookpost.domain.outbox.Bounce;
import dev.bookpost.domain.outbox.BounceType;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.domain.outbox.internal.RequeueRule;
import dev.bookpost.persistence.outbox.internal.StoreConventions;
import dev.bookpost.persistence.outbox.internal.StoredJson;
import dev.bookpost.persistence.outbox.internal.mysql.generated.tables.Email;
import dev.bookpost.persistence.outbox.internal.mysql.generated.tables.records.EmailRecord;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.Records;
import org.jooq.Result;
import org.jooq.Table;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Looks up, requeues and discards emails for an application, inside an open transaction. */
@NullMarked
record TrackedEmails(DSLContext db) {

    private static final List<Field<?>> COLUMNS = Stream.of(EMAIL.fields())
            .filter(column -> !column.equals(EMAIL.PAYLOAD))
            .toList();

    List<TrackedMail> oldestFirst(Condition condition) {
        return track(db.select(COLUMNS)
                .from(EMAIL)
                .where(condition)
                .orderBy(EMAIL.SEQ)
                .fetchInto(EMAIL));
    }

    Page<TrackedMail> list(Set<MailState> states, Page.Request page) {
        // Unfinished emails are sorted from the index of lanes, because the whole history may be newer.
        boolean inHistory = states.stream().anyMatch(EmailWrites::isFinal);
        Table<?> newest = DSL.select(EMAIL.ID)
                .from(inHistory ? EMAIL : Lane.index(db))
                .where(EMAIL.STATE.in(states.stream().map(MailState::name).toList()))
                .and(inHistory ? DSL.noCondition() : Lane.hasAny(states))
                .and(
                        page.after() == null
                                ? DSL.noCondition()
                                : EMAIL.SEQ.lt(StoreConventions.parseCursor(page.after())))
                .orderBy(EMAIL.SEQ.desc())
                .limit(page.limit() + 1)
                .asTable("newest");
        List<TrackedMail> mails = track(db.select(COLUMNS)
                .from(newest)
                .join(Sql.byKey(db, EMAIL))
                .on(EMAIL.ID.eq(newest.field(EMAIL.ID)))
                .orderBy(EMAIL.SEQ.desc())
                .fetchInto(EMAIL));
        return Page.of(mails, page, mail -> String.valueOf(mail.seq()));
    }

    private List<TrackedMail> track(Result<EmailRecord> rows) {
        Map<UUID, Bounce> worst = new HashMap<>();
        Sql.batches(rows.getValues(EMAIL.ID))
                .forEach(ids -> db.fetch(BOUNCE, BOUNCE.EMAIL_ID.in(ids))
                        .forEach(row -> worst.merge(
                                row.getEmailId(),
                                new Bounce(BounceType.valueOf(row.getType()), row.getStatus(), row.getReceivedAt()),
                                BinaryOperator.maxBy(Comparator.comparing(Bounce::type)))));
        return rows.map(row -> track(row, worst.get(row.getId())));
    }

    private static TrackedMail track(EmailRecord row, @Nullable Bounce bounce) {
        MailState state = MailState.valueOf(row.getState());
        boolean isWaiting = state == MailState.PENDING || state == MailState.PUBLISHED;
        return new TrackedMail(
                row.getId(),
                row.getSeq(),
                row.getKind(),
                row.getReference(),
                row.getGroupKey(),
                row.getRecipient(),
                Locale.ENGLISH,
                state,
                row.getReason() == null ? null : Reason.valueOf(row.getReason()),
                row.getAttemptCount(),
                row.getUncertain(),
                row.getEnqueuedAt(),
                isWaiting ? row.getNextAttemptAt() : null,
                EmailWrites.isFinal(state) ? row.getNextAttemptAt() : null,
                StoredJson.readLog(row.getLog()),
                bounce,
                row.getDueAt(),
                row.getReferenceText());
    }

    boolean requeue(UUID id) {
        Email later = EMAIL.as("later");
        Condition isCopy = later.RECIPIENT
                .ne(EMAIL.RECIPIENT)
                .and(RowIds.areOfOneMessage(later.ID, EMAIL.ID)
                        // The ids of 0.4 do not show it.
                        .or(later.CONTENT_ID.isNotNull().and(later.CONTENT_ID.isNotDistinctFrom(EMAIL.CONTENT_ID))));
        Condition hasLaterEmail = DSL.exists(DSL.selectOne()
                .from(later)
                .where(later.GROUP_KEY.eq(EMAIL.GROUP_KEY), later.SEQ.gt(EMAIL.SEQ), DSL.not(isCopy)));
        Condition isSuppressed =
                DSL.exists(DSL.selectOne().from(SUPPRESSION).where(SUPPRESSION.RECIPIENT.eq(EMAIL.RECIPIENT)));
        boolean mayRequeue = db.select(EMAIL.EXPIRES_AT, Sql.NOW, DSL.field(hasLaterEmail), DSL.field(isSuppressed))
                .from(EMAIL)
                .where(EMAIL.ID.eq(id))
                .fetchOptional(Records.mapping(RequeueRule::objection))
                .filter(Optional::isEmpty)
                .isPresent();
        return mayRequeue
                && EmailWrites.enter(db, MailState.PENDING, null)
                                .set(EMAIL.ATTEMPT_COUNT, 0)
                                .setNull(EMAIL.FAILING_SINCE)
                                .set(EMAIL.DUE_AT, Sql.NOW)
                                .set(EMAIL.NEXT_ATTEMPT_AT, Sql.NOW)
                                .where(EMAIL.ID.eq(id), Lane.DEAD.hasEmail())
                                .execute()
                        > 0;
    }

    /** An email whose lease has expired can be discarded too, but it may have arrived. */
    boolean discard(UUID id) {
        EmailRecord row = db.select(EMAIL.LEASE)
                .from(Sql.byKey(db, EMAIL))
                .where(EMAIL.ID.eq(id), Lane.IS_UNFINISHED, EMAIL.LEASE.isNull().or(Lane.IS_DUE))
                .forUpdate()
                .fetchOneInto(EMAIL);
        if (row == null) {
            return false;
        }
        if (row.getLease() != null) {
            db.update(EMAIL).set(EMAIL.UNCERTAIN, true).where(EMAIL.ID.eq(id)).execute();
        }
        new EmailWrites(db).discard(List.of(id), Reason.OPERATOR);
        return true;
    }
}
