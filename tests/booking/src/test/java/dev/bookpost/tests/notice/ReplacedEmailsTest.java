package dev.bookpost.tests.notice;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.outbox.BounceType;
import dev.bookpost.domain.outbox.bounces.BounceDetails;
import dev.bookpost.domain.outbox.bounces.NewBounce;
import dev.bookpost.tests.booking.TestStudio;
import dev.bookpost.tests.booking.TestStudio.Person;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Once a member has been emailed a booking's current details, the console has nothing left to resend about it. */
@Tag("slow")
class ReplacedEmailsTest extends DeskFixture {
    private UUID room;

    @BeforeEach
    void addRoom() {
        room = STUDIO.resource("'capacity': 2");
    }

    /** Sends what is queued, and returns the rows of the emails that are then dead or undelivered. */
    private List<String> losses() {
        deliver();
        return Stream.of("DEAD", "UNDELIVERED")
                .flatMap(tab -> STUDIO.operator
                        .page("/console/export?state=" + tab)
                        .lines()
                        .skip(1))
                .toList();
    }

    private void confirmNewAddress() {
        patch("members/" + member, "'email': '" + TestStudio.newEmail() + "', 'emailConfirmed': true");
    }

    private List<String> bookSeries() {
        OWNER.post("/api/series", request(room, member, 9, ", 'weeks': 2")).expect(201);
        return STUDIO.column("select id from booking order by starts_at");
    }

    @ParameterizedTest
    @ValueSource(strings = {"button", "call list", "confirmed address"})
    void the_new_email_settles_those_that_bounced_were_skipped_or_died(String way) {
        String booking = book(room, 9);
        deliverAndBounce();
        OWNER.post("/api/bookings/" + booking + "/reschedule", "{" + times(11) + "}")
                .expect(200);
        deliver();
        OWNER.post("/api/bookings/" + booking + "/reschedule", "{" + times(13) + "}")
                .expect(200);
        STUDIO.db.execute("update email_outbox set dead = true, reason = 'REFUSED' where kind = 'booking-changed'");
        assertThat(losses()).hasSize(3);

        switch (way) {
            case "button" -> {
                correctAddress();
                press(booking);
            }
            case "call list" -> {
                correctAddress();
                DESK.submit("/studio/calls", "member=" + member, "entries=1", "resend=1");
            }
            default -> confirmNewAddress();
        }

        assertThat(losses()).isEmpty();
    }

    @Test
    void another_bookings_loss_stays_open_and_so_does_the_new_email_if_it_bounces() {
        String booking = book(room, 9);
        book(room, 11);
        deliverAndBounce();
        correctAddress();

        press(booking);
        UUID current = deliver().getLast().id();
        assertThat(losses()).hasSize(1);

        store.bounces().add(List.of(new NewBounce(current, BounceType.SOFT, "5.2.2", BounceDetails.NONE, true)));
        assertThat(losses()).hasSize(2);
    }

    @Test
    void a_late_bounce_from_the_old_address_opens_no_loss() {
        String booking = book(room, 9);
        UUID first = deliver().getLast().id();
        correctAddress();
        press(booking);

        store.bounces().add(List.of(new NewBounce(first, BounceType.SOFT, "4.4.7", BounceDetails.NONE, true)));

        assertThat(losses()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"booked", "cancelled", "relocated"})
    void an_email_about_several_dates_stays_open_until_each_has_a_new_one(String news) {
        List<String> dates = bookSeries();
        if (news.equals("cancelled")) {
            deliver();
            OWNER.post("/api/bookings/" + dates.getFirst() + "/cancel-following", "")
                    .expect(200);
        } else if (news.equals("relocated")) {
            deliver();
            patch("resources/" + room, "'locations': {'en': 'Hall'}");
            STUDIO.operator.submit("/studio/details", "send=1");
        }
        deliverAndBounce();
        correctAddress();

        press(dates.getFirst());
        assertThat(losses()).hasSize(1);

        press(dates.getLast());
        assertThat(losses()).isEmpty();
    }

    @Test
    void a_cancellation_is_not_about_a_date_that_had_already_ended() {
        OWNER.post("/api/series", request(room, member, 9, ", 'weeks': 3")).expect(201);
        List<String> dates = STUDIO.column("select id from booking order by starts_at");
        OWNER.post("/api/bookings/" + dates.getFirst() + "/cancel", "{}").expect(200);
        deliver();
        OWNER.post("/api/bookings/" + dates.get(1) + "/cancel-following", "").expect(200);
        deliverAndBounce();
        correctAddress();

        dates.subList(1, 3).forEach(this::press);

        assertThat(losses()).isEmpty();
    }

    @Test
    void a_new_summary_settles_the_series_confirmation_but_not_a_cancellation_that_it_leaves_out() {
        OWNER.post("/api/bookings/" + bookSeries().getLast() + "/cancel-following", "")
                .expect(200);
        deliverAndBounce();

        confirmNewAddress();

        assertThat(losses()).singleElement().asString().contains("-cancelled");
    }

    @Test
    void a_member_who_leaves_a_suppressed_address_causes_no_notice_to_it() {
        Person ann = STUDIO.member("Ann");
        deliver();
        ann.client()
                .post("/api/bookings", request(room, ann.member().id(), 9, ""))
                .expect(201);
        deliverAndBounce();
        String address = TestStudio.newEmail();

        ann.client()
                .send("PUT", "/api/members/me/email", "{'email': '" + address + "', 'password': 'long enough'}")
                .expect(202);
        ann.client()
                .post("/api/members/confirm", "{'token': '" + STUDIO.token(address) + "'}")
                .expect(204);

        assertThat(losses()).isEmpty();
    }
}
