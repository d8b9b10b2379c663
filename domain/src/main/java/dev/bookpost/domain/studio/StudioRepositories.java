package dev.bookpost.domain.studio;

import dev.bookpost.domain.Transaction;
import dev.bookpost.domain.directory.DirectoryRepository;
import dev.bookpost.domain.feed.FeedRepository;
import dev.bookpost.domain.notice.SubscriptionRepository;
import dev.bookpost.domain.pass.PassLedger;
import dev.bookpost.domain.pass.PassRepository;
import dev.bookpost.domain.report.ReportRepository;
import dev.bookpost.domain.timetable.SubstitutionRepository;
import dev.bookpost.domain.waitlist.WaitlistRepository;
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
}
