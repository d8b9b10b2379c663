package dev.bookpost.tests.booking;

import static dev.bookpost.persistence.generated.tables.Studio.STUDIO;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.tests.Client;
import dev.bookpost.tests.Client.Answer;
import dev.bookpost.tests.booking.TestStudio.Person;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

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
