package dev.bookpost.http.outbox.console.overview;

import static java.util.Objects.requireNonNull;

import dev.bookpost.application.outbox.operations.HandOvers;
import dev.bookpost.domain.outbox.WaitingOrigin;
import dev.bookpost.domain.outbox.origins.QueueByOrigin;
import dev.bookpost.http.outbox.console.visit.ConsoleError;
import dev.bookpost.http.outbox.console.visit.ConsoleResponse;
import dev.bookpost.http.outbox.console.visit.Visit;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Asks before it gives one origin's emails to a running sender.
 *
 * @param origin null if its emails are not waiting any more
 */
@NullMarked
public record HandOverPage(Visit visit, @Nullable WaitingOrigin origin, List<QueueByOrigin.Sender> senders) {

    public static ConsoleResponse ask(Visit visit) {
        QueueByOrigin queue = visit.operations().handOvers().queue();
        return visit.page(
                "handover",
                visit.text("origin.question"),
                new HandOverPage(visit, chosen(visit, queue).orElse(null), queue.senders()));
    }

    /** A form that is sent twice finds nothing left to do. */
    public static ConsoleResponse act(Visit visit) {
        visit.operations().operator().requireMayChange();
        HandOvers handOvers = visit.operations().handOvers();
        QueueByOrigin queue = handOvers.queue();
        Optional<WaitingOrigin> origin = chosen(visit, queue);
        Optional<QueueByOrigin.Sender> sender = queue.senders().stream()
                .filter(each -> each.origin().id().equals(visit.parameters().first("to")))
                .findFirst();
        if (origin.isPresent() && sender.isEmpty()) {
            throw new ConsoleError(409, "origin.senderGone");
        }
        origin.ifPresent(from -> handOvers.apply(new HandOvers.Choice(from, sender.orElseThrow())));
        return visit.redirect("");
    }

    private static Optional<WaitingOrigin> chosen(Visit visit, QueueByOrigin queue) {
        return queue.waiting().stream()
                .filter(origin -> origin.id().equals(visit.parameters().first("from")))
                .findFirst();
    }

    /** Returns the key of the warning about giving the emails to this sender, if it needs one. */
    public Optional<String> warning(QueueByOrigin.Sender sender) {
        return new HandOvers.Choice(requireNonNull(origin), sender).risk().map(risk -> "origin.warning." + risk);
    }
}
