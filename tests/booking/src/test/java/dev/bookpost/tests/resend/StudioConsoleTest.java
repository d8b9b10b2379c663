package dev.bookpost.tests.resend;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.application.outbox.dispatch.DispatchObserver;
import dev.bookpost.application.outbox.dispatch.Providers;
import dev.bookpost.application.outbox.restore.RestoreCheck;
import dev.bookpost.application.outbox.runtime.OutboxOptions;
import dev.bookpost.application.outbox.runtime.OutboxRuntime;
import dev.bookpost.application.studio.console.StudioResends;
import dev.bookpost.domain.outbox.BounceType;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.bounces.BounceDetails;
import dev.bookpost.domain.outbox.bounces.NewBounce;
import dev.bookpost.domain.outbox.origins.SenderSetup;
import dev.bookpost.domain.outbox.origins.WayOut;
import dev.bookpost.persistence.outbox.postgres.JooqOutboxStore;
import dev.bookpost.smtp.outbox.payload.StoredTraces;
import dev.bookpost.tests.booking.TestStudio;
import dev.bookpost.tests.booking.TestStudio.Person;
import dev.bookpost.tests.outbox.AcceptingGateway;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The service's console follows what happens to a member and her booking after an email has failed. */
@Tag("slow")
class StudioConsoleTest {
    /** Emails expire by the database's clock, so the studio has the real time too. */
    private static final TestStudio STUDIO =
            new TestStudio("studio_console", Clock.tickMillis(ZoneOffset.UTC), 1_000, true);

    private static final Person OPERATOR = STUDIO.operator;

    private final JooqOutboxStore store = new JooqOutboxStore(STUDIO.pool, null);
    private final OutboxRuntime runtime = new OutboxRuntime(
            OutboxOptions.DEFAULT, store, Clock.systemUTC(), StudioResends.KEPT_KINDS, RestoreCheck.of(store));
    private final UUID room = STUDIO.resource("'capacity': 50");
    private final String name = "Una " + room.toString().replaceAll("[^a-f]", "");
    private final String mistyped = TestStudio.newEmail();
    private String member;
    private String booking;
    private UUID email;

    @AfterAll
    static void close() {
        STUDIO.close();
    }

    @BeforeEach
    void book() {
        member = addMember(name, mistyped);
        STUDIO.db.execute("truncate email_outbox, email_history, email_kept, email_copy, email_bounce, member_call");
        STUDIO.db.execute("update outbox_control set paused_since = null");
        Instant start = Instant.now()
                .truncatedTo(ChronoUnit.DAYS)
                .plus(Duration.ofDays(5).plusHours(9));
        booking = OPERATOR.client()
                .post(
                        "/api/bookings",
                        "{'resourceId': '%s', 'memberId': '%s', 'start': '%s', 'end': '%s'}"
                                .formatted(room, member, start, start.plus(Duration.ofHours(1))))
                .expect(201)
                .text("id");
        email = UUID.fromString(STUDIO.column("select id from email_outbox where kind = 'booking-confirmed'")
                .getFirst());
    }

    private static String addMember(String name, String address) {
        return OPERATOR.client()
                .post("/api/members", "{'name': '%s', 'email': '%s'}".formatted(name, address))
                .expect(201)
                .text("id");
    }

    private List<Mail> deliver() {
        AcceptingGateway gateway = new AcceptingGateway();
        SenderSetup setup = new SenderSetup("", "", new WayOut(WayOut.Kind.UNKNOWN, "test", "", "", false, false));
        runtime.sendDue(Providers.unnamed(gateway), () -> setup, new DispatchObserver() {}, StoredTraces::idOf);
        return gateway.given();
    }

    private void bounce() {
        deliver();
        store.bounces().add(List.of(new NewBounce(email, BounceType.HARD, "5.1.1", BounceDetails.NONE, true)));
    }

    private void die(Reason reason) {
        STUDIO.db.execute("update email_outbox set dead = true, reason = ? where id = ?", reason.name(), email);
    }

    private String correctAddress() {
        String address = TestStudio.newEmail();
        OPERATOR.client()
                .send("PATCH", "/api/members/" + member, "{'email': '" + address + "'}")
                .expect(200);
        return address;
    }

    private static String undelivered(String search) {
        return OPERATOR.page("/console/mails?state=UNDELIVERED&q=" + URLEncoder.encode(search, StandardCharsets.UTF_8));
    }

    @Test
    void a_bounce_is_found_under_the_corrected_address_and_says_where_a_copy_goes() {
        bounce();
        String corrected = correctAddress();

        assertThat(List.of(name, "Una", corrected, mistyped))
                .allSatisfy(search -> assertThat(undelivered(search)).contains(email.toString(), name + "<span"));
        assertThat(OPERATOR.page("/console/mails/" + email))
                .contains("address is now " + corrected, "Send a copy to " + corrected)
                .doesNotContain("suppressed", "mistyped");
        assertThat(OPERATOR.submit("/console/check", "do=resend-all", "q=" + name))
                .contains("Resend 1 email?", "The copy goes to " + corrected);
    }

    @Test
    void an_earlier_address_that_another_member_now_has_is_not_searched() {
        deliver();
        correctAddress();
        addMember("Other", mistyped);
        STUDIO.db.execute("update email_outbox set dead = true, reason = 'REFUSED' where recipient = ?", mistyped);

        assertThat(OPERATOR.page("/console/mails?q=" + name.replace(' ', '+'))).doesNotContain(mistyped);
    }

    @Test
    void an_address_that_a_member_only_asked_for_is_not_searched() {
        Person asker = STUDIO.member(name + " Asker");
        String wanted = TestStudio.newEmail();
        asker.client()
                .send(
                        "PUT",
                        "/api/members/me/email",
                        "{'email': '%s', 'password': '%s'}".formatted(wanted, TestStudio.PASSWORD))
                .expect(202);

        assertThat(OPERATOR.page("/console/mails")).contains(wanted);
        assertThat(OPERATOR.page("/console/mails?q=" + name.replace(' ', '+')))
                .contains(mistyped)
                .doesNotContain(wanted);
    }

    @Test
    void the_staff_address_that_was_told_of_her_booking_is_not_searched() {
        String staff = TestStudio.newEmail();
        STUDIO.db.execute(
                "update email_outbox set kind = 'booking-to-approve', recipient = ? where id = ?", staff, email);

        assertThat(OPERATOR.page("/console/mails")).contains(staff);
        assertThat(OPERATOR.page("/console/mails?q=" + name.replace(' ', '+'))).doesNotContain(staff);
    }

    @Test
    void a_dead_email_moves_to_the_corrected_address_and_no_longer_advises_correcting_it() {
        die(Reason.NO_SUCH_ADDRESS);
        String corrected = correctAddress();

        assertThat(OPERATOR.page("/console/mails/" + email))
                .contains(corrected, "has since been corrected")
                .doesNotContain("mistyped");
        OPERATOR.submit("/console/mails/" + email, "do=requeue");

        assertThat(deliver())
                .filteredOn(sent -> sent.kind().equals("booking-confirmed"))
                .map(Mail::recipient)
                .containsExactly(corrected);
    }

    @Test
    void a_bounced_confirmation_is_out_of_date_once_its_booking_is_cancelled() {
        bounce();
        correctAddress();
        assertThat(OPERATOR.page("/console")).contains("Can be resent until");

        OPERATOR.client().post("/api/bookings/" + booking + "/cancel", "").expect(200);

        assertThat(OPERATOR.page("/console")).contains("1 email is out of date").doesNotContain("resent until");
        assertThat(OPERATOR.page("/console/mails/" + email))
                .contains("This email is out of date")
                .doesNotContain("Send a copy");
    }

    @Test
    void a_dead_confirmation_is_out_of_date_once_its_booking_is_cancelled() {
        die(Reason.REFUSED);

        OPERATOR.client().post("/api/bookings/" + booking + "/cancel", "").expect(200);

        assertThat(OPERATOR.page("/console")).contains("1 email is out of date").doesNotContain("Resend all");
    }

    @Test
    void an_email_from_a_backup_may_have_been_sent_also_after_it_is_discarded() {
        STUDIO.db.execute("update outbox_control set restored = true");
        RestoreCheck.of(store).require();
        assertThat(List.of("/bookings/" + booking, "/studio/members/" + member))
                .allSatisfy(page -> assertThat(OPERATOR.page(page))
                        .containsPattern("May have (been sent|arrived)")
                        .doesNotContain("Not sent", "Not delivered"));

        OPERATOR.submit("/console/mails/" + email, "do=discard");

        assertThat(List.of("/bookings/" + booking, "/studio/members/" + member))
                .allSatisfy(page -> assertThat(OPERATOR.page(page))
                        .containsPattern("May have (been sent|arrived)")
                        .doesNotContain("Not sent"));
    }

    @Test
    void every_page_says_once_that_sending_is_paused() {
        OPERATOR.submit("/console", "do=pause");

        assertThat(List.of("/console/mails", "/console/suppressions", "/console/mails/" + email, "/studio/day"))
                .allSatisfy(page -> assertThat(OPERATOR.page(page)).as(page).containsOnlyOnce("is paused"));
    }

    @Test
    void bulk_actions_take_the_field_that_a_browser_sends_with_every_form() {
        bounce();

        assertThat(List.of("resend-all", "dismiss-all", "discard-all", "discard-queued-all"))
                .allSatisfy(action -> assertThat(
                                OPERATOR.submit("/console/check", "do=" + action, "once=" + UUID.randomUUID()))
                        .contains("Go back"));
    }
}
