package dev.bookpost.persistence.outbox.postgres;

import static dev.bookpost.persistence.generated.tables.EmailOutbox.EMAIL_OUTBOX;
import static java.util.Objects.requireNonNull;

import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailProgress;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.Publication;
import dev.bookpost.persistence.outbox.sql.StoredJson;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import org.jooq.Field;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Turns rows of {@code email_outbox} into emails. */
@NullMarked
final class MailRows {

    /** What {@link #toMail} reads, apart from the payload. */
    static final List<Field<?>> COLUMNS = List.of(
            EMAIL_OUTBOX.ID,
            EMAIL_OUTBOX.KIND,
            EMAIL_OUTBOX.REFERENCE,
            EMAIL_OUTBOX.REFERENCE_TEXT,
            EMAIL_OUTBOX.RECIPIENT,
            EMAIL_OUTBOX.LOCALE,
            EMAIL_OUTBOX.DUE_AT,
            EMAIL_OUTBOX.EXPIRES_AT,
            EMAIL_OUTBOX.LEASE,
            EMAIL_OUTBOX.ATTEMPT_COUNT,
            EMAIL_OUTBOX.FAILING_SINCE,
            EMAIL_OUTBOX.UNCERTAIN,
            EMAIL_OUTBOX.LOG,
            EMAIL_OUTBOX.TRACKING_ID,
            EMAIL_OUTBOX.PUBLISHED_AT,
            EMAIL_OUTBOX.PUBLISHED_POSITION,
            EMAIL_OUTBOX.REPUBLISH_COUNT);

    /** A jOOQ record, or the current row of a template's result. */
    interface Row {
        <T> @Nullable T getOrNull(Field<T> column);

        default <T> T get(Field<T> column) {
            return requireNonNull(getOrNull(column));
        }
    }

    private MailRows() {}

    static Mail toMail(Row row, String contents, Instant readAt, boolean suppressed) {
        return new Mail(
                row.get(EMAIL_OUTBOX.ID),
                row.get(EMAIL_OUTBOX.KIND),
                row.get(EMAIL_OUTBOX.REFERENCE),
                row.get(EMAIL_OUTBOX.RECIPIENT),
                Locale.forLanguageTag(row.get(EMAIL_OUTBOX.LOCALE)),
                contents,
                row.get(EMAIL_OUTBOX.DUE_AT),
                row.getOrNull(EMAIL_OUTBOX.EXPIRES_AT),
                suppressed,
                readAt,
                progress(row),
                StoredJson.readLog(row.get(EMAIL_OUTBOX.LOG).data()),
                row.getOrNull(EMAIL_OUTBOX.TRACKING_ID),
                publication(row),
                row.getOrNull(EMAIL_OUTBOX.REFERENCE_TEXT));
    }

    private static MailProgress progress(Row row) {
        UUID lease = row.getOrNull(EMAIL_OUTBOX.LEASE);
        return new MailProgress(
                lease == null ? MailState.PENDING : MailState.SENDING,
                null,
                lease,
                Duration.ZERO,
                row.get(EMAIL_OUTBOX.ATTEMPT_COUNT),
                row.getOrNull(EMAIL_OUTBOX.FAILING_SINCE),
                row.get(EMAIL_OUTBOX.UNCERTAIN));
    }

    private static @Nullable Publication publication(Row row) {
        Instant publishedAt = row.getOrNull(EMAIL_OUTBOX.PUBLISHED_AT);
        if (publishedAt == null) {
            return null;
        }
        return new Publication(
                publishedAt, row.getOrNull(EMAIL_OUTBOX.PUBLISHED_POSITION), row.get(EMAIL_OUTBOX.REPUBLISH_COUNT));
    }
}
