package dev.bookpost.persistence.outbox.sql;

import static java.util.Objects.requireNonNull;

import dev.bookpost.domain.outbox.Bounce;
import dev.bookpost.domain.outbox.BounceType;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.bounces.DatedBounce;
import dev.bookpost.domain.outbox.bounces.LastAttempt;
import dev.bookpost.domain.outbox.contents.EncodedEmail;
import dev.bookpost.domain.outbox.resend.StoredContents;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jooq.Condition;
import org.jooq.Field;
import org.jooq.Record;
import org.jooq.Table;
import org.jooq.TableField;
import org.jspecify.annotations.NullMarked;

/**
 * One store's columns, for the queries that are the same on every database.
 *
 * @param suppressed the addresses in the table of suppressions
 * @param now the database's clock
 */
@NullMarked
public record ResendTables(
        Emails emails,
        Outcomes outcomes,
        Attempts attempts,
        Kept kept,
        Links links,
        Bounces bounces,
        TableField<?, String> suppressed,
        Field<Instant> now) {

    /**
     * All queued and finished emails.
     *
     * @param subject the kept one, or null
     * @param holdsGroup whether a grouped email is queued, in a form that an index serves
     * @param hasLeftGroup the opposite
     */
    public record Emails(
            TableField<?, UUID> id,
            Field<Long> seq,
            Field<String> recipient,
            Field<String> group,
            Field<UUID> reference,
            Field<Instant> dueAt,
            Field<String> kind,
            Field<String> subject,
            Condition holdsGroup,
            Condition hasLeftGroup) {}

    /**
     * What became of an email, in the table of {@link Emails}.
     *
     * @param endedAt has a meaning only if the email has finished
     * @param providerFailure why its provider did not send it, or null
     */
    public record Outcomes(
            Field<String> state,
            Field<String> reason,
            Field<Boolean> uncertain,
            Field<Instant> endedAt,
            Field<Instant> dismissedAt,
            Field<String> providerFailure) {}

    /**
     * What shows whether an email may have been sent more than once, in the table of {@link Emails}.
     *
     * @param log as JSON. It is null unless the email is uncertain, because no other email needs it
     * @param endedBeforeRestore whether the backup that was last restored has it as finished or dead
     */
    public record Attempts(Field<Instant> enqueuedAt, Field<String> log, Condition endedBeforeRestore) {}

    /** Returns the columns that {@link #readLastAttempt} needs. */
    List<Field<?>> lastAttemptColumns() {
        return List.of(outcomes.state(), outcomes.uncertain(), attempts.enqueuedAt(), attempts.log());
    }

    Optional<LastAttempt> readLastAttempt(Record row) {
        String log = row.get(attempts.log());
        return LastAttempt.of(
                MailState.valueOf(row.get(outcomes.state())),
                row.get(outcomes.uncertain()),
                row.get(attempts.enqueuedAt()),
                log == null ? List.of() : StoredJson.readLog(log));
    }

    /**
     * The kept contents.
     *
     * @param isFromApplication false for the booking service's own emails
     * @param bytes the size of a row's contents, without reading them
     */
    public record Kept(
            TableField<?, UUID> id,
            Field<Long> periodMillis,
            Field<Instant> until,
            Field<String> omitted,
            Condition isFromApplication,
            Field<Integer> bytes,
            Contents contents) {}

    /** The columns of a dead or a kept email that make up its {@link StoredContents}. */
    public record Contents(
            Field<String> payload,
            Field<String> sharedPayload,
            Field<Integer> version,
            Field<Boolean> bulk,
            Field<Instant> expiresAt) {

        public List<Field<?>> columns() {
            return List.of(payload, sharedPayload, version, bulk, expiresAt);
        }

        /** Takes a row that has the {@link #columns}. */
        public StoredContents read(Record row) {
            String shared = row.get(sharedPayload);
            return new StoredContents(
                    shared == null ? row.get(payload) : EncodedEmail.merge(shared, row.get(payload)),
                    row.get(version),
                    row.get(bulk),
                    row.get(expiresAt));
        }
    }

    /** The links from copies to their originals. */
    public record Links(
            TableField<?, UUID> copyId,
            Field<UUID> originalId,
            Field<UUID> firstId,
            Field<Long> firstSeq,
            Field<Instant> copiedAt) {}

    /** Bounces and complaints. */
    public record Bounces(
            TableField<?, UUID> emailId,
            Field<String> type,
            Field<String> status,
            Field<Instant> receivedAt,
            Field<Boolean> atForward,
            Field<Boolean> listed,
            Field<String> explanation,
            Field<Instant> reportedAt) {

        List<Field<?>> datedColumns() {
            return List.of(type, status, receivedAt, reportedAt, explanation);
        }

        /** Takes a row that has the {@link #datedColumns}. */
        DatedBounce readDated(Record row) {
            return new DatedBounce(
                    new Bounce(
                            BounceType.valueOf(row.get(type)),
                            row.get(status),
                            row.get(receivedAt),
                            row.get(explanation)),
                    row.get(reportedAt));
        }
    }

    static Table<?> tableOf(TableField<?, ?> column) {
        return requireNonNull(column.getTable());
    }
}
