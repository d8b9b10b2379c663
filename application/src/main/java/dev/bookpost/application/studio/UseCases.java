package dev.bookpost.application.studio;

import dev.bookpost.application.studio.apitoken.ApiTokens;
import dev.bookpost.application.studio.attendance.AttendanceRegister;
import dev.bookpost.application.studio.attendance.RegisterCorrections;
import dev.bookpost.application.studio.availability.SlotSearch;
import dev.bookpost.application.studio.booking.Approvals;
import dev.bookpost.application.studio.booking.BookingRequest;
import dev.bookpost.application.studio.booking.BookingSummaries;
import dev.bookpost.application.studio.booking.Bookings;
import dev.bookpost.application.studio.booking.Reminders;
import dev.bookpost.application.studio.calendar.CalendarFeeds;
import dev.bookpost.application.studio.classmove.ClassMoves;
import dev.bookpost.application.studio.classmove.EditWarnings;
import dev.bookpost.application.studio.console.Deliveries;
import dev.bookpost.application.studio.console.Mails;
import dev.bookpost.application.studio.console.StaffOperations;
import dev.bookpost.application.studio.console.StudioResends;
import dev.bookpost.application.studio.demo.FailureCleanup;
import dev.bookpost.application.studio.desk.PendingRequests;
import dev.bookpost.application.studio.desk.Rosters;
import dev.bookpost.application.studio.events.EventFeed;
import dev.bookpost.application.studio.events.WebhookMonitor;
import dev.bookpost.application.studio.forms.SentForms;
import dev.bookpost.application.studio.heldseats.OwnHeldSeats;
import dev.bookpost.application.studio.importing.Importer;
import dev.bookpost.application.studio.lifecycle.BookingLifecycle;
import dev.bookpost.application.studio.member.Accounts;
import dev.bookpost.application.studio.member.FirstRun;
import dev.bookpost.application.studio.member.Members;
import dev.bookpost.application.studio.member.Newcomers;
import dev.bookpost.application.studio.memberdirectory.Exports;
import dev.bookpost.application.studio.memberdirectory.MemberDirectory;
import dev.bookpost.application.studio.memberdirectory.MemberList;
import dev.bookpost.application.studio.memberdirectory.StaffDirectory;
import dev.bookpost.application.studio.memberdirectory.VerifiedMembers;
import dev.bookpost.application.studio.notice.Announcements;
import dev.bookpost.application.studio.notice.Calls;
import dev.bookpost.application.studio.notice.CurrentDetails;
import dev.bookpost.application.studio.notice.Subscriptions;
import dev.bookpost.application.studio.pass.NextTerm;
import dev.bookpost.application.studio.pass.Passes;
import dev.bookpost.application.studio.report.MonthlyReports;
import dev.bookpost.application.studio.resource.Branding;
import dev.bookpost.application.studio.resource.Resources;
import dev.bookpost.application.studio.series.Courses;
import dev.bookpost.application.studio.series.WeeklySeries;
import dev.bookpost.application.studio.timetable.ClosedBookings;
import dev.bookpost.application.studio.timetable.TeacherTimes;
import dev.bookpost.application.studio.timetable.Timetable;
import dev.bookpost.application.studio.waitlist.Waitlists;
import dev.bookpost.domain.outbox.capture.MailPreview;
import dev.bookpost.domain.outbox.providers.RelayCheck;
import dev.bookpost.domain.studio.Transactions;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.member.Passwords;
import java.time.Clock;
import org.jspecify.annotations.NullMarked;

/** The studio's use cases, which are all that pages, routes and scheduled jobs may call. Each is built once, and is thread-safe. */
@NullMarked
public final class UseCases {
    private final Transactions transactions;
    private final Approvals approvals;
    private final Clock clock;
    private final Members members;
    private final Accounts accounts;
    private final FirstRun firstRun;
    private final ApiTokens apiTokens;
    private final Resources resources;
    private final Bookings bookings;
    private final Branding branding;
    private final Mails mails;
    private final MemberDirectory directory;
    private final VerifiedMembers verifiedMembers;
    private final MemberList memberList;
    private final StaffDirectory staff;
    private final Importer importer;
    private final Exports exports;
    private final Waitlists waitlists;
    private final Newcomers newcomers;
    private final WeeklySeries series;
    private final Courses courses;
    private final AttendanceRegister attendance;
    private final RegisterCorrections corrections;
    private final Passes passes;
    private final SentForms sentForms;
    private final NextTerm nextTerm;
    private final BookingSummaries summaries;
    private final Timetable timetable;
    private final SlotSearch slotSearch;
    private final Rosters rosters;
    private final ClosedBookings closedBookings;
    private final ClassMoves classMoves;
    private final OwnHeldSeats ownHeldSeats;
    private final PendingRequests pendingRequests;
    private final TeacherTimes teacherTimes;
    private final EditWarnings editWarnings;
    private final Announcements announcements;
    private final Calls calls;
    private final CurrentDetails currentDetails;
    private final Subscriptions subscriptions;
    private final CalendarFeeds feeds;
    private final EventFeed events;
    private final WebhookMonitor webhookMonitor;
    private final MonthlyReports reports;
    private final Deliveries deliveries;
    private final StaffOperations staffOperations;
    private final StudioResends resends;
    private final FailureCleanup failureCleanup;

    public UseCases(
            Transactions transactions,
            Approvals approvals,
            Passwords passwords,
            MailPreview preview,
            RelayCheck relayCheck,
            Clock clock) {
        this.transactions = transactions;
        this.approvals = approvals;
        this.clock = clock;
        Reminders reminders = approvals.reminders();
        BookingLifecycle lifecycle = approvals.lifecycle();
        members = new Members(transactions, approvals, passwords, clock);
        accounts = new Accounts(transactions, reminders, passwords, clock, lifecycle, approvals::waitsForAddress);
        firstRun = new FirstRun(transactions, passwords, clock);
        apiTokens = new ApiTokens(transactions, passwords, clock);
        resources = new Resources(transactions, reminders, clock, lifecycle);
        bookings = new Bookings(transactions, approvals, reminders, clock);
        branding = new Branding(transactions, preview);
        mails = new Mails(transactions, preview, relayCheck);
        directory = new MemberDirectory(transactions, reminders, clock);
        verifiedMembers = new VerifiedMembers(transactions, approvals);
        memberList = new MemberList(transactions);
        staff = new StaffDirectory(transactions, clock);
        importer = new Importer(transactions, clock);
        exports = new Exports(transactions);
        waitlists = new Waitlists(transactions, approvals, clock);
        newcomers = new Newcomers(transactions, waitlists, clock);
        series = new WeeklySeries(transactions, approvals, clock);
        courses = new Courses(transactions, approvals, clock);
        attendance = new AttendanceRegister(transactions, lifecycle, clock);
        corrections = new RegisterCorrections(transactions, lifecycle);
        passes = new Passes(transactions);
        sentForms = new SentForms(transactions);
        nextTerm = new NextTerm(transactions, clock);
        summaries = new BookingSummaries(transactions, clock);
        timetable = new Timetable(transactions, lifecycle, clock);
        slotSearch = new SlotSearch(transactions, clock);
        rosters = new Rosters(transactions, clock);
        closedBookings = new ClosedBookings(transactions, lifecycle, clock);
        classMoves = new ClassMoves(transactions, lifecycle, clock);
        ownHeldSeats = new OwnHeldSeats(transactions, clock);
        pendingRequests = new PendingRequests(transactions, approvals, clock);
        teacherTimes = new TeacherTimes(transactions, clock);
        editWarnings = new EditWarnings(transactions, clock);
        announcements = new Announcements(transactions, lifecycle, clock);
        calls = new Calls(transactions, clock);
        currentDetails = new CurrentDetails(transactions, approvals, clock);
        subscriptions = new Subscriptions(transactions);
        feeds = new CalendarFeeds(transactions, clock);
        events = new EventFeed(transactions, clock);
        webhookMonitor = new WebhookMonitor(events);
        reports = new MonthlyReports(transactions);
        deliveries = new Deliveries(transactions);
        staffOperations = new StaffOperations(transactions);
        resends = new StudioResends(transactions, preview);
        failureCleanup = new FailureCleanup(staffOperations);
    }

    /** Starts an API request about bookings. */
    public BookingRequest request(Member caller) {
        return new BookingRequest(transactions, approvals, clock, caller, caller);
    }

    public Clock clock() {
        return clock;
    }

    public Approvals approvals() {
        return approvals;
    }

    public Members members() {
        return members;
    }

    public Accounts accounts() {
        return accounts;
    }

    public FirstRun firstRun() {
        return firstRun;
    }

    public ApiTokens apiTokens() {
        return apiTokens;
    }

    public Resources resources() {
        return resources;
    }

    public Bookings bookings() {
        return bookings;
    }

    public Branding branding() {
        return branding;
    }

    public Mails mails() {
        return mails;
    }

    public MemberDirectory directory() {
        return directory;
    }

    public VerifiedMembers verifiedMembers() {
        return verifiedMembers;
    }

    public MemberList memberList() {
        return memberList;
    }

    public StaffDirectory staff() {
        return staff;
    }

    public Importer importer() {
        return importer;
    }

    public Exports exports() {
        return exports;
    }

    public Waitlists waitlists() {
        return waitlists;
    }

    public Newcomers newcomers() {
        return newcomers;
    }

    public WeeklySeries series() {
        return series;
    }

    public Courses courses() {
        return courses;
    }

    public AttendanceRegister attendance() {
        return attendance;
    }

    public RegisterCorrections corrections() {
        return corrections;
    }

    public NextTerm nextTerm() {
        return nextTerm;
    }

    public SentForms sentForms() {
        return sentForms;
    }

    public Passes passes() {
        return passes;
    }

    public BookingSummaries summaries() {
        return summaries;
    }

    public Timetable timetable() {
        return timetable;
    }

    public SlotSearch slotSearch() {
        return slotSearch;
    }

    public Rosters rosters() {
        return rosters;
    }

    public ClosedBookings closedBookings() {
        return closedBookings;
    }

    public ClassMoves classMoves() {
        return classMoves;
    }

    public OwnHeldSeats ownHeldSeats() {
        return ownHeldSeats;
    }

    public PendingRequests pendingRequests() {
        return pendingRequests;
    }

    public TeacherTimes teacherTimes() {
        return teacherTimes;
    }

    public EditWarnings editWarnings() {
        return editWarnings;
    }

    public Announcements announcements() {
        return announcements;
    }

    public Calls calls() {
        return calls;
    }

    public CurrentDetails currentDetails() {
        return currentDetails;
    }

    public Subscriptions subscriptions() {
        return subscriptions;
    }

    public CalendarFeeds feeds() {
        return feeds;
    }

    public EventFeed events() {
        return events;
    }

    public WebhookMonitor webhookMonitor() {
        return webhookMonitor;
    }

    public MonthlyReports reports() {
        return reports;
    }

    public Deliveries deliveries() {
        return deliveries;
    }

    public StaffOperations staffOperations() {
        return staffOperations;
    }

    public StudioResends resends() {
        return resends;
    }

    public FailureCleanup failureCleanup() {
        return failureCleanup;
    }
}
