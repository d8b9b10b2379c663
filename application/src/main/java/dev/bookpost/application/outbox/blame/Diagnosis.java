package dev.bookpost.application.outbox.blame;

import dev.bookpost.application.outbox.blame.FailureKind.Scope;
import org.jspecify.annotations.NullMarked;

/**
 * What {@link Blame} concludes about one failure.
 *
 * <p>For example, the third {@code 554} in a row has the verdict {@code SHARED}, and is an outage. If emails still get
 * that reply 30 seconds later, it has also lasted, and the provider is down.
 *
 * @param failsOnlyForSender whether this sender seems to be blocked: the failure is shared by its emails, while the
 *     provider has accepted other senders'
 * @param isOutage whether the failure is shared, and the provider has accepted nothing since the streak began
 * @param hasLasted whether the streak began at least 30 seconds ago (half of {@code retry-delay})
 */
@NullMarked
record Diagnosis(FailedEmail email, Verdict verdict, boolean failsOnlyForSender, boolean isOutage, boolean hasLasted) {

    /** Whose problem it is. */
    enum Verdict {
        /** The email's, as when it looks like spam. This is the only verdict with which a refusal counts. */
        OWN_FAULT,
        /**
         * Perhaps the email's, but many recipients in a row are being refused. It does not count, and holds no other
         * email.
         */
        MANY_RECIPIENTS,
        /** A rate limit. The email is due again at once, and the pacer slows sending. */
        TOO_FAST,
        /** The provider's. Every email would fail, so it is paused. */
        PROVIDER,
        /** That of a group of emails, such as one sender's. A breaker holds those in the failure's {@link Scope}. */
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

    /** Whether this outage should move emails to the fallback. A pause does that too; see {@link Health}. */
    boolean isDown() {
        return switch (failure().failover()) {
            case AT_ONCE -> isOutage;
            case IF_IT_LASTS -> isOutage && hasLasted;
            case NEVER -> false;
        };
    }
}
