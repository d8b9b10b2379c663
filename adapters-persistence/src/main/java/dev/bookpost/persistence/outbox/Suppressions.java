package dev.bookpost.persistence.outbox;

import static dev.bookpost.persistence.generated.tables.EmailSuppression.EMAIL_SUPPRESSION;

import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.persistence.outbox.internal.StoreConventions;
import java.util.UUID;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Records why addresses are suppressed, inside an open transaction. */
@NullMarked
record Suppressions(DSLContext db) {

    /** Suppresses the recipient of an email whose last reply said that the address does not exist. */
    void addRecipientOf(Mail mail) {
        add(
                mail.recipient(),
                mail.id(),
                mail.reference(),
                mail.log().getLast().text(),
                StoreConventions.wasRefusedAtRcpt(mail));
    }

    /** Keeps the first reason, except that a bounce or a provider's list replaces a refusal. */
    void add(String recipient, UUID emailId, @Nullable UUID reference, String reply, boolean isRefusal) {
        var record = db.newRecord(EMAIL_SUPPRESSION);
        record.setRecipient(recipient);
        record.setEmailId(emailId);
        record.setReference(reference);
        record.setReply(reply);
        record.setOnlyRefused(isRefusal);
        int added = db.insertInto(EMAIL_SUPPRESSION)
                .set(record)
                .onConflictDoNothing()
                .execute();
        if (added == 0 && !isRefusal) {
            db.update(EMAIL_SUPPRESSION)
                    .set(record)
                    .where(isRefusalOf(recipient))
                    .execute();
        }
    }

    boolean isOnlyRefused(String recipient) {
        return db.fetchExists(EMAIL_SUPPRESSION, isRefusalOf(recipient));
    }

    void liftRefusal(String recipient) {
        db.deleteFrom(EMAIL_SUPPRESSION).where(isRefusalOf(recipient)).execute();
    }

    private static Condition isRefusalOf(String recipient) {
        return EMAIL_SUPPRESSION.RECIPIENT.eq(recipient).and(EMAIL_SUPPRESSION.ONLY_REFUSED.isTrue());
    }
}
