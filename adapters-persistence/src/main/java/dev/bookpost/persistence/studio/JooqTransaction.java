package dev.bookpost.persistence.studio;

import dev.bookpost.domain.outbox.store.OperatorRepository;
import dev.bookpost.domain.studio.Transaction;
import dev.bookpost.domain.studio.apitoken.ApiTokenRepository;
import dev.bookpost.domain.studio.booking.BookingRepository;
import dev.bookpost.domain.studio.booking.ResourceRepository;
import dev.bookpost.domain.studio.calendar.FeedRepository;
import dev.bookpost.domain.studio.changepolicy.TermsRepository;
import dev.bookpost.domain.studio.events.EventRepository;
import dev.bookpost.domain.studio.forms.SentFormRepository;
import dev.bookpost.domain.studio.member.AccountLinkRepository;
import dev.bookpost.domain.studio.member.DirectoryRepository;
import dev.bookpost.domain.studio.member.MemberRepository;
import dev.bookpost.domain.studio.notice.CallRepository;
import dev.bookpost.domain.studio.notice.NoticeRepository;
import dev.bookpost.domain.studio.notice.SubscriptionRepository;
import dev.bookpost.domain.studio.pass.PassLedger;
import dev.bookpost.domain.studio.pass.PassRepository;
import dev.bookpost.domain.studio.report.ReportRepository;
import dev.bookpost.domain.studio.timetable.ScheduleRepository;
import dev.bookpost.domain.studio.timetable.SubstitutionRepository;
import dev.bookpost.domain.studio.waitlist.WaitlistRepository;
import dev.bookpost.domain.studio.waitlist.WaitlistRequestRepository;
import dev.bookpost.persistence.outbox.postgres.JooqOperatorRepository;
import dev.bookpost.persistence.outbox.postgres.JooqOutbox;
import org.jooq.DSLContext;
import org.jspecify.annotations.NullMarked;

/** The studio's repositories in PostgreSQL, on the connection of one transaction. */
@NullMarked
public record JooqTransaction(DSLContext db, JooqOutbox outbox) implements Transaction {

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
    public SentFormRepository sentForms() {
        return new JooqSentFormRepository(db);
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

    /**
     * Makes PostgreSQL plan each query again for the rest of this transaction. A plan that was cached while the outbox was small would read
     * every email for each batch of a bulk action. Other transactions keep their cached plans, which make bookings faster.
     */
    @Override
    public OperatorRepository emails() {
        db.execute("set local plan_cache_mode = force_custom_plan");
        return new JooqOperatorRepository(db, outbox.origin());
    }
}
