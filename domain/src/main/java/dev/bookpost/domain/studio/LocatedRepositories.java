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

/** Adapts a store that only implements {@code ResourceRepository.featureRepository}. */
@NullMarked
record LocatedRepositories(Transaction tx) implements StudioRepositories {

    @Override
    public DirectoryRepository directory() {
        return tx.repository(DirectoryRepository.class);
    }

    @Override
    public FeedRepository feeds() {
        return tx.repository(FeedRepository.class);
    }

    @Override
    public PassRepository passes() {
        return tx.repository(PassRepository.class);
    }

    @Override
    public PassLedger passLedger() {
        return tx.repository(PassLedger.class);
    }

    @Override
    public ReportRepository reports() {
        return tx.repository(ReportRepository.class);
    }

    @Override
    public SubscriptionRepository subscriptions() {
        return tx.repository(SubscriptionRepository.class);
    }

    @Override
    public SubstitutionRepository substitutions() {
        return tx.repository(SubstitutionRepository.class);
    }

    @Override
    public WaitlistRepository waitlists() {
        return tx.repository(WaitlistRepository.class);
    }
}
