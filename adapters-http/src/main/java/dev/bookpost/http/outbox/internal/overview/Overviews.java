package dev.bookpost.http.outbox.internal.overview;

import dev.bookpost.application.outbox.internal.alerts.AlertChannelCheck;
import dev.bookpost.application.outbox.internal.operations.LossQueries;
import dev.bookpost.application.outbox.internal.operations.Operations;
import dev.bookpost.domain.outbox.DelayedEmails;
import dev.bookpost.domain.outbox.MailDesk;
import dev.bookpost.domain.outbox.MailboxStatus;
import dev.bookpost.domain.outbox.ProviderStatus;
import dev.bookpost.domain.outbox.internal.health.Impact;
import dev.bookpost.domain.outbox.internal.restore.RestoreRepository;
import dev.bookpost.http.outbox.internal.visit.Visit;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/** Reads the overview's figures. Many people leave that page open, so its refreshes share them for two seconds. */
public final class Overviews {

    private static final long SHARED_FOR = TimeUnit.SECONDS.toNanos(2);

    /**
     * What the overview shows to everyone.
     *
     * @param notSent those of the recent bounces that never left their provider
     * @param captures how many emails of the last 24 hours were captured
     */
    public record Figures(
            MailDesk.Overview now,
            DelayedEmails delayed,
            LossQueries.Summary losses,
            Optional<MailboxStatus.Failure> mailboxFailure,
            List<ProviderStatus> providers,
            Set<UUID> notSent,
            DeadReplies deadReplies,
            int captures,
            Impact impact,
            Optional<Instant> alertsFailingSince,
            Optional<RestoreRepository.SetAside> latestRestore,
            List<String> conflictingSchemas) {

        /** Returns the latest restore, if any emails are still set aside. */
        public Optional<RestoreRepository.SetAside> setAside() {
            return latestRestore.filter(restore -> restore.emails() > 0);
        }

        /** A restore pauses the booking service as of the time at which it is recorded. */
        boolean isPausedByRestore() {
            return latestRestore
                    .filter(restore -> restore.restoredAt().equals(now.stats().pausedSince()))
                    .isPresent();
        }
    }

    private final ReentrantLock lock = new ReentrantLock();
    private @Nullable Figures shared;
    private long readAt;

    Figures of(Visit visit) {
        if (!visit.isRefresh()) {
            return read(visit);
        }
        lock.lock();
        try {
            if (shared == null || System.nanoTime() - readAt > SHARED_FOR) {
                shared = read(visit);
                readAt = System.nanoTime();
            }
            return shared;
        } finally {
            lock.unlock();
        }
    }

    private static Figures read(Visit visit) {
        Operations operations = visit.operations();
        MailDesk.Overview now =
                operations.overview(visit.words().startOf(visit.words().today()));
        return new Figures(
                now,
                operations.delayed(),
                operations.losses().summary(),
                operations.mailboxFailure(),
                operations.providers(),
                operations.notSent(now.delivery().recentBounces()),
                now.dead().isEmpty() ? new DeadReplies(List.of()) : DeadReplies.read(operations),
                operations.recentCaptures(),
                operations.impactOf(now.stats()),
                visit.host().alerts().flatMap(AlertChannelCheck::failingSince),
                operations.losses().latestRestore(),
                operations.conflictingSchemas());
    }
}
