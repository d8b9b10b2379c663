package dev.bookpost.domain.outbox.origins;

import dev.bookpost.domain.outbox.WaitingOrigin;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Tells an operator which emails wait for another origin, and which running senders could take them. It reads them when it is created. */
@NullMarked
public final class QueueByOrigin {

    /** A running process's origin, which can be given emails. */
    public record Sender(Origin origin, String description) {}

    private static final int MOST_COUNTED = 10_001;

    private final OriginRule rule;
    private final Map<Origin, String> descriptions;
    private final List<WaitingOrigin> waiting = new ArrayList<>();
    private Duration longestWaitOfClaimed = Duration.ZERO;

    public QueueByOrigin(OriginRepository origins) {
        rule = new OriginRule(origins.running(Duration.ZERO), origins.proven());
        descriptions = origins.descriptions();
        Set<Origin> withEmails = new TreeSet<>(Comparator.comparing(Origin::id));
        withEmails.addAll(origins.withEmails());
        withEmails.addAll(origins.withAbandonedEmails());
        withEmails.forEach(origin -> add(origin, origins));
    }

    private void add(Origin origin, OriginRepository origins) {
        Duration wait = origins.longestWait(origin).filter(Duration::isPositive).orElse(Duration.ZERO);
        boolean isClaimed = origin.equals(Origin.UNMARKED) || rule.isClaimed(origin);
        if (isClaimed && wait.compareTo(longestWaitOfClaimed) > 0) {
            longestWaitOfClaimed = wait;
        }
        if (!isClaimed || canBeRelieved(origin)) {
            int emails = origins.countQueued(origin, MOST_COUNTED);
            waiting.add(new WaitingOrigin(origin.id(), describe(origin), emails, isClaimed, (int) wait.toSeconds()));
        }
    }

    /** Whether its processes run but cannot send, while others can. Capturing production's emails would be no relief. */
    private boolean canBeRelieved(Origin origin) {
        List<RunningSender> own =
                claimers().filter(sender -> sender.origin().equals(origin)).toList();
        return !own.isEmpty()
                && own.stream().noneMatch(sender -> sender.state().isUp())
                && senders().stream().anyMatch(other -> other.origin().isTrial() == origin.isTrial());
    }

    private Stream<RunningSender> claimers() {
        return rule.running().stream()
                .filter(sender -> sender.claims() && sender.origin().isReadable());
    }

    /** A process that is killed at its very start leaves no description. */
    private String describe(Origin origin) {
        return descriptions.getOrDefault(origin, origin.id());
    }

    public List<WaitingOrigin> waiting() {
        return List.copyOf(waiting);
    }

    /** Returns the origins whose emails have been due for this long with nobody to claim them, although some sender is running. */
    public List<WaitingOrigin> unclaimedFor(Duration time) {
        return waiting.stream()
                .filter(origin -> !rule.running().isEmpty() && !origin.isRunning())
                .filter(origin -> origin.dueSeconds() >= time.toSeconds())
                .toList();
    }

    /** Whether some emails have been due for this long, and all of those have nobody to claim them. */
    public boolean explainsWaitOf(Duration time) {
        return !unclaimedFor(time).isEmpty() && longestWaitOfClaimed.compareTo(time) <= 0;
    }

    /** Returns this origin if a process of it is running and claims emails, whether or not it can send them at the moment. */
    public Optional<Sender> claimer(Origin origin) {
        return claimers()
                .map(RunningSender::origin)
                .filter(origin::equals)
                .findAny()
                .map(any -> new Sender(origin, describe(origin)));
    }

    /** Returns the origins of the running processes that claim emails and can send them, real ones first. */
    public List<Sender> senders() {
        return claimers()
                .filter(sender -> sender.state().isUp())
                .map(RunningSender::origin)
                .distinct()
                .sorted(Comparator.comparing(Origin::isTrial).thenComparing(Origin::id))
                .map(origin -> new Sender(origin, describe(origin)))
                .toList();
    }
}
