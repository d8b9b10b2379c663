package dev.bookpost.persistence.outbox.sql;

import static java.util.Objects.requireNonNull;

import dev.bookpost.domain.Page;
import dev.bookpost.domain.outbox.CapturedEmail;
import dev.bookpost.domain.outbox.capture.CaptureRepository;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.Record;
import org.jooq.Table;
import org.jooq.TableField;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;

/** Stores captured emails, with the same SQL on every database. The table is small, so it needs no further index. */
@NullMarked
public record JooqCaptures(KeyRanges.Transactions transactions, Columns columns) implements CaptureRepository {

    /**
     * What differs between the stores.
     *
     * @param queuedId the primary key of the table of queued emails
     * @param now the database's clock
     */
    public record Columns(
            TableField<?, UUID> id,
            Field<Long> seq,
            Field<String> recipient,
            Field<String> addresses,
            Field<Instant> capturedAt,
            Field<Integer> bytes,
            Field<String> subject,
            Field<String> message,
            TableField<?, UUID> queuedId,
            Field<Instant> now) {

        /** Matches the emails to this address, and those that list it in To or Cc. */
        public Condition names(String address) {
            return DSL.position(addresses, " " + address + " ").gt(0);
        }
    }

    private Table<?> table() {
        return requireNonNull(columns.id().getTable());
    }

    /** The lock makes an erasure either wait for this capture and delete it, or prevent it. */
    @Override
    public void add(NewCapture email) {
        transactions.run(db -> {
            TableField<?, UUID> queued = columns.queuedId();
            if (db.select(queued)
                    .from(queued.getTable())
                    .where(queued.eq(email.id()))
                    .forUpdate()
                    .fetch()
                    .isEmpty()) {
                return;
            }
            delete(db, email.id());
            db.insertInto(table())
                    .set(columns.id(), email.id())
                    .set(columns.recipient(), email.recipient())
                    .set(columns.addresses(), " " + String.join(" ", email.addresses()) + " ")
                    .set(columns.capturedAt(), columns.now())
                    .set(columns.bytes(), email.bytes())
                    .set(columns.subject(), email.subject())
                    .set(columns.message(), email.message())
                    .execute();
        });
    }

    private void delete(DSLContext db, UUID id) {
        db.deleteFrom(table()).where(columns.id().eq(id)).execute();
    }

    @Override
    public void trim(int maxEmails, long maxBytes) {
        transactions.run(db -> {
            int emails = 0;
            long bytes = 0;
            for (Record row : db.select(columns.id(), columns.bytes())
                    .from(table())
                    .orderBy(columns.seq().desc())
                    .fetch()) {
                emails++;
                bytes += row.get(columns.bytes());
                if (emails > maxEmails || bytes > maxBytes) {
                    delete(db, row.get(columns.id()));
                }
            }
        });
    }

    @Override
    public Page<CapturedEmail> list(Page.Request page) {
        Condition isAfter =
                page.after() == null ? DSL.noCondition() : columns.seq().lt(StoreConventions.parseCursor(page.after()));
        List<Record> rows = transactions.call(db -> db.select(summary())
                .from(table())
                .where(isAfter)
                .orderBy(columns.seq().desc())
                .limit(page.limit() + 1)
                .fetch());
        return Page.of(rows, page, row -> row.get(columns.seq()).toString()).map(this::toEmail);
    }

    @Override
    public Optional<Stored> find(UUID id) {
        return transactions.call(db -> db.select(summary())
                .select(columns.message())
                .from(table())
                .where(columns.id().eq(id))
                .fetchOptional(row -> new Stored(toEmail(row), row.get(columns.message()))));
    }

    @Override
    public int countSince(Instant since) {
        return transactions.call(
                db -> db.fetchCount(table(), columns.capturedAt().ge(since)));
    }

    private List<Field<?>> summary() {
        return List.of(
                columns.id(),
                columns.seq(),
                columns.recipient(),
                columns.subject(),
                columns.capturedAt(),
                columns.bytes());
    }

    private CapturedEmail toEmail(Record row) {
        return new CapturedEmail(
                row.get(columns.id()),
                row.get(columns.recipient()),
                row.get(columns.subject()),
                row.get(columns.capturedAt()),
                row.get(columns.bytes()));
    }
}
