package dev.bookpost.http;

import dev.bookpost.application.attendance.AttendanceRegister;
import dev.bookpost.application.booking.Approvals;
import dev.bookpost.application.booking.Bookings;
import dev.bookpost.application.booking.Branding;
import dev.bookpost.application.booking.Resources;
import dev.bookpost.application.desk.Mails;
import dev.bookpost.application.directory.Exports;
import dev.bookpost.application.directory.MemberDirectory;
import dev.bookpost.application.directory.MemberImport;
import dev.bookpost.application.directory.StaffDirectory;
import dev.bookpost.application.feed.CalendarFeeds;
import dev.bookpost.application.member.Accounts;
import dev.bookpost.application.member.FirstRun;
import dev.bookpost.application.member.Members;
import dev.bookpost.application.notice.Subscriptions;
import dev.bookpost.application.pass.Passes;
import dev.bookpost.application.report.MonthlyReports;
import dev.bookpost.application.series.WeeklySeries;
import dev.bookpost.application.timetable.Timetable;
import dev.bookpost.application.waitlist.Waitlists;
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
        return new MemberDirectory(bookings.transactions(), bookings.reminders(), clock);
    }

    public StaffDirectory staff() {
        return new StaffDirectory(bookings.transactions(), clock);
    }

    public MemberImport memberImport() {
        return new MemberImport(bookings.transactions(), clock);
    }

    public Exports exports() {
        return new Exports(bookings.transactions());
    }

    public Waitlists waitlists() {
        return new Waitlists(bookings.transactions(), approvals, clock);
    }

    public WeeklySeries series() {
        return new WeeklySeries(bookings.transactions(), approvals, clock);
    }

    public AttendanceRegister attendance() {
        return new AttendanceRegister(bookings.transactions(), approvals.lifecycle(), clock);
    }

    public Passes passes() {
        return new Passes(bookings.transactions());
    }

    public Timetable timetable() {
        return new Timetable(bookings.transactions(), approvals.lifecycle(), clock);
    }

    public Subscriptions subscriptions() {
        return new Subscriptions(bookings.transactions());
    }

    public CalendarFeeds feeds() {
        return new CalendarFeeds(bookings.transactions(), clock);
    }

    public MonthlyReports reports() {
        return new MonthlyReports(bookings.transactions());
    }
}
