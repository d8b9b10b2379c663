package dev.bookpost.application.outbox.routing;

import dev.bookpost.application.outbox.blame.Decision;
import dev.bookpost.application.outbox.blame.FailurePolicy;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.store.WaitRepository.Position;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/** A provider as a claim sees it. */
@NullMarked
public interface Route {

    /** Whether the provider can take an email now. */
    enum Availability {
        READY,
        /** It works, but has enough emails for the moment. */
        BUSY,
        /** It is paused, or an email is already finding out whether it works again. */
        FAILING
    }

    String name();

    Availability availability();

    /** Whether it takes a repeated request with the same idempotency key for the same email. */
    boolean recognisesRepeats();

    /** See {@link FailurePolicy#admit}. */
    Decision admit(Mail mail, Supplier<Position> position, boolean isRepeatDeduplicated, boolean canFailOver);
}
