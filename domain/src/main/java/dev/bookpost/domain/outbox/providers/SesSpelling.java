package dev.bookpost.domain.outbox.providers;

import dev.bookpost.domain.outbox.RejectionCause;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.SendOutcome;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;

/** Amazon SES verifies an address by its exact spelling, so {@code hello@shop.example} does not cover {@code Hello@Shop.example}. */
@NullMarked
public final class SesSpelling {
    private SesSpelling() {}

    /** Adds advice if SES has refused a sender that has capitals as not verified. Any other outcome is returned as it is. */
    public static SendOutcome explain(SendOutcome outcome, String from) {
        if (!(outcome instanceof SendOutcome.Rejected refusal)
                || refusal.cause() != RejectionCause.SENDER
                || !refusal.reply().text().contains("address is not verified")
                || from.equals(from.toLowerCase(Locale.ROOT))) {
            return outcome;
        }
        Reply reply = new Reply(
                refusal.reply().code(),
                refusal.reply().text() + " (SES is case-sensitive: verify " + from
                        + " exactly, or spell the sender as it was verified.)");
        return new SendOutcome.Rejected(
                reply,
                refusal.forGood(),
                refusal.namesRecipient(),
                refusal.uncertain(),
                refusal.cause(),
                refusal.atRecipient());
    }
}
