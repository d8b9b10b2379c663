package dev.bookpost.persistence.studio;

import dev.bookpost.domain.directory.DirectoryRepository;
import dev.bookpost.domain.events.internal.EventRepository;
import dev.bookpost.domain.feed.FeedRepository;
import dev.bookpost.domain.notice.SubscriptionRepository;
import dev.bookpost.domain.pass.PassLedger;
import dev.bookpost.domain.pass.PassRepository;
import dev.bookpost.domain.report.ReportRepository;
import dev.bookpost.domain.studio.StudioRepositories;
import dev.bookpost.domain.studio.internal.AccountLinkRepository;
import dev.bookpost.domain.studio.internal.CallRepository;
import dev.bookpost.domain.studio.internal.NoticeRepository;
import dev.bookpost.domain.studio.internal.ScheduleRepository;
import dev.bookpost.domain.studio.internal.TermsRepository;
import dev.bookpost.domain.studio.internal.WaitlistRequestRepository;
import dev.bookpost.domain.timetable.SubstitutionRepository;
import dev.bookpost.domain.token.internal.ApiTokenRepository;
import dev.bookpost.domain.waitlist.WaitlistRepository;
import dev.bookpost.persistence.events.internal.JooqEventRepository;
import dev.bookpost.persistence.member.JooqDirectoryRepository;
import dev.bookpost.persistence.token.internal.JooqApiTokenRepository;
import java.util.Optional;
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
    public TermsRepository terms() {
        return new JooqTermsRepository(db);
    }

    @Override
    public Optional<ScheduleRepository> schedules() {
        return Optional.of(new JooqScheduleRepository(db));
    }

    @Override
    public Optional<CallRepository> calls() {
        return Optional.of(new JooqCallRepository(db));
    }

    @Override
    public Optional<NoticeRepository> notices() {
        return Optional.of(new JooqNoticeRepository(db));
    }

    @Override
    public Optional<WaitlistRequestRepository> waitlistRequests() {
        return Optional.of(new JooqWaitlistRequestRepository(db));
    }

    @Override
    public Optional<EventRepository> events() {
        return Optional.of(new JooqEventRepository(db));
    }

    @Override
    public Optional<ApiTokenRepository> apiTokens() {
        return Optional.of(new JooqApiTokenRepository(db));
    }

    @Override
    public Optional<AccountLinkRepository> accountLinks() {
        return Optional.of(new JooqAccountLinkRepository(db));
    }
}
