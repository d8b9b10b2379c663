package dev.bookpost.http.outbox.console.overview;

import dev.bookpost.application.outbox.console.BounceSources;
import dev.bookpost.application.outbox.console.ConnectionLimit;
import dev.bookpost.application.outbox.console.OwnProcess;
import dev.bookpost.application.outbox.operations.LossQueries;
import dev.bookpost.application.outbox.operations.LossSummary;
import dev.bookpost.application.outbox.operations.Operations;
import dev.bookpost.application.outbox.resend.OutdatedLosses;
import dev.bookpost.domain.outbox.DelayedEmails;
import dev.bookpost.domain.outbox.ProviderStatus;
import dev.bookpost.domain.outbox.bounces.MailboxStatus;
import dev.bookpost.domain.outbox.health.Impact;
import dev.bookpost.domain.outbox.health.Overview;
import dev.bookpost.domain.outbox.health.ResendDeadlines;
import dev.bookpost.domain.outbox.restore.RestoreRepository;
import dev.bookpost.http.outbox.console.visit.Visit;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Reads the overview's figures, one read at a time. Visitors who arrive during a read share the next one, so each sees what she has just
 * changed. The page's own refreshes also accept figures that are two seconds old.
 */
public final class Overviews {

    private static final long SHARED_FOR = TimeUnit.SECONDS.toNanos(2);

    /**
     * What the overview shows to everyone.
     *
     * @param notSent those of the recent bounces that never left their provider
     * @param captures how many emails of the last 24 hours were captured
     * @param queuedAfterRestore how many queued emails may have been sent since the backup; empty unless a restore has paused sending
     */
    public record Figures(
            Overview now,
            DelayedEmails delayed,
            LossSummary losses,
            Map<LossQueries.DeadCause, ResendDeadlines> deadlinesOfDead,
            OutdatedLosses outdated,
            Optional<MailboxStatus.Failure> mailboxFailure,
            List<ProviderStatus> providers,
            Set<UUID> notSent,
            DeadReplies deadReplies,
            int captures,
            Impact impact,
            Optional<Instant> alertsFailingSince,
            Optional<RestoreRepository.SetAside> latestRestore,
            OptionalInt queuedAfterRestore,
            BounceSources bounces,
            OriginWaits origins) {

        /** Returns the latest restore, if any emails are still set aside. */
        public Optional<RestoreRepository.SetAside> setAside() {
            return latestRestore.filter(RestoreRepository.SetAside::hasEmails);
        }
    }

    private final Semaphore reading = new Semaphore(1, true);
    private @Nullable Figures shared;
    private long startedAt;
    private long finishedAt;

    Figures of(Visit visit) {
        long askedAt = System.nanoTime();
        return ConnectionLimit.inTurn(reading, () -> {
            boolean isFresh = visit.isRefresh() ? askedAt - finishedAt < SHARED_FOR : startedAt - askedAt > 0;
            if (shared == null || !isFresh) {
                long start = System.nanoTime();
                shared = read(visit);
                startedAt = start;
                finishedAt = System.nanoTime();
            }
            return shared;
        });
    }

    private static Figures read(Visit visit) {
        Operations operations = visit.operations();
        OwnProcess process = visit.host().process();
        Overview now =
                operations.status().overview(visit.words().startOf(visit.words().today()));
        OutdatedLosses outdated = OutdatedLosses.read(operations, visit.host().resends(operations));
        return new Figures(
                now,
                operations.status().delayed(),
                LossSummary.read(operations, outdated.undelivered().keySet()),
                process.retention()
                        .get()
                        .filter(any -> now.stats().dead() > 0 || !now.dead().isEmpty())
                        .map(retention -> operations
                                .losses()
                                .deadlinesOfDead(retention, outdated.dead().keySet()))
                        .orElse(Map.of()),
                outdated,
                operations.status().mailboxFailure(),
                operations.status().providers(),
                operations.details().notSent(now.delivery().recentBounces()),
                now.dead().isEmpty() ? new DeadReplies(List.of()) : DeadReplies.read(operations),
                operations.status().recentCaptures(),
                operations.status().impactOf(now.stats()),
                visit.host().alerts().flatMap(alerts -> process.connections().call(alerts::failingSince)),
                operations.losses().latestRestore(),
                now.stats().paused() ? operations.losses().stillQueuedInPauseAfterRestore() : OptionalInt.empty(),
                process.connections().call(process.bounces()),
                OriginWaits.read(operations, now));
    }
}
