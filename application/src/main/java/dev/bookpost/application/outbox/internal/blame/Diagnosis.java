package dev.bookpost.application.outbox.internal.blame;

import dev.bookpost.application.outbox.internal.blame.FailureKind.Scope;
import org.jspecify.annotations.NullMarked;

/**
 * What a failure means in view of what has happened to other emails.
 *
 * @param failsOnlyForSender whether the provider has accepted other senders' emails since this sender's began to fail
 * @param isOutage whether the provider has accepted nothing since such failures began
 * @param hasLasted whether that has gone on for half of {@code retry-delay}, which is too long for a run of spam
 */
@NullMarked
record Diagnosis(FailedEmail email, Verdict verdict, boolean failsOnlyForSender, boolean isOutage, boolean hasLasted) {

    /** Whose problem it is. */
    enum Verdict {
        /** Only this one lets a refusal count. */
        OWN_FAULT,
        /** It may be the email's, but many recipients fail in a row. It does not count, and holds no other email. */
        MANY_RECIPIENTS,
        /** A rate limit, which a slower pace should solve. */
        TOO_FAST,
        /** Every email would fail, so the provider is paused. */
        PROVIDER,
        /** Some other emails would fail too, so they are held. */
        SHARED
    }

    Failure failure() {
        return email.failure();
    }

    boolean isOwnFault() {
        return verdict == Verdict.OWN_FAULT;
    }

    /** Returns which emails wait behind a breaker because of this failure. */
    Scope heldScope() {
        return verdict == Verdict.SHARED ? failure().scope() : Scope.EMAIL;
    }

    /** Whether emails should take the fallback. */
    boolean isDown() {
        return switch (failure().failover()) {
            case AT_ONCE -> isOutage;
            case IF_IT_LASTS -> isOutage && hasLasted;
            case NEVER -> false;
        };
    }
}
