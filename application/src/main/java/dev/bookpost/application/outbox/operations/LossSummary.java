package dev.bookpost.application.outbox.operations;

import dev.bookpost.domain.outbox.health.Headline;
import dev.bookpost.domain.outbox.health.LossCause;
import dev.bookpost.domain.outbox.health.Losses;
import dev.bookpost.domain.outbox.health.OpenLosses;
import dev.bookpost.domain.outbox.health.ProblemRepository;
import dev.bookpost.domain.outbox.health.ResendDeadlines;
import dev.bookpost.domain.outbox.health.UndeliveredEmail;
import dev.bookpost.domain.outbox.health.UndeliveredList;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * What the overview says about losses.
 *
 * @param dayStart the time from which losses are recent
 * @param deadlines until when the undelivered emails of each cause can be resent
 * @param hasBounces whether any bounce or complaint is stored, open or not
 */
@NullMarked
public record LossSummary(
        Instant dayStart,
        Losses recent,
        OpenLosses open,
        Map<LossCause, ResendDeadlines> deadlines,
        boolean hasBounces) {

    /** More than the console counts, so that a bounced newsletter does not hide the older receipts, whose time runs out first. */
    private static final int MOST_READ = 50_000;

    /** Reads the open undelivered emails once, and derives every figure about them from that. Takes those that cannot be resent. */
    public static LossSummary read(Operations operations, Set<UUID> outdated) {
        UndeliveredList undelivered = operations
                .transactions()
                .manage(repository -> repository.losses().openAfter(Instant.EPOCH, MOST_READ));
        ClosedMarks.addIfPossible(operations, undelivered.closedButUnmarked());
        return operations.transactions().manage(repository -> {
            Instant dayStart = repository.now().minus(Headline.PERIOD);
            ProblemRepository problems = repository.problems();
            return new LossSummary(
                    dayStart,
                    Losses.since(problems, dayStart, undelivered::after),
                    OpenLosses.read(problems, undelivered, dayStart),
                    deadlinesByCause(problems, undelivered, outdated),
                    repository.losses().hasBounces());
        });
    }

    private static Map<LossCause, ResendDeadlines> deadlinesByCause(
            ProblemRepository problems, UndeliveredList undelivered, Set<UUID> outdated) {
        return undelivered.emails().stream()
                .filter(email -> !outdated.contains(email.id()))
                .collect(Collectors.groupingBy(
                        UndeliveredEmail::cause,
                        Collectors.collectingAndThen(
                                Collectors.mapping(UndeliveredEmail::id, Collectors.toList()),
                                problems::deadlinesOfKept)));
    }
}
