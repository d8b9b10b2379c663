package dev.bookpost.persistence.outbox.sql;

import static dev.bookpost.persistence.outbox.sql.ResendTables.tableOf;

import dev.bookpost.domain.outbox.Bounce;
import dev.bookpost.domain.outbox.BounceType;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.bounces.BounceRepository;
import dev.bookpost.domain.outbox.bounces.DatedBounce;
import dev.bookpost.domain.outbox.bounces.KnownEmail;
import dev.bookpost.domain.outbox.bounces.NewBounce;
import dev.bookpost.domain.outbox.contents.TrackingCode;
import dev.bookpost.domain.outbox.providers.DeliveryRepository;
import dev.bookpost.domain.outbox.store.Portions;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.Record;
import org.jooq.Record4;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The queries about bounces that are the same on every database. Each store adds the steps that lock in its own way. */
@NullMarked
public abstract class SqlBounces implements BounceRepository {

    private static final int ROWS_PER_STATEMENT = 100;

    protected final KeyRanges.Transactions transactions;
    private final ResendTables tables;
    private final ResendTables.Bounces bounces;

    protected SqlBounces(KeyRanges.Transactions transactions, ResendTables tables) {
        this.transactions = transactions;
        this.tables = tables;
        bounces = tables.bounces();
    }

    /** Returns the id, tracking id, recipient and uncertainty of emails, whether they are queued or finished. */
    protected abstract List<Record4<UUID, UUID, String, Boolean>> readEmails(DSLContext db, Collection<UUID> ids);

    /** Keeps out an erasure, whose address an explanation or a suppression would bring back. */
    protected abstract void lockEmails(DSLContext db, List<UUID> ids);

    /** Returns those of the bounces that it has inserted. Another process may have been first. */
    protected abstract List<NewBounce> insert(DSLContext db, List<NewBounce> portion);

    protected abstract SqlSuppressions suppressions(DSLContext db);

    protected abstract DeliveryRepository deliveries(DSLContext db);

    @Override
    public Map<UUID, KnownEmail> find(Collection<UUID> emailIds) {
        return emailIds.isEmpty() ? Map.of() : transactions.call(db -> find(db, emailIds));
    }

    private Map<UUID, KnownEmail> find(DSLContext db, Collection<UUID> ids) {
        Map<UUID, List<String>> types = db.select(bounces.emailId(), bounces.type())
                .from(tableOf(bounces.emailId()))
                .where(IdLists.contain(db, bounces.emailId(), ids))
                .fetchGroups(bounces.emailId(), bounces.type());
        Map<UUID, KnownEmail> known = new HashMap<>();
        for (var row : readEmails(db, ids)) {
            UUID id = row.value1();
            Set<BounceType> recorded = types.getOrDefault(id, List.of()).stream()
                    .map(BounceType::valueOf)
                    .collect(Collectors.toSet());
            EmailAddress.parseAnyHost(row.value3())
                    .ifPresent(recipient -> known.put(
                            id, new KnownEmail(new TrackingCode(id, row.value2()), recipient, row.value4(), recorded)));
        }
        return known;
    }

    @Override
    public Map<String, List<TrackingCode>> findCombined(Collection<String> messageCodes) {
        return messageCodes.isEmpty()
                ? Map.of()
                : transactions.call(db -> deliveries(db).findCodes(messageCodes));
    }

    /** The rows are written in order, so that two batches cannot deadlock. */
    @Override
    public List<NewBounce> add(List<NewBounce> all) {
        List<NewBounce> sorted = all.stream()
                .sorted(Comparator.comparing(NewBounce::emailId).thenComparing(NewBounce::type))
                .toList();
        List<UUID> ids = sorted.stream().map(NewBounce::emailId).distinct().toList();
        return transactions.call(db -> {
            lockEmails(db, ids);
            Map<UUID, KnownEmail> emails = find(db, ids);
            List<NewBounce> news = sorted.stream()
                    .filter(bounce -> makeRoom(db, bounce, emails.get(bounce.emailId())))
                    .toList();
            List<NewBounce> added = Portions.ofSize(news, ROWS_PER_STATEMENT).stream()
                    .flatMap(portion -> insert(db, portion).stream())
                    .toList();
            suppressions(db)
                    .addBounced(
                            added.stream()
                                    .filter(bounce -> bounce.type() == BounceType.HARD)
                                    .toList(),
                            emails);
            return added;
        });
    }

    /** Returns whether the email has no bounce of this type, or had one that this {@linkplain DatedBounce#replaces replaces}. */
    private boolean makeRoom(DSLContext db, NewBounce bounce, @Nullable KnownEmail email) {
        return email != null
                && email.awaits(bounce.type())
                && (!email.recorded().contains(bounce.type()) || deleteIfReplaced(db, bounce));
    }

    private boolean deleteIfReplaced(DSLContext db, NewBounce bounce) {
        Condition isStored = isOf(bounce.emailId(), bounce.type());
        Field<Instant> now = tables.now().as("read_at");
        Record row = db.select(bounces.datedColumns())
                .select(tables.lastAttemptColumns())
                .select(now)
                .from(tableOf(bounces.emailId()), tableOf(tables.emails().id()))
                .where(isStored, tables.emails().id().eq(bounce.emailId()))
                .fetchOne();
        if (row == null) {
            return false;
        }
        DatedBounce stored = bounces.readDated(row);
        return new DatedBounce(
                                new Bounce(bounce.type(), null, row.get(now), null),
                                bounce.details().reportedAt())
                        .replaces(stored, tables.readLastAttempt(row))
                // Another process may have replaced it meanwhile.
                && db.deleteFrom(tableOf(bounces.emailId()))
                                .where(
                                        isStored,
                                        bounces.receivedAt().eq(stored.bounce().at()))
                                .execute()
                        > 0;
    }

    @Override
    public Set<UUID> deleteSoftBefore(Map<UUID, Instant> deliveries) {
        if (deliveries.isEmpty()) {
            return Set.of();
        }
        Field<Instant> time = DSL.coalesce(bounces.reportedAt(), bounces.receivedAt());
        return transactions.call(db -> {
            Map<UUID, Instant> outdated = new TreeMap<>(db.select(bounces.emailId(), time)
                    .from(tableOf(bounces.emailId()))
                    .where(
                            IdLists.contain(db, bounces.emailId(), deliveries.keySet()),
                            bounces.type().eq(BounceType.SOFT.name()))
                    .fetchMap(bounces.emailId(), time));
            outdated.entrySet().removeIf(each -> each.getValue().isAfter(deliveries.get(each.getKey())));
            if (!outdated.isEmpty()) {
                db.batch(outdated.entrySet().stream()
                                .map(each -> db.deleteFrom(tableOf(bounces.emailId()))
                                        .where(isOf(each.getKey(), BounceType.SOFT), time.le(each.getValue())))
                                .toList())
                        .execute();
            }
            return outdated.keySet();
        });
    }

    private Condition isOf(UUID emailId, BounceType type) {
        return bounces.emailId().eq(emailId).and(bounces.type().eq(type.name()));
    }

    @Override
    public int count(BounceType type) {
        return transactions.call(
                db -> db.fetchCount(tableOf(bounces.emailId()), bounces.type().eq(type.name())));
    }
}
