package dev.bookpost.application.outbox.dispatch;

import dev.bookpost.application.outbox.heldemails.HeldEmails;
import dev.bookpost.application.outbox.routing.ProviderAssignments;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailProgress;
import dev.bookpost.domain.outbox.MailState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.UUID;

/** Creates claimed emails for tests. */
public final class ClaimedEmails {

    private ClaimedEmails() {}

    /** Returns a new email with a lease of one minute. */
    public static ClaimedEmail create() {
        UUID id = UUID.randomUUID();
        Instant time = Instant.EPOCH;
        MailProgress progress = new MailProgress(MailState.SENDING, null, id, Duration.ZERO, 0, null, false);
        Mail mail = new Mail(
                id, "test", id, "ann@mail.example", Locale.ENGLISH, "{}", time, null, false, time, progress, List.of());
        Lease lease = Lease.begin(Duration.ofMinutes(1), System::nanoTime);
        return new ClaimedEmail(
                mail, lease, 0, new ProviderAssignments(List.of(), null, new HeldEmails()).of(mail), mail::readAt);
    }
}
