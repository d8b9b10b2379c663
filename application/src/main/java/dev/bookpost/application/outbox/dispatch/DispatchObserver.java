package dev.bookpost.application.outbox.dispatch;

import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.SendOutcome;
import java.time.Duration;
import java.util.Collection;

/** Hears what a dispatcher has done, for metrics. */
public interface DispatchObserver {

    /** @param mails those too that ended with the claim */
    default void claimed(Collection<Mail> mails, Duration time) {}

    /** Called by several threads. */
    default void attempted(SendOutcome outcome) {}

    /** May run on a different thread from {@link #claimed}, and at the same time. */
    default void settled(Collection<Mail> mails, Duration time) {}

    /** Called by a webhook's thread for an authentic delivery event that matches no email. */
    default void unmatchedEvent() {}
}
