package dev.bookpost.http;

import dev.bookpost.application.attendance.AttendanceRegister;
import dev.bookpost.application.booking.Approvals;
import dev.bookpost.application.booking.Bookings;
import dev.bookpost.application.booking.Branding;
import dev.bookpost.application.booking.Resources;
import dev.bookpost.application.desk.Mails;
import dev.bookpost.application.desk.internal.StudioResends;
import dev.bookpost.application.directory.Exports;
import dev.bookpost.application.directory.MemberDirectory;
import dev.bookpost.application.directory.MemberImport;
import dev.bookpost.application.directory.StaffDirectory;
import dev.bookpost.application.feed.CalendarFeeds;
import dev.bookpost.application.internal.UseCaseFactory;
import dev.bookpost.application.member.Accounts;
import dev.bookpost.application.member.FirstRun;
import dev.bookpost.application.member.Members;
import dev.bookpost.application.notice.Subscriptions;
import dev.bookpost.application.pass.Passes;
import dev.bookpost.application.report.MonthlyReports;
import dev.bookpost.application.series.WeeklySeries;
import dev.bookpost.application.timetable.Timetable;
import dev.bookpost.application.token.internal.ApiTokens;
import dev.bookpost.application.waitlist.Waitlists;
import dev.bookpost.domain.outbox.internal.Internal;
import java.time.Clock;

/** What can be done from outside. */
public record UseCases(
        Members members, Accounts accounts, Resources resources, Bookings bookings, Approvals approvals,
        Mails mails, Branding branding, Clock clock, FirstRun firstRun) {

    public UseCases(
            Members members, Accounts accounts, Resources resources, Bookings bookings, Approvals approvals,
            Mails mails, Branding branding, Clock clock) {
        this(members, accounts, resources, bookings, approvals, mails, branding, clock,
                new FirstRun(members.transactions(), members.passwords(), clock));
    }

    public MemberDirectory directory() {
        return factory().directory();
    }

    public StaffDirectory staff() {
        return factory().staff();
    }

    public MemberImport memberImport() {
        return factory().memberImport();
    }

    public Exports exports() {
        return factory().exports();
    }

    public Waitlists waitlists() {
        return factory().waitlists();
    }

    public WeeklySeries series() {
        return factory().series();
    }

    public AttendanceRegister attendance() {
        return factory().attendance();
    }

    public Passes passes() {
        return factory().passes();
    }

    public Timetable timetable() {
        return factory().timetable();
    }

    public Subscriptions subscriptions() {
        return factory().subscriptions();
    }

    public CalendarFeeds feeds() {
        return factory().feeds();
    }

    public MonthlyReports reports() {
        return factory().reports();
    }

    @Internal
    public ApiTokens apiTokens() {
        return UseCaseFactory.apiTokens(members);
    }

    @Internal
    public StudioResends resends() {
        return factory().resends(mails.preview());
    }

    @Internal
    public UseCaseFactory factory() {
        return new UseCaseFactory(bookings.transactions(), approvals, clock);
    }
}
