package dev.bookpost.tests.booking;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.tests.Client.Answer;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.booking.TestStudio.Person;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a change locks when people are waiting. Yoga and pilates have one seat each, and the same teacher. */
@Tag("slow")
class WaitlistLocksTest extends LockFixture {

    private static final Second UNHINDERED = new Second(false, 201);

    private final Person ben = STUDIO.member("Ben");
    private final Person cleo = STUDIO.member("Cleo");
    private final String name = UUID.randomUUID().toString();
    private final UUID yoga = STUDIO.resource("'teacher': '" + name + "'");
    private final UUID pilates = STUDIO.resource("'teacher': '" + name + "'");
    private final UUID dance = STUDIO.resource("'teacher': 'Not " + name + "'");

    @Test
    void a_cancellation_promotes_without_stopping_other_hours_although_another_class_is_full() {
        String booking = book(ann, yoga, 40);
        join(cleo, yoga, 40).expect(201);
        book(ben, dance, 40);
        join(STUDIO.member("Dan"), dance, 40).expect(201);

        assertThat(besides(() -> act(ann, booking, "cancel").expect(200))).isEqualTo(UNHINDERED);
        assertThat(bookings(cleo, "status")).containsExactly("CONFIRMED");
    }

    @Test
    void joining_a_waitlist_does_not_stop_other_hours() {
        book(cleo, yoga, 40);

        assertThat(besides(() -> join(ann, yoga, 40).expect(201))).isEqualTo(UNHINDERED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"approve", "reject", "accept"})
    void a_decision_does_not_stop_other_hours(String action) {
        edit(yoga, "'approval': 'manual'");
        String booking = book(ann, yoga, 40);

        assertThat(besides(() -> act(STUDIO.operator, booking, action).expect(200)))
                .isEqualTo(UNHINDERED);
    }

    @Test
    void marking_attendance_does_not_stop_other_hours() {
        String booking = book(ann, yoga, 11);

        assertThat(besides(() -> mark(booking, "PRESENT"))).isEqualTo(UNHINDERED);
    }

    @Test
    void a_cancellation_or_move_does_not_lock_people_who_wait_for_other_times() {
        book(cleo, yoga, 41);
        join(ann, yoga, 41).expect(201);
        String booking = book(ben, yoga, 40);

        STUDIO.db.transaction(transaction -> {
            transaction
                    .dsl()
                    .fetch(
                            "select 1 from member where id = ? for update",
                            ann.member().id());
            move(ben, booking, 42).expect(200);
            act(ben, booking, "cancel").expect(200);
        });
    }

    @Test
    void a_promotion_beyond_the_locked_hours_takes_the_wide_lock() {
        String booking = book(ann, yoga, 40);
        cleo.client().post("/api/waitlist", TestStudio.request(yoga, 40, 42)).expect(201);

        assertThat(during(() -> act(ann, booking, "cancel").expect(200), () -> ben.book(pilates, 41, 42)))
                .isEqualTo(new Second(true, 409));
        assertThat(bookings(cleo, "status")).containsExactly("CONFIRMED");
    }

    @Test
    void a_move_that_promotes_beyond_its_hours_takes_the_wide_lock() {
        String booking = book(ann, yoga, 40);
        cleo.client().post("/api/waitlist", TestStudio.request(yoga, 40, 42)).expect(201);
        assertThat(during(() -> move(ann, booking, 50).expect(200), () -> ben.book(pilates, 41, 42)))
                .isEqualTo(new Second(true, 409));
        assertThat(bookings(cleo, "status")).containsExactly("CONFIRMED");
    }

    @Test
    void a_move_gives_its_teacher_to_the_waitlist_of_another_resource_at_once() {
        leaveWaitingForFreeSeat(cleo, pilates);
        String booking = book(ann, yoga, 40);
        issue(cleo, "'visits': 1");

        move(ann, booking, 50).expect(200);

        assertThat(bookings(cleo, "status")).containsExactly("CONFIRMED");
    }

    @Test
    void confirming_an_address_locks_nobody_who_is_waiting() {
        book(ben, yoga, 40);
        join(ann, yoga, 40).expect(201);
        STUDIO.db.execute(
                "update member set email_confirmed = false where id = ?",
                ben.member().id());

        STUDIO.db.transaction(transaction -> {
            transaction
                    .dsl()
                    .fetch(
                            "select 1 from member where id = ? for update",
                            ann.member().id());
            OWNER.send("PATCH", path(ben), "{'emailConfirmed': true}").expect(200);
        });
    }

    @Test
    void a_freed_teacher_goes_to_the_waitlist_of_another_resource_at_once() {
        leaveWaitingForFreeSeat(cleo, pilates);
        String booking = book(ann, yoga, 40);
        issue(cleo, "'visits': 1");

        act(ann, booking, "cancel").expect(200);

        assertThat(bookings(cleo, "status")).containsExactly("CONFIRMED");
    }

    @Test
    void a_freed_substitute_goes_to_the_waitlist_of_another_resource_at_once() {
        leaveWaitingForFreeSeat(cleo, pilates);
        String booking = book(ann, dance, 40);
        String substitute = TestStudio.times(40, 41).replace("}", ", 'teacher': '" + name + "'}");
        OWNER.send("PUT", "/api/resources/" + dance + "/substitute", substitute).expect(204);
        issue(cleo, "'visits': 1");

        act(ann, booking, "cancel").expect(200);

        assertThat(bookings(cleo, "status")).containsExactly("CONFIRMED");
    }

    @Test
    void a_member_who_was_skipped_for_an_overlap_is_promoted_when_she_cancels_it() {
        leaveWaitingForFreeSeat(ann, dance);
        String booking = book(ann, yoga, 40);
        issue(ann, "'visits': 1");

        act(ann, booking, "cancel").expect(200);

        assertThat(balances(ann)).containsExactly("0");
    }

    @Test
    void a_cancellation_frees_the_break_that_the_booking_was_made_with() {
        edit(yoga, "'breakMinutes': 30");
        String booking = book(ann, yoga, 40);
        edit(yoga, "'breakMinutes': 0");
        join(cleo, yoga, 41).expect(201);

        act(ann, booking, "cancel").expect(200);

        assertThat(bookings(cleo, "status")).containsExactly("CONFIRMED");
    }

    @Test
    void a_rejected_series_frees_all_its_dates_at_once() {
        edit(yoga, "'approval': 'manual'");
        ann.client().post("/api/series", request(yoga, 40, "'weeks': 2")).expect(201);
        join(cleo, yoga, 40 + WEEK).expect(201);

        act(STUDIO.operator, bookings(ann, "id").getFirst(), "reject").expect(200);

        assertThat(bookings(cleo, "status")).containsExactly("PENDING");
    }

    @Test
    void a_promotion_does_not_overtake_someone_who_is_waiting_for_the_review() {
        String booking = book(ann, yoga, 41);
        String other = book(STUDIO.operator, yoga, 40);
        join(cleo, yoga, 40).expect(201);
        ben.client().post("/api/waitlist", TestStudio.request(yoga, 40, 42)).expect(201);
        edit(yoga, "'requiresPass': true");
        act(STUDIO.operator, other, "cancel").expect(200);
        issue(cleo, "'visits': 1");
        issue(ben, "'visits': 1");

        act(ann, booking, "cancel").expect(200);
        STUDIO.useCases.waitlists().review();

        assertThat(bookings(cleo, "status")).containsExactly("CONFIRMED");
        assertThat(bookings(ben, "status")).isEmpty();
    }

    @Test
    void someone_who_must_give_way_to_the_review_does_not_hold_up_the_next_in_line() {
        String booking = book(ann, yoga, 41);
        String other = book(STUDIO.operator, yoga, 40);
        join(cleo, yoga, 40).expect(201);
        ben.client().post("/api/waitlist", TestStudio.request(yoga, 40, 42)).expect(201);
        Person dan = STUDIO.member("Dan");
        join(dan, yoga, 41).expect(201);
        edit(yoga, "'requiresPass': true");
        act(STUDIO.operator, other, "cancel").expect(200);
        List.of(cleo, ben, dan).forEach(member -> issue(member, "'visits': 1"));

        act(ann, booking, "cancel").expect(200);

        assertThat(bookings(dan, "status")).containsExactly("CONFIRMED");
    }

    @Test
    void a_cancellation_starts_again_if_its_booking_was_moved_while_it_waited() {
        String booking = book(ann, yoga, 40);

        String wideLocks = """
                select pid from pg_locks
                where locktype = 'advisory' and objid = 0 and mode = 'ExclusiveLock' and granted
                  and database = (select oid from pg_database where datname = current_database())""";

        // The cancellation is stopped at its event, which it writes under its final locks.
        STUDIO.db
                .transactionResult(events -> {
                    events.dsl().execute("lock table studio_event in share mode");
                    CompletableFuture<Answer> cancelled = STUDIO.db.transactionResult(move -> {
                        move.dsl().fetch("select 1 from resource where id = ? for no key update", yoga);
                        move.dsl().execute("""
                                update booking set starts_at = starts_at + interval '1 day', ends_at = ends_at + interval '1 day',
                                    free_again_at = free_again_at + interval '1 day'
                                where id = ?::uuid""", booking);
                        CompletableFuture<Answer> sent =
                                CompletableFuture.supplyAsync(() -> act(ann, booking, "cancel"), threads);
                        Eventually.until(() -> waiting() == 1);
                        return sent;
                    });
                    Eventually.until(() -> !STUDIO.column(
                                    "select pid from pg_stat_activity where datname = current_database() and wait_event = 'relation'")
                            .isEmpty());
                    assertThat(STUDIO.column(wideLocks)).hasSize(1);
                    return cancelled;
                })
                .join()
                .expect(200);
    }

    @Test
    void members_are_locked_in_the_order_of_java_and_not_of_postgresql() {
        UUID first = UUID.fromString("80000000-0000-4000-8000-000000000000");
        UUID last = UUID.fromString("7fffffff-0000-4000-8000-000000000000");
        for (UUID id : List.of(last, first)) {
            STUDIO.db.execute(
                    "insert into member (id, email, name, locale, time_zone) values (?, ?, 'Dan', 'en', 'UTC')",
                    id,
                    TestStudio.newEmail());
        }

        STUDIO.db
                .transactionResult(transaction -> {
                    transaction.dsl().fetch("select 1 from member where id = ? for update", last);
                    CompletableFuture<Void> locked = CompletableFuture.runAsync(
                            () -> STUDIO.transactions.run(tx -> tx.members().lockAll(List.of(last, first))), threads);
                    Eventually.until(() -> waiting() == 1);
                    assertThat(STUDIO.column("select id from member where id = ? for update skip locked", first))
                            .isEmpty();
                    return locked;
                })
                .join();
    }

    /** The member is skipped at hour 40 for lack of a pass. */
    private void leaveWaitingForFreeSeat(Person person, UUID resource) {
        String booking = book(ben, resource, 40);
        join(person, resource, 40).expect(201);
        edit(resource, "'requiresPass': true");
        act(ben, booking, "cancel").expect(200);
    }

    private Second besides(Runnable forAnn) {
        return during(forAnn, () -> ben.book(pilates, 41, 42));
    }
}
