package dev.bookpost.application.outbox.dispatch;

import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.SendOutcome;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps an observer's errors from affecting sending. They would otherwise strand a claimed batch or lose a result. */
@NullMarked
record GuardedObserver(DispatchObserver observer) implements DispatchObserver {

    private static final Logger log = LoggerFactory.getLogger(GuardedObserver.class);

    @Override
    public void claimed(Collection<Mail> mails, Duration time) {
        guard(() -> observer.claimed(Collections.unmodifiableCollection(mails), time));
    }

    @Override
    public void attempted(SendOutcome outcome) {
        guard(() -> observer.attempted(outcome));
    }

    @Override
    public void settled(Collection<Mail> mails, Duration time) {
        guard(() -> observer.settled(Collections.unmodifiableCollection(mails), time));
    }

    private static void guard(Runnable call) {
        try {
            call.run();
        } catch (RuntimeException | Error e) {
            log.warn("The dispatch observer failed", e);
        }
    }
}
