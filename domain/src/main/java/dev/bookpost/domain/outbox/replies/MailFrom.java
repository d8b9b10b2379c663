package dev.bookpost.domain.outbox.replies;

import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.Reply;
import org.jspecify.annotations.NullMarked;

/** Marks a failure at SMTP's MAIL command, where the server knows the sender and nothing else of the email. */
@NullMarked
public final class MailFrom {

    private static final String PREFIX = "MAIL FROM ";

    private MailFrom() {}

    /** Returns the text for the {@link Reply}. */
    public static String describe(EmailAddress sender, String failure) {
        return PREFIX + sender.value() + ": " + failure;
    }

    /** Whether the reply's text comes from {@link #describe}. */
    public static boolean failedIn(Reply reply) {
        return reply.text().startsWith(PREFIX);
    }
}
