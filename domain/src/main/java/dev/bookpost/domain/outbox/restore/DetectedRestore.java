package dev.bookpost.domain.outbox.restore;

import dev.bookpost.domain.outbox.Reason;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A restore that has been recognised.
 *
 * @param enqueuedBefore emails that were enqueued later are not from the backup. It is null if an operator has marked the restore,
 *     because the time of the backup is then unknown
 */
public record DetectedRestore(@Nullable Instant enqueuedBefore) {

    public static final DetectedRestore MARKED = new DetectedRestore(null);

    /** The released {@link Reason} of the emails that are set aside. */
    public static final Reason REASON = Reason.LOST;

    /** Whether an operator has marked it. */
    public boolean isMarked() {
        return enqueuedBefore == null;
    }

    /** Tells the operator what to do, in the log and in the alert. Takes the numbers of emails, as text. */
    public static String advice(String setAside, String stillQueued) {
        List<String> sentences = new ArrayList<>();
        if (!setAside.equals("0") || stillQueued.equals("0")) {
            sentences.add("Emails that may have been sent since the backup, and are set aside: " + setAside + ".");
        }
        if (!setAside.equals("0")) {
            sentences.add("Resend or discard them in the console, under Dead, as \"Restored from a backup\".");
        }
        if (!stillQueued.equals("0")) {
            sentences.add(
                    "Emails that may have been sent since the backup, and are still queued: " + stillQueued + ".");
            sentences.add("Before you resume sending, discard those that were already sent.");
        }
        sentences.add("Repeat the erasures and discards that were made after the backup.");
        return String.join(" ", sentences);
    }
}
