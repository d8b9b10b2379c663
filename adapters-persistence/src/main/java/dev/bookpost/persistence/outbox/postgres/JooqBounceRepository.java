package dev.bookpost.persistence.outbox.postgres;

import static dev.bookpost.persistence.generated.tables.Email.EMAIL;
import static dev.bookpost.persistence.generated.tables.EmailBounce.EMAIL_BOUNCE;
import static dev.bookpost.persistence.generated.tables.EmailHistory.EMAIL_HISTORY;
import static dev.bookpost.persistence.generated.tables.EmailOutbox.EMAIL_OUTBOX;
import static org.jooq.Records.mapping;
import static org.jooq.impl.DSL.field;
import static org.jooq.impl.DSL.multiset;
import static org.jooq.impl.DSL.select;

import dev.bookpost.domain.outbox.Bounce;
import dev.bookpost.domain.outbox.BounceType;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.bounces.BounceDetails;
import dev.bookpost.domain.outbox.bounces.BounceRepository;
import dev.bookpost.domain.outbox.bounces.DatedBounce;
import dev.bookpost.domain.outbox.contents.TrackingCode;
import dev.bookpost.domain.outbox.health.DeliveryFigures;
import dev.bookpost.persistence.jdbc.JdbcTransactions;
import dev.bookpost.persistence.outbox.sql.EarlierBounces;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.Record2;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Stores bounces in PostgreSQL. */
@NullMarked
public final class JooqBounceRepository implements BounceRepository {

    private static final int MAX_RECENT = 10;
    private static final Field<BounceType> TYPE = EMAIL_BOUNCE.TYPE.convertFrom(BounceType::valueOf);

    /** The bounces of the selected row of {@code EMAIL}. */
    static final Field<List<DatedBounce>> OF_EMAIL = multiset(
                    select(TYPE, EMAIL_BOUNCE.STATUS, EMAIL_BOUNCE.RECEIVED_AT, EMAIL_BOUNCE.REPORTED_AT)
                            .from(EMAIL_BOUNCE)
                            .where(EMAIL_BOUNCE.EMAIL_ID.eq(EMAIL.ID)))
            .as("bounce")
            .convertFrom(rows -> rows.map(mapping(
                    (type, status, at, reportedAt) -> new DatedBounce(new Bounce(type, status, at), reportedAt))));

    private final JdbcTransactions transactions;

    public JooqBounceRepository(JdbcTransactions transactions) {
        this.transactions = transactions;
    }

    @Override
    public boolean awaits(TrackingCode code, EmailAddress recipient, BounceType type) {
        return transactions.call(
                db -> !has(db, code.emailId(), type) && recipientOf(db, code).equals(Optional.of(recipient)));
    }

    @Override
    public boolean has(UUID emailId, BounceType type) {
        return transactions.call(db -> has(db, emailId, type));
    }

    private static boolean has(DSLContext db, UUID emailId, BounceType type) {
        return db.fetchExists(EMAIL_BOUNCE, EMAIL_BOUNCE.EMAIL_ID.eq(emailId), EMAIL_BOUNCE.TYPE.eq(type.name()));
    }

    @Override
    public Optional<EmailAddress> recipientOf(TrackingCode code) {
        return transactions.call(db -> recipientOf(db, code));
    }

    /** Uses one statement for both tables, because the email may be moving from one to the other. */
    private static Optional<EmailAddress> recipientOf(DSLContext db, TrackingCode code) {
        return db.select(EMAIL_HISTORY.RECIPIENT)
                .from(EMAIL_HISTORY)
                .where(EMAIL_HISTORY.ID.eq(code.emailId()))
                .and(EMAIL_HISTORY.TRACKING_ID.eq(code.secret()))
                .unionAll(select(EMAIL_OUTBOX.RECIPIENT)
                        .from(EMAIL_OUTBOX)
                        .where(EMAIL_OUTBOX.ID.eq(code.emailId()))
                        .and(EMAIL_OUTBOX.TRACKING_ID.eq(code.secret())))
                .limit(1)
                .fetchOptional(EMAIL_HISTORY.RECIPIENT)
                .flatMap(EmailAddress::parseAnyHost);
    }

    @Override
    public List<TrackingCode> findCombined(TrackingCode ofMessage) {
        return transactions.call(db -> new JooqDeliveries(db).findCodes(ofMessage.text()));
    }

    @Override
    public boolean add(UUID emailId, BounceType type, @Nullable String status, BounceDetails details) {
        return transactions.call(db -> {
            boolean isFirst = insert(db, emailId, type, status, details);
            waitForErasure(db, emailId);
            if (!isFirst
                    && !(new EarlierBounces(db, JooqResendRepository.TABLES)
                                    .deleteIfReplaced(emailId, type, details.reportedAt())
                            && insert(db, emailId, type, status, details))) {
                return false;
            }
            Record2<String, UUID> email = db.select(EMAIL.RECIPIENT, EMAIL.REFERENCE)
                    .from(EMAIL)
                    .where(EMAIL.ID.eq(emailId), EMAIL.RECIPIENT.ne(""))
                    .fetchOne();
            if (email == null) {
                deleteExplanations(db, List.of(emailId));
            } else if (type == BounceType.HARD) {
                new JooqSuppressions(db).addBounced(email.value1(), emailId, email.value2(), status, details);
            }
            return true;
        });
    }

    private static boolean insert(
            DSLContext db, UUID emailId, BounceType type, @Nullable String status, BounceDetails details) {
        return db.insertInto(EMAIL_BOUNCE)
                        .set(EMAIL_BOUNCE.EMAIL_ID, emailId)
                        .set(EMAIL_BOUNCE.TYPE, type.name())
                        .set(EMAIL_BOUNCE.STATUS, status)
                        .set(EMAIL_BOUNCE.AT_FORWARD, details.isAtForward())
                        .set(EMAIL_BOUNCE.EXPLANATION, DatabaseEncoding.storable(db, details.explanation()))
                        .set(EMAIL_BOUNCE.LISTED, details.isListed())
                        .set(EMAIL_BOUNCE.REPORTED_AT, details.reportedAt())
                        .onConflictDoNothing()
                        .execute()
                > 0;
    }

    /** Takes emails whose recipient has been erased. */
    static void deleteExplanations(DSLContext db, List<UUID> emailIds) {
        db.update(EMAIL_BOUNCE)
                .setNull(EMAIL_BOUNCE.EXPLANATION)
                .where(EMAIL_BOUNCE.EMAIL_ID.eq(DSL.any(emailIds.toArray(UUID[]::new))))
                .execute();
    }

    /** Without these locks, the explanation or the suppression could bring back an address that is being erased. */
    private static void waitForErasure(DSLContext db, UUID emailId) {
        db.selectOne()
                .from(EMAIL_OUTBOX)
                .where(EMAIL_OUTBOX.ID.eq(emailId))
                .forKeyShare()
                .execute();
        db.selectOne()
                .from(EMAIL_HISTORY)
                .where(EMAIL_HISTORY.ID.eq(emailId))
                .forShare()
                .execute();
    }

    @Override
    public int count(BounceType type) {
        return transactions.call(db -> db.fetchCount(EMAIL_BOUNCE, EMAIL_BOUNCE.TYPE.eq(type.name())));
    }

    static Field<List<DeliveryFigures.BouncedEmail>> recent() {
        Field<String> recipient = field(select(EMAIL.RECIPIENT).from(EMAIL).where(EMAIL.ID.eq(EMAIL_BOUNCE.EMAIL_ID)));
        return multiset(select(EMAIL_BOUNCE.EMAIL_ID, recipient, TYPE, EMAIL_BOUNCE.STATUS, EMAIL_BOUNCE.RECEIVED_AT)
                        .from(EMAIL_BOUNCE)
                        .where(recipient.ne(""))
                        .orderBy(EMAIL_BOUNCE.RECEIVED_AT.desc())
                        .limit(MAX_RECENT))
                .convertFrom(rows -> rows.map(mapping((id, address, type, status, at) ->
                        new DeliveryFigures.BouncedEmail(id, address, new Bounce(type, status, at)))));
    }
}
