package dev.bookpost.persistence.outbox.internal.mysql;

import static dev.bookpost.persistence.outbox.internal.mysql.generated.Tables.BOUNCE;
import static dev.bookpost.persistence.outbox.internal.mysql.generated.Tables.DELIVERY;
import static dev.bookpost.persistence.outbox.internal.mysql.generated.Tables.EMAIL;
import static dev.bookpost.persistence.outbox.internal.mysql.generated.Tables.SUPPRESSION;

import dev.bookpost.domain.outbox.BounceType;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.persistence.outbox.internal.StoreConventions;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;

/** Records why addresses are suppressed, inside an open transaction. */
@NullMarked
record Suppressions(DSLContext db) {

    /** Suppresses the recipient of an email whose last reply said that the address does not exist. */
    void addRecipientOf(Mail mail) {
        add(mail.recipient(), mail.id(), mail.log().getLast().text(), StoreConventions.wasRefusedAtRcpt(mail));
    }

    /** Keeps the first reason, except that a bounce or a provider's list replaces a refusal. */
    void add(String recipient, UUID emailId, String reply, boolean isRefusal) {
        Sql.insertIfAbsent(
                db.insertInto(SUPPRESSION)
                        .set(SUPPRESSION.RECIPIENT, recipient)
                        .set(SUPPRESSION.EMAIL_ID, emailId)
                        .set(SUPPRESSION.REPLY, Sql.text(reply, SUPPRESSION.REPLY))
                        .set(SUPPRESSION.ONLY_REFUSED, isRefusal)
                        .set(SUPPRESSION.SUPPRESSED_AT, Sql.NOW),
                SUPPRESSION.RECIPIENT);
        if (!isRefusal) {
            db.update(SUPPRESSION)
                    .set(SUPPRESSION.EMAIL_ID, emailId)
                    .set(SUPPRESSION.REPLY, Sql.text(reply, SUPPRESSION.REPLY))
                    .set(SUPPRESSION.ONLY_REFUSED, false)
                    .where(isRefusalOf(recipient))
                    .execute();
        }
    }

    boolean isOnlyRefused(String recipient) {
        return db.fetchExists(SUPPRESSION, isRefusalOf(recipient));
    }

    void liftRefusal(String recipient) {
        db.deleteFrom(SUPPRESSION).where(isRefusalOf(recipient)).execute();
    }

    int liftRefusals(Collection<UUID> emailIds) {
        List<String> recipients = db.select(EMAIL.RECIPIENT)
                .from(Sql.byKey(db, EMAIL))
                .where(EMAIL.ID.in(emailIds))
                .fetch(EMAIL.RECIPIENT);
        List<String> refused = Sql.lock(db, SUPPRESSION.RECIPIENT, recipients, SUPPRESSION.ONLY_REFUSED.isTrue());
        lift(refused);
        return refused.size();
    }

    void lift(List<String> addresses) {
        Sql.delete(db, SUPPRESSION.RECIPIENT, addresses);
    }

    List<String> unblockable(Instant since, Instant upTo, String afterAddress, int limit) {
        Condition hasBounced = DSL.exists(DSL.selectOne().from(BOUNCE).where(BOUNCE.EMAIL_ID.eq(SUPPRESSION.EMAIL_ID)));
        Condition wasNotSent = DSL.exists(DSL.selectOne()
                .from(DELIVERY)
                .where(DELIVERY.EMAIL_ID.eq(SUPPRESSION.EMAIL_ID), DELIVERY.FAILURE.isNotNull()));
        Condition hasComplained = DSL.exists(DSL.selectOne()
                .from(EMAIL)
                .join(BOUNCE)
                .on(BOUNCE.EMAIL_ID.eq(EMAIL.ID))
                .where(EMAIL.RECIPIENT.eq(SUPPRESSION.RECIPIENT), BOUNCE.TYPE.eq(BounceType.COMPLAINT.name())));
        return db.select(SUPPRESSION.RECIPIENT)
                .from(SUPPRESSION)
                .where(SUPPRESSION.RECIPIENT.gt(afterAddress), SUPPRESSION.SUPPRESSED_AT.between(since, upTo))
                .and(SUPPRESSION.ONLY_REFUSED.isTrue().or(hasBounced.andNot(wasNotSent)))
                .andNot(hasComplained)
                .orderBy(SUPPRESSION.RECIPIENT)
                .limit(limit)
                .fetch(SUPPRESSION.RECIPIENT);
    }

    private static Condition isRefusalOf(String recipient) {
        return SUPPRESSION.RECIPIENT.eq(recipient).and(SUPPRESSION.ONLY_REFUSED.isTrue());
    }
}
