package dev.bookpost.tests.pass;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.tests.Client;
import dev.bookpost.tests.booking.StudioFixture;
import dev.bookpost.tests.booking.TestStudio.Person;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** A request that names the pass to charge. */
class ChosenPassTest extends StudioFixture {

    private final Person ann = STUDIO.member("Ann");
    private final UUID yoga = STUDIO.resource("'capacity': 9, 'requiresPass': true, 'freeCancelHours': 24");
    private final String usual = issue(ann, "'visits': 10, 'validUntil': '2027-03-31'");
    private final String ticket = issue(ann, "'visits': 1");

    private Client.Answer bookWith(Object pass, UUID resource, int hour) {
        return ann.client().post("/api/bookings", request(resource, hour, "'passId': '" + pass + "'"));
    }

    @Test
    void that_pass_pays_also_after_a_move() {
        String booking = bookWith(ticket, yoga, 40).expect(201).text("id");

        assertThat(move(ann, booking, 42).expect(200).text("passId")).isEqualTo(ticket);
        assertThat(balances(ann)).containsExactly("10", "0");
    }

    @Test
    void a_move_beyond_its_last_day_takes_another_pass() {
        String booking = bookWith(issue(ann, "'visits': 1, 'validUntil': '2027-03-02'"), yoga, 40)
                .text("id");

        assertThat(move(ann, booking, 70).expect(200).text("passId")).isEqualTo(usual);
    }

    @Test
    void every_pass_that_cannot_pay_gets_the_same_refusal() {
        bookWith(ticket, yoga, 40).expect(201);
        String revoked = issue(ann, "'visits': 1");
        OWNER.send("DELETE", path(ann) + "/passes/" + revoked, "").expect(204);
        Client.Answer empty = bookWith(ticket, yoga, 42).expect(409);

        assertThat(empty.problem()).isEqualTo("pass-required");
        assertThat(List.of(
                        UUID.randomUUID().toString(),
                        issue(STUDIO.member("Eve"), "'visits': 5"),
                        revoked,
                        issue(ann, "'visits': 1, 'validUntil': '2027-03-01'")))
                .allSatisfy(pass -> assertThat(bookWith(pass, yoga, 42).json()).isEqualTo(empty.json()));
        assertThat(bookings(ann, "status")).hasSize(1);
    }

    @Test
    void an_empty_id_is_refused_and_not_taken_for_none() {
        Client.send(ann.client()
                        .request("/api/bookings")
                        .POST(BodyPublishers.ofString(
                                request(yoga, 40, "'passId': ''").replace('\'', '"'))))
                .expect(400);

        assertThat(bookings(ann, "status")).isEmpty();
    }

    @Test
    void a_resource_that_needs_no_pass_charges_none_but_refuses_someone_elses() {
        UUID open = STUDIO.resource("'capacity': 9");

        assertThat(bookWith(issue(STUDIO.member("Eve"), "'visits': 5"), open, 40)
                        .problem())
                .isEqualTo("pass-required");
        assertThat(bookWith(ticket, open, 40).expect(201).text("passId")).isNull();
        assertThat(balances(ann)).containsExactly("10", "1");
    }

    @Test
    void a_late_cancellation_of_that_seat_pays_first() {
        act(ann, bookWith(usual, yoga, 20).text("id"), "cancel").expect(200);

        assertThat(bookWith(UUID.randomUUID(), yoga, 20).problem()).isEqualTo("pass-required");
        assertThat(bookWith(ticket, yoga, 20).expect(201).text("passId")).isEqualTo(usual);
        assertThat(balances(ann)).containsExactly("9", "1");
    }

    @Test
    void the_pass_is_part_of_the_idempotent_request() {
        Function<String, Client.Answer> order = fields -> Client.send(ann.client()
                .request("/api/bookings")
                .header("Idempotency-Key", "order-1")
                .POST(BodyPublishers.ofString(request(yoga, 40, fields).replace('\'', '"'))));
        String booking = order.apply("'passId': '" + ticket + "'").expect(201).text("id");

        assertThat(order.apply("'passId': '" + ticket + "'").expect(201).text("id"))
                .isEqualTo(booking);
        assertThat(order.apply("'passId': '" + usual + "'").problem()).isEqualTo("idempotency-conflict");
        assertThat(order.apply("").problem()).isEqualTo("idempotency-conflict");
    }

    @Test
    void a_used_single_visit_has_no_balance_in_its_confirmation() {
        String booking = bookWith(ticket, yoga, 40).text("id");
        assertThat(email(ann, "booking-confirmed")).doesNotContain("visits left", "balance");

        act(ann, booking, "cancel").expect(200);
        assertThat(email(ann, "booking-cancelled")).contains("1 of 1 visits left");
    }
}
