package dev.bookpost.persistence.outbox.internal.mysql;

import static dev.bookpost.persistence.outbox.internal.mysql.generated.Tables.BOUNCE;
import static dev.bookpost.persistence.outbox.internal.mysql.generated.Tables.DELIVERY;
import static dev.bookpost.persistence.outbox.internal.mysql.generated.Tables.EMAIL;
import static dev.bookpost.persistence.outbox.internal.mysql.generated.Tables.SUPPRESSION;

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

/** Records why addresses are suppressed, inside an open transaction. */
@NullMarked
record Suppressions(DSLContext db) {

    /** Releases before 0.10 left only this sign that the provider has the address on its own list. */
    private static final Condition WAS_NOT_SENT = DSL.exists(DSL.selectOne()
            .from(DELIVERY)
            .where(DELIVERY.EMAIL_ID.eq(SUPPRESSION.EMAIL_ID), DELIVERY.FAILURE.isNotNull()));

    private static final Condition HAS_COMPLAINED = DSL.exists(DSL.selectOne()
            .from(EMAIL)
            .join(BOUNCE)
            .on(BOUNCE.EMAIL_ID.eq(EMAIL.ID))
            .where(EMAIL.RECIPIENT.eq(SUPPRESSION.RECIPIENT), BOUNCE.TYPE.eq(BounceType.COMPLAINT.name())));

    /** Suppresses the recipient of an email whose last reply said that the address does not exist. */
    void addRecipientOf(Mail mail) {
        boolean isRefusal = StoreConventions.wasRefusedAtRcpt(mail); // or else the provider has answered from its list
        add(mail.recipient(), mail.id(), mail.log().getLast().text(), isRefusal, !isRefusal);
    }

    /** Keeps the first reason, except that a bounce or a provider's list replaces a refusal. */
    void add(String recipient, UUID emailId, String reply, boolean isRefusal, boolean isListed) {
        Sql.insertIfAbsent(
                db.insertInto(SUPPRESSION)
                        .set(SUPPRESSION.RECIPIENT, recipient)
                        .set(SUPPRESSION.EMAIL_ID, emailId)
                        .set(SUPPRESSION.REPLY, Sql.text(reply, SUPPRESSION.REPLY))
                        .set(SUPPRESSION.ONLY_REFUSED, isRefusal)
                        .set(SUPPRESSION.LISTED, isListed)
                        .set(SUPPRESSION.SUPPRESSED_AT, Sql.NOW),
                SUPPRESSION.RECIPIENT);
        if (!isRefusal) {
            db.update(SUPPRESSION)
                    .set(SUPPRESSION.EMAIL_ID, emailId)
                    .set(SUPPRESSION.REPLY, Sql.text(reply, SUPPRESSION.REPLY))
                    .set(SUPPRESSION.ONLY_REFUSED, false)
                    .set(SUPPRESSION.LISTED, isListed)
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
        return db.select(SUPPRESSION.RECIPIENT)
                .from(SUPPRESSION)
                .where(SUPPRESSION.RECIPIENT.gt(afterAddress), SUPPRESSION.SUPPRESSED_AT.between(since, upTo))
                .and(SUPPRESSION.ONLY_REFUSED.isTrue().or(hasBounced.andNot(WAS_NOT_SENT)))
                .andNot(HAS_COMPLAINED)
                .orderBy(SUPPRESSION.RECIPIENT)
                .limit(limit)
                .fetch(SUPPRESSION.RECIPIENT);
    }

    Page<SuppressedAddress> search(String text, Page.Request page) {
        Condition isAfter = page.after() == null ? DSL.noCondition() : SUPPRESSION.RECIPIENT.gt(page.after());
        Condition matches = text.isEmpty() ? DSL.noCondition() : SUPPRESSION.RECIPIENT.contains(text);
        return Page.of(find(isAfter.and(matches), page.limit() + 1), page, SuppressedAddress::address);
    }

    List<SuppressedAddress> among(Collection<String> addresses) {
        return find(SUPPRESSION.RECIPIENT.in(addresses), addresses.size());
    }

    private List<SuppressedAddress> find(Condition which, int limit) {
        return db.select(
                        SUPPRESSION.RECIPIENT,
                        SUPPRESSION.REPLY,
                        SUPPRESSION.SUPPRESSED_AT,
                        SUPPRESSION.EMAIL_ID,
                        SUPPRESSION.ONLY_REFUSED,
                        SUPPRESSION.LISTED,
                        DSL.field(WAS_NOT_SENT),
                        DSL.field(HAS_COMPLAINED))
                .from(SUPPRESSION)
                .where(which)
                .orderBy(SUPPRESSION.RECIPIENT)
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
        return SUPPRESSION.RECIPIENT.eq(recipient).and(SUPPRESSION.ONLY_REFUSED.isTrue());
    }
}
