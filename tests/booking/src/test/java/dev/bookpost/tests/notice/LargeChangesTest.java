package dev.bookpost.tests.notice;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import dev.bookpost.application.studio.notice.Announcements;
import dev.bookpost.application.studio.notice.Calls;
import dev.bookpost.application.studio.resource.StudioForm;
import dev.bookpost.application.studio.timetable.ClosedBookings;
import dev.bookpost.domain.studio.booking.BookingRepository.Filter;
import dev.bookpost.domain.studio.hours.OpeningHours;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.tests.booking.MovableClock;
import dev.bookpost.tests.booking.TestStudio;
import java.lang.management.ManagementFactory;
import java.util.Map;
import java.util.stream.Collectors;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A change to 200,000 bookings, or 100,000 open calls, costs a page or the job no more than what it shows or sends. */
@Tag("full")
@Tag("members")
class LargeChangesTest {
    private static final long MAX_ALLOCATED_MEGABYTES = 600;

    /** Two classes with seven full sessions a day, from tomorrow on. */
    private static final String DATA = """
            alter table booking drop constraint no_double_booking; -- its index is slow to fill
            insert into member (id, email, name, locale, time_zone)
            select md5('member' || i)::uuid, i || '@large.example', 'Member ' || i, 'en', 'UTC'
            from generate_series(0, 19999) i;
            insert into booking (id, resource_id, unit, member_id, note, starts_at, ends_at, free_again_at, status,
                                 request, revision, status_fixed_at, created_at)
            select gen_random_uuid(), resource.id, 1 + i % 20, md5('member' || i % 20000)::uuid, '',
                   at, at + interval '1 h', at + interval '1 h', 'CONFIRMED', 0, 0, '2027-02-01', '2027-02-01'
            from resource, generate_series(0, 99999) i,
            lateral (select timestamptz '2027-03-02 09:00Z' + (i / 140 * 24 + i / 20 % 7) * interval '1 h' as at) start;
            analyze""";

    private final MovableClock clock = new MovableClock();

    @AutoClose
    private final TestStudio studio = new TestStudio("large_changes", clock, 1_000);

    private final Member owner = studio.operator.member();
    private final Announcements announcements =
            new Announcements(studio.transactions, studio.useCases.approvals().lifecycle(), clock);
    private final SoftAssertions softly = new SoftAssertions();

    @Test
    void nothing_loads_every_booking_or_call() {
        studio.db.execute("truncate resource cascade");
        String hours = OpeningHours.DAYS.stream()
                .map(day -> "'" + day + "': '09:00-16:00'")
                .collect(Collectors.joining(", "));
        for (int n = 0; n < 2; n++) {
            studio.resource("'capacity': 20, 'lengths': [60], 'everyMinutes': 60, 'hours': {" + hours + "}");
        }
        setAddress("1 Hill Street");
        studio.db.execute(DATA);
        clock.now = TestStudio.at(24);
        measure("idle job", announcements::sendDue);
        measure("new address", () -> setAddress("5 River Road"));
        assertThat(studio.column("select max(revision) from booking"))
                .as("no booking is rewritten")
                .containsExactly("0");
        measure(
                "offer",
                () -> assertThat(announcements.offer(owner, null).members()).isEqualTo(20_000));
        measure("job that notices", announcements::sendDue);
        clock.now = TestStudio.at(25);
        measure("job that sends", announcements::sendDue);
        assertThat(studio.column("select id from email_outbox where kind = 'details-changed'"))
                .hasSize(280);
        measure("don't email", () -> announcements.decide(owner, null, false));
        assertThat(announcements.offer(owner, null).members()).isZero();

        studio.db.execute("""
                insert into member_call (resource_id, member_id, booking_id, topic, starts_at, ends_at, email_id, failed)
                select resource_id, member_id, id, 'TEACHER', starts_at, ends_at, id, true
                from booking order by starts_at limit 100000;
                analyze member_call""");
        Calls calls = new Calls(studio.transactions, clock);
        measure(
                "calls",
                () -> assertThat(calls.open(owner, new Filter(null, null, null, null, null), 20))
                        .hasSize(20)
                        .allMatch(
                                call -> call.changes().getFirst().slot().start().equals(TestStudio.at(33))));

        studio.operator
                .client()
                .send("PATCH", "/api/studio", "{'closures': [{'from': '2027-03-10T00:00', 'to': '2027-03-20T00:00'}]}")
                .expect(200);
        ClosedBookings closed = new ClosedBookings(
                studio.transactions, studio.useCases.approvals().lifecycle(), clock);
        measure(
                "ten closed days",
                () -> assertThat(closed.count(owner, null, null)).isEqualTo(2_800));
        softly.assertAll();
    }

    private void setAddress(String address) {
        studio.useCases
                .resources()
                .changeStudio(
                        owner,
                        old -> new StudioForm(
                                Map.of("en", "Studio"), null, Map.of("en", address), null, null, null, null));
    }

    /** Unlike the time, the memory that a step allocates does not depend on the machine. */
    private void measure(String name, Runnable step) {
        ThreadMXBean threads = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);
        long before = threads.getCurrentThreadAllocatedBytes();
        long began = System.nanoTime();
        step.run();
        long megabytes = (threads.getCurrentThreadAllocatedBytes() - before) >> 20;
        System.out.printf("%s: %d MB, %.1f s%n", name, megabytes, (System.nanoTime() - began) / 1e9);
        softly.assertThat(megabytes).as(name).isLessThan(MAX_ALLOCATED_MEGABYTES);
    }
}
