package dev.bookpost.persistence.outbox.postgres;

import java.util.Map;
import static dev.bookpost.persistence.generated.Tables.*;
import static dev.bookpost.persistence.generated.Tables.EMAIL_CAPTURE;
import static dev.bookpost.persistence.generated.tables.EmailOutbox.EMAIL_OUTBOX;
import static org.jooq.impl.DSL.*;

import dev.bookpost.domain.outbox.Attempt;
import dev.bookpost.domain.outbox.Bounce;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.domain.outbox.bounces.DatedBounce;
import dev.bookpost.domain.outbox.bounces.LastAttempt;
import dev.bookpost.domain.outbox.contents.NewMail;
import dev.bookpost.domain.outbox.contents.PayloadCipher;
import dev.bookpost.domain.outbox.origins.Origin;
import dev.bookpost.domain.outbox.store.Outbox;
import dev.bookpost.persistence.generated.tables.records.EmailRecord;
import dev.bookpost.persistence.jdbc.Json;
import dev.bookpost.persistence.outbox.sql.AesPayloadCipher;
import dev.bookpost.persistence.outbox.sql.StoredJson;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.JSONB;
import org.jooq.Record;
import org.jooq.SelectJoinStep;

/** @param newMail set when there is one */
public record JooqOutbox(DSLContext db, AtomicBoolean newMail, PayloadCipher cipher, Origin origin) implements Outbox {

    private static final PayloadCipher NO_KEY = new AesPayloadCipher(null);
    public JooqOutbox(DSLContext db, AtomicBoolean newMail) {
        this(db, newMail, NO_KEY, Origin.UNMARKED);
    }

    @Override
    public void add(NewMail mail) {
        new EmailInserts(db, cipher, origin).insert(mail);
        newMail.set(true);
    }

    @Override
    public void addAll(List<NewMail> mails) {
        new EmailInserts(db, cipher, origin).insertAll(mails);
        newMail.set(true);
    }

    @Override
    public Mail draft(NewMail mail) {
        return new Mail(
                mail.reference(), mail.kind(), mail.reference(), mail.recipient().value(), mail.locale(),
                Json.write(mail.contents()).data(), Instant.EPOCH, null, false, Instant.EPOCH, null, List.of());
    }

    @Override
    public <T> Optional<T> parse(Mail mail, Class<T> type) {
        return StoredJson.read(mail.contents(), type);
    }

    @Override
    public int withdraw(String kind, UUID reference) {
        Condition isMeant = EMAIL_OUTBOX.REFERENCE.eq(reference).and(EMAIL_OUTBOX.KIND.eq(kind));
        return History.receive(db, isMeant, MailState.WITHDRAWN, null);
    }

    @Override
    public int withdrawWaiting(String kind, UUID reference) {
        Condition isMeant = EMAIL_OUTBOX.REFERENCE.eq(reference).and(EMAIL_OUTBOX.KIND.eq(kind));
        Condition isUnsent = EMAIL_OUTBOX.LEASE.isNull().andNot(EMAIL_OUTBOX.UNCERTAIN).andNot(EMAIL_OUTBOX.DEAD);
        return History.receive(db, isMeant.and(isUnsent), MailState.WITHDRAWN, null);
    }

    @Override
    public void redirect(Collection<UUID> references, EmailAddress from, EmailAddress to) {
        db.update(EMAIL_OUTBOX)
                .set(EMAIL_OUTBOX.RECIPIENT, to.value())
                .where(EMAIL_OUTBOX.REFERENCE.eq(any(references.toArray(UUID[]::new))))
                .and(EMAIL_OUTBOX.RECIPIENT.eq(from.value()))
                .execute();
    }

    @Override
    public void erase(Collection<UUID> references) {
        UUID[] ids = references.toArray(UUID[]::new);
        db.deleteFrom(EMAIL_SUPPRESSION).where(EMAIL_SUPPRESSION.REFERENCE.eq(any(ids))).execute();
        UUID[] queued = db.deleteFrom(EMAIL_OUTBOX)
                .where(EMAIL_OUTBOX.REFERENCE.eq(any(ids)))
                .returningResult(EMAIL_OUTBOX.ID)
                .fetchArray(EMAIL_OUTBOX.ID);
        db.deleteFrom(EMAIL_CAPTURE)
                .where(EMAIL_CAPTURE.EMAIL_ID.eq(any(queued)))
                .or(EMAIL_CAPTURE.EMAIL_ID.in(
                        db.select(EMAIL_HISTORY.ID).from(EMAIL_HISTORY).where(EMAIL_HISTORY.REFERENCE.eq(any(ids)))))
                .execute();
        List<UUID> finished = db.update(EMAIL_HISTORY)
                .set(EMAIL_HISTORY.RECIPIENT, "")
                .setNull(EMAIL_HISTORY.SUBJECT)
                .set(EMAIL_HISTORY.LOG, JSONB.valueOf("[]")) // replies repeat the address
                .where(EMAIL_HISTORY.REFERENCE.eq(any(ids)))
                .returningResult(EMAIL_HISTORY.ID)
                .fetch(EMAIL_HISTORY.ID);
        new JooqResendRepository(db).erase(finished);
        JooqBounceRepository.deleteExplanations(db, Stream.concat(Stream.of(queued), finished.stream()).toList());
    }

    @Override
    public List<TrackedMail> about(Collection<UUID> references) {
        return selectTracked(db)
                .where(EMAIL.REFERENCE.eq(any(references.toArray(UUID[]::new))))
                .orderBy(EMAIL.SEQ)
                .fetch(JooqOutbox::toTrackedMail);
    }

    @Override
    public Map<String, List<String>> recipientsByKind(Collection<UUID> references) {
        return db.selectDistinct(EMAIL.KIND, EMAIL.RECIPIENT)
                .from(EMAIL)
                .where(EMAIL.REFERENCE.eq(any(references.toArray(UUID[]::new))), EMAIL.RECIPIENT.ne(""))
                .fetchGroups(EMAIL.KIND, EMAIL.RECIPIENT);
    }

    static SelectJoinStep<Record> selectTracked(DSLContext db) {
        return db.select(EMAIL.fields()).select(JooqBounceRepository.OF_EMAIL).from(EMAIL);
    }

    static TrackedMail toTrackedMail(Record selected) {
        EmailRecord row = selected.into(EMAIL);
        MailState state = MailState.valueOf(row.getState());
        List<Attempt> log = StoredJson.readLog(row.getLog().data());
        Bounce bounce = DatedBounce.worstOf(
                selected.get(JooqBounceRepository.OF_EMAIL),
                LastAttempt.of(state, row.getUncertain(), row.getEnqueuedAt(), log));
        return new TrackedMail(
                row.getId(), row.getSeq(), row.getKind(), row.getReference(), row.getGroupKey(), row.getRecipient(),
                Locale.forLanguageTag(row.getLocale()), state,
                JooqProvisional.reasonsIn(EMAIL).of(row), row.getAttemptCount(), row.getUncertain(), row.getEnqueuedAt(),
                row.getNextAttemptAt(), row.getFinishedAt(), log, bounce, row.getDueAt(), row.getReferenceText());
    }
}
