package dev.bookpost.persistence.outbox.sql;

import static java.util.Objects.requireNonNull;

import dev.bookpost.domain.outbox.Delivery;
import dev.bookpost.domain.outbox.ProviderStatus;
import dev.bookpost.domain.outbox.RelayState;
import dev.bookpost.domain.outbox.providers.DeliveryRepository;
import dev.bookpost.domain.outbox.store.Portions;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.InsertSetMoreStep;
import org.jooq.Table;
import org.jooq.TableField;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;

/** The queries for the providers' records and reports that are the same on every database. Each store adds those that read emails. */
@NullMarked
public abstract class SqlDeliveries implements DeliveryRepository {

    /** The columns of the providers' records, which have one row for each email. */
    public record Columns(
            TableField<?, UUID> emailId,
            Field<String> provider,
            Field<Integer> keyGeneration,
            Field<Instant> assignedAt,
            Field<String> providerId,
            Field<Instant> deliveredAt,
            Field<String> failure) {}

    /** The columns of what each dispatcher reports about each of its providers. */
    public record ReportColumns(
            TableField<?, UUID> dispatcher,
            Field<Boolean> fallback,
            Field<String> name,
            Field<String> state,
            Field<Boolean> active,
            Field<Instant> since,
            Field<String> lastError,
            Field<Instant> seenAt) {}

    protected final DSLContext db;
    private final Columns records;
    private final ReportColumns reports;
    private final Table<?> recordTable;
    private final Table<?> reportTable;

    protected SqlDeliveries(DSLContext db, Columns records, ReportColumns reports) {
        this.db = db;
        this.records = records;
        this.reports = reports;
        recordTable = requireNonNull(records.emailId().getTable());
        reportTable = requireNonNull(reports.dispatcher().getTable());
    }

    /** Returns the database's time this long ago. */
    protected abstract Field<Instant> ago(Duration time);

    /** Returns the table of records for a query that has their ids. */
    protected abstract Table<?> recordsByKey();

    private Condition isOneOf(Collection<UUID> ids) {
        return IdLists.contain(db, records.emailId(), ids);
    }

    @Override
    public Map<UUID, Assignment> findAssignments(Collection<UUID> ids) {
        return db.select(records.emailId(), records.provider(), records.keyGeneration(), records.assignedAt())
                .from(recordsByKey())
                .where(isOneOf(ids))
                .fetchMap(records.emailId(), row -> new Assignment(row.value2(), row.value3(), row.value4()));
    }

    @Override
    public Map<UUID, Delivery> find(Collection<UUID> ids) {
        return db.select(
                        records.emailId(),
                        records.provider(),
                        records.providerId(),
                        records.deliveredAt(),
                        records.failure())
                .from(recordsByKey())
                .where(isOneOf(ids))
                .fetchMap(
                        records.emailId(), row -> new Delivery(row.value2(), row.value3(), row.value4(), row.value5()));
    }

    @Override
    public void assign(Map<UUID, Assignment> assignments) {
        for (List<UUID> ids : inLockOrder(assignments)) {
            var insert = db.insertInto(
                    recordTable, records.emailId(), records.provider(), records.keyGeneration(), records.assignedAt());
            for (UUID id : ids) {
                Assignment to = requireNonNull(assignments.get(id));
                insert = insert.values(id, to.provider(), to.keyGeneration(), to.since());
            }
            insert.onDuplicateKeyUpdate().setNonKeyToExcluded().execute();
        }
    }

    @Override
    public void merge(Map<UUID, Delivery> deliveries) {
        for (List<UUID> ids : inLockOrder(deliveries)) {
            var insert = db.insertInto(
                    recordTable,
                    records.emailId(),
                    records.assignedAt(),
                    records.provider(),
                    records.providerId(),
                    records.deliveredAt(),
                    records.failure());
            for (UUID id : ids) {
                Delivery news = requireNonNull(deliveries.get(id));
                insert = insert.values(Arrays.asList(
                        id,
                        ago(Duration.ZERO),
                        news.provider(),
                        news.providerId(),
                        news.deliveredAt(),
                        news.failure()));
            }
            insert.onDuplicateKeyUpdate()
                    .set(
                            records.deliveredAt(),
                            DSL.coalesce(records.deliveredAt(), DSL.excluded(records.deliveredAt())))
                    .set(records.providerId(), newOrStored(records.providerId()))
                    .set(records.failure(), newOrStored(records.failure()))
                    .execute();
        }
    }

    /** Sorting keeps two writers from deadlocking, and a statement of 100 rows stays below any usual max_allowed_packet. */
    private static List<List<UUID>> inLockOrder(Map<UUID, ?> rows) {
        return Portions.ofSize(rows.keySet().stream().sorted().toList(), 100);
    }

    private static Field<String> newOrStored(Field<String> column) {
        return DSL.coalesce(DSL.excluded(column), column);
    }

    @Override
    public void report(UUID dispatcher, List<ProviderStatus> providers) {
        db.deleteFrom(reportTable).where(reports.dispatcher().eq(dispatcher)).execute();
        providers.forEach(
                status -> insert(dispatcher, status, ago(Duration.ZERO)).execute());
    }

    private InsertSetMoreStep<?> insert(UUID dispatcher, ProviderStatus status, Field<Instant> seenAt) {
        return db.insertInto(reportTable)
                .set(reports.dispatcher(), dispatcher)
                .set(reports.fallback(), status.fallback())
                .set(reports.name(), status.name())
                .set(reports.state(), status.state().name())
                .set(reports.active(), status.active())
                .set(reports.since(), status.since())
                .set(reports.lastError(), status.lastError())
                .set(reports.seenAt(), seenAt);
    }

    @Override
    public List<ProviderStatus> reports() {
        return db.fetch(reportTable, reports.seenAt().gt(ago(StoreConventions.REPORT_LIFETIME)))
                .map(row -> new ProviderStatus(
                        row.get(reports.name()),
                        row.get(reports.fallback()),
                        RelayState.valueOf(row.get(reports.state())),
                        row.get(reports.active()),
                        row.get(reports.since()),
                        row.get(reports.lastError())));
    }

    @Override
    public void reportExhaustedQuota(String provider, Instant at) {
        Field<Instant> outdated = ago(StoreConventions.REPORT_LIFETIME.multipliedBy(2));
        ProviderStatus status = new ProviderStatus(provider, false, RelayState.QUOTA_EXCEEDED, false, at, null);
        insert(quotaReporter(provider), status, outdated)
                .onDuplicateKeyUpdate()
                .set(reports.since(), DSL.greatest(reports.since(), DSL.val(at, reports.since())))
                .set(reports.seenAt(), outdated)
                .execute();
    }

    @Override
    public List<ExhaustedQuota> exhaustedQuotas() {
        return db
                .select(reports.dispatcher(), reports.name(), reports.since(), ago(Duration.ZERO))
                .from(reportTable)
                .where(reports.state().eq(RelayState.QUOTA_EXCEEDED.name()))
                .fetch()
                .stream()
                .filter(row -> row.value1().equals(quotaReporter(row.value2())))
                .map(row -> new ExhaustedQuota(row.value2(), row.value3(), row.value4()))
                .toList();
    }

    /**
     * Returns the dispatcher under which a quota from an event is stored among the providers' reports. That row is written
     * as already outdated, so that no release shows it as a running dispatcher's.
     */
    private static UUID quotaReporter(String provider) {
        return UUID.nameUUIDFromBytes(provider.getBytes(StandardCharsets.UTF_8));
    }
}
