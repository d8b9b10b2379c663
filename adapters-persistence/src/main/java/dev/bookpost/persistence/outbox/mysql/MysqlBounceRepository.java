package dev.bookpost.persistence.outbox.mysql;

import static dev.bookpost.persistence.outbox.mysql.generated.Tables.BOUNCE;
import static dev.bookpost.persistence.outbox.mysql.generated.Tables.EMAIL;

import dev.bookpost.domain.outbox.BounceType;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.bounces.BounceDetails;
import dev.bookpost.domain.outbox.bounces.BounceRepository;
import dev.bookpost.domain.outbox.contents.TrackingCode;
import dev.bookpost.persistence.outbox.sql.EarlierBounces;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jooq.DSLContext;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Stores bounces. They are deleted together with their email. */
@NullMarked
record MysqlBounceRepository(OwnTransactions transactions) implements BounceRepository {

    @Override
    public boolean awaits(TrackingCode code, EmailAddress recipient, BounceType type) {
        return recipientOf(code).equals(Optional.of(recipient)) && !has(code.emailId(), type);
    }

    @Override
    public boolean has(UUID emailId, BounceType type) {
        return transactions.call(db -> isRecorded(db, emailId, type));
    }

    private static boolean isRecorded(DSLContext db, UUID emailId, BounceType type) {
        return db.fetchExists(BOUNCE, BOUNCE.EMAIL_ID.eq(emailId), BOUNCE.TYPE.eq(type.name()));
    }

    @Override
    public Optional<EmailAddress> recipientOf(TrackingCode code) {
        return transactions.call(db -> db.select(EMAIL.RECIPIENT)
                .from(EMAIL)
                .where(EMAIL.ID.eq(code.emailId()), EMAIL.TRACKING_ID.eq(code.secret()))
                .fetchOptional(EMAIL.RECIPIENT)
                .flatMap(EmailAddress::parseAnyHost));
    }

    @Override
    public List<TrackingCode> findCombined(TrackingCode ofMessage) {
        return transactions.call(db -> new MysqlDeliveries(db).findCodes(ofMessage.text()));
    }

    @Override
    public boolean add(UUID emailId, BounceType type, @Nullable String status, BounceDetails details) {
        return transactions.call(db -> {
            // The lock keeps out another reader of the same report, and an erasure that a suppression would undo.
            String recipient = db.select(EMAIL.RECIPIENT)
                    .from(EMAIL)
                    .where(EMAIL.ID.eq(emailId))
                    .forUpdate()
                    .fetchOne(EMAIL.RECIPIENT);
            if (recipient == null || recipient.isEmpty()) {
                return false;
            }
            if (isRecorded(db, emailId, type)
                    && !new EarlierBounces(db, MysqlResendRepository.TABLES)
                            .deleteIfReplaced(emailId, type, details.reportedAt())) {
                return false;
            }
            db.insertInto(BOUNCE)
                    .set(BOUNCE.EMAIL_ID, emailId)
                    .set(BOUNCE.TYPE, type.name())
                    .set(BOUNCE.STATUS, status)
                    .set(BOUNCE.AT_FORWARD, details.isAtForward())
                    .set(BOUNCE.EXPLANATION, details.explanation())
                    .set(BOUNCE.LISTED, details.isListed())
                    .set(BOUNCE.REPORTED_AT, details.reportedAt())
                    .set(BOUNCE.RECEIVED_AT, Sql.NOW)
                    .execute();
            if (type == BounceType.HARD) {
                new MysqlSuppressions(db).addBounced(recipient, emailId, null, status, details);
            }
            return true;
        });
    }

    @Override
    public int count(BounceType type) {
        return transactions.call(db -> db.fetchCount(BOUNCE, BOUNCE.TYPE.eq(type.name())));
    }
}
