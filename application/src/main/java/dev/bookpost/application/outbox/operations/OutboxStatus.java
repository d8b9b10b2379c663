package dev.bookpost.application.outbox.operations;

import dev.bookpost.domain.Page;
import dev.bookpost.domain.outbox.DelayedEmails;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.ProviderStatus;
import dev.bookpost.domain.outbox.Stats;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.domain.outbox.bounces.MailboxStatus;
import dev.bookpost.domain.outbox.health.Impact;
import dev.bookpost.domain.outbox.health.Overview;
import dev.bookpost.domain.outbox.health.ProviderStatuses;
import dev.bookpost.domain.outbox.search.EmailQuery;
import dev.bookpost.domain.outbox.store.OperatorRepository;
import dev.bookpost.domain.outbox.store.OperatorTransactions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** Reads how the outbox as a whole is doing. The answers are the same for every operator, so callers may share them. */
@NullMarked
public record OutboxStatus(OperatorTransactions transactions) {

    /** Counts the queue exactly. */
    public Stats stats() {
        return transactions.manage(OperatorRepository::stats);
    }

    /** Takes the time from which sent emails are counted. */
    public Overview overview(Instant since) {
        return transactions.manage(repository -> repository.overview(since));
    }

    public boolean isPaused() {
        return transactions.manage(repository -> repository.isPaused());
    }

    public DelayedEmails delayed() {
        return transactions.manage(OperatorRepository::delayed);
    }

    /** Returns how far the failure that these statistics show reaches. */
    public Impact impactOf(Stats stats) {
        return transactions.manage(repository -> Impact.of(stats, repository.problems()));
    }

    /** Returns the state of the primary provider and then of the fallback, or nothing while no dispatcher runs. */
    public List<ProviderStatus> providers() {
        return ProviderStatuses.combine(
                transactions.manage(repository -> repository.deliveries().reports()));
    }

    /** Returns why the bounce mailbox cannot be read. */
    public Optional<MailboxStatus.Failure> mailboxFailure() {
        return transactions.manage(OperatorRepository::mailboxFailure);
    }

    /** Returns the newest dead emails. */
    public List<TrackedMail> newestDead(int limit) {
        return transactions
                .manage(repository ->
                        repository.search(EmailQuery.ANY.in(Set.of(MailState.DEAD)), new Page.Request(null, limit)))
                .items();
    }

    /** Returns how many emails of the last 24 hours were captured and are still kept. */
    public int recentCaptures() {
        return transactions.manage(
                repository -> repository.captures().countSince(repository.now().minus(Duration.ofDays(1))));
    }
}
