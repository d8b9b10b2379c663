package dev.bookpost.application.outbox.internal.blame;

import dev.bookpost.application.outbox.internal.waiting.HeldEmails;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.WaitRepository;
import dev.bookpost.domain.outbox.WaitRepository.Position;
import org.jspecify.annotations.NullMarked;

/**
 * An email that a claim offers to a provider.
 *
 * @param log its attempts at this provider
 * @param providerDeduplicates whether this provider would recognise a repeat of the email
 * @param canFailOver whether the email is allowed to take another provider, which works
 */
@NullMarked
record Candidate(
        Mail mail,
        String sender,
        AttemptLog log,
        Position position,
        boolean providerDeduplicates,
        boolean canFailOver) {

    boolean isUntried() {
        return log.isEmpty();
    }

    boolean isBulk() {
        return position.isBulk();
    }

    /** Returns the mark with which it is held, and by which it is woken. */
    WaitRepository.Wait mark(String cause) {
        return new WaitRepository.Wait(cause, HeldEmails.partyOf(sender, isBulk()));
    }
}
