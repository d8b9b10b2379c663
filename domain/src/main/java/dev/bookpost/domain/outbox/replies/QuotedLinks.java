package dev.bookpost.domain.outbox.replies;

import dev.bookpost.domain.outbox.Attempt;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.Suppression;
import dev.bookpost.domain.outbox.TrackedMail;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Masks the links in replies. A spam filter may quote the link that it objects to, such as one that resets a password. */
@NullMarked
public final class QuotedLinks {
    private QuotedLinks() {}

    /** Keeps only the host of each link, as in {@code https://shop.example/...}. */
    public static String mask(String text) {
        return new Reply(0, text).withoutLinks();
    }

    /** Masks the replies in an email's log. */
    public static TrackedMail mask(TrackedMail email) {
        List<Attempt> log = email.log().stream()
                .map(attempt -> attempt.text() == null
                        ? attempt
                        : new Attempt(attempt.at(), attempt.code(), mask(attempt.text())))
                .toList();
        return new TrackedMail(
                email.id(),
                email.seq(),
                email.kind(),
                email.reference(),
                email.group(),
                email.recipient(),
                email.locale(),
                email.state(),
                email.reason(),
                email.attempts(),
                email.uncertain(),
                email.enqueuedAt(),
                email.nextAttemptAt(),
                email.finishedAt(),
                log,
                email.bounce(),
                email.dueAt(),
                email.referenceText());
    }

    /** Masks the reply that caused a suppression. */
    public static Suppression mask(Suppression row) {
        return new Suppression(row.address(), mask(row.reply()), row.suppressedAt(), row.mailId());
    }
}
