package dev.bookpost.persistence.outbox.mysql;

import static dev.bookpost.persistence.outbox.mysql.generated.Tables.BOUNCE;
import static dev.bookpost.persistence.outbox.mysql.generated.Tables.DELIVERY;
import static dev.bookpost.persistence.outbox.mysql.generated.Tables.EMAIL;
import static java.util.Objects.requireNonNullElse;

import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailProgress;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.Publication;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.store.WaitRepository;
import dev.bookpost.persistence.outbox.sql.StoredJson;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.UpdateSetMoreStep;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Writes the new state of locked emails. */
@NullMarked
record EmailWrites(DSLContext db) {

    private static final Set<MailState> FINAL = EnumSet.range(MailState.SENT, MailState.DISCARDED);

    static boolean isFinal(MailState state) {
        return FINAL.contains(state);
    }

    /** Runs one statement for all emails with the same progress: usually one for the whole batch. */
    void save(Collection<Mail> mails, WaitRepository.@Nullable Wait wait) {
        mails.stream()
                .collect(Collectors.groupingBy(Mail::progress))
                .forEach((progress, alike) -> Sql.batches(alike).forEach(batch -> write(progress, batch, wait)));
    }

    private void write(MailProgress progress, List<Mail> mails, WaitRepository.@Nullable Wait wait) {
        List<UUID> ids = mails.stream().map(Mail::id).toList();
        boolean isFinal = isFinal(progress.state());
        List<UUID> contents = isFinal ? contentsOf(ids) : List.of();
        (isFinal
                        ? finish(db, progress.state(), progress.reason())
                        : advance(progress, mails).set(MysqlWaits.columns(wait)))
                .set(EMAIL.ATTEMPT_COUNT, progress.attempts())
                .set(EMAIL.FAILING_SINCE, progress.failingSince())
                .set(EMAIL.UNCERTAIN, progress.uncertain())
                .set(EMAIL.LOG, valuePerEmail(mails, EMAIL.LOG, mail -> StoredJson.writeLog(mail.log())))
                .where(EMAIL.ID.in(ids))
                .execute();
        new Contents(db).deleteIfUnused(contents);
        mails.forEach(new MysqlSuppressions(db)::updateAfter);
    }

    private UpdateSetMoreStep<?> advance(MailProgress progress, List<Mail> mails) {
        UpdateSetMoreStep<?> update = enter(db, progress.state(), progress.reason())
                .set(EMAIL.LEASE, progress.lease())
                .set(EMAIL.NEXT_ATTEMPT_AT, Sql.after(progress.delay()));
        if (progress.state() != MailState.PUBLISHED) {
            return update.setNull(EMAIL.PUBLISHED_AT);
        }
        Function<Mail, Publication> publication =
                mail -> requireNonNullElse(mail.publication(), new Publication(mail.readAt(), null, 0));
        return update.set(EMAIL.PUBLISHED_AT, Sql.NOW)
                .set(
                        EMAIL.PUBLISHED_POSITION,
                        valuePerEmail(
                                mails,
                                EMAIL.PUBLISHED_POSITION,
                                mail -> publication.apply(mail).position()))
                .set(
                        EMAIL.REPUBLISH_COUNT,
                        valuePerEmail(
                                mails,
                                EMAIL.REPUBLISH_COUNT,
                                mail -> publication.apply(mail).republishCount()));
    }

    /** Returns the start of the statement that ends emails and drops their payload. */
    static UpdateSetMoreStep<?> finish(DSLContext db, MailState state, @Nullable Reason reason) {
        return enter(db, state, reason)
                .set(EMAIL.NEXT_ATTEMPT_AT, Sql.NOW)
                .setNull(EMAIL.LEASE)
                .setNull(EMAIL.PUBLISHED_AT)
                .set(MysqlWaits.columns(WaitRepository.Wait.NONE))
                .setNull(EMAIL.PAYLOAD)
                .setNull(EMAIL.CONTENT_ID);
    }

    /**
     * Starts every statement that changes a state. Assigning DEFAULT changes nothing while the two columns are generated. It keeps them
     * right once a later migration has made them plain columns with the same expressions as defaults, which MariaDB's dump tool needs
     * on MySQL. They come after the state, because MySQL assigns from left to right.
     */
    static UpdateSetMoreStep<?> enter(DSLContext db, MailState state, @Nullable Reason reason) {
        return db.update(Sql.byKey(db, EMAIL))
                .set(EMAIL.STATE, state.name())
                .set(EMAIL.LANE, DSL.defaultValue(EMAIL.LANE))
                .set(EMAIL.HOLDS_GROUP, DSL.defaultValue(EMAIL.HOLDS_GROUP))
                .set(EMAIL.REASON, reason == null ? null : reason.name());
    }

    void discard(List<UUID> ids, Reason reason) {
        end(ids, MailState.DISCARDED, reason);
    }

    void end(List<UUID> ids, MailState state, @Nullable Reason reason) {
        for (List<UUID> batch : Sql.batches(ids)) {
            List<UUID> contents = contentsOf(batch);
            finish(db, state, reason).where(EMAIL.ID.in(batch)).execute();
            new Contents(db).deleteIfUnused(contents);
        }
    }

    /** Deletes emails with all that belongs to them, except their deduplication keys. */
    void delete(List<UUID> ids) {
        for (List<UUID> batch : Sql.batches(ids)) {
            List<UUID> contents = contentsOf(batch);
            Sql.delete(db, EMAIL.ID, batch);
            Sql.deleteExisting(db, BOUNCE.EMAIL_ID, batch);
            Sql.deleteExisting(db, DELIVERY.EMAIL_ID, batch);
            new Contents(db).deleteIfUnused(contents);
        }
    }

    private List<UUID> contentsOf(List<UUID> ids) {
        return db.selectDistinct(EMAIL.CONTENT_ID)
                .from(Sql.byKey(db, EMAIL))
                .where(EMAIL.ID.in(ids), EMAIL.CONTENT_ID.isNotNull())
                .fetch(EMAIL.CONTENT_ID);
    }

    /** Returns an expression that gives each email its own value. */
    private static <T> Field<T> valuePerEmail(List<Mail> mails, Field<T> column, Function<Mail, @Nullable T> value) {
        Map<Field<UUID>, Field<T>> byId = new LinkedHashMap<>();
        Set<@Nullable T> distinct = new HashSet<>();
        for (Mail mail : mails) {
            T own = value.apply(mail);
            distinct.add(own);
            byId.put(DSL.val(mail.id(), EMAIL.ID), DSL.val(own, column));
        }
        return distinct.size() == 1
                ? byId.values().iterator().next()
                : DSL.choose(EMAIL.ID).mapFields(byId);
    }
}
