package dev.bookpost.persistence;

import dev.bookpost.domain.Transaction;
import dev.bookpost.domain.booking.BookingRepository;
import dev.bookpost.domain.booking.ResourceRepository;
import dev.bookpost.domain.directory.DirectoryRepository;
import dev.bookpost.domain.events.internal.EventRepository;
import dev.bookpost.domain.feed.FeedRepository;
import dev.bookpost.domain.member.MemberRepository;
import dev.bookpost.domain.notice.SubscriptionRepository;
import dev.bookpost.domain.outbox.OperatorRepository;
import dev.bookpost.domain.outbox.Outbox;
import dev.bookpost.domain.pass.PassLedger;
import dev.bookpost.domain.pass.PassRepository;
import dev.bookpost.domain.report.ReportRepository;
import dev.bookpost.domain.studio.internal.AccountLinkRepository;
import dev.bookpost.domain.studio.internal.CallRepository;
import dev.bookpost.domain.studio.internal.NoticeRepository;
import dev.bookpost.domain.studio.internal.ScheduleRepository;
import dev.bookpost.domain.studio.internal.TermsRepository;
import dev.bookpost.domain.studio.internal.WaitlistRequestRepository;
import dev.bookpost.domain.timetable.SubstitutionRepository;
import dev.bookpost.domain.token.internal.ApiTokenRepository;
import dev.bookpost.domain.waitlist.WaitlistRepository;
import dev.bookpost.persistence.booking.JooqBookingRepository;
import dev.bookpost.persistence.booking.JooqResourceRepository;
import dev.bookpost.persistence.events.internal.JooqEventRepository;
import dev.bookpost.persistence.member.JooqDirectoryRepository;
import dev.bookpost.persistence.member.JooqMemberRepository;
import dev.bookpost.persistence.outbox.JooqOperatorRepository;
import dev.bookpost.persistence.studio.JooqAccountLinkRepository;
import dev.bookpost.persistence.studio.JooqCallRepository;
import dev.bookpost.persistence.studio.JooqFeedRepository;
import dev.bookpost.persistence.studio.JooqNoticeRepository;
import dev.bookpost.persistence.studio.JooqPassLedger;
import dev.bookpost.persistence.studio.JooqPassRepository;
import dev.bookpost.persistence.studio.JooqReportRepository;
import dev.bookpost.persistence.studio.JooqScheduleRepository;
import dev.bookpost.persistence.studio.JooqSubscriptionRepository;
import dev.bookpost.persistence.studio.JooqSubstitutionRepository;
import dev.bookpost.persistence.studio.JooqTermsRepository;
import dev.bookpost.persistence.studio.JooqWaitlistRepository;
import dev.bookpost.persistence.studio.JooqWaitlistRequestRepository;
import dev.bookpost.persistence.token.internal.JooqApiTokenRepository;
import org.jooq.DSLContext;
import org.jspecify.annotations.NullMarked;

/** The studio's repositories in PostgreSQL, on the connection of one transaction. */
@NullMarked
public record JooqTransaction(DSLContext db, Outbox outbox) implements Transaction {

    @Override
    public MemberRepository members() {
        return new JooqMemberRepository(db);
    }

    @Override
    public DirectoryRepository directory() {
        return new JooqDirectoryRepository(db);
    }

    @Override
    public AccountLinkRepository accountLinks() {
        return new JooqAccountLinkRepository(db);
    }

    @Override
    public ApiTokenRepository apiTokens() {
        return new JooqApiTokenRepository(db);
    }

    @Override
    public ResourceRepository resources() {
        return new JooqResourceRepository(db);
    }

    @Override
    public ScheduleRepository schedules() {
        return new JooqScheduleRepository(db);
    }

    @Override
    public SubstitutionRepository substitutions() {
        return new JooqSubstitutionRepository(db);
    }

    @Override
    public BookingRepository bookings() {
        return new JooqBookingRepository(db);
    }

    @Override
    public TermsRepository terms() {
        return new JooqTermsRepository(db);
    }

    @Override
    public WaitlistRepository waitlists() {
        return new JooqWaitlistRepository(db);
    }

    @Override
    public WaitlistRequestRepository waitlistRequests() {
        return new JooqWaitlistRequestRepository(db);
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
    public NoticeRepository notices() {
        return new JooqNoticeRepository(db);
    }

    @Override
    public CallRepository calls() {
        return new JooqCallRepository(db);
    }

    @Override
    public SubscriptionRepository subscriptions() {
        return new JooqSubscriptionRepository(db);
    }

    @Override
    public FeedRepository feeds() {
        return new JooqFeedRepository(db);
    }

    @Override
    public EventRepository events() {
        return new JooqEventRepository(db);
    }

    @Override
    public ReportRepository reports() {
        return new JooqReportRepository(db);
    }

    @Override
    public OperatorRepository emails() {
        return new JooqOperatorRepository(db);
    }
}
