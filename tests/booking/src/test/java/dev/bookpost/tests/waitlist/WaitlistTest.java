package dev.bookpost.tests.waitlist;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.tests.Client;
import dev.bookpost.tests.booking.StudioFixture;
import dev.bookpost.tests.booking.TestStudio;
import dev.bookpost.tests.booking.TestStudio.Person;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class WaitlistTest extends StudioFixture {
    private final UUID room = STUDIO.resource("'freeCancelHours': 12, 'noticeHours': 1");
    private final Person holder = STUDIO.member("Holder");
    private final Person first = STUDIO.member("First");
    private final Person second = STUDIO.member("Second");

    private String fill(int hour) {
        String booking = book(holder, room, hour);
        join(first, room, hour).expect(201);
        join(second, room, hour).expect(201);
        return booking;
    }

    @Test
    void only_a_full_time_can_be_joined_and_only_once() {
        join(first, room, 40).expect(409);
        fill(40);
        assertThat(join(holder, room, 40).problem()).isEqualTo("already-booked");
        assertThat(join(second, room, 40).text("position")).isEqualTo("2");
        String entry = "/api/waitlist/" + join(first, room, 40).text("id");
        second.client().send("DELETE", entry, "").expect(404);
        first.client().send("DELETE", entry, "").expect(204);
        assertThat(values(second.client(), "/api/waitlist", "position")).containsExactly("1");
    }

    @Test
    void moving_and_a_higher_capacity_book_people_in_order() {
        move(holder, fill(40), 42).expect(200);
        assertThat(emails(first)).containsExactly("booking-confirmed");
        assertThat(emails(second)).isEmpty();
        OWNER.send("PATCH", "/api/resources/" + room, "{'capacity': 2}").expect(200);
        assertThat(bookings(second, "status")).containsExactly("CONFIRMED");
    }

    @Test
    void after_the_deadline_an_offer_holds_the_seat_and_then_passes_on() {
        act(holder, fill(15), "cancel").expect(200);
        assertThat(bookings(first, "holdUntil")).containsExactly("2027-03-01T10:31:00Z");
        assertThat(emails(first)).containsExactly("waitlist-offer");
        holder.book(room, 15, 16).expect(409);
        String offer = bookings(first, "id").getFirst();
        move(first, offer, 50).expect(409);
        STUDIO.db.execute("update booking set hold_until = created_at where id = ?::uuid", offer);
        act(first, offer, "accept").expect(409);
        STUDIO.transactions.run(STUDIO.useCases.approvals()::expireHolds);
        assertThat(emails(first)).containsExactly("booking-failed");
        assertThat(act(second, bookings(second, "id").getFirst(), "accept").text("status"))
                .isEqualTo("CONFIRMED");
    }

    @Test
    void nobody_is_promoted_after_booking_has_closed() {
        String booking = fill(15);
        OWNER.send("PATCH", "/api/resources/" + room, "{'noticeHours': 6}").expect(200);
        act(holder, booking, "cancel").expect(200);
        assertThat(bookings(first, "id")).isEmpty();
    }

    @Test
    void nobody_is_promoted_while_the_class_is_over_capacity() {
        OWNER.send("PATCH", "/api/resources/" + room, "{'capacity': 2}").expect(200);
        String extra = book(STUDIO.operator, room, 40);
        fill(40);
        OWNER.send("PATCH", "/api/resources/" + room, "{'capacity': 1}").expect(200);
        act(STUDIO.operator, extra, "cancel").expect(200);
        assertThat(bookings(first, "id")).isEmpty();
    }

    @Test
    void cancelling_the_class_ends_its_waitlist() {
        fill(40);
        STUDIO.operator.submit(classList(room, 40), "reason=Ill");
        assertThat(emails(first)).containsExactly("waitlist-ended");
        assertThat(values(first.client(), "/api/waitlist", "id")).isEmpty();
    }

    @Test
    void someone_without_a_pass_is_skipped_and_keeps_their_place() {
        String booking = fill(40);
        issue(second, "'visits': 1");
        OWNER.send("PATCH", "/api/resources/" + room, "{'requiresPass': true, 'capacity': 2}")
                .expect(200);
        act(holder, booking, "cancel").expect(200);
        assertThat(balances(second)).containsExactly("0");
        assertThat(bookings(first, "id")).isEmpty();
        issue(first, "'visits': 1");
        STUDIO.useCases.waitlists().review();
        assertThat(bookings(first, "status")).containsExactly("CONFIRMED");
    }

    @Test
    void erasure_removes_entries_and_passes_the_seat_on() {
        fill(40);
        OWNER.send("DELETE", path(first), "").expect(204);
        assertThat(values(second.client(), "/api/waitlist", "position")).containsExactly("1");
        OWNER.send("DELETE", path(holder), "").expect(204);
        assertThat(bookings(second, "status")).containsExactly("CONFIRMED");
    }

    @Test
    void a_member_joins_and_accepts_on_pages() {
        String booking = book(holder, room, 15);
        String choice = "/resources/" + room + "/book?minutes=60&start=" + TestStudio.at(15);
        assertThat(first.page(choice)).contains("Join the waitlist");
        assertThat(first.submit(choice, "waitlist=1", "note=Knee")).contains("Number 1 in line");
        act(holder, booking, "cancel").expect(200);
        assertThat(first.submit("/bookings/" + bookings(first, "id").getFirst(), "accept=1"))
                .contains("See you then", "Knee");
    }

    @Test
    void accepting_twice_requests_approval_once() {
        act(holder, fill(15), "cancel").expect(200);
        OWNER.send("PATCH", "/api/resources/" + room, "{'approval': 'manual'}").expect(200);
        String offer = bookings(first, "id").getFirst();
        act(first, offer, "accept").expect(200);
        act(first, offer, "accept").expect(200);
        assertThat(emails(first)).containsExactly("booking-received");
    }

    @Test
    void the_list_is_paged_by_start_and_position() {
        UUID single = STUDIO.resource("'capacity': 1");
        Person booked = STUDIO.member("Booked");
        for (int hour : List.of(64, 40)) {
            book(booked, single, hour);
            join(first, single, hour).expect(201);
            join(second, single, hour).expect(201);
        }
        String path = "/api/waitlist?resourceId=" + single;
        Client.Answer page = OWNER.get(path + "&limit=3").expect(200);
        assertThat(page.json().findValuesAsText("position")).containsExactly("1", "2", "1");
        Client.Answer rest = OWNER.get(path + "&cursor=" + page.text("next")).expect(200);
        assertThat(rest.json().findValuesAsText("start"))
                .containsExactly(TestStudio.at(64).toString());
        assertThat(rest.json().findValuesAsText("position")).containsExactly("2");
        assertThat(rest.json().path("next").isNull()).isTrue();
        OWNER.get(path + "&cursor=nonsense").expect(400);
    }
}
