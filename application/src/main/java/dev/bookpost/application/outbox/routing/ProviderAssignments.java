package dev.bookpost.application.outbox.routing;

import dev.bookpost.application.outbox.blame.Decision;
import dev.bookpost.application.outbox.heldemails.HeldEmails;
import dev.bookpost.application.outbox.routing.Route.Availability;
import dev.bookpost.domain.outbox.Attempt;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.providers.DeliveryRepository.Assignment;
import dev.bookpost.domain.outbox.store.OutboxRepository;
import dev.bookpost.domain.outbox.store.WaitRepository;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Gives each email of one claim a provider and an idempotency key, and stores both in the claim's transaction. An
 * uncertain email keeps its key, and waits for its provider, which alone can recognise the repeat.
 *
 * <p>A key is trusted for 23 hours, and the wait for the provider lasts an hour. After that hour, an email with only one
 * attempt left takes the fallback if that is ready. It stays with the primary in three cases: the primary has since accepted
 * another email from its sender, the primary would recognise a repeat, or an operator chooses Retry now.
 */
@NullMarked
public final class ProviderAssignments {

    /** Providers keep a key for 24 hours. */
    private static final Duration KEY_TRUSTED_FOR = Duration.ofHours(23);

    private static final Duration STAY_WITH_PROVIDER_FOR = Duration.ofHours(1);

    private final List<? extends Route> routes;
    private final @Nullable Route target;
    private final HeldEmails held;
    private final Map<UUID, WaitRepository.Wait> marks = new HashMap<>();
    private final Map<UUID, Choice> chosen = new HashMap<>();
    private Positions positions = new Positions(null, List.of());

    /**
     * @param routes the primary first
     * @param target is offered the emails that any provider may send; if it is unnamed, nothing is stored
     */
    public ProviderAssignments(List<? extends Route> routes, @Nullable Route target, HeldEmails held) {
        this.held = held;
        this.routes = routes;
        this.target = target;
    }

    /**
     * What a claim decided for one email.
     *
     * @param movedFrom the assignment that an uncertain email has left for another provider
     * @param isRepeatDeduplicated whether this attempt cannot cause a duplicate, and its provider would recognise the next
     */
    public record Choice(Assignment assignment, @Nullable Assignment movedFrom, boolean isRepeatDeduplicated) {}

    /** The provider that was asked last, and its answer. */
    private record Placement(Route route, Decision decision) {}

    /** Takes the emails as the rules have decided, and returns them with those put back that must wait. */
    public List<Mail> assign(OutboxRepository outbox, List<Mail> decided) {
        Route target = this.target;
        marks.clear(); // an earlier try of this claim was rolled back

        if (target == null) {
            return decided;
        }
        positions = new Positions(outbox.waits(), decided);
        boolean hasRecords = !target.name().isEmpty();
        List<UUID> retried = decided.stream()
                .filter(mail -> mail.isLeased() && wasAttempted(mail))
                .map(Mail::id)
                .toList();
        Map<UUID, Assignment> stored = retried.isEmpty() || !hasRecords
                ? Map.of()
                : outbox.deliveries().findAssignments(retried);
        Map<UUID, Assignment> changed = new HashMap<>();
        List<Mail> result = new ArrayList<>();
        for (Mail mail : decided) {
            Assignment known = hasRecords ? stored.get(mail.id()) : withoutRecord(mail, target);
            result.add(mail.isLeased() ? assign(mail, target, known, hasRecords, changed) : mail);
        }
        if (!changed.isEmpty()) {
            outbox.deliveries().assign(changed);
        }
        return result;
    }

    /** Without records, an email keeps its first key, which it may have used ever since it was due. */
    private static Assignment withoutRecord(Mail mail, Route target) {
        return new Assignment(target.name(), 0, wasAttempted(mail) ? mail.dueAt() : mail.readAt());
    }

    private Mail assign(
            Mail mail, Route target, @Nullable Assignment stored, boolean hasRecords, Map<UUID, Assignment> changed) {
        if (yieldsToUrgent(mail)) { // before the placement, which could give it a probe's turn
            return mail.with(mail.progress().waitingFor(Duration.ZERO));
        }
        Assignment before = stored == null ? new Assignment(routes.getFirst().name(), 0, mail.readAt()) : stored;
        Placement placement = place(mail, target, before, hasRecords && routes.size() > 1);
        if (placement.decision() instanceof Decision.Wait wait) {
            if (stored == null && mail.progress().uncertain()) {
                changed.put(mail.id(), before); // its hour starts now
            }
            return putBack(mail, wait);
        }
        if (yieldsToUrgent(mail)) { // the breakers may have closed during the placement
            return mail.with(mail.progress().waitingFor(Duration.ZERO));
        }
        Assignment next = hasRecords ? next(mail, before, placement.route()) : before;
        chosen.put(mail.id(), choiceOf(mail, before, next, placement.route()));
        // A first attempt without a fallback needs no record, so it costs no extra statement.
        if (!next.equals(stored) && (routes.size() > 1 || wasAttempted(mail))) {
            changed.put(mail.id(), next);
        }
        return mail;
    }

    private boolean yieldsToUrgent(Mail mail) {
        return held.hasUrgentToWake() && positions.of(mail).isBulk();
    }

    private static Choice choiceOf(Mail mail, Assignment before, Assignment next, Route route) {
        boolean isMoved = mail.progress().uncertain() && !next.equals(before);
        return new Choice(next, isMoved ? before : null, isRepeatDeduplicated(mail, before, route));
    }

    private Mail putBack(Mail mail, Decision.Wait wait) {
        marks.put(mail.id(), wait.mark());
        Duration delay = wait.progress().delay();
        return wait.applyTo(mail, held.putBack(wait.mark().party(), wait.isUntried(), mail.readAt(), delay));
    }

    /** After a definite failure the key changes, or the provider could answer with that failure again. */
    private static Assignment next(Mail mail, Assignment before, Route route) {
        if (!mail.progress().uncertain()) {
            return new Assignment(route.name(), wasAttempted(mail) ? before.keyGeneration() + 1 : 0, mail.readAt());
        }
        return route.name().equals(before.provider())
                ? before
                : new Assignment(route.name(), before.keyGeneration(), mail.readAt());
    }

    private static boolean wasAttempted(Mail mail) {
        return mail.progress().uncertain() || !mail.log().stream().allMatch(Attempt::recordsNoAttempt);
    }

    private Placement place(Mail mail, Route target, Assignment before, boolean hasChoice) {
        if (!hasChoice) {
            return offer(mail, before, target, false);
        }
        Optional<? extends Route> own = routes.stream() // its provider may no longer be configured
                .filter(route -> mail.progress().uncertain() && route.name().equals(before.provider()))
                .findFirst();
        if (own.isPresent()) {
            return placeUncertain(mail, own.get(), target, before);
        }
        return offerToBoth(mail, before, target, target.equals(routes.getFirst()));
    }

    private Placement placeUncertain(Mail mail, Route own, Route target, Assignment before) {
        Instant since = Collections.max(List.of(before.since(), mail.dueAt())); // a requeue starts a new wait
        boolean mayMove = !mail.readAt().isBefore(since.plus(STAY_WITH_PROVIDER_FOR));
        Availability availability = own.availability();
        Placement placement = null;
        if (availability == Availability.READY || (availability == Availability.BUSY && own.equals(target))) {
            placement = offerToBoth(mail, before, own, mayMove);
        } else if (availability == Availability.FAILING
                && mayMove
                && otherThan(own).availability() != Availability.FAILING) {
            placement = offer(mail, before, otherThan(own), false);
        }
        if (placement != null && !(placement.decision() instanceof Decision.Wait)) {
            return placement;
        }
        Supplier<String> note = () -> own.name() + ", which may already have accepted this email.";
        if (placement == null || !(placement.decision() instanceof Decision.Wait hold)) {
            Duration delay = Decision.lookAgainAfter(mail);
            return new Placement(own, Decision.Wait.afterLostReply(mail, delay, WaitRepository.Wait.NOT_HELD, note));
        }
        // An email that is tied to the fallback must not stop the waking of those that the primary can send.
        int party = own.equals(routes.getFirst()) ? hold.mark().party() : WaitRepository.Wait.NOT_HELD;
        return new Placement(
                own, Decision.Wait.afterLostReply(mail, hold.progress().delay(), party, note));
    }

    /** If both providers are failing, the email may probe whichever has its turn. */
    private Placement offerToBoth(Mail mail, Assignment before, Route first, boolean mayMove) {
        Route other = otherThan(first);
        Placement placement = offer(mail, before, first, mayMove && other.availability() == Availability.READY);
        if (!placement.decision().equals(Decision.FAIL_OVER)) {
            return placement;
        }
        Placement moved = offer(mail, before, other, false);
        return moved.decision().equals(Decision.SEND) ? moved : offer(mail, before, first, false);
    }

    private Placement offer(Mail mail, Assignment before, Route route, boolean canFailOver) {
        return new Placement(
                route,
                route.admit(mail, () -> positions.of(mail), isRepeatDeduplicated(mail, before, route), canFailOver));
    }

    private Route otherThan(Route route) {
        return route.equals(routes.getFirst()) ? routes.getLast() : routes.getFirst();
    }

    private static boolean isRepeatDeduplicated(Mail mail, Assignment before, Route route) {
        return route.recognisesRepeats()
                && (!mail.progress().uncertain()
                        || (route.name().equals(before.provider())
                                && mail.readAt().isBefore(before.since().plus(KEY_TRUSTED_FOR))));
    }

    /** Returns what was decided for an email that the claim has leased. */
    public Choice of(Mail mail) {
        Choice choice = chosen.get(mail.id());
        return choice != null ? choice : new Choice(new Assignment("", 0, mail.readAt()), null, false);
    }

    /** Returns why emails were put back, by id. */
    public Map<UUID, WaitRepository.Wait> marks() {
        return marks;
    }
}
