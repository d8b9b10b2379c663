package dev.bookpost.tests.notice;

import dev.bookpost.application.studio.notice.Announcements;
import dev.bookpost.application.studio.notice.Calls;
import dev.bookpost.domain.studio.booking.BookingRepository.Filter;
import dev.bookpost.tests.Browser;
import dev.bookpost.tests.booking.MovableClock;
import dev.bookpost.tests.booking.QueuedEmails;
import dev.bookpost.tests.booking.TestStudio;
import dev.bookpost.tests.booking.TestStudio.Person;
import dev.bookpost.tests.jdbc.Tables;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** A class with one booking, in a studio whose clock the test moves. */
abstract class UntoldFixture {
    static final MovableClock CLOCK = new MovableClock();
    static final Instant START = TestStudio.at(40);
    static final String CLOSED = "'closures': [{'from': '2027-03-02', 'to': '2027-03-02'}]";

    static final TestStudio STUDIO = new TestStudio("untold", CLOCK, 1_000);

    static final Person OWNER = STUDIO.operator;

    final Calls calls = new Calls(STUDIO.transactions, CLOCK);
    final UUID group =
            STUDIO.resource("'capacity': 2, 'lengths': [60], 'everyMinutes': 60, 'hours': {'tue': '16:00-18:00'}");
    final String settings = "/studio/resources/" + group;
    final Person member = STUDIO.member("Regular");
    final String booking = member.book(group, 40, 41).expect(201).text("id");

    @BeforeEach
    void removeAddress() {
        STUDIO.db.execute("update studio set address = '{}'");
    }

    @AfterEach
    void reset() {
        Tables.empty(STUDIO.db, "resource", "email_outbox");
        STUDIO.db.execute("update studio set closures = '[]'");
        CLOCK.now = TestStudio.NOW;
    }

    void edit(String fields) {
        OWNER.client()
                .send("PATCH", "/api/resources/" + group, "{" + fields + "}")
                .expect(200);
    }

    void minutesBefore(int minutes) {
        CLOCK.now = START.minusSeconds(60L * minutes);
    }

    void runJob(int... minutesBefore) {
        for (int minutes : minutesBefore) {
            minutesBefore(minutes);
            new Announcements(STUDIO.transactions, STUDIO.useCases.approvals().lifecycle(), CLOCK).sendDue();
        }
    }

    List<String> toCall() {
        return calls.open(OWNER.member(), new Filter(null, group, null, null, null), 10).stream()
                .flatMap(call -> call.changes().stream())
                .map(change -> change.topic().name())
                .toList();
    }

    List<String> emails(String kind) {
        return QueuedEmails.of(STUDIO, member, kind).stream()
                .map(email -> email.getPlainText())
                .toList();
    }

    List<String> news() {
        return emails("details-changed").stream()
                .map(text -> text.substring(0, text.indexOf(':')))
                .toList();
    }

    void cancel() {
        OWNER.client()
                .post("/api/bookings/" + booking + "/cancel", "{'reason': 'Burst pipe'}")
                .expect(200);
    }

    String shownEntries() {
        return Browser.valueOf("entries", OWNER.page("/studio/day"));
    }

    void tick(String entries) {
        OWNER.submit("/studio/calls", "member=" + member.member().id(), "entries=" + entries);
    }

    void setAddress(String byLanguage) {
        OWNER.client()
                .send("PATCH", "/api/studio", "{'names': {'en': 'Studio'}, 'address': {" + byLanguage + "}}")
                .expect(200);
    }
}
