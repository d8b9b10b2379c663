package dev.bookpost.application.outbox.dispatch;

import dev.bookpost.application.outbox.blame.Decision;
import dev.bookpost.application.outbox.blame.FailurePolicy;
import dev.bookpost.application.outbox.routing.Route;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailGateway;
import dev.bookpost.domain.outbox.store.WaitRepository.Position;
import java.util.HashSet;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * One provider within a dispatcher, with its own health, pacer and queue. Only the dispatcher's thread may call the
 * methods that concern unsettled emails.
 */
@NullMarked
final class ProviderLane implements Route {
    private final Providers.NamedGateway provider;
    private final SendEmailUseCase send;
    private final SendQueue queue;
    private final Set<ClaimedEmail> unsettled = new HashSet<>();
    private final ProviderReport report;
    private long settingsRevision;

    ProviderLane(
            Providers.NamedGateway provider,
            FailurePolicy.Setup setup,
            DispatcherSettings settings,
            DispatchObserver observer,
            LongSupplier clock) {
        this.provider = provider;
        send = new SendEmailUseCase(provider.gateway(), setup, settings, observer, clock);
        queue = new SendQueue(settings, send.pacer(), clock);
        report = new ProviderReport(provider.name(), send);
    }

    @Override
    public String name() {
        return provider.name();
    }

    MailGateway gateway() {
        return provider.gateway();
    }

    SendEmailUseCase send() {
        return send;
    }

    SendQueue queue() {
        return queue;
    }

    /** Returns the emails that were claimed for this provider and are not settled yet. */
    Set<ClaimedEmail> unsettled() {
        return unsettled;
    }

    /** Whether this provider is paused, or some of its emails are held. */
    boolean hasPause() {
        FailurePolicy.Status status = status();
        return status.isInPause() || send.isPaused() || status.isHolding();
    }

    /** Whether the gateway's settings have changed since the last call. */
    boolean takeNewSettings() {
        long previous = settingsRevision;
        settingsRevision = gateway().settingsRevision(hasPause());
        return settingsRevision != previous;
    }

    /** Returns how many due emails to claim for this provider. */
    int wanted() {
        if (send.isPaused()) {
            return 0;
        }
        if (send.isProbing()) {
            return unsettled.size() <= queue.slowSends() ? 1 : 0; // a ten-minute wait must not hold up the probe
        }
        return queue.room();
    }

    FailurePolicy.Status status() {
        return send.policy().status();
    }

    @Override
    public Availability availability() {
        boolean isProbed = status().pauseCause() != null && !unsettled.isEmpty();
        if (isProbed || status().isInPause() || send.isPaused()) {
            return Availability.FAILING;
        }
        return wanted() > 0 ? Availability.READY : Availability.BUSY;
    }

    @Override
    public boolean recognisesRepeats() {
        return gateway().recognisesRepeats();
    }

    @Override
    public Decision admit(Mail mail, Supplier<Position> position, boolean isRepeatDeduplicated, boolean canFailOver) {
        if (gateway().captures(mail)) {
            return Decision.SEND; // it must not take the turn of a probe
        }

        return send.policy().admit(mail, position, isRepeatDeduplicated, canFailOver);
    }

    /** Whether a send in flight, a pause or the pace explains why nothing has finished. */
    boolean isWaitingForProvider() {
        return !queue.inFlight().isEmpty() || send.isPaused() || send.pacer().isTurnPending();
    }

    ProviderReport report() {
        return report;
    }
}
