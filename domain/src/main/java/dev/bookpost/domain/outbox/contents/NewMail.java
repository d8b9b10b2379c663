package dev.bookpost.domain.outbox.contents;

import dev.bookpost.domain.outbox.EmailAddress;
import java.time.Instant;
import java.util.Locale;
import java.util.UUID;

/**
 * A mail to be enqueued.
 *
 * @param kind names the text of the mail and the type of its contents, such as {@code booking-confirmed}
 * @param reference what the mail is about
 * @param group mails of one group leave in the order in which they were enqueued; null: the mail waits for no other
 * @param contents what the text needs, kept as JSON: a mail says what was true when it was enqueued
 * @param dueAt null: now
 * @param expiresAt after this moment the mail is no longer sent; null: it never expires
 * @param bulk nobody is waiting for it, so other due emails are sent first
 */
public record NewMail(
        String kind, UUID reference, String group, EmailAddress recipient, Locale locale,
        Record contents, Instant dueAt, Instant expiresAt, boolean bulk) {

    /**
     * The highest version of an email that this release can send. Raise it with a new kind, or with contents that an
     * older release would misread, and give it to those emails. Older processes then leave them to newer ones.
     */
    public static final int VERSION = 6;

    public NewMail(
            String kind, UUID reference, String group, EmailAddress recipient, Locale locale, Record contents,
            Instant dueAt, Instant expiresAt) {
        this(kind, reference, group, recipient, locale, contents, dueAt, expiresAt, false);
    }

    /** The same email, to be sent after those that somebody is waiting for. */
    public NewMail asBulk() {
        return new NewMail(kind, reference, group, recipient, locale, contents, dueAt, expiresAt, true);
    }
}
