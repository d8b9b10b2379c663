package dev.bookpost.persistence.outbox;

import static dev.bookpost.persistence.generated.Tables.*;
import static dev.bookpost.persistence.outbox.History.FINISHED;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toMap;
import static org.jooq.impl.DSL.*;

import com.fasterxml.jackson.core.type.TypeReference;
import dev.bookpost.domain.outbox.Attempt;
import dev.bookpost.domain.outbox.DispatcherReport;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailProgress;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.NewMail;
import dev.bookpost.domain.outbox.OutboxRepository;
import dev.bookpost.domain.outbox.Publication;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.RelayState;
import dev.bookpost.persistence.Json;
import dev.bookpost.persistence.generated.tables.EmailOutbox;
import dev.bookpost.persistence.generated.tables.records.EmailOutboxRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.JSONB;
import org.jooq.Record;
import org.jooq.impl.DSL;
import org.jooq.impl.SQLDataType;
import org.jooq.types.DayToSecond;

public record JooqOutboxRepository(DSLContext db, ClaimCursor cursor, Set<String> skippedDomains)
        implements OutboxRepository {

    private static final TypeReference<List<Attempt>> ATTEMPTS = new TypeReference<>() {};
    private static final Field<Instant> READ_AT = currentInstant().as("read_at");
    private static final Field<Boolean> SUPPRESSED = field(exists(selectOne()
            .from(EMAIL_SUPPRESSION)
            .where(EMAIL_SUPPRESSION.RECIPIENT.eq(EMAIL_OUTBOX.RECIPIENT))))
            .as("suppressed");

    public JooqOutboxRepository(DSLContext db) {
        this(db, new ClaimCursor(), Set.of());
    }

    @Override
    public OutboxRepository skippingDomains(Set<String> domains) {
        return new JooqOutboxRepository(db, cursor, domains);
    }

    @Override
    public List<Mail> lockDue(int limit) {
        Condition waits = EMAIL_OUTBOX.LEASE.isNull().and(not(EMAIL_OUTBOX.DEAD));
        Condition ready = isDue().and(waits).and(isFirstOfItsGroup());
        if (!skippedDomains.isEmpty()) {
            ready = ready.and(DSL.splitPart(EMAIL_OUTBOX.RECIPIENT, "@", 2).notIn(skippedDomains));
        }
        List<Mail> mails = new ArrayList<>(lockNext(ready, false, limit));
        if (mails.size() < limit) {
            mails.addAll(lockNext(ready, true, limit - mails.size()));
        }
        return mails;
    }

    @Override
    public Optional<Mail> lockLost() {
        return lock(isDue().and(EMAIL_OUTBOX.LEASE.isNotNull()), 1).stream().findFirst();
    }

    private static Condition isDue() {
        return EMAIL_OUTBOX.NEXT_ATTEMPT_AT.le(currentInstant()).and(EMAIL_OUTBOX.VERSION.le(NewMail.VERSION));
    }

    @Override
    public Set<UUID> findPublished(Map<UUID, UUID> leases) {
        return db.select(EMAIL_OUTBOX.ID).from(EMAIL_OUTBOX).where(isPublished(leases)).fetchSet(EMAIL_OUTBOX.ID);
    }

    @Override
    public List<Mail> lockPublished(Map<UUID, UUID> leases, int limit) {
        return lock(isPublished(leases), limit);
    }

    /** Which mail has which of the leases does not matter: all are those of publishers. */
    private static Condition isPublished(Map<UUID, UUID> leases) {
        Condition isLeased = EMAIL_OUTBOX.LEASE.eq(any(leases.values().toArray(UUID[]::new)));
        return isOneOf(leases.keySet())
                .and(EMAIL_OUTBOX.PUBLISHED_AT.isNotNull().or(isLeased))
                .and(EMAIL_OUTBOX.VERSION.le(NewMail.VERSION));
    }

    private List<Mail> lockNext(Condition ready, boolean bulk, int limit) {
        return toMails(cursor.next(bulk, limit, position -> lockRows(ready.and(position), limit)));
    }

    private List<Mail> lock(Condition condition, int limit) {
        return toMails(lockRows(condition, limit));
    }

    private static List<Mail> toMails(List<Record> rows) {
        return rows.stream().map(row -> toMail(row.into(EMAIL_OUTBOX), row.get(READ_AT), row.get(SUPPRESSED))).toList();
    }

    private List<Record> lockRows(Condition condition, int limit) {
        return db.select(EMAIL_OUTBOX.fields())
                .select(READ_AT, SUPPRESSED)
                .from(EMAIL_OUTBOX)
                .where(condition)
                .and(notExists(selectOne().from(OUTBOX_CONTROL).where(OUTBOX_CONTROL.PAUSED_SINCE.isNotNull())))
                .orderBy(EMAIL_OUTBOX.NEXT_ATTEMPT_AT, EMAIL_OUTBOX.SEQ)
                .limit(limit)
                .forUpdate()
                .of(EMAIL_OUTBOX)
                .skipLocked()
                .fetch();
    }

    static Condition isFirstOfItsGroup() {
        EmailOutbox earlier = EMAIL_OUTBOX.as("earlier");
        return notExists(selectOne()
                .from(earlier)
                .where(earlier.GROUP_KEY.eq(EMAIL_OUTBOX.GROUP_KEY))
                .and(earlier.SEQ.lt(EMAIL_OUTBOX.SEQ))
                .and(not(earlier.DEAD)));
    }

    @Override
    public Map<UUID, UUID> lockLeased(Collection<UUID> ids) {
        return db.select(EMAIL_OUTBOX.ID, EMAIL_OUTBOX.LEASE)
                .from(EMAIL_OUTBOX)
                .where(isOneOf(ids))
                .and(EMAIL_OUTBOX.LEASE.isNotNull())
                .forUpdate()
                .skipLocked()
                .fetchMap(EMAIL_OUTBOX.ID, EMAIL_OUTBOX.LEASE);
    }

    @Override
    public Set<UUID> findRevoked(Map<UUID, UUID> leases) {
        Map<UUID, UUID> stored = db.select(EMAIL_OUTBOX.ID, EMAIL_OUTBOX.LEASE)
                .from(EMAIL_OUTBOX)
                .where(isOneOf(leases.keySet()))
                .fetchMap(EMAIL_OUTBOX.ID, EMAIL_OUTBOX.LEASE);
        return leases.keySet().stream().filter(id -> !leases.get(id).equals(stored.get(id))).collect(Collectors.toSet());
    }

    @Override
    public void keepPublished(Collection<Mail> mails, Duration delay) {
        db.update(EMAIL_OUTBOX)
                .set(EMAIL_OUTBOX.NEXT_ATTEMPT_AT, currentInstant().add(DayToSecond.valueOf(delay)))
                .where(isOneOf(mails.stream().map(Mail::id).toList()))
                .execute();
    }

    /** Runs one statement for all mails with the same progress: usually one for the whole batch. */
    @Override
    public void save(Collection<Mail> mails) {
        mails.stream().collect(groupingBy(Mail::progress)).forEach((progress, alike) -> {
            Map<UUID, List<Attempt>> logs = alike.stream().collect(toMap(Mail::id, Mail::log));
            switch (progress.state()) {
                case PENDING, SENDING, PUBLISHED, DEAD -> update(progress, logs, alike);
                case SENT, WITHDRAWN, EXPIRED, DISCARDED -> History.receive(
                        db, isOneOf(logs.keySet()), progress.state(), progress.reason(),
                        val(progress.attempts()), val(progress.uncertain()), logFrom(logs, FINISHED.ID));
            }
            if (progress.reason() == Reason.NO_SUCH_ADDRESS) {
                alike.forEach(mail -> db.insertInto(EMAIL_SUPPRESSION)
                        .set(EMAIL_SUPPRESSION.RECIPIENT, mail.recipient())
                        .set(EMAIL_SUPPRESSION.EMAIL_ID, mail.id())
                        .set(EMAIL_SUPPRESSION.REFERENCE, mail.reference())
                        .set(EMAIL_SUPPRESSION.REPLY, mail.log().getLast().text())
                        .onConflictDoNothing()
                        .execute());
            }
        });
    }

    private void update(MailProgress progress, Map<UUID, List<Attempt>> logs, List<Mail> mails) {
        boolean published = progress.state() == MailState.PUBLISHED;
        db.update(EMAIL_OUTBOX)
                .set(EMAIL_OUTBOX.LEASE, progress.lease())
                .set(EMAIL_OUTBOX.NEXT_ATTEMPT_AT, currentInstant().add(DayToSecond.valueOf(progress.delay())))
                .set(EMAIL_OUTBOX.PUBLISHED_AT, published ? currentInstant() : val((Instant) null))
                .set(published ? publicationsOf(mails) : Map.of())
                .set(EMAIL_OUTBOX.ATTEMPT_COUNT, progress.attempts())
                .set(EMAIL_OUTBOX.FAILING_SINCE, progress.failingSince())
                .set(EMAIL_OUTBOX.UNCERTAIN, progress.uncertain())
                .set(EMAIL_OUTBOX.DEAD, progress.state() == MailState.DEAD)
                .set(EMAIL_OUTBOX.REASON, progress.reason() == null ? null : progress.reason().name())
                .set(EMAIL_OUTBOX.LOG, logFrom(logs, EMAIL_OUTBOX.ID))
                .where(isOneOf(logs.keySet()))
                .execute();
    }

    private static Map<Field<?>, Field<?>> publicationsOf(List<Mail> mails) {
        Map<UUID, Publication> byId = new HashMap<>();
        mails.forEach(mail -> byId.put(mail.id(), mail.publication()));
        Field<JSONB> own = jsonbGetAttribute(
                field(select(val(Json.write(byId)))), EMAIL_OUTBOX.ID.cast(SQLDataType.VARCHAR));
        Field<Integer> count = DSL.jsonbGetAttributeAsText(own, "republishCount").cast(SQLDataType.INTEGER);
        return Map.of(
                EMAIL_OUTBOX.PUBLISHED_POSITION, DSL.jsonbGetAttributeAsText(own, "position"),
                EMAIL_OUTBOX.REPUBLISH_COUNT, DSL.coalesce(count, 0));
    }

    @Override
    public Instant report(UUID dispatcher, RelayState relay, String lastError) {
        return report(dispatcher, new DispatcherReport(relay, lastError, 0, 0));
    }

    @Override
    public Instant report(UUID dispatcher, DispatcherReport report) {
        DispatcherReports.write(db, dispatcher, report);
        return db.fetchValue(OUTBOX_CONTROL.RETRY_AT);
    }

    /** Not by jOOQ's method of this name: it is an hour ahead while the clocks of the session are set back. */
    static Field<Instant> currentInstant() {
        return currentOffsetDateTime().coerce(SQLDataType.INSTANT);
    }

    static Condition isOneOf(Collection<UUID> ids) {
        return EMAIL_OUTBOX.ID.eq(any(ids.toArray(UUID[]::new)));
    }

    /** All logs travel as one value, so that the statement is the same for any number of mails. */
    private static Field<JSONB> logFrom(Map<UUID, List<Attempt>> logs, Field<UUID> id) {
        return jsonbGetAttribute(field(select(val(Json.write(logs)))), id.cast(SQLDataType.VARCHAR));
    }

    static Mail toMail(EmailOutboxRecord row, Instant readAt, boolean suppressed) {
        MailProgress progress = new MailProgress(
                row.getLease() == null ? MailState.PENDING : MailState.SENDING, null, row.getLease(), Duration.ZERO,
                row.getAttemptCount(), row.getFailingSince(), row.getUncertain());
        Publication publication = row.getPublishedAt() == null
                ? null
                : new Publication(row.getPublishedAt(), row.getPublishedPosition(), row.getRepublishCount());
        return new Mail(
                row.getId(), row.getKind(), row.getReference(), row.getRecipient(),
                Locale.forLanguageTag(row.getLocale()), row.getPayload().data(), row.getDueAt(), row.getExpiresAt(),
                suppressed, readAt, progress, logOf(row.getLog()), row.getTrackingId(), publication);
    }

    /** A damaged log is forgotten: one bad row must not stop every claim. */
    static List<Attempt> logOf(JSONB log) {
        try {
            return Json.read(log, ATTEMPTS);
        } catch (IllegalArgumentException e) {
            return List.of();
        }
    }
}
