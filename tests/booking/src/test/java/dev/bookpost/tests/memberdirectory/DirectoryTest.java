package dev.bookpost.tests.memberdirectory;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.studio.member.Role;
import dev.bookpost.tests.Browser;
import dev.bookpost.tests.Client;
import dev.bookpost.tests.booking.StudioFixture;
import dev.bookpost.tests.booking.TestStudio;
import dev.bookpost.tests.booking.TestStudio.Person;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class DirectoryTest extends StudioFixture {
    private final Person desk = STUDIO.person("Desk", Role.FRONT_DESK);
    private final Person member = STUDIO.member("Customer");

    private static Client.Answer assign(Client actor, String email, String role) {
        return actor.post("/api/staff", "{'email': '%s', 'role': '%s'}".formatted(email, role));
    }

    private static String feed(Person owner, String scope) {
        return owner.client()
                .post("/api/feeds", "{'scope': '" + scope + "'}")
                .expect(201)
                .text("url")
                .replace("https://studio.example", "");
    }

    @Test
    void a_walk_in_has_no_address_and_gets_no_email() {
        Client.Answer walkIn =
                desk.client().post("/api/members", "{'name': 'Walk-in'}").expect(201);
        assertThat(walkIn.text("email")).isEmpty();
        String booking = desk.client()
                .post(
                        "/api/bookings",
                        request(STUDIO.resource("'capacity': 1"), 60, "'memberId': '" + walkIn.text("id") + "'"))
                .expect(201)
                .text("id");
        move(desk, booking, 62).expect(200);
        act(desk, booking, "cancel").expect(200);
        assertThat(STUDIO.column("select kind from email where recipient like '%.invalid'"))
                .isEmpty();
        assertThat(desk.page("/studio/members/" + walkIn.text("id")))
                .contains("Cancelled")
                .doesNotContain(".invalid");
    }

    @Test
    void staff_cannot_take_over_an_account() {
        String change = "{'email': '" + TestStudio.newEmail() + "'}";
        OWNER.send("PATCH", path(member), change).expect(403);
        String invited =
                assign(OWNER, TestStudio.newEmail(), "operator").expect(200).text("id");
        desk.client().send("PATCH", "/api/members/" + invited, change).expect(403);
        assign(OWNER, STUDIO.operator.email(), "member").expect(409);
        assertThat(desk.client()
                        .send("PATCH", path(member), "{'phone': '02-1'}")
                        .text("phone"))
                .isEqualTo("02-1");
    }

    @Test
    void correcting_an_address_revokes_the_link_sent_to_the_old_one() {
        String typo = TestStudio.newEmail();
        String id = OWNER.post("/api/members", "{'name': 'Typo', 'email': '" + typo + "'}")
                .text("id");
        String token = STUDIO.token(typo);
        desk.client()
                .send("PATCH", "/api/members/" + id, "{'email': 'right@mail.example'}")
                .expect(200);
        STUDIO.visitor
                .post("/api/members/confirm", "{'token': '" + token + "'}")
                .expect(400);
        assertThat(new Browser(STUDIO.visitor)
                        .send(
                                "/sign-in",
                                "who=new",
                                "name=Typo",
                                "email=right@mail.example",
                                "newPassword=long enough"))
                .contains("link to choose a password");
        assertThat(STUDIO.token("right@mail.example")).isNotBlank();
    }

    @Test
    void granting_a_role_to_an_unconfirmed_address_revokes_its_password() {
        STUDIO.db.execute("update member set email_confirmed = false where email = ?", member.email());
        assign(OWNER, member.email(), "front_desk").expect(200);
        member.client().get("/api/members").expect(401);
        assertThat(STUDIO.useCases.members().hasNoPassword(member.email())).isTrue();
    }

    @Test
    void roles_limit_pages_and_changes() {
        assign(desk.client(), desk.email(), "operator").expect(403);
        desk.client().post("/api/resources", "{'name': 'Mine'}").expect(403);
        Stream.of("staff", "resources", "resources/new", "mails")
                .forEach(page -> desk.client().get("/studio/" + page).expect(403));
        for (String page : List.of(
                "members",
                "members/import",
                "members/export",
                "bookings/export",
                "members/" + member.member().id(),
                "week",
                "month",
                "notifications")) {
            desk.client().get("/studio/" + page).expect(200);
            member.client().get("/studio/" + page).expect(403);
        }
    }

    @Test
    void staff_get_the_notifications_they_chose_until_they_leave() {
        desk.client()
                .send(
                        "PUT",
                        "/api/notifications",
                        "{'topics': ['BOOKINGS', 'LATE_CANCELLATIONS', 'APPROVAL_REQUESTS']}")
                .expect(204);
        UUID room = STUDIO.resource("'freeCancelHours': 12");
        String booking = book(member, room, 15);
        move(member, booking, 16);
        act(member, booking, "cancel");
        book(member, STUDIO.resource("'approval': 'manual'"), 40);
        assign(OWNER, desk.email(), "member").expect(200);
        book(member, room, 50);
        assertThat(emails(desk))
                .containsExactly("staff-booking", "staff-late-move", "staff-late-cancellation", "booking-to-approve");
        assertThat(values(member.client(), "/api/members/me/mails", "kind")).doesNotContainAnyElementsOf(emails(desk));
        OWNER.send("DELETE", path(member), "").expect(204);
        assertThat(emails(desk)).isEmpty();
    }

    @Test
    void feeds_are_private_and_revocable() {
        UUID room = STUDIO.resource("'capacity': 2");
        String own = book(member, room, 40);
        String other = book(desk, room, 40);
        String personal = feed(member, "MEMBER");
        String studio = feed(desk, "STUDIO");
        member.client().post("/api/feeds", "{'scope': 'STUDIO'}").expect(403);
        assertThat(STUDIO.visitor.get(personal).response().body())
                .contains("UID:" + own)
                .doesNotContain(other);
        assertThat(STUDIO.visitor.get(studio).response().body()).contains(own, other);
        member.client()
                .send(
                        "DELETE",
                        "/api/feeds/"
                                + values(member.client(), "/api/feeds", "id").getFirst(),
                        "")
                .expect(204);
        assign(OWNER, desk.email(), "member").expect(200);
        STUDIO.visitor.get(personal).expect(404);
        STUDIO.visitor.get(studio).expect(404);
    }

    @Test
    void erasure_removes_passes_feeds_and_subscriptions() {
        issue(desk, "'visits': 2");
        book(desk, STUDIO.resource("'requiresPass': true"), 40);
        feed(desk, "MEMBER");
        desk.submit("/studio/notifications", "topics=BOOKINGS");
        String owners = "select member_id from member_pass union all select owner_id from calendar_feed"
                + " union all select member_id from staff_subscription";
        String id = desk.member().id().toString();
        assertThat(STUDIO.column(owners)).filteredOn(id::equals).hasSize(3);
        OWNER.send("DELETE", path(desk), "").expect(204);
        assertThat(STUDIO.column(owners)).doesNotContain(id);
    }

    @Test
    void confirming_an_address_shows_the_booking_that_was_waiting() {
        String booking = book(member, STUDIO.resource("'approval': 'manual'"), 40);
        STUDIO.db.execute("update member set email_confirmed = false where email = ?", member.email());
        STUDIO.useCases.members().resendConfirmation(member.member());
        assertThat(member.submit("/confirm?token=" + STUDIO.token(member.email())))
                .contains("16:00 – 17:00", "/bookings/" + booking);
    }

    @Test
    void operators_adopt_the_first_time_zone_of_the_studio() {
        try {
            OWNER.send("PATCH", "/api/studio", "{'timeZone': 'Asia/Seoul'}").expect(200);
            assertThat(OWNER.get("/api/members/me").text("timeZone")).isEqualTo("Asia/Seoul");
        } finally {
            STUDIO.db.execute("update studio set time_zone = 'UTC'");
        }
    }

    @Test
    void the_desk_adds_edits_and_books_a_member_on_pages() {
        Browser browser = new Browser(desk.client());
        browser.send("/studio/members", "name=Added child");
        String id = STUDIO.column("select id from member where name = 'Added child'")
                .getFirst();
        assertThat(browser.send(browser.path(), "action=save", "name=Added child", "email=" + member.email()))
                .contains("Another account");
        assertThat(browser.send(browser.path(), "action=save", "name=Added child", "email=", "phone=02-77"))
                .contains("Member · 02-77");
        assertThat(browser.open("/studio/day?member=" + id)).contains("Added child");
        assertThat(browser.send(
                        "/studio/day",
                        "member=" + id,
                        "start=2027-03-02T12:00",
                        "resource=" + STUDIO.resource("'capacity': 1")))
                .contains("Confirmed", "Added child");
    }

    @Test
    void removing_an_address_withdraws_only_the_emails_to_that_member() {
        String booking = book(member, STUDIO.resource("'approval': 'manual'"), 40);
        STUDIO.db.execute("update member set password_hash = null where email = ?", member.email());
        OWNER.send("PATCH", path(member), "{'email': ''}").expect(200);
        assertThat(STUDIO.column("select kind from email_outbox where reference = ?::uuid", booking))
                .containsExactly("booking-to-approve");
    }

    @Test
    void only_staff_move_a_booking_without_a_confirmation_page() {
        String page = "/bookings/" + book(member, STUDIO.resource("'capacity': 1"), 40);
        assertThat(desk.page(page)).contains("direct=1");
        assertThat(member.page(page)).contains("Reschedule").doesNotContain("direct=1");
    }
}
