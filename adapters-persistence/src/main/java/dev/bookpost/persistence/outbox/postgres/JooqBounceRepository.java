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
import dev.bookpost.domain.outbox.bounces.BounceDetails;
import dev.bookpost.domain.outbox.bounces.DatedBounce;
import dev.bookpost.domain.outbox.bounces.NewBounce;
import dev.bookpost.domain.outbox.health.DeliveryFigures;
import dev.bookpost.domain.outbox.providers.DeliveryRepository;
import dev.bookpost.persistence.outbox.sql.IdLists;
import dev.bookpost.persistence.outbox.sql.KeyRanges;
import dev.bookpost.persistence.outbox.sql.SqlBounces;
import dev.bookpost.persistence.outbox.sql.SqlSuppressions;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.Record4;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;

/** Stores bounces in PostgreSQL. */
@NullMarked
public final class JooqBounceRepository extends SqlBounces {

    private static final int MAX_RECENT = 10;
    private static final Field<BounceType> TYPE = EMAIL_BOUNCE.TYPE.convertFrom(BounceType::valueOf);

    /** The bounces of the selected row of {@code EMAIL}. */
    static final Field<List<DatedBounce>> OF_EMAIL = multiset(select(
                            TYPE,
                            EMAIL_BOUNCE.STATUS,
                            EMAIL_BOUNCE.RECEIVED_AT,
                            EMAIL_BOUNCE.EXPLANATION,
                            EMAIL_BOUNCE.REPORTED_AT)
                    .from(EMAIL_BOUNCE)
                    .where(EMAIL_BOUNCE.EMAIL_ID.eq(EMAIL.ID)))
            .as("bounce")
            .convertFrom(rows -> rows.map(mapping((type, status, at, words, reportedAt) ->
                    new DatedBounce(new Bounce(type, status, at, words), reportedAt))));

    public JooqBounceRepository(KeyRanges.Transactions transactions) {
        super(transactions, JooqResendRepository.TABLES);
    }

    /** Uses one statement for both tables, because an email may be moving from one to the other. */
    @Override
    protected List<Record4<UUID, UUID, String, Boolean>> readEmails(DSLContext db, Collection<UUID> ids) {
        return db.select(EMAIL_HISTORY.ID, EMAIL_HISTORY.TRACKING_ID, EMAIL_HISTORY.RECIPIENT, EMAIL_HISTORY.UNCERTAIN)
                .from(EMAIL_HISTORY)
                .where(IdLists.contain(db, EMAIL_HISTORY.ID, ids))
                .unionAll(select(
                                EMAIL_OUTBOX.ID,
                                EMAIL_OUTBOX.TRACKING_ID,
                                EMAIL_OUTBOX.RECIPIENT,
                                EMAIL_OUTBOX.UNCERTAIN)
                        .from(EMAIL_OUTBOX)
                        .where(IdLists.contain(db, EMAIL_OUTBOX.ID, ids)))
                .fetch();
    }

    @Override
    protected void lockEmails(DSLContext db, List<UUID> ids) {
        db.selectOne()
                .from(EMAIL_OUTBOX)
                .where(IdLists.contain(db, EMAIL_OUTBOX.ID, ids))
                .orderBy(EMAIL_OUTBOX.ID)
                .forKeyShare()
                .execute();
        db.selectOne()
                .from(EMAIL_HISTORY)
                .where(IdLists.contain(db, EMAIL_HISTORY.ID, ids))
                .orderBy(EMAIL_HISTORY.ID)
                .forShare()
                .execute();
    }

    @Override
    protected List<NewBounce> insert(DSLContext db, List<NewBounce> portion) {
        var storable = DatabaseEncoding.storable(
                db, portion.stream().map(bounce -> bounce.details().explanation()));
        var insert = db.insertInto(
                EMAIL_BOUNCE,
                EMAIL_BOUNCE.EMAIL_ID,
                EMAIL_BOUNCE.TYPE,
                EMAIL_BOUNCE.STATUS,
                EMAIL_BOUNCE.AT_FORWARD,
                EMAIL_BOUNCE.EXPLANATION,
                EMAIL_BOUNCE.LISTED,
                EMAIL_BOUNCE.REPORTED_AT);
        for (NewBounce bounce : portion) {
            BounceDetails details = bounce.details();
            insert = insert.values(
                    bounce.emailId(),
                    bounce.type().name(),
                    bounce.status(),
                    details.isAtForward(),
                    storable.apply(details.explanation()),
                    details.isListed(),
                    details.reportedAt());
        }
        Map<UUID, List<String>> inserted = insert.onConflictDoNothing()
                .returningResult(EMAIL_BOUNCE.EMAIL_ID, EMAIL_BOUNCE.TYPE)
                .fetchGroups(EMAIL_BOUNCE.EMAIL_ID, EMAIL_BOUNCE.TYPE);
        return portion.stream()
                .filter(bounce -> inserted.getOrDefault(bounce.emailId(), List.of())
                        .contains(bounce.type().name()))
                .toList();
    }

    @Override
    protected SqlSuppressions suppressions(DSLContext db) {
        return new JooqSuppressions(db);
    }

    @Override
    protected DeliveryRepository deliveries(DSLContext db) {
        return new JooqDeliveries(db);
    }

    /** Takes emails whose recipient has been erased. */
    static void deleteExplanations(DSLContext db, List<UUID> emailIds) {
        db.update(EMAIL_BOUNCE)
                .setNull(EMAIL_BOUNCE.EXPLANATION)
                .where(EMAIL_BOUNCE.EMAIL_ID.eq(DSL.any(emailIds.toArray(UUID[]::new))))
                .execute();
    }

    static Field<List<DeliveryFigures.BouncedEmail>> recent() {
        Field<String> recipient = field(select(EMAIL.RECIPIENT).from(EMAIL).where(EMAIL.ID.eq(EMAIL_BOUNCE.EMAIL_ID)));
        return multiset(select(
                                EMAIL_BOUNCE.EMAIL_ID,
                                recipient,
                                TYPE,
                                EMAIL_BOUNCE.STATUS,
                                EMAIL_BOUNCE.RECEIVED_AT,
                                EMAIL_BOUNCE.EXPLANATION)
                        .from(EMAIL_BOUNCE)
                        .where(recipient.ne(""))
                        .orderBy(EMAIL_BOUNCE.RECEIVED_AT.desc())
                        .limit(MAX_RECENT))
                .convertFrom(rows -> rows.map(mapping((id, address, type, status, at, words) ->
                        new DeliveryFigures.BouncedEmail(id, address, new Bounce(type, status, at, words)))));
    }
}
