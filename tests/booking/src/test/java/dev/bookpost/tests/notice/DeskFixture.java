package dev.bookpost.tests.notice;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.application.outbox.dispatch.DispatchObserver;
import dev.bookpost.application.outbox.dispatch.Providers;
import dev.bookpost.application.outbox.restore.RestoreCheck;
import dev.bookpost.application.outbox.runtime.OutboxOptions;
import dev.bookpost.application.outbox.runtime.OutboxRuntime;
import dev.bookpost.application.studio.console.StudioResends;
import dev.bookpost.domain.outbox.BounceType;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.bounces.BounceDetails;
import dev.bookpost.domain.outbox.bounces.NewBounce;
import dev.bookpost.domain.outbox.origins.SenderSetup;
import dev.bookpost.domain.outbox.origins.WayOut;
import dev.bookpost.domain.studio.member.Role;
import dev.bookpost.persistence.outbox.postgres.JooqOutboxStore;
import dev.bookpost.smtp.outbox.payload.StoredTraces;
import dev.bookpost.tests.Browser;
import dev.bookpost.tests.Client;
import dev.bookpost.tests.booking.MovableClock;
import dev.bookpost.tests.booking.QueuedEmails;
import dev.bookpost.tests.booking.TestStudio;
import dev.bookpost.tests.booking.TestStudio.Person;
import dev.bookpost.tests.jdbc.Tables;
import dev.bookpost.tests.outbox.AcceptingGateway;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.simplejavamail.api.email.Email;

/** A studio that keeps no contents, as with {@code BOOKPOST_KEEP_CONTENTS=0s}, and a member whom the desk added. */
abstract class DeskFixture {

    /** Emails expire by the database's clock, so the studio starts at the real time. */
    static final MovableClock CLOCK = new MovableClock();

    static final TestStudio STUDIO = new TestStudio("current_details", CLOCK, 1_000, true);
    static final Client OWNER = STUDIO.operator.client();
    static final Person DESK = STUDIO.person("Desk", Role.FRONT_DESK);

    final Instant midnight = Instant.now().truncatedTo(ChronoUnit.DAYS).plus(Duration.ofDays(5));
    final JooqOutboxStore store = new JooqOutboxStore(STUDIO.pool, null);
    final String member = OWNER.post(
                    "/api/members", "{'name': 'Una', 'email': '" + TestStudio.newEmail() + "', 'emailConfirmed': true}")
            .expect(201)
            .text("id");

    private final OutboxRuntime runtime = new OutboxRuntime(
            new OutboxOptions.Builder().keepContents(Duration.ZERO).build(),
            store,
            Clock.systemUTC(),
            StudioResends.KEPT_KINDS,
            RestoreCheck.of(store));

    @BeforeEach
    void startAfresh() {
        CLOCK.now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
        STUDIO.db.execute("update member_token set expires_at = now() + interval '30 days' where purpose = 'SESSION'");
        Tables.empty(STUDIO.db, "resource", "email_outbox", "email_history", "email_bounce");
        STUDIO.db.execute("update studio set address = '{}'");
    }

    String times(int hour) {
        return "'start': '%s', 'end': '%s'"
                .formatted(midnight.plus(Duration.ofHours(hour)), midnight.plus(Duration.ofHours(hour + 1L)));
    }

    String request(UUID resource, Object memberId, int hour, String more) {
        return "{'resourceId': '%s', 'memberId': '%s', %s%s}".formatted(resource, memberId, times(hour), more);
    }

    String book(UUID resource, int hour) {
        return OWNER.post("/api/bookings", request(resource, member, hour, ""))
                .expect(201)
                .text("id");
    }

    static String hours(int first) {
        return "'hours': {"
                + Stream.of("mon", "tue", "wed", "thu", "fri", "sat", "sun")
                        .map(day -> "'%s': '%02d:00-%02d:00'".formatted(day, first, first + 4))
                        .collect(Collectors.joining(", "))
                + "}";
    }

    /** Frees a seat at 9:00 for which the member waits, in a class of two whose deadline has passed. Returns her offer. */
    String addOffer(UUID resource) {
        List<String> taken = Stream.of(STUDIO.operator, DESK)
                .map(person -> OWNER.post(
                                "/api/bookings",
                                request(resource, person.member().id(), 9, ""))
                        .expect(201)
                        .text("id"))
                .toList();
        OWNER.post("/api/waitlist", request(resource, member, 9, "")).expect(201);
        OWNER.post("/api/bookings/" + taken.getFirst() + "/cancel", "").expect(200);
        return STUDIO.column("select id from booking where offered").getFirst();
    }

    static void patch(String path, String fields) {
        OWNER.send("PATCH", "/api/" + path, "{" + fields + "}").expect(200);
    }

    String closedAllDay() {
        return "'closures': [{'from': '%1$s', 'to': '%1$s', 'reason': 'Burst pipe'}]"
                .formatted(LocalDate.ofInstant(midnight, ZoneOffset.UTC));
    }

    String correctAddress() {
        String address = TestStudio.newEmail();
        patch("members/" + member, "'email': '" + address + "'");
        return address;
    }

    List<Mail> deliver() {
        AcceptingGateway gateway = new AcceptingGateway();
        SenderSetup setup = new SenderSetup("", "", new WayOut(WayOut.Kind.UNKNOWN, "test", "", "", false, false));
        runtime.sendDue(Providers.unnamed(gateway), () -> setup, new DispatchObserver() {}, StoredTraces::idOf);
        return gateway.given();
    }

    void deliverAndBounce() {
        deliver()
                .forEach(email -> store.bounces()
                        .add(List.of(new NewBounce(email.id(), BounceType.HARD, "5.1.1", BounceDetails.NONE, true))));
    }

    /** Returns what the button's form sends. */
    static String formOf(String booking) {
        return "seenUpTo=" + Browser.valueOf("seenUpTo", DESK.page("/bookings/" + booking));
    }

    /** Sends what is queued, presses the button, and returns the one email that this queues. */
    Email press(String booking) {
        deliver();
        assertThat(DESK.submit("/bookings/" + booking + "/resend", formOf(booking)))
                .contains("on its way to the member");
        List<Email> queued = queued();
        assertThat(queued).hasSize(1);
        return queued.getFirst();
    }

    static List<Email> queued() {
        return STUDIO.db
                .fetch("select * from email_outbox where kind <> 'booking-reminder' order by seq")
                .map(QueuedEmails::compose);
    }

    static String recipientOf(Email email) {
        assertThat(email.getRecipients()).hasSize(1);
        return email.getRecipients().getFirst().getAddress();
    }
}
