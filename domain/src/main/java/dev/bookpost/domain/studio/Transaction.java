package dev.bookpost.domain.studio;

import dev.bookpost.domain.outbox.store.OperatorRepository;
import dev.bookpost.domain.outbox.store.Outbox;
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

/** The studio's repositories, bound to one open transaction. Nothing can be read or written outside one. */
public interface Transaction {

    MemberRepository members();

    DirectoryRepository directory();

    AccountLinkRepository accountLinks();

    ApiTokenRepository apiTokens();

    ResourceRepository resources();

    ScheduleRepository schedules();

    SubstitutionRepository substitutions();

    BookingRepository bookings();

    TermsRepository terms();

    WaitlistRepository waitlists();

    WaitlistRequestRepository waitlistRequests();

    PassRepository passes();

    PassLedger passLedger();

    SentFormRepository sentForms();

    NoticeRepository notices();

    CallRepository calls();

    SubscriptionRepository subscriptions();

    FeedRepository feeds();

    EventRepository events();

    ReportRepository reports();

    /** Enqueues and withdraws the studio's emails. */
    Outbox outbox();

    /** Reads and changes emails as an operator does. */
    OperatorRepository emails();
}
