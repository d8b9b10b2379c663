package dev.bookpost.application.outbox.blame;

import dev.bookpost.application.outbox.heldemails.HeldEmails;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.store.WaitRepository;
import dev.bookpost.domain.outbox.store.WaitRepository.Position;
import org.jspecify.annotations.NullMarked;

/**
 * An email that is being claimed, with what {@link Holds} needs to decide whether it is sent.
 *
 * @param log its attempts at this provider
 * @param isRepeatDeduplicated whether this provider would ignore a repeat of this email
 * @param canFailOver whether the other provider is ready, and the email is allowed to use it
 */
@NullMarked
record Candidate(
        Mail mail,
        String sender,
        AttemptLog log,
        Position position,
        boolean isRepeatDeduplicated,
        boolean canFailOver) {

    boolean isUntried() {
        return log.isEmpty();
    }

    boolean isBulk() {
        return position.isBulk();
    }

    /** Returns the mark to save if it is held: the cause that operators see, and the party with which it is woken. */
    WaitRepository.Wait mark(String cause) {
        return new WaitRepository.Wait(cause, HeldEmails.partyOf(sender, isBulk()));
    }
}
