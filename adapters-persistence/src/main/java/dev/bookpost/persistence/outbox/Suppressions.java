package dev.bookpost.persistence.outbox;

import static dev.bookpost.persistence.generated.tables.Email.EMAIL;
import static dev.bookpost.persistence.generated.tables.EmailBounce.EMAIL_BOUNCE;
import static dev.bookpost.persistence.generated.tables.EmailDelivery.EMAIL_DELIVERY;
import static dev.bookpost.persistence.generated.tables.EmailOutbox.EMAIL_OUTBOX;
import static dev.bookpost.persistence.generated.tables.EmailSuppression.EMAIL_SUPPRESSION;

import dev.bookpost.domain.Page;
import dev.bookpost.domain.outbox.BounceType;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailDesk;
import dev.bookpost.domain.outbox.internal.replies.SuppressedAddress;
import dev.bookpost.persistence.outbox.internal.StoreConventions;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Records;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Records why addresses are suppressed, inside an open transaction. */
@NullMarked
record Suppressions(DSLContext db) {

    /** Releases before 0.10 left only this sign that the provider has the address on its own list. */
    private static final Condition WAS_NOT_SENT = DSL.exists(DSL.selectOne()
            .from(EMAIL_DELIVERY)
            .where(EMAIL_DELIVERY.EMAIL_ID.eq(EMAIL_SUPPRESSION.EMAIL_ID), EMAIL_DELIVERY.FAILURE.isNotNull()));

    private static final Condition HAS_COMPLAINED = DSL.exists(DSL.selectOne()
            .from(EMAIL)
            .join(EMAIL_BOUNCE)
            .on(EMAIL_BOUNCE.EMAIL_ID.eq(EMAIL.ID))
            .where(EMAIL.RECIPIENT.eq(EMAIL_SUPPRESSION.RECIPIENT), EMAIL_BOUNCE.TYPE.eq(BounceType.COMPLAINT.name())));

    /** Suppresses the recipient of an email whose last reply said that the address does not exist. */
    void addRecipientOf(Mail mail) {
        boolean isRefusal = StoreConventions.wasRefusedAtRcpt(mail); // or else the provider has answered from its list
        add(mail.recipient(), mail.id(), mail.reference(), mail.log().getLast().text(), isRefusal, !isRefusal);
    }

    /** Keeps the first reason, except that a bounce or a provider's list replaces a refusal. */
    void add(
            String recipient,
            UUID emailId,
            @Nullable UUID reference,
            String reply,
            boolean isRefusal,
            boolean isListed) {
        var record = db.newRecord(EMAIL_SUPPRESSION);
        record.setRecipient(recipient);
        record.setEmailId(emailId);
        record.setReference(reference);
        record.setReply(reply);
        record.setOnlyRefused(isRefusal);
        record.setListed(isListed);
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

    int liftRefusals(Collection<UUID> emailIds) {
        return db.deleteFrom(EMAIL_SUPPRESSION)
                .where(EMAIL_SUPPRESSION.RECIPIENT.in(DSL.select(EMAIL_OUTBOX.RECIPIENT)
                        .from(EMAIL_OUTBOX)
                        .where(JooqOutboxRepository.isOneOf(emailIds))))
                .and(EMAIL_SUPPRESSION.ONLY_REFUSED.isTrue())
                .execute();
    }

    void lift(List<String> addresses) {
        db.deleteFrom(EMAIL_SUPPRESSION)
                .where(EMAIL_SUPPRESSION.RECIPIENT.in(addresses))
                .execute();
    }

    List<String> unblockable(Instant since, Instant upTo, String afterAddress, int limit) {
        Condition hasBounced = DSL.exists(
                DSL.selectOne().from(EMAIL_BOUNCE).where(EMAIL_BOUNCE.EMAIL_ID.eq(EMAIL_SUPPRESSION.EMAIL_ID)));
        return db.select(EMAIL_SUPPRESSION.RECIPIENT)
                .from(EMAIL_SUPPRESSION)
                .where(
                        EMAIL_SUPPRESSION.RECIPIENT.gt(afterAddress),
                        EMAIL_SUPPRESSION.SUPPRESSED_AT.between(since, upTo))
                .and(EMAIL_SUPPRESSION.ONLY_REFUSED.isTrue().or(hasBounced.andNot(WAS_NOT_SENT)))
                .andNot(HAS_COMPLAINED)
                .orderBy(EMAIL_SUPPRESSION.RECIPIENT)
                .limit(limit)
                .fetch(EMAIL_SUPPRESSION.RECIPIENT);
    }

    Page<SuppressedAddress> search(String text, Page.Request page) {
        Condition isAfter = page.after() == null ? DSL.noCondition() : EMAIL_SUPPRESSION.RECIPIENT.gt(page.after());
        Condition matches = text.isEmpty() ? DSL.noCondition() : EMAIL_SUPPRESSION.RECIPIENT.contains(text);
        return Page.of(find(isAfter.and(matches), page.limit() + 1), page, SuppressedAddress::address);
    }

    List<SuppressedAddress> among(Collection<String> addresses) {
        return find(EMAIL_SUPPRESSION.RECIPIENT.in(addresses), addresses.size());
    }

    private List<SuppressedAddress> find(Condition which, int limit) {
        return db.select(
                        EMAIL_SUPPRESSION.RECIPIENT,
                        EMAIL_SUPPRESSION.REPLY,
                        EMAIL_SUPPRESSION.SUPPRESSED_AT,
                        EMAIL_SUPPRESSION.EMAIL_ID,
                        EMAIL_SUPPRESSION.ONLY_REFUSED,
                        EMAIL_SUPPRESSION.LISTED,
                        DSL.field(WAS_NOT_SENT),
                        DSL.field(HAS_COMPLAINED))
                .from(EMAIL_SUPPRESSION)
                .where(which)
                .orderBy(EMAIL_SUPPRESSION.RECIPIENT)
                .limit(limit)
                .fetch(Records.mapping(
                        (address, reply, at, emailId, isOnlyRefused, isListed, wasNotSent, hasComplained) ->
                                new SuppressedAddress(
                                        new MailDesk.Suppression(address, reply, at, emailId),
                                        StoreConventions.sourceOf(reply, isOnlyRefused, isListed, wasNotSent),
                                        isListed || wasNotSent,
                                        hasComplained)));
    }

    private static Condition isRefusalOf(String recipient) {
        return EMAIL_SUPPRESSION.RECIPIENT.eq(recipient).and(EMAIL_SUPPRESSION.ONLY_REFUSED.isTrue());
    }
}
