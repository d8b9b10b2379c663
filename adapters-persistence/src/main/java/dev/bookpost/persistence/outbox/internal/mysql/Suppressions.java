package dev.bookpost.persistence.outbox.internal.mysql;

import static dev.bookpost.persistence.outbox.internal.mysql.generated.Tables.SUPPRESSION;

import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.persistence.outbox.internal.StoreConventions;
import java.util.UUID;
import org.jooq.Condition;
import org.jooq.DSLContext;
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

    private static Condition isRefusalOf(String recipient) {
        return SUPPRESSION.RECIPIENT.eq(recipient).and(SUPPRESSION.ONLY_REFUSED.isTrue());
    }
}
