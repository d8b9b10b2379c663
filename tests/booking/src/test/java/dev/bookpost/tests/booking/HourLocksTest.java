package dev.bookpost.tests.booking;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bookpost.application.studio.booking.Bookings;
import dev.bookpost.domain.studio.refusal.Refusal;
import dev.bookpost.domain.studio.time.Slot;
import dev.bookpost.tests.Client;
import dev.bookpost.tests.Client.Answer;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.booking.TestStudio.Person;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Who waits for a new booking, and whom it waits for. */
@Tag("slow")
class HourLocksTest extends LockFixture {
    private static final Client SITE = STUDIO.apiToken(STUDIO.operator, "'role': 'front_desk'");

    private final Person ben = STUDIO.member("Ben");
    private final String teacher = "'teacher': '" + UUID.randomUUID() + "'";
    private final UUID yoga = STUDIO.resource(teacher);
    private final UUID pilates = STUDIO.resource(teacher);

    @Test
    void one_token_books_the_next_hour_without_waiting() {
        assertThat(during(() -> withKey("a", ann, yoga, 47), () -> withKey("b", ben, pilates, 48)))
                .isEqualTo(new Second(false, 201));
    }

    @Test
    void a_break_that_reaches_past_midnight_locks_that_hour_too() {
        edit(yoga, "'breakMinutes': 1");
        assertThat(during(() -> book(ann, yoga, 47), () -> ben.book(pilates, 48, 49)))
                .isEqualTo(new Second(true, 409));
    }

    @Test
    void a_resource_without_a_teacher_or_room_locks_no_hours() {
        UUID plain = STUDIO.resource("'capacity': 1");
        assertThat(during(() -> book(ann, yoga, 47), () -> ben.book(plain, 47, 48)))
                .isEqualTo(new Second(false, 201));
    }

    @ParameterizedTest
    @CsvSource({"40, true, 201", "44, false, 201", "47, true, 409"})
    void a_move_locks_the_hours_of_both_its_times_and_no_others(int hour, boolean waits, int status) {
        String booking = book(ann, yoga, 40);

        assertThat(during(() -> move(ann, booking, 47).expect(200), () -> ben.book(pilates, hour, hour + 1)))
                .isEqualTo(new Second(waits, status));
    }

    @Test
    void a_move_that_expires_a_hold_takes_the_wide_lock() {
        String booking = book(ann, yoga, 40);
        makeOverdue(book(ben, yoga, 47));

        assertWide(() -> move(ann, booking, 47).expect(200));
    }

    @Test
    void a_resource_that_is_added_during_a_wide_change_waits_for_it() {
        String booking = book(ann, yoga, 40);
        assertThat(during(() -> moveForLong(booking), () -> ben.book(STUDIO.resource(teacher), 47, 48)))
                .isEqualTo(new Second(true, 409));
    }

    @Test
    void a_resource_that_becomes_shared_during_a_wide_change_waits_for_it() {
        String booking = book(ann, yoga, 40);
        UUID plain = STUDIO.resource("'capacity': 1");
        Second second = during(() -> moveForLong(booking), () -> {
            STUDIO.db.execute(
                    "update resource set teacher = (select teacher from resource where id = ?) where id = ?",
                    yoga,
                    plain);
            return ben.book(plain, 47, 48);
        });
        assertThat(second).isEqualTo(new Second(true, 409));
    }

    @Test
    void sharing_a_resource_takes_the_wide_lock() {
        UUID plain = STUDIO.resource("'capacity': 1");
        assertWaitsForYoga(() -> edit(plain, teacher), () -> {});
    }

    @Test
    void a_hold_that_expires_while_a_request_waits_frees_its_seat() {
        String held = book(ann, yoga, 40);
        assertWaitsForYoga(() -> book(ben, yoga, 40), () -> makeOverdue(held));
    }

    @Test
    void a_long_booking_takes_the_wide_lock() {
        assertWide(() -> ann.book(yoga, 30, 43).expect(201));
    }

    @Test
    void a_booking_that_expires_a_hold_takes_the_wide_lock() {
        makeOverdue(book(ann, yoga, 40));
        assertWide(() -> book(ann, yoga, 40));
    }

    @Test
    void requests_with_one_key_take_turns() {
        assertThat(during(() -> withKey("c", ann, yoga, 40), () -> withKey("c", ben, pilates, 48)))
                .isEqualTo(new Second(true, 409));
    }

    @Test
    void a_correction_of_the_register_takes_turns_with_a_request_that_has_its_key() {
        Slot ended = Slot.of(TestStudio.NOW.minus(Duration.ofHours(3)), Duration.ofHours(1));
        Bookings.Wish wish = new Bookings.Wish(pilates, ann.member().id(), ended, "", "e", true);

        Second request = during(
                () -> STUDIO.useCases.corrections().addAttendee(STUDIO.operator.member(), wish, false),
                () -> withKey("e", ben, yoga, 48));

        assertThat(request).isEqualTo(new Second(true, 409));
    }

    @Test
    void a_time_in_the_far_future_is_refused_as_usual() {
        Slot slot = Slot.of(Instant.parse("+900000-01-01T00:00:00Z"), Duration.ofHours(1));
        Bookings.Wish wish = new Bookings.Wish(yoga, ann.member().id(), slot, "", null, true);
        assertThatThrownBy(() -> STUDIO.useCases.bookings().book(ann.member(), wish))
                .isInstanceOfSatisfying(
                        Refusal.class, refusal -> assertThat(refusal.code()).isEqualTo(Refusal.Code.TOO_FAR_AHEAD));
    }

    /** Over twelve hours, so it takes the wide lock. */
    private void moveForLong(String booking) {
        ann.client()
                .post("/api/bookings/" + booking + "/reschedule", TestStudio.times(35, 48))
                .expect(200);
    }

    private static void makeOverdue(String booking) {
        STUDIO.db.execute("update booking set status = 'PENDING', hold_until = created_at where id = ?::uuid", booking);
    }

    private void assertWaitsForYoga(Runnable request, Runnable meanwhile) {
        CompletableFuture<Void> answered = STUDIO.db.transactionResult(transaction -> {
            transaction.dsl().fetch("select 1 from resource where id = ? for no key update", yoga);
            CompletableFuture<Void> sent = CompletableFuture.runAsync(request, threads);
            Eventually.until(() -> sent.isDone() || waiting() == 1);
            assertThat(sent).isNotDone();
            meanwhile.run();
            return sent;
        });
        answered.join();
    }

    private void assertWide(Runnable first) {
        assertThat(during(first, () -> ben.book(pilates, 60, 61))).isEqualTo(new Second(true, 201));
    }

    private static Answer withKey(String key, Person person, UUID resource, int hour) {
        String body = request(resource, hour, "'memberId': '" + person.member().id() + "'")
                .replace('\'', '"');
        return Client.send(
                SITE.request("/api/bookings").header("Idempotency-Key", key).POST(BodyPublishers.ofString(body)));
    }
}
