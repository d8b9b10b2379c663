package dev.bookpost.domain.outbox;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.regex.Pattern;

/**
 * A mail as it was read from the outbox.
 *
 * @param recipient not an {@link EmailAddress}: a claim must not fail on a damaged row
 * @param contents JSON of the record with which the mail was enqueued
 * @param suppressed a relay has said that the address does not exist
 * @param readAt the database's clock at that moment; no decision depends on the clock of this machine
 * @param log the latest attempts, oldest first
 * @param trackingId a random value that a genuine bounce quotes; null if the email has none
 * @param publication null unless the email is waiting in Kafka
 * @param referenceText the reference as an application gave it, or null
 */
public record Mail(
        UUID id, String kind, UUID reference, String recipient, Locale locale, String contents,
        Instant dueAt, Instant expiresAt, boolean suppressed, Instant readAt, MailProgress progress, List<Attempt> log,
        UUID trackingId, Publication publication, String referenceText) {

    private static final int LONGEST_LOG = 10;
    private static final Pattern TOKEN = Pattern.compile("(\"\\w*[tT]oken\": *\")[^\"]*");

    public Mail(
            UUID id, String kind, UUID reference, String recipient, Locale locale, String contents, Instant dueAt,
            Instant expiresAt, boolean suppressed, Instant readAt, MailProgress progress, List<Attempt> log) {
        this(id, kind, reference, recipient, locale, contents, dueAt, expiresAt, suppressed, readAt, progress, log,
                null, null, null);
    }

    public String recipientDomain() {
        return recipient.substring(recipient.lastIndexOf('@') + 1);
    }

    public Mail withContents(String newContents) {
        return new Mail(
                id, kind, reference, recipient, locale, newContents, dueAt, expiresAt, suppressed, readAt, progress,
                log, trackingId, publication, referenceText);
    }

    /** Records where the Kafka record that was just written is. */
    public Mail publishedAt(String position) {
        int republishCount = publication == null ? 0 : publication.republishCount() + 1;
        return new Mail(
                id, kind, reference, recipient, locale, contents, dueAt, expiresAt, suppressed, readAt, progress, log,
                trackingId, new Publication(readAt, position, republishCount), referenceText);
    }

    public boolean isExpired() {
        return expiresAt != null && readAt.isAfter(expiresAt);
    }

    public boolean isLeased() {
        return progress.lease() != null;
    }

    /** For others than its recipient: without the secrets that its links carry. */
    public Mail masked() {
        return new Mail(
                id, kind, reference, recipient, locale, TOKEN.matcher(contents).replaceAll("$1…"),
                dueAt, expiresAt, suppressed, readAt, progress, log);
    }

    public Mail with(MailProgress next) {
        return with(next, log);
    }

    /** @param reply null: nothing was attempted */
    public Mail with(MailProgress next, Reply reply) {
        if (reply == null) {
            return with(next);
        }
        List<Attempt> longer = new ArrayList<>(log.subList(Math.max(0, log.size() - LONGEST_LOG + 1), log.size()));
        longer.add(new Attempt(readAt, reply.code(), reply.text()));
        return with(next, longer);
    }

    /** Returns it with its whole log replaced. */
    public Mail withLog(List<Attempt> newLog) {
        return with(progress, newLog);
    }

    /** Returns it as if it had been read at another time, by the database's clock. */
    public Mail asReadAt(Instant time) {
        return new Mail(
                id, kind, reference, recipient, locale, contents, dueAt, expiresAt, suppressed, time, progress, log,
                trackingId, publication, referenceText);
    }

    private Mail with(MailProgress next, List<Attempt> newLog) {
        return new Mail(
                id, kind, reference, recipient, locale, contents, dueAt, expiresAt, suppressed, readAt, next, newLog,
                trackingId, publication, referenceText);
    }
}
