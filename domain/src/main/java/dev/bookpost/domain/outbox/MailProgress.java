package dev.bookpost.domain.outbox;

import java.time.Duration;
import java.time.Instant;
import java.util.UUID;

/**
 * Everything about a mail that changes, but for its log.
 *
 * @param reason null: the mail is neither dead nor discarded
 * @param lease the claim that holds the mail; null: no process has it in hand
 * @param delay from now until the next attempt; for a leased mail, until the lease ends
 * @param attempts those that count towards the limit
 * @param failingSince its first rejection, or the start of greylisting; null: there was none
 * @param uncertain the mail may have reached its recipient although no answer says so
 */
public record MailProgress(
        MailState state, Reason reason, UUID lease, Duration delay, int attempts, Instant failingSince,
        boolean uncertain) {

    MailProgress leasedTo(UUID newLease, Duration length) {
        return new MailProgress(MailState.SENDING, null, newLease, length, attempts, failingSince, uncertain);
    }

    public MailProgress waitingFor(Duration newDelay) {
        return new MailProgress(MailState.PENDING, null, null, newDelay, attempts, failingSince, uncertain);
    }

    MailProgress publishedFor(Duration newDelay) {
        return new MailProgress(MailState.PUBLISHED, null, null, newDelay, attempts, failingSince, uncertain);
    }

    MailProgress ended(MailState end, Reason why) {
        return new MailProgress(end, why, null, Duration.ZERO, attempts, failingSince, uncertain);
    }

    MailProgress counted() {
        return new MailProgress(state, reason, lease, delay, attempts + 1, failingSince, uncertain);
    }

    MailProgress rejected(Instant at) {
        return failingSince == null ? failingFrom(at) : this;
    }

    MailProgress failingFrom(Instant since) {
        return new MailProgress(state, reason, lease, delay, attempts, since, uncertain);
    }

    MailProgress markedUncertain() {
        return new MailProgress(state, reason, lease, delay, attempts, failingSince, true);
    }
}
