package dev.bookpost.persistence.outbox.mysql;

import static dev.bookpost.persistence.outbox.mysql.generated.Tables.BOUNCE;
import static dev.bookpost.persistence.outbox.mysql.generated.Tables.EMAIL;

import dev.bookpost.domain.outbox.Attempt;
import dev.bookpost.domain.outbox.Bounce;
import dev.bookpost.domain.outbox.BounceType;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.domain.outbox.bounces.DatedBounce;
import dev.bookpost.domain.outbox.bounces.LastAttempt;
import dev.bookpost.persistence.outbox.mysql.generated.tables.records.EmailRecord;
import dev.bookpost.persistence.outbox.sql.StoredJson;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.Result;
import org.jspecify.annotations.NullMarked;

/** Reads emails without their contents, inside an open transaction. */
@NullMarked
record TrackedEmails(DSLContext db) {

    private static final List<Field<?>> COLUMNS = Stream.of(EMAIL.fields())
            .filter(column -> !column.equals(EMAIL.PAYLOAD) && !column.equals(EMAIL.SUBJECT))
            .toList();

    List<TrackedMail> oldestFirst(Condition condition) {
        return track(db.select(COLUMNS)
                .from(EMAIL)
                .where(condition)
                .orderBy(EMAIL.SEQ)
                .fetchInto(EMAIL));
    }

    /** Returns them oldest first. */
    List<TrackedMail> withIds(List<UUID> ids) {
        return track(db.select(COLUMNS)
                .from(Sql.byKey(db, EMAIL))
                .where(EMAIL.ID.in(ids))
                .orderBy(EMAIL.SEQ)
                .fetchInto(EMAIL));
    }

    private List<TrackedMail> track(Result<EmailRecord> rows) {
        Map<UUID, List<DatedBounce>> bounces = new HashMap<>();
        Sql.batches(rows.getValues(EMAIL.ID))
                .forEach(ids -> db.fetch(BOUNCE, BOUNCE.EMAIL_ID.in(ids))
                        .forEach(row -> bounces.computeIfAbsent(row.getEmailId(), id -> new ArrayList<>())
                                .add(new DatedBounce(
                                        new Bounce(
                                                BounceType.valueOf(row.getType()),
                                                row.getStatus(),
                                                row.getReceivedAt(),
                                                row.getExplanation()),
                                        row.getReportedAt()))));
        return rows.map(row -> track(row, bounces.getOrDefault(row.getId(), List.of())));
    }

    private static TrackedMail track(EmailRecord row, List<DatedBounce> bounces) {
        MailState state = MailState.valueOf(row.getState());
        boolean isWaiting = state == MailState.PENDING || state == MailState.PUBLISHED;
        List<Attempt> log = StoredJson.readLog(row.getLog());
        return new TrackedMail(
                row.getId(),
                row.getSeq(),
                row.getKind(),
                row.getReference(),
                row.getGroupKey(),
                row.getRecipient(),
                Locale.ENGLISH,
                state,
                MysqlProvisional.REASONS.of(row),
                row.getAttemptCount(),
                row.getUncertain(),
                row.getEnqueuedAt(),
                isWaiting ? row.getNextAttemptAt() : null,
                EmailWrites.isFinal(state) ? row.getNextAttemptAt() : null,
                log,
                DatedBounce.worstOf(bounces, LastAttempt.of(state, row.getUncertain(), row.getEnqueuedAt(), log)),
                row.getDueAt(),
                row.getReferenceText());
    }
}
