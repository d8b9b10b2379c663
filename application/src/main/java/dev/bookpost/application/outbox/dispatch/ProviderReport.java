package dev.bookpost.application.outbox.dispatch;

import static java.util.Objects.requireNonNullElseGet;

import dev.bookpost.application.outbox.blame.FailurePolicy;
import dev.bookpost.application.outbox.pacing.Pacer;
import dev.bookpost.application.outbox.writefailures.IsolatedWrites;
import dev.bookpost.domain.outbox.ProviderStatus;
import dev.bookpost.domain.outbox.RelayState;
import dev.bookpost.domain.outbox.SendOutcome.Unreachable;
import dev.bookpost.domain.outbox.health.DispatcherReport;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** What operators see of one provider. No decision about an email depends on it. */
@NullMarked
final class ProviderReport {

    private final String name;
    private final FailurePolicy policy;
    private final Pacer pacer;
    private @Nullable ProviderStatus lastStatus;

    ProviderReport(String name, SendEmailUseCase send) {
        this.name = name;
        policy = send.policy();
        pacer = send.pacer();
    }

    /** Returns its state, in which an outage is forgotten after two minutes without an attempt. */
    RelayState recentState() {
        return forDispatcher(0, Optional.empty()).state();
    }

    /** Returns its state when it was last used, however long ago that was. */
    RelayState lastState() {

        return requireNonNullElseGet(policy.status().lastFailure(), this::recentState);
    }

    /** Takes what a gateway knows of without having sent anything. */
    DispatcherReport forDispatcher(int slowSends, Optional<Unreachable> problem) {
        FailurePolicy.Status status = policy.status();
        RelayState state = status.recentState();
        String error = status.lastError();
        if (problem.isPresent() && problem.get().why().severity() >= state.severity()) {
            state = problem.get().why();
            error = problem.get().reply().text();
        } else if (state == RelayState.REACHABLE && pacer.isThrottled()) {
            state = RelayState.THROTTLED;
        }
        return new DispatcherReport(state, error, pacer.acceptedPerSecond(), slowSends);
    }

    ProviderStatus status(boolean isFallback, RelayState state, boolean isActive, Instant now) {
        ProviderStatus last = lastStatus;
        Instant since = last != null && last.state() == state && last.active() == isActive ? last.since() : now;
        String error = state.isUp() || state == RelayState.UNKNOWN
                ? null
                : policy.status().lastError();
        String storable = error == null ? null : IsolatedWrites.inAscii(error);
        lastStatus = new ProviderStatus(name, isFallback, state, isActive, since, storable);
        return lastStatus;
    }
}
