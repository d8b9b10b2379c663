package dev.bookpost.tests.booking;

import static dev.bookpost.persistence.generated.tables.Studio.STUDIO;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.application.studio.booking.Bookings;
import dev.bookpost.domain.studio.time.Slot;
import dev.bookpost.tests.Client;
import dev.bookpost.tests.Client.Answer;
import dev.bookpost.tests.booking.TestStudio.Person;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AllowOverlapTest extends StudioFixture {
    private static final String NO_OVERLAP = "'allowOverlap': false";

    private final Person ann = STUDIO.member("Ann");
    private final UUID yoga = STUDIO.resource("'capacity': 9");

    @Test
    void overlaps_are_allowed_unless_the_request_says_otherwise() {
        book(ann, yoga, 40);
        book(ann, yoga, 40);
        post(ann.client(), "/api/bookings", request(yoga, 40, "'allowOverlap': true"))
                .expect(201);
    }

    @Test
    void an_overlap_on_any_resource_is_refused_for_members_and_staff() {
        String other = book(ann, STUDIO.resource("'capacity': 1"), 40);
        String body =
                request(yoga, 40, NO_OVERLAP + ", 'memberId': '" + ann.member().id() + "'");
        for (Client sender : List.of(ann.client(), OWNER)) {
            assertThat(post(sender, "/api/bookings", body).expect(409).problem())
                    .isEqualTo("already-booked");
        }
        post(ann.client(), "/api/bookings", request(yoga, 41, NO_OVERLAP)).expect(201);
        act(ann, other, "cancel").expect(200);
        post(OWNER, "/api/bookings", body).expect(201);
    }

    @Test
    void a_move_may_overlap_only_its_own_old_time() {
        String booking = book(ann, yoga, 40);
        book(ann, yoga, 42);
        assertThat(moveWithoutOverlap(booking, 41, 43).expect(409).problem()).isEqualTo("already-booked");
        moveWithoutOverlap(booking, 40, 42).expect(200);
        move(ann, booking, 42).expect(200);
        moveWithoutOverlap(booking, 42, 43).expect(200); // a repeat changes nothing
    }

    private UUID calledOffAt40(String how) {
        UUID other = STUDIO.resource(
                "'name': 'Pilates | Mat', 'capacity': 2, 'lengths': [60], 'everyMinutes': 60, 'hours': {'tue': '16:00-18:00'}");
        book(ann, other, 40);
        edit(other, how);
        return other;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'closures': [{'from': '2027-03-02', 'to': '2027-03-02'}]",
                "'hours': {'tue': '17:00-18:00'}",
                "'archived': true"
            })
    void a_called_off_booking_is_no_overlap(String how) {
        calledOffAt40(how);
        Slot slot = new Slot(TestStudio.at(40), TestStudio.at(41));
        assertThat(STUDIO.useCases
                        .bookings()
                        .atSameTime(ann.member(), new Bookings.Wish(yoga, null, slot, "", null, true)))
                .isEmpty();

        act(
                        ann,
                        post(ann.client(), "/api/bookings", request(yoga, 40, NO_OVERLAP))
                                .expect(201)
                                .text("id"),
                        "cancel")
                .expect(200);
        String moved = book(ann, yoga, 44);
        moveWithoutOverlap(moved, 40, 41).expect(200);
        act(ann, moved, "cancel").expect(200);
        ann.client().post("/api/series", request(yoga, 40, "'weeks': 2")).expect(201);
    }

    @Test
    void a_called_off_booking_does_not_cost_her_the_place_on_a_waitlist() {
        UUID single = STUDIO.resource("'capacity': 1");
        Person bob = STUDIO.member("Bob");
        String taken = book(bob, single, 40);
        calledOffAt40("'archived': true");
        join(ann, single, 40).expect(201);

        act(bob, taken, "cancel").expect(200);

        assertThat(bookings(ann, "resourceId")).contains(single.toString());
        STUDIO.member("New").book(single, 40, 41).expect(409);
    }

    @Test
    void the_refusal_names_the_other_booking() {
        calledOffAt40("'capacity': 3");
        String named = "Pilates ¦ Mat, starting 2027-03-02 16:00";

        assertThat(post(ann.client(), "/api/bookings", request(yoga, 40, NO_OVERLAP))
                        .text("detail"))
                .contains(named);
        assertThat(moveWithoutOverlap(book(ann, yoga, 44), 40, 41).text("detail"))
                .contains(named);
        assertThat(join(ann, yoga, 40).text("detail")).contains(named);
    }

    private Answer moveWithoutOverlap(String booking, int from, int to) {
        return post(
                ann.client(),
                "/api/bookings/" + booking + "/reschedule",
                TestStudio.times(from, to).replace("}", ", " + NO_OVERLAP + "}"));
    }

    private static Answer post(Client sender, String path, String body) {
        return Client.send(sender.request(path).POST(BodyPublishers.ofString(body.replace('\'', '"'))));
    }
}
