package dev.bookpost.application.outbox;

import dev.bookpost.application.outbox.Route.Availability;
import dev.bookpost.domain.outbox.DeliveryRepository;
import dev.bookpost.domain.outbox.DeliveryRepository.Assignment;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.OutboxRepository;
import dev.bookpost.domain.outbox.Reply;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Gives each email of one claim a provider and an idempotency key, and stores both in the claim's transaction. An
 * uncertain email keeps its key, and waits for its provider, which alone can recognise the repeat.
 */
@NullMarked
final class ProviderAssignments {
    static final Duration MAX_WAIT = Duration.ofHours(1);
    private static final Duration LOOK_AGAIN_AFTER = Duration.ofSeconds(5);

    private final List<? extends Route> routes;
    private final @Nullable Route target;
    private final int maxAttempts;
    private final Map<UUID, Choice> chosen = new HashMap<>();

    /**
     * @param routes the primary first
     * @param target gets the emails that any provider may send; if it is null or unnamed, nothing is stored
     */
    ProviderAssignments(List<? extends Route> routes, @Nullable Route target, int maxAttempts) {
        this.routes = routes;
        this.target = target;
        this.maxAttempts = maxAttempts;
    }

    /**
     * What a claim decided for one email.
     *
     * @param movedFrom the assignment that an uncertain email has left for another provider
     */
    record Choice(Assignment assignment, @Nullable Assignment movedFrom) {}

    static ProviderAssignments none() {
        return new ProviderAssignments(List.of(), null, 0);
    }

    /** Takes the emails as the rules have decided, and returns them with those put back that must wait. */
    List<Mail> assign(OutboxRepository outbox, List<Mail> decided) {
        Optional<DeliveryRepository> deliveries = outbox.deliveries();
        Route target = this.target;
        if (target == null || target.name().isEmpty() || deliveries.isEmpty()) {
            return decided;
        }
        List<UUID> retried = decided.stream()
                .filter(mail -> mail.isLeased() && wasAttempted(mail))
                .map(Mail::id)
                .toList();
        Map<UUID, Assignment> stored =
                retried.isEmpty() ? Map.of() : deliveries.get().findAssignments(retried);
        Map<UUID, Assignment> changed = new HashMap<>();
        List<Mail> result = new ArrayList<>();
        for (Mail mail : decided) {
            // A first attempt without a fallback needs no record, so it costs no extra statement.
            boolean needsRecord = mail.isLeased() && (routes.size() > 1 || wasAttempted(mail));
            result.add(needsRecord ? assign(mail, target, stored.get(mail.id()), changed) : mail);
        }
        if (!changed.isEmpty()) {
            deliveries.get().assign(changed);
        }
        return result;
    }

    private Mail assign(Mail mail, Route target, @Nullable Assignment stored, Map<UUID, Assignment> changed) {
        Assignment before = stored == null ? new Assignment(routes.getFirst().name(), 0, mail.readAt()) : stored;
        Route route = mail.progress().uncertain() ? routeForUncertain(mail, before, target) : target;
        Assignment next = route == null ? before : next(mail, before, route);
        boolean isMoved = mail.progress().uncertain() && !next.equals(before);
        chosen.put(mail.id(), new Choice(next, isMoved ? before : null));
        if (!next.equals(stored)) {
            changed.put(mail.id(), next);
        }
        return route == null ? waiting(mail, before.provider()) : mail;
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
        return mail.progress().uncertain() || !mail.log().isEmpty();
    }

    /** Returns null if the email must wait. */
    private @Nullable Route routeForUncertain(Mail mail, Assignment assignment, Route target) {
        Route own = routes.stream()
                .filter(route -> route.name().equals(assignment.provider()))
                .findFirst()
                .orElse(null);
        if (own == null || routes.size() == 1) {
            return target; // there is no choice, or its provider is no longer configured
        }
        boolean isLastAttempt = mail.progress().attempts() + 1 >= maxAttempts;
        return switch (own.availability()) {
            case READY, PROBE -> own;
            case BUSY -> own.equals(target) ? own : null;
            case PROBE_MAY_COUNT -> isLastAttempt ? afterWaiting(mail, assignment, own) : own;
            case FAILING -> afterWaiting(mail, assignment, own);
        };
    }

    private @Nullable Route afterWaiting(Mail mail, Assignment assignment, Route own) {
        Instant since = Collections.max(List.of(assignment.since(), mail.dueAt())); // a requeue starts a new wait
        if (mail.readAt().isBefore(since.plus(MAX_WAIT))) {
            return null;
        }
        Route other = own.equals(routes.getFirst()) ? routes.getLast() : routes.getFirst();
        return Stream.of(other, own)
                .filter(route -> route.availability() != Availability.FAILING)
                .findFirst()
                .orElse(null);
    }

    private static Mail waiting(Mail mail, String provider) {
        Reply note = new Reply(0, "Waiting for " + provider + ", which may already have accepted this email.");
        boolean isNoted =
                !mail.log().isEmpty() && note.text().equals(mail.log().getLast().text());
        return mail.with(mail.progress().waitingFor(LOOK_AGAIN_AFTER), isNoted ? null : note);
    }

    /** Returns what was decided for an email that the claim has leased. */
    Choice of(Mail mail) {
        Choice choice = chosen.get(mail.id());
        return choice != null
                ? choice
                : new Choice(new Assignment(target == null ? "" : target.name(), 0, mail.readAt()), null);
    }
}
