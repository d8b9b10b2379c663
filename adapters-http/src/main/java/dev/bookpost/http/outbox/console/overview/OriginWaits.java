package dev.bookpost.http.outbox.console.overview;

import dev.bookpost.application.outbox.operations.Operations;
import dev.bookpost.domain.outbox.WaitingOrigin;
import dev.bookpost.domain.outbox.health.MailFlow;
import dev.bookpost.domain.outbox.health.Overview;
import dev.bookpost.domain.outbox.origins.QueueByOrigin;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The emails that wait for another origin, as far as the overview mentions them. It leaves out a short wait, as during a restart.
 *
 * @param explainsDelay whether no other email is late
 */
@NullMarked
public record OriginWaits(List<WaitingOrigin> origins, boolean explainsDelay) {

    private static final Duration LONG = Duration.ofSeconds(MailFlow.LONG_SECONDS);

    static OriginWaits read(Operations operations, Overview now) {
        if (now.oldestSeconds() < LONG.toSeconds()
                && now.stats().relay().state().isUp()) {
            return new OriginWaits(List.of(), false);
        }
        QueueByOrigin queue = operations.handOvers().queue();
        return new OriginWaits(
                Stream.concat(
                                queue.unclaimedFor(LONG).stream(),
                                queue.waiting().stream().filter(WaitingOrigin::isRunning))
                        .toList(),
                queue.explainsWaitOf(LONG));
    }
}
