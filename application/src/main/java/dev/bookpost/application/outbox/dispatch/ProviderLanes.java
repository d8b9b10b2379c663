package dev.bookpost.application.outbox.dispatch;

import dev.bookpost.application.outbox.blame.FailurePolicy;
import dev.bookpost.application.outbox.heldemails.HeldEmails;
import dev.bookpost.application.outbox.routing.FallbackUse;
import dev.bookpost.application.outbox.routing.ProviderAssignments;
import dev.bookpost.application.outbox.routing.Route;
import dev.bookpost.domain.outbox.ProviderStatus;
import dev.bookpost.domain.outbox.RelayState;
import dev.bookpost.domain.outbox.health.DispatcherReport;
import java.time.Instant;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A dispatcher's providers. It decides which of them gets new emails. */
@NullMarked
final class ProviderLanes {
    private final ProviderLane primary;
    private final @Nullable ProviderLane fallback;
    private final List<ProviderLane> all;
    private final FallbackUse fallbackUse;
    private final HeldEmails held;

    ProviderLanes(
            Providers providers,
            FailurePolicy.Setup setup,
            DispatcherSettings settings,
            DispatchObserver observer,
            LongSupplier clock) {
        held = setup.held();
        fallbackUse = new FallbackUse(clock);
        Providers.NamedGateway second = providers.fallback();
        primary = new ProviderLane(
                providers.primary(),
                setup.withRole(second == null ? FailurePolicy.ProviderRole.ONLY : FailurePolicy.ProviderRole.PRIMARY),
                settings,
                observer,
                clock);
        fallback = second == null
                ? null
                : new ProviderLane(
                        second, setup.withRole(FailurePolicy.ProviderRole.FALLBACK), settings, observer, clock);
        all = fallback == null ? List.of(primary) : List.of(primary, fallback);
    }

    /** Returns the primary, followed by the fallback if there is one. */
    List<ProviderLane> all() {
        return all;
    }

    HeldEmails held() {
        return held;
    }

    /** Starts a claim whose emails are offered to this provider first. */
    ProviderAssignments assignTo(ProviderLane lane) {
        return new ProviderAssignments(all, lane, held);
    }

    ProviderLane of(ClaimedEmail email) {
        return fallback != null && fallback.name().equals(email.provider()) ? fallback : primary;
    }

    /** Returns the fallback while only the primary is down, and otherwise the primary. */
    ProviderLane active() {
        return fallback != null
                        && primary.status().isDown()
                        && !fallback.status().isDown()
                ? fallback
                : primary;
    }

    /** Returns the provider that is offered an email first. It may pass the email on to the fallback. */
    ProviderLane target() {
        return fallback != null
                        && primary.status().isCutOff()
                        && !fallback.status().isCutOff()
                ? fallback
                : primary;
    }

    /** How many emails to claim, and who is offered them first. */
    record Demand(ProviderLane lane, int emails) {}

    /** While the primary is cut off, it gets one email after each pause, and the fallback gets the others. */
    Demand demand() {
        if (fallback == null || !primary.status().isDown()) {
            return new Demand(primary, primary.wanted());
        }
        if (!primary.status().isCutOff()) { // it passes on the emails that it would fail
            boolean isFallbackFull = fallback.availability() == Route.Availability.BUSY;
            return new Demand(primary, isFallbackFull ? 0 : primary.wanted());
        }
        if (primary.availability() != Route.Availability.FAILING) {
            return new Demand(primary, 1);
        }
        ProviderLane lane = fallback.status().isCutOff() && fallback.wanted() == 0 ? primary : fallback;
        return new Demand(lane, lane.wanted());
    }

    /** Returns the state of the provider in use, unless a gateway knows of something worse. */
    DispatcherReport report() {
        int slowSends = all.stream().mapToInt(lane -> lane.queue().slowSends()).sum();
        return active().report()
                .forDispatcher(
                        slowSends,
                        all.stream()
                                .flatMap(lane -> lane.gateway().problem().stream())
                                .findFirst());
    }

    /** Returns nothing for an unnamed gateway. Call it at each round, because it follows the use of the fallback. */
    List<ProviderStatus> statuses(Instant now) {
        if (fallback == null) {
            return primary.name().isEmpty()
                    ? List.of()
                    : List.of(primary.report().status(false, primary.report().lastState(), true, now));
        }
        fallbackUse.update(primary.status().isDown(), fallback.status().attempts());
        // An outage that no other email has met, such as one lost reply on an idle system, is soon forgotten.
        RelayState first = fallbackUse.isUsedInThisOutage()
                ? primary.report().lastState()
                : primary.report().recentState();
        RelayState second = fallbackUse.isRecent() ? fallback.report().lastState() : RelayState.UNKNOWN;
        boolean isReplaced = active().equals(fallback) && !first.isUp();
        return List.of(
                primary.report().status(false, first, !isReplaced, now),
                fallback.report().status(true, second, isReplaced, now));
    }

    /** Whether any provider is being left alone for now. */
    boolean hasPause() {
        return all.stream().anyMatch(ProviderLane::hasPause);
    }

    /** Ends the pauses and holds of a provider whose settings have changed. */
    void resumeAfterNewSettings() {
        for (ProviderLane lane : all) {
            if (lane.takeNewSettings()) {
                lane.send().endPause();
                held.onResume(null);
            }
        }
    }

    /** Ends all pauses, because an operator has asked for it. */
    void endPauses() {
        all.forEach(lane -> lane.send().endPause());
    }
}
