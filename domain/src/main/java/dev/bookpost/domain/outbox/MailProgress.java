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

    public MailProgress waitingFor(Duration newDelay) {
        return new MailProgress(MailState.PENDING, null, null, newDelay, attempts, failingSince, uncertain);
    }
}
