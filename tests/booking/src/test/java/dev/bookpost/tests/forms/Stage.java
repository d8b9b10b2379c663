package dev.bookpost.tests.forms;

import dev.bookpost.domain.studio.member.Role;
import dev.bookpost.tests.TestDatabase;
import dev.bookpost.tests.booking.MovableClock;
import dev.bookpost.tests.booking.TestStudio;
import dev.bookpost.tests.booking.TestStudio.Person;
import dev.bookpost.tests.jdbc.Tables;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;

/** An empty studio with an operator, a member and a class on Mondays at 18:00, in which one form is tried. It is Monday, 10:01. */
final class Stage {
    static final MovableClock CLOCK = new MovableClock();
    private static final String DATABASE = TestDatabase.create("forms");
    static final TestStudio STUDIO = new TestStudio(TestDatabase.pool(DATABASE), CLOCK, 1_000, true);

    /** Shares only the database with the first. */
    static final TestStudio OTHER_PROCESS = new TestStudio(TestDatabase.pool(DATABASE), CLOCK, 1_000, true);

    static final String PASSWORD = "password=" + TestStudio.PASSWORD;

    final Person desk;
    final Person ann;
    final UUID yoga;

    Stage() {
        CLOCK.now = TestStudio.NOW;
        STUDIO.db.execute("delete from sent_form; delete from email_outbox; delete from staff_subscription");
        Tables.empty(STUDIO.db, "resource");
        STUDIO.db.execute(
                "update studio set time_zone = 'UTC'; update outbox_control set paused_since = null, pause_reason = null");
        desk = STUDIO.person("Owner", Role.OPERATOR);
        ann = STUDIO.member("Ann");
        yoga = addClass("");
    }

    UUID addClass(String more) {
        return STUDIO.resource(
                "'name': 'Yoga', 'capacity': 2, 'lengths': [60], 'everyMinutes': 60, 'hours': {'mon': '18:00-19:00'}, 'teacher': 'Kim'"
                        + more);
    }

    Stage edit(String fields) {
        desk.client()
                .send("PATCH", "/api/resources/" + yoga, "{" + fields + "}")
                .expect(200);
        return this;
    }

    Stage course() {
        return edit("'firstDay': '2027-03-01', 'lastDay': '2027-03-22', 'course': true");
    }

    /** Books the class for the member, and returns the booking's page. */
    String book() {
        return "/bookings/" + ann.book(yoga, 18, 19).expect(201).text("id");
    }

    Stage booked() {
        book();
        return this;
    }

    /** Fills the class with two others, puts the member on its waitlist, and returns one of their bookings. */
    String waitBehindOthers() {
        STUDIO.member("Bo").book(yoga, 18, 19).expect(201);
        String booking = STUDIO.member("Cleo").book(yoga, 18, 19).expect(201).text("id");
        ann.client().post("/api/waitlist", TestStudio.request(yoga, 18, 19)).expect(201);
        return booking;
    }

    Stage waiting() {
        waitBehindOthers();
        return this;
    }

    Stage at(int hour) {
        CLOCK.now = TestStudio.at(hour).plusSeconds(600);
        return this;
    }

    Stage withPass(String fields) {
        desk.client()
                .post("/api/members/" + ann.member().id() + "/passes", "{" + fields + "}")
                .expect(201);
        return this;
    }

    Stage unconfirmed() {
        STUDIO.db.execute(
                "update member set email_confirmed = false where id = ?",
                ann.member().id());
        return this;
    }

    String choice(int hour) {
        return "/resources/" + yoga + "/book?minutes=60&start=" + TestStudio.at(hour);
    }

    PageForm visitor(String page, String marker) {
        return PageForm.open(STUDIO.visitor, page, marker);
    }

    PageForm member(String page, String marker) {
        return PageForm.open(ann.client(), page, marker);
    }

    PageForm staff(String page, String marker) {
        return PageForm.open(desk.client(), page, marker);
    }

    PageForm memberPage(String marker) {
        return staff("/studio/members/" + ann.member().id(), marker);
    }

    PageForm settings(String marker) {
        return staff("/studio/resources/" + yoga, marker);
    }

    PageForm classList(String query, String marker) {
        return staff(
                "/studio/bookings?resource=%s&from=%s&to=%s%s"
                        .formatted(yoga, TestStudio.at(18), TestStudio.at(19), query),
                marker);
    }

    /** Returns a digest of each table's rows. */
    static Map<String, String> contents() {
        return eachTable("md5(coalesce(string_agg(t::text, '' order by t::text), ''))");
    }

    /** Runs something, and returns how many rows each table has gained. */
    static Map<String, Long> rowsAddedBy(Runnable work) {
        Map<String, String> before = eachTable("count(*)");
        work.run();
        Map<String, Long> added = new TreeMap<>();
        eachTable("count(*)")
                .forEach((table, count) -> added.put(table, Long.parseLong(count) - Long.parseLong(before.get(table))));
        return added;
    }

    private static Map<String, String> eachTable(String aggregate) {
        String query = STUDIO
                .column("select tablename from pg_tables where schemaname = 'public' and tablename <> 'sent_form'")
                .stream()
                .map(table -> "select '%s', %s::text from %s t".formatted(table, aggregate, table))
                .collect(Collectors.joining(" union all "));
        return STUDIO.db.fetch(query).intoMap(row -> row.get(0, String.class), row -> row.get(1, String.class));
    }
}
