package dev.bookpost.application.outbox.runtime;

import dev.bookpost.application.outbox.dispatch.DispatchObserver;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.SendOutcome;
import java.time.Duration;
import java.util.Collection;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/** Tells a listener of each email that a claim or a settlement has written, and passes everything on to another observer. */
@NullMarked
public record WrittenEmails(Consumer<Mail> listener, DispatchObserver next) implements DispatchObserver {
    @Override
    public void claimed(Collection<Mail> mails, Duration time) {
        mails.forEach(listener);
        next.claimed(mails, time);
    }

    @Override
    public void attempted(SendOutcome outcome) {
        next.attempted(outcome);
    }

    @Override
    public void settled(Collection<Mail> mails, Duration time) {
        mails.forEach(listener);
        next.settled(mails, time);
    }

    @Override
    public void unmatchedEvent() {
        next.unmatchedEvent();
    }
}
