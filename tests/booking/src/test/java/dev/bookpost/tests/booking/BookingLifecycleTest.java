package dev.bookpost.tests.booking;

import static dev.bookpost.tests.booking.TestStudio.PASSWORD;
import static dev.bookpost.tests.booking.TestStudio.at;
import static dev.bookpost.tests.booking.TestStudio.newEmail;
import static dev.bookpost.tests.booking.TestStudio.request;
import static dev.bookpost.tests.booking.TestStudio.times;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bookpost.application.studio.booking.Approvals;
import dev.bookpost.application.studio.booking.BookingNotifications;
import dev.bookpost.application.studio.booking.Bookings;
import dev.bookpost.application.studio.booking.Bookings.Wish;
import dev.bookpost.application.studio.booking.ChangeConsent;
import dev.bookpost.application.studio.booking.MoveOptions;
import dev.bookpost.application.studio.booking.Reminders;
import dev.bookpost.application.studio.lifecycle.BookingEvent;
import dev.bookpost.application.studio.lifecycle.BookingLifecycle;
import dev.bookpost.application.studio.lifecycle.BookingListener;
import dev.bookpost.application.studio.lifecycle.BookingLocks;
import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.booking.BookingRepository.Filter;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.time.Slot;
import dev.bookpost.tests.Client;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.Program;
import dev.bookpost.tests.booking.TestStudio.Person;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class BookingLifecycleTest {
    @AutoClose
    private static final TestStudio STUDIO = new TestStudio("lifecycle");

    private final Person member = STUDIO.member("Min-ji");
    private final Bookings bookings = STUDIO.useCases.bookings();

    @Test
    void units_are_reassigned_without_an_email_or_a_new_revision() {
        UUID room = STUDIO.resource("'capacity': 2, 'reminderLead': 'PT0S'");
        member.book(room, 33, 34).expect(201);
        member.book(room, 35, 36).expect(201);
        member.book(room, 34, 36).expect(201);
        member.book(room, 33, 35).expect(201);
        assertThat(member.book(room, 33, 34).problem()).isEqualTo("slot-taken");
        assertThat(STUDIO.column("select revision from booking where resource_id = ?", room))
                .containsOnly("0");
        assertThat(STUDIO.column("select id from email where recipient = ? and kind like 'booking-%'", member.email()))
                .hasSize(4);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void random_bookings_and_moves_succeed_exactly_when_they_fit(long seed) {
        Random random = new Random(seed);
        UUID room = STUDIO.resource("'capacity': 3, 'reminderLead': 'PT0S'");
        List<Booking> live = new ArrayList<>();
        for (int step = 0; step < 70; step++) {
            int from = 24 + random.nextInt(14);
            int to = from + 1 + random.nextInt(4);
            Slot slot = new Slot(at(from), at(to));
            Booking moving = !live.isEmpty() && random.nextBoolean() ? live.remove(random.nextInt(live.size())) : null;
            Supplier<Booking> attempt = () -> moving == null
                    ? bookings.book(member.member(), wish(room, slot))
                    : bookings.reschedule(member.member(), moving.id(), slot, MoveOptions.of(ChangeConsent.of(false)))
                            .booking();
            boolean fits = IntStream.range(from, to)
                    .mapToObj(hour -> new Slot(at(hour), at(hour + 1)))
                    .allMatch(hour -> live.stream()
                                    .map(Booking::slot)
                                    .filter(hour::overlaps)
                                    .count()
                            < 3);
            if (fits) {
                live.add(attempt.get());
            } else {
                assertThatThrownBy(attempt::get).hasMessage("slot-taken");
                if (moving != null) {
                    bookings.cancel(member.member(), moving.id(), null, null, ChangeConsent.of(false));
                }
            }
        }
        assertThat(STUDIO.column("select unit from booking where resource_id = ?", room))
                .isSubsetOf("1", "2", "3");
    }

    @Test
    void a_failing_listener_rolls_back_the_booking_and_its_email() {
        Clock clock = STUDIO.useCases.clock();
        BookingListener failing = new BookingListener() {
            @Override
            public void on(BookingEvent event, BookingLocks locks) {
                throw new IllegalStateException("listener failed");
            }
        };
        BookingLifecycle lifecycle =
                new BookingLifecycle(List.of(new BookingNotifications(null, false, clock), failing), clock);
        Bookings wired = new Bookings(
                STUDIO.transactions,
                new Approvals(STUDIO.transactions, bookings.reminders(), null, false, clock, lifecycle),
                bookings.reminders(),
                clock);
        Wish wish = wish(STUDIO.resource("'capacity': 1"), new Slot(at(33), at(34)));
        assertThatThrownBy(() -> wired.book(member.member(), wish)).hasMessage("listener failed");
        assertThat(bookings.visits(
                        member.member(), new Filter(null, null, member.member().id(), null, null)))
                .isEmpty();
        assertThat(STUDIO.column("select kind from email where recipient = ?", member.email()))
                .containsExactly("member-welcome");
    }

    @Test
    void one_key_used_for_several_resources_and_members_at_once_books_once() throws InterruptedException {
        List<String> bodies = Stream.generate(() -> request(STUDIO.resource("'capacity': 1"), 33, 34)
                        .replace(
                                "{",
                                "{'memberId': '"
                                        + STUDIO.member("Guest").member().id() + "', ")
                        .replace('\'', '"'))
                .limit(4)
                .toList();
        List<Integer> statuses = Eventually.atOnce(
                4,
                i -> Client.send(STUDIO.operator
                                .client()
                                .request("/api/bookings")
                                .header("Idempotency-Key", "one")
                                .POST(BodyPublishers.ofString(bodies.get(i))))
                        .status());
        assertThat(statuses).containsExactlyInAnyOrder(201, 409, 409, 409);
    }

    @Test
    void an_approval_request_is_in_the_recipients_language_and_ends_with_the_request() {
        STUDIO.operator
                .client()
                .send("PATCH", "/api/members/me", "{'locale': 'ko'}")
                .expect(200);
        String id = member.book(STUDIO.resource("'approval': 'manual'"), 33, 34).text("id");
        String sql =
                "select locale || ' ' || state from email where kind = 'booking-to-approve' and reference = ?::uuid order by seq";
        assertThat(STUDIO.column(sql, id)).containsExactly("ko PENDING");

        STUDIO.visitor
                .post("/api/members", Program.signUpAs("desk@studio.example"))
                .expect(201);
        member.client()
                .post("/api/bookings/" + id + "/reschedule", times(35, 36))
                .expect(200);
        assertThat(STUDIO.column(sql, id)).containsExactly("ko WITHDRAWN", "en PENDING");
        member.client().post("/api/bookings/" + id + "/cancel", "").expect(200);
        assertThat(STUDIO.column(sql, id)).containsExactly("ko WITHDRAWN", "en WITHDRAWN");
    }

    @Test
    void a_studio_edit_rewrites_reminders_later_from_fresh_data() {
        UUID hall = STUDIO.resource("'capacity': 100");
        Person optingOut = STUDIO.member("Opting out");
        for (int i = 0; i < 25; i++) {
            member.book(hall, 58, 59).expect(201);
            optingOut.book(hall, 58, 59).expect(201);
        }
        STUDIO.operator
                .client()
                .send("PATCH", "/api/studio", "{'address': {'en': 'New Street 1'}}")
                .expect(200);
        assertThat(STUDIO.column("select booking_id from reminder_refresh")).hasSizeGreaterThan(25);

        optingOut
                .client()
                .send("PATCH", "/api/members/me", "{'reminders': false}")
                .expect(200);
        String address = newEmail();
        STUDIO.useCases.accounts().changeEmail(member.member(), address, PASSWORD);
        STUDIO.useCases.members().confirm(STUDIO.token(address), member.client().token(), null, null);
        new Reminders(STUDIO.useCases.clock()).refreshQueued(STUDIO.transactions, 1_000); // as after a restart

        assertThat(reminders(address)).hasSize(25).allMatch(payload -> payload.contains("New Street 1"));
        assertThat(reminders(member.email())).isEmpty();
        assertThat(reminders(optingOut.email())).isEmpty();
        assertThat(STUDIO.column("select booking_id from reminder_refresh")).isEmpty();
    }

    @Test
    @Tag("full")
    @Tag("studio")
    void bookings_continue_while_two_processes_rewrite_500_reminders() throws InterruptedException {
        UUID hall = STUDIO.resource("'capacity': 1000");
        Member operator = STUDIO.operator.member();
        Wish seat = wish(hall, new Slot(at(58), at(59)));
        List<Booking> existing =
                Stream.generate(() -> bookings.book(operator, seat)).limit(500).toList();
        STUDIO.operator
                .client()
                .send("PATCH", "/api/studio", "{'address': {'en': 'Busy Street 2'}}")
                .expect(200);
        Eventually.atOnce(4, thread -> {
            if (thread < 2) {
                bookings.reminders().refreshQueued(STUDIO.transactions, 1_000);
            } else {
                for (Booking booking : existing.subList(thread * 50, thread * 50 + 50)) {
                    bookings.cancel(operator, booking.id(), null, null, ChangeConsent.of(false));
                    bookings.book(operator, seat);
                }
            }
            return thread;
        });
        assertThat(reminders(member.email())).hasSize(500).allMatch(payload -> payload.contains("Busy Street 2"));
    }

    @Test
    void renaming_does_not_replace_a_reminder_that_is_in_flight() {
        member.book(STUDIO.resource("'capacity': 1"), 58, 59).expect(201);
        STUDIO.db.execute("update email_outbox set lease = gen_random_uuid() where recipient = ?", member.email());
        List<String> inFlight = reminders(member.email());
        member.client().send("PATCH", "/api/members/me", "{'name': 'Renamed'}").expect(200);
        assertThat(reminders(member.email())).hasSize(1).isEqualTo(inFlight);
    }

    private static List<String> reminders(String address) {
        return STUDIO.column(
                "select payload::text from email_outbox where kind = 'booking-reminder' and recipient = ?", address);
    }

    private Wish wish(UUID resource, Slot slot) {
        return new Wish(resource, member.member().id(), slot, "", null, true);
    }
}
