package dev.bookpost.domain.studio;

import dev.bookpost.domain.Transaction;
import dev.bookpost.domain.directory.DirectoryRepository;
import dev.bookpost.domain.events.internal.StudioEvent;
import dev.bookpost.domain.feed.FeedRepository;
import dev.bookpost.domain.notice.SubscriptionRepository;
import dev.bookpost.domain.outbox.internal.Internal;
import dev.bookpost.domain.pass.PassLedger;
import dev.bookpost.domain.pass.PassRepository;
import dev.bookpost.domain.report.ReportRepository;
import dev.bookpost.domain.studio.internal.InternalRepositories;
import dev.bookpost.domain.timetable.SubstitutionRepository;
import dev.bookpost.domain.waitlist.WaitlistRepository;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/** The repositories of the studio features, bound to one transaction. */
@NullMarked
public interface StudioRepositories {

    /** Implemented by the resource repository of a store that supports the studio features. */
    interface Provider {
        StudioRepositories studioRepositories();
    }

    /** Returns the repositories of this transaction. A store that is not a {@link Provider} is asked for each by class. */
    static StudioRepositories of(Transaction tx) {
        return tx.resources() instanceof Provider provider
                ? provider.studioRepositories()
                : new LocatedRepositories(tx);
    }

    DirectoryRepository directory();

    FeedRepository feeds();

    PassRepository passes();

    PassLedger passLedger();

    ReportRepository reports();

    SubscriptionRepository subscriptions();

    SubstitutionRepository substitutions();

    WaitlistRepository waitlists();

    /** Returns the repositories that are not API. Every store except the built-in one gets stand-ins. */
    @Internal
    default InternalRepositories internalRepositories() {
        return StandIns.REPOSITORIES;
    }

    /** Writes an event in the transaction of its change, if this store has an event feed. */
    @Internal
    default void addEvent(StudioEvent event) {
        internalRepositories().events().add(event);
    }

    /** Ends the tokens of a locked account that is being recovered, demoted or erased. */
    @Internal
    default void revokeApiTokens(UUID ownerId) {
        internalRepositories().apiTokens().removeOwnedBy(ownerId);
    }
}
