package dev.bookpost.persistence.studio;

import dev.bookpost.domain.directory.DirectoryRepository;
import dev.bookpost.domain.feed.FeedRepository;
import dev.bookpost.domain.notice.SubscriptionRepository;
import dev.bookpost.domain.pass.PassLedger;
import dev.bookpost.domain.pass.PassRepository;
import dev.bookpost.domain.report.ReportRepository;
import dev.bookpost.domain.studio.StudioRepositories;
import dev.bookpost.domain.studio.internal.InternalRepositories;
import dev.bookpost.domain.timetable.SubstitutionRepository;
import dev.bookpost.domain.waitlist.WaitlistRepository;
import dev.bookpost.persistence.events.internal.JooqEventRepository;
import dev.bookpost.persistence.member.JooqDirectoryRepository;
import dev.bookpost.persistence.token.internal.JooqApiTokenRepository;
import org.jooq.DSLContext;
import org.jspecify.annotations.NullMarked;

/** The studio repositories in PostgreSQL. */
@NullMarked
record JooqStudioRepositories(DSLContext db) implements StudioRepositories {

    @Override
    public DirectoryRepository directory() {
        return new JooqDirectoryRepository(db);
    }

    @Override
    public FeedRepository feeds() {
        return new JooqFeedRepository(db);
    }

    @Override
    public PassRepository passes() {
        return new JooqPassRepository(db);
    }

    @Override
    public PassLedger passLedger() {
        return new JooqPassLedger(db);
    }

    @Override
    public ReportRepository reports() {
        return new JooqReportRepository(db);
    }

    @Override
    public SubscriptionRepository subscriptions() {
        return new JooqSubscriptionRepository(db);
    }

    @Override
    public SubstitutionRepository substitutions() {
        return new JooqSubstitutionRepository(db);
    }

    @Override
    public WaitlistRepository waitlists() {
        return new JooqWaitlistRepository(db);
    }

    @Override
    public InternalRepositories internalRepositories() {
        return new InternalRepositories(
                new JooqAccountLinkRepository(db),
                new JooqApiTokenRepository(db),
                new JooqCallRepository(db),
                new JooqEventRepository(db),
                new JooqNoticeRepository(db),
                new JooqScheduleRepository(db),
                new JooqTermsRepository(db),
                new JooqWaitlistRequestRepository(db),
                /* areStandIns= */ false);
    }
}
