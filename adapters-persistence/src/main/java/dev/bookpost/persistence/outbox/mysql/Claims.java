package dev.bookpost.persistence.outbox.mysql;

import static dev.bookpost.persistence.outbox.mysql.generated.Tables.CONTROL;
import static dev.bookpost.persistence.outbox.mysql.generated.Tables.EMAIL;
import static dev.bookpost.persistence.outbox.mysql.generated.Tables.SUPPRESSION;
import static java.util.Objects.requireNonNullElse;

import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailProgress;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.Publication;
import dev.bookpost.domain.outbox.contents.EncodedEmail;
import dev.bookpost.domain.outbox.contents.NewMail;
import dev.bookpost.domain.outbox.origins.Origin;
import dev.bookpost.domain.outbox.store.ClaimLimits;
import dev.bookpost.domain.outbox.store.Idleness;
import dev.bookpost.persistence.outbox.mysql.generated.tables.Email;
import dev.bookpost.persistence.outbox.sql.StoredJson;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.Record;
import org.jooq.Record1;
import org.jooq.Records;
import org.jooq.Select;
import org.jooq.SelectConditionStep;
import org.jooq.SelectJoinStep;
import org.jooq.SelectLimitStep;
import org.jooq.Table;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Finds emails with one query and locks them with another. A locking query cannot decide which email is the first of its
 * group: it reads the latest rows while its subquery reads a snapshot, so it would take two that were just committed.
 *
 * @param claimable null for every origin
 */
@NullMarked
record Claims(
        DSLContext db,
        ClaimLimits limits,
        Set<String> skippedDomains,
        @Nullable Set<Origin> claimable) {

    static final Condition HAS_KNOWN_VERSION = EMAIL.VERSION.le(NewMail.VERSION);

    private static final int MAX_CANDIDATES = 500;
    private static final Comparator<Record> IN_QUEUE_ORDER = Comparator.comparing(
                    (Record row) -> row.get(EMAIL.NEXT_ATTEMPT_AT))
            .thenComparing(row -> row.get(EMAIL.SEQ));
    private static final Field<Instant> READ_AT = Sql.NOW.as("read_at");
    private static final Field<UUID> SUPPRESSED_BY = DSL.field(
                    DSL.select(SUPPRESSION.EMAIL_ID).from(SUPPRESSION).where(SUPPRESSION.RECIPIENT.eq(EMAIL.RECIPIENT)))
            .as("suppressed_by");
    private static final List<Field<?>> COLUMNS = List.of(
            EMAIL.ID,
            EMAIL.SEQ,
            EMAIL.KIND,
            EMAIL.REFERENCE,
            EMAIL.REFERENCE_TEXT,
            EMAIL.RECIPIENT,
            EMAIL.PAYLOAD,
            EMAIL.CONTENT_ID,
            EMAIL.PAYLOAD_BYTES,
            EMAIL.TRACKING_ID,
            EMAIL.DUE_AT,
            EMAIL.EXPIRES_AT,
            EMAIL.NEXT_ATTEMPT_AT,
            EMAIL.STATE,
            EMAIL.LEASE,
            EMAIL.ATTEMPT_COUNT,
            EMAIL.FAILING_SINCE,
            EMAIL.UNCERTAIN,
            EMAIL.LOG,
            EMAIL.PUBLISHED_AT,
            EMAIL.PUBLISHED_POSITION,
            EMAIL.REPUBLISH_COUNT);

    /** Selects what {@link #toMail} reads. */
    static SelectJoinStep<Record> select(DSLContext db, Field<?>... others) {
        return db.select(COLUMNS).select(READ_AT, SUPPRESSED_BY).select(others).from(Sql.byKey(db, EMAIL));
    }

    static Condition isFirstOfItsGroup(DSLContext db) {
        Email first = EMAIL.as("head");
        return EMAIL.GROUP_KEY
                .isNull()
                .or(EMAIL.SEQ.eq(
                        groupInOrder(db, first, EMAIL.GROUP_KEY, first.SEQ).limit(DSL.inline(1))));
    }

    /** Selects a column of the emails that hold the group. */
    static <T> SelectLimitStep<Record1<T>> groupInOrder(
            DSLContext db, Email email, Field<String> group, Field<T> column) {
        return DSL.select(column)
                .from(Sql.forceIndex(db, email, "by_group"))
                .where(email.GROUP_KEY.eq(group), email.HOLDS_GROUP.eq(DSL.inline(true)))
                .orderBy(email.GROUP_KEY, email.HOLDS_GROUP, email.SEQ);
    }

    /** Any email that comes due soon counts as work, because telling parked ones from others would read them all. */
    static Idleness idleness(DSLContext db, Condition hasFreeEvents) {
        Field<Long> firstDue = DSL.field(DSL.select(EMAIL.SEQ)
                .from(Lane.index(db))
                .where(
                        EMAIL.LANE.in(Lane.URGENT.name(), Lane.BULK.name(), Lane.SENDING.name()),
                        EMAIL.NEXT_ATTEMPT_AT.le(Sql.after(ParkedGroups.PARK_FOR)))
                .limit(DSL.inline(1)));
        return db.select(DSL.field(firstDue.isNull()), DSL.field(hasFreeEvents))
                .fetchSingle(Records.mapping(Idleness::new));
    }

    List<Mail> lockDue(int limit) {
        Condition isReady = skippedDomains.stream()
                .map(domain -> DSL.not(EMAIL.RECIPIENT.endsWith("@" + domain)))
                .reduce(isFirstOfItsGroup(db), Condition::and);
        List<Condition> ofEachOrigin =
                Objects.requireNonNullElseGet(claimable, new MysqlOrigins(db)::withEmails).stream()
                        .map(origin -> EMAIL.ORIGIN.eq(origin.id()).and(isReady))
                        .toList();
        List<Mail> mails = new ArrayList<>();
        for (Lane lane : List.of(Lane.URGENT, Lane.BULK)) {
            mails.addAll(
                    lock(Lane.indexByOrigin(db), lane.hasEmail().and(Lane.IS_DUE), ofEachOrigin, limit - mails.size()));
        }
        return mails;
    }

    Optional<Mail> lockAbandoned() {
        Condition isAbandoned = Lane.SENDING
                .hasEmail()
                .and(Lane.IS_DUE)
                .and(
                        claimable == null
                                ? DSL.noCondition()
                                : EMAIL.ORIGIN.in(
                                        claimable.stream().map(Origin::id).toList()));
        for (Record candidate : candidates(Lane.index(db), isAbandoned)
                .orderBy(EMAIL.BULK, EMAIL.SEQ)
                .limit(MAX_CANDIDATES)
                .fetch()) {
            List<Record> locked = lockAvailable(List.of(candidate), isAbandoned, 1);
            if (!locked.isEmpty()) {
                return load(locked).stream().findFirst();
            }
        }
        return Optional.empty();
    }

    List<Mail> lockPublished(Map<UUID, UUID> leases, int limit) {
        return lock(Sql.byKey(db, EMAIL), isPublished(leases), List.of(EMAIL.ID.in(leases.keySet())), limit);
    }

    /** It does not matter which email has which lease, because all of them belong to publishers. */
    static Condition isPublished(Map<UUID, UUID> leases) {
        return EMAIL.STATE.eq(MailState.PUBLISHED.name()).or(EMAIL.LEASE.in(Set.copyOf(leases.values())));
    }

    /**
     * Reads further while other transactions are taking the same candidates.
     *
     * @param ranges the parts of the index that have candidates
     */
    private List<Mail> lock(Table<?> index, Condition recheckedUnderLock, List<Condition> ranges, int limit) {
        // By id, because an email whose time has just changed can be on two pages.
        Map<UUID, Record> locked = new HashMap<>();
        Condition isUnseen = DSL.noCondition();
        int pageSize = Math.min(limit, MAX_CANDIDATES);
        while (locked.size() < limit && !ranges.isEmpty()) {
            List<Record> page = firstCandidates(index, recheckedUnderLock.and(isUnseen), ranges, pageSize);
            if (!page.isEmpty()) {
                lockAvailable(page, recheckedUnderLock, limit - locked.size())
                        .forEach(row -> locked.put(row.get(EMAIL.ID), row));
            }
            if (page.size() < pageSize) {
                break;
            }
            Instant time = page.getLast().get(EMAIL.NEXT_ATTEMPT_AT);
            isUnseen = EMAIL.NEXT_ATTEMPT_AT
                    .ge(time)
                    .and(EMAIL.NEXT_ATTEMPT_AT
                            .gt(time)
                            .or(EMAIL.SEQ.gt(page.getLast().get(EMAIL.SEQ))));
            pageSize = Math.min(2 * pageSize, MAX_CANDIDATES);
        }
        return load(locked.values().stream().sorted(IN_QUEUE_ORDER).toList());
    }

    /** Reads each range by itself, because the index has the queue's order only within one. */
    private List<Record> firstCandidates(Table<?> index, Condition condition, List<Condition> ranges, int limit) {
        return ranges.stream()
                .<Select<Record>>map(range -> db.selectFrom(candidates(index, condition.and(range))
                        .orderBy(EMAIL.NEXT_ATTEMPT_AT, EMAIL.SEQ)
                        .limit(limit)
                        .asTable(EMAIL)))
                .reduce(Select::unionAll)
                .orElseThrow()
                .fetch()
                .stream()
                .sorted(IN_QUEUE_ORDER)
                .limit(limit)
                .toList();
    }

    private List<Record> lockAvailable(List<Record> candidates, Condition condition, int limit) {
        boolean anyGroup = candidates.stream().anyMatch(row -> row.get(EMAIL.GROUP_KEY) != null);
        List<Record> locked = (anyGroup ? select(db, EMAIL.GROUP_KEY, ParkedGroups.secondAttempt(db)) : select(db))
                .where(
                        EMAIL.ID.in(candidates.stream()
                                .map(row -> row.get(EMAIL.ID))
                                .toList()),
                        condition)
                .limit(limit)
                .forUpdate()
                .skipLocked()
                .fetch();
        if (anyGroup) {
            ParkedGroups.unparkBehind(db, locked);
        }
        return locked;
    }

    private SelectConditionStep<Record> candidates(Table<?> index, Condition condition) {
        return db.select(List.of(EMAIL.ID, EMAIL.NEXT_ATTEMPT_AT, EMAIL.SEQ, EMAIL.GROUP_KEY))
                .from(index)
                .where(condition, HAS_KNOWN_VERSION, EMAIL.PAYLOAD_BYTES.le(limits.maxBytes()))
                .and(EMAIL.ID.notIn(limits.skippedIds()))
                .and(DSL.field(DSL.select(CONTROL.PAUSED_SINCE).from(CONTROL)).isNull());
    }

    private List<Mail> load(List<Record> rows) {
        List<Mail> mails = new ArrayList<>();
        for (Record row : rows) {
            int bytes = row.get(EMAIL.PAYLOAD_BYTES);
            ClaimLimits.Admission admission = bytes <= ClaimLimits.SMALL_BYTES
                    ? ClaimLimits.Admission.LOAD
                    : limits.admit(row.get(EMAIL.ID), bytes);
            if (admission != ClaimLimits.Admission.LATER) {
                mails.add(toMail(row, admission == ClaimLimits.Admission.LOAD ? payloadOf(row) : ""));
            }
        }
        return mails;
    }

    String payloadOf(Record row) {
        String own = requireNonNullElse(row.get(EMAIL.PAYLOAD), "{}");
        UUID contentId = row.get(EMAIL.CONTENT_ID);
        return contentId == null
                ? own
                : new Contents(db)
                        .load(contentId)
                        .map(contents -> EncodedEmail.merge(contents, own))
                        .orElse(own); // a damaged email must fail when it is sent, and not stop the claim
    }

    static Mail toMail(Record row, String contents) {
        MailState state = MailState.valueOf(row.get(EMAIL.STATE));
        Instant publishedAt = row.get(EMAIL.PUBLISHED_AT);
        return new Mail(
                row.get(EMAIL.ID),
                row.get(EMAIL.KIND),
                row.get(EMAIL.REFERENCE),
                row.get(EMAIL.RECIPIENT),
                Locale.ENGLISH,
                contents,
                row.get(EMAIL.DUE_AT),
                row.get(EMAIL.EXPIRES_AT),
                row.get(SUPPRESSED_BY) != null,
                row.get(READ_AT),
                new MailProgress(
                        state == MailState.PUBLISHED ? MailState.PENDING : state,
                        null,
                        row.get(EMAIL.LEASE),
                        Duration.ZERO,
                        row.get(EMAIL.ATTEMPT_COUNT),
                        row.get(EMAIL.FAILING_SINCE),
                        row.get(EMAIL.UNCERTAIN)),
                StoredJson.readLog(row.get(EMAIL.LOG)),
                row.get(EMAIL.TRACKING_ID),
                publishedAt == null
                        ? null
                        : new Publication(
                                publishedAt, row.get(EMAIL.PUBLISHED_POSITION), row.get(EMAIL.REPUBLISH_COUNT)),
                row.get(EMAIL.REFERENCE_TEXT));
    }
}
