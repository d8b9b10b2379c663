package dev.bookpost.application.outbox.operations;

import dev.bookpost.domain.outbox.WaitingOrigin;
import dev.bookpost.domain.outbox.actionlog.LoggedAction;
import dev.bookpost.domain.outbox.origins.Origin;
import dev.bookpost.domain.outbox.origins.QueueByOrigin;
import dev.bookpost.domain.outbox.runtime.Batches;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Gives the emails that wait for one origin to a sender of another. */
@NullMarked
public record HandOvers(Operations operations) {

    private static final int EVENTS_AT_ONCE = 500;

    /**
     * A hand-over that is possible now.
     *
     * @param from whose emails it moves
     * @param to who gets them
     */
    public record Choice(WaitingOrigin from, QueueByOrigin.Sender to) {

        /** Returns what the operator should know before she confirms it, if anything. */
        public Optional<Risk> risk() {
            Origin old = new Origin(from.id());
            if (to.origin().isTrial() != old.isTrial()) {
                return Optional.of(old.isTrial() ? Risk.DELIVERED : Risk.CAPTURED);
            }
            return to.origin().isLocal() && !old.isLocal() ? Optional.of(Risk.LOCAL_SERVER) : Optional.empty();
        }
    }

    /** What a hand-over may do that the emails' own setup would not have. */
    public enum Risk {
        DELIVERED("These emails come from a process that captures, and the sender delivers them to their recipients."),
        CAPTURED("The sender captures emails, so their recipients may never get them."),
        LOCAL_SERVER("The sender's mail server is on its own machine, and may be a test server.");

        private final String warning;

        Risk(String warning) {
            this.warning = warning;
        }

        /** Returns it in English, for commands and exceptions. */
        public String warning() {
            return warning;
        }
    }

    /** Returns which emails wait, and who could send them. */
    public QueueByOrigin queue() {
        return operations.transactions().manage(repository -> new QueueByOrigin(repository.origins()));
    }

    /**
     * Chooses a hand-over by the ids of two origins. Either can be null if there is only one to choose from.
     *
     * @param own the caller's origin. If it is running, it gets the emails of any other origin, even while its mail server is failing
     * @return nothing if no emails wait for that origin
     * @throws IllegalStateException if no sender can take them, or the choice is not clear. The message lists the choices
     */
    public Optional<Choice> choose(@Nullable String from, @Nullable String to, Origin own) {
        QueueByOrigin queue = queue();
        List<WaitingOrigin> origins = queue.waiting().stream()
                .filter(origin -> from == null || origin.id().equals(from))
                .toList();
        if (origins.size() > 1) {
            throw new IllegalStateException("Emails wait for several origins. Choose one by its id:"
                    + origins.stream()
                            .map(origin -> line(origin.id(), origin.description()))
                            .collect(Collectors.joining()));
        }
        return origins.stream()
                .findFirst()
                .map(origin -> new Choice(
                        origin,
                        queue.claimer(own)
                                .filter(sender -> !own.id().equals(origin.id()))
                                .orElseGet(() -> chooseSender(queue.senders(), to))));
    }

    private static QueueByOrigin.Sender chooseSender(List<QueueByOrigin.Sender> senders, @Nullable String to) {
        if (senders.isEmpty()) {
            throw new IllegalStateException("No running process can send emails. Start the one that should send them.");
        }
        return senders.stream()
                .filter(sender ->
                        to == null ? senders.size() == 1 : sender.origin().id().equals(to))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("Choose one of the running senders by its id:"
                        + senders.stream()
                                .map(sender -> line(sender.origin().id(), sender.description()))
                                .collect(Collectors.joining())));
    }

    private static String line(String id, String description) {
        return "\n  " + id + "  " + description;
    }

    /** Moves the emails in many short transactions, and returns how many were queued. Dead ones move too, so that they can be requeued, and so do the events that no listener has had. */
    public int apply(Choice choice) {
        Origin from = new Origin(choice.from().id());
        Origin to = choice.to().origin();
        UUID entry = UUID.randomUUID();
        Batches.repeatWhile(
                () -> operations.change(repository -> repository.origins().moveDead(from, to)) > 0);
        Batches.repeatWhile(() ->
                operations.change(repository -> repository.events().move(from, to, EVENTS_AT_ONCE)) == EVENTS_AT_ONCE
                        && !from.equals(to));
        int total = 0;
        for (int moved = moveSome(from, to, entry); moved > 0; moved = moveSome(from, to, entry)) {
            total += moved;
        }
        // The old setup's failure may have put some back for an hour.
        operations.change(repository -> {
            repository.requestRetry();
            return true;
        });
        return total;
    }

    private int moveSome(Origin from, Origin to, UUID entry) {
        return operations.change(repository -> {
            int moved = repository.origins().moveQueued(from, to);
            if (moved > 0) {
                repository.resends().log(entry, operations.operator().name(), LoggedAction.HANDED_OVER, moved);
            }
            return moved;
        });
    }
}
