package dev.bookpost.tests.notice;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.application.studio.notice.Calls;
import dev.bookpost.domain.studio.booking.BookingRepository.Filter;
import dev.bookpost.domain.studio.member.Role;
import dev.bookpost.tests.Browser;
import dev.bookpost.tests.booking.StudioFixture;
import dev.bookpost.tests.booking.TestStudio;
import dev.bookpost.tests.booking.TestStudio.Person;
import dev.bookpost.tests.memberdirectory.ImportBrowser;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Staff see whom an email cannot reach before a change, and whom it did not reach afterwards. */
@Tag("slow")
class CallsTest extends StudioFixture {
    private final UUID group = STUDIO.resource(
            "'capacity': 2, 'lengths': [60], 'hours': {'tue': '16:00-17:00'}, 'teacher': '" + UUID.randomUUID() + "'");
    private final Calls calls = new Calls(STUDIO.transactions, STUDIO.useCases.clock());
    private final Person adult = STUDIO.member("Adult");
    private final String phone = "010-" + Integer.toUnsignedString(group.hashCode());
    private final String child = OWNER.post("/api/members", "{'name': 'Child', 'phone': '" + phone + "'}")
            .text("id");

    private String bookChild(String path, String more) {
        return OWNER.post(path, request(group, 40, "'memberId': '" + child + "'" + more))
                .expect(201)
                .text("id");
    }

    private List<String> toCall() {
        return calls.open(STUDIO.operator.member(), new Filter(null, group, null, null, null), 10).stream()
                .map(call -> call.member().name()
                        + call.changes().stream()
                                .map(change -> " " + change.topic())
                                .collect(Collectors.joining()))
                .toList();
    }

    private UUID cancelAdult() {
        act(STUDIO.operator, book(adult, group, 40), "cancel").expect(200);
        return UUID.fromString(STUDIO.column(
                        "select id from email_outbox where recipient = ? and kind = 'booking-cancelled'", adult.email())
                .getFirst());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "update email_outbox set dead = true, reason = 'REFUSED' where id = ?",
                "insert into email_bounce (email_id, type) values (?, 'HARD')",
                "insert into email_bounce (email_id, type) values (?, 'SOFT')",
                "insert into email_delivery (email_id, provider, failure) values (?, 'resend', 'quota')",
                "insert into email_suppression (recipient, reply) select recipient, '550' from email_outbox where id = ?"
            })
    void an_email_that_fails_later_adds_a_call_that_outlives_its_history(String failure) {
        UUID email = cancelAdult();
        assertThat(toCall()).isEmpty();
        STUDIO.db.execute(failure, email);
        assertThat(toCall()).containsExactly("Adult CANCELLED");
        calls.cleanUp();
        STUDIO.db.execute("delete from email_outbox where id = ?", email);
        assertThat(toCall()).containsExactly("Adult CANCELLED");
    }

    @Test
    void a_requeued_email_or_a_complaint_needs_no_call() {
        UUID email = cancelAdult();
        STUDIO.db.execute("update email_outbox set dead = true, reason = 'REFUSED' where id = ?", email);
        STUDIO.db.execute("update email_outbox set expires_at = now() + interval '1 day' where id = ?", email);
        calls.cleanUp();
        STUDIO.useCases.mails().requeue(STUDIO.operator.member(), email, false);
        STUDIO.db.execute("insert into email_bounce (email_id, type) values (?, 'COMPLAINT')", email);
        assertThat(toCall()).isEmpty();
    }

    @Test
    void every_change_by_the_studio_is_listed_and_none_that_the_member_asked_for() {
        String own = book(adult, group, 40);
        book(STUDIO.member("Other"), group, 40);
        bookChild("/api/waitlist", "");
        act(adult, own, "cancel").expect(200);
        STUDIO.operator.submit(classList(group, 40), "action=substitute", "teacher=" + UUID.randomUUID());
        assertThat(toCall()).containsExactly("Child PROMOTED TEACHER");
        edit(group, "'locations': {'en': 'Annex'}, 'hours': {'tue': '18:00-19:00'}");
        String settings = "/studio/resources/" + group;
        assertThat(STUDIO.operator.page(settings)).contains("1 person can’t be emailed", phone);
        STUDIO.operator.submit(settings + "/moves", "move.TUESDAY+16:00=TUESDAY 18:00");
        STUDIO.operator.submit(settings + "/details", "send=1");
        String id = values(OWNER, "/api/bookings?memberId=" + child, "id").getFirst();
        move(STUDIO.operator, id, 42 + WEEK).expect(200);
        assertThat(toCall()).containsExactly("Child PROMOTED PLACE MOVED");
        assertThat(List.of(classList(group, 40), classList(group, 42), settings, "/bookings/" + id))
                .allSatisfy(path -> assertThat(STUDIO.operator.page(path)).contains("1 person to call", phone));
        OWNER.post("/api/bookings/" + id + "/cancel", "{'memberAsked': true}").expect(200);
        assertThat(toCall()).isEmpty();
    }

    @Test
    void a_tick_covers_only_what_staff_saw_and_erasure_removes_the_rest() {
        act(STUDIO.operator, bookChild("/api/bookings", ""), "cancel").expect(200);
        String[] tick = {
            "member=" + child,
            "entries=" + Browser.valueOf("entries", STUDIO.operator.page(classList(group, 40))),
            "back=//elsewhere.example"
        };
        bookChild("/api/series", ", 'weeks': 2");
        act(
                        STUDIO.operator,
                        values(OWNER, "/api/bookings?status=CONFIRMED&memberId=" + child, "id")
                                .getFirst(),
                        "cancel-following")
                .expect(200);
        adult.submit("/studio/calls", tick);
        STUDIO.person("Viewer", Role.VIEWER).submit("/studio/calls", tick);
        assertThat(STUDIO.column("select topic from member_call where member_id = ?::uuid", child))
                .hasSize(3);

        Browser desk = new Browser(STUDIO.person("Desk", Role.FRONT_DESK).client());
        desk.send("/studio/calls", tick);
        assertThat(desk.path()).isEqualTo("/studio/day?done=told");
        assertThat(toCall()).containsExactly("Child CANCELLED CANCELLED");
        OWNER.send("DELETE", "/api/members/" + child, "").expect(204);
        assertThat(STUDIO.column("select topic from member_call where member_id = ?::uuid", child))
                .isEmpty();
    }

    @Test
    void every_staff_page_says_when_emails_are_not_being_sent() {
        String booking = "/bookings/" + book(adult, group, 40);
        List<String> pages = List.of(
                "/studio/day",
                "/studio/week",
                "/studio/members",
                "/studio/resources",
                "/console/mails",
                classList(group, 40),
                booking);
        try {
            STUDIO.db.execute(
                    "insert into outbox_dispatcher (id, relay_state, relay_since, seen_at) values (?, 'UNREACHABLE', now(), now() + interval '1 hour')",
                    group);
            assertThat(pages)
                    .allSatisfy(path -> assertThat(STUDIO.operator.page(path)).contains("Emails aren’t being sent"));
            assertThat(adult.page(booking)).doesNotContain("outage");
            STUDIO.db.execute("update outbox_dispatcher set relay_state = 'REACHABLE'");
            assertThat(STUDIO.operator.page("/studio/day")).doesNotContain("Emails aren’t being sent");
            STUDIO.db.execute("delete from email_outbox");
            assertThat(STUDIO.operator.page("/studio/day")).doesNotContain("Emails are delayed");
            STUDIO.db.execute("""
                    insert into email_outbox (kind, version, reference, recipient, locale, payload, due_at, waiting_since,
                        next_attempt_at, wait_cause, wait_party)
                    values ('held', 1, gen_random_uuid(), 'held@mail.example', 'en', '{}', now() - interval '3 min',
                        now() - interval '3 min', now() + interval '1 hour', 'SENDER', 7)""");
            assertThat(STUDIO.operator.page("/studio/day")).contains("Emails are delayed");
        } finally {
            STUDIO.db.execute("delete from email_outbox where kind = 'held'");
            STUDIO.db.execute("delete from outbox_dispatcher");
        }
    }

    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '"',
            value = {"/api/bookings,\"\",Adult APPROVED", "/api/series,'weeks': 2,Adult APPROVED APPROVED"})
    void an_approval_that_bounces_is_listed(String path, String more, String call) {
        edit(group, "'approval': 'manual'");
        adult.client().post(path, request(group, 40, more)).expect(201);
        act(STUDIO.operator, bookings(adult, "id").getFirst(), "approve").expect(200);
        assertThat(toCall()).isEmpty();
        STUDIO.db.execute("""
                insert into email_bounce (email_id, type) select id, 'HARD' from email_outbox
                where recipient = ? and kind in ('booking-confirmed', 'series-booked')""", adult.email());
        assertThat(toCall()).containsExactly(call);
    }

    @Test
    void entries_are_in_order_of_class_time_and_none_is_folded() {
        String first = bookChild("/api/bookings", "");
        move(STUDIO.operator, bookChild("/api/bookings", ""), 40 + WEEK).expect(200);
        act(STUDIO.operator, first, "cancel").expect(200);
        assertThat(toCall()).containsExactly("Child CANCELLED MOVED");
        assertThat(STUDIO.operator.page(classList(group, 40))).doesNotContain("1 more");
    }

    @Test
    void a_tick_keeps_an_older_change_whose_email_failed_after_the_page_was_shown() {
        UUID older = cancelAdult();
        act(STUDIO.operator, book(adult, group, 40 + WEEK), "cancel").expect(200);
        STUDIO.db.execute(
                "update email_outbox set dead = true, reason = 'REFUSED' where recipient = ? and id <> ?",
                adult.email(),
                older);
        String shown = Browser.valueOf("entries", STUDIO.operator.page(classList(group, 40 + WEEK)));
        STUDIO.db.execute("update email_outbox set dead = true, reason = 'REFUSED' where id = ?", older);
        STUDIO.operator.submit(
                "/studio/calls", "member=" + adult.member().id(), "entries=" + shown, "back=/studio/members");
        assertThat(toCall()).containsExactly("Adult CANCELLED");
    }

    @Test
    void a_cancellation_replaces_earlier_entries_and_names_the_time_that_the_member_knows() {
        String id = bookChild("/api/bookings", "");
        STUDIO.operator.submit(classList(group, 40), "action=substitute", "teacher=" + UUID.randomUUID());
        move(STUDIO.operator, id, 40 + WEEK).expect(200);
        move(STUDIO.operator, id, 40 + 2 * WEEK).expect(200);
        assertThat(toCall()).containsExactly("Child MOVED");
        assertThat(STUDIO.operator.page("/bookings/" + id)).contains("Moved from 16:00 tomorrow");
        act(STUDIO.operator, id, "cancel").expect(200);
        assertThat(toCall()).containsExactly("Child CANCELLED");
        assertThat(STUDIO.operator.page("/bookings/" + id)).contains("Originally 16:00 tomorrow");
    }

    @Test
    void a_moved_waitlist_entry_says_that_it_is_one() {
        book(adult, group, 40);
        book(adult, group, 40);
        bookChild("/api/waitlist", "");
        edit(group, "'hours': {'tue': '18:00-19:00'}");
        assertThat(STUDIO.operator.submit("/studio/resources/" + group + "/moves", "move.TUESDAY+16:00=TUESDAY 18:00"))
                .contains("Still on the waitlist");
        STUDIO.operator.submit(classList(group, 42), "reason=Ill");
        assertThat(toCall()).containsExactly("Child WAITLIST_ENDED");
    }

    @Test
    void the_cancel_page_promises_a_call_only_for_the_studios_own_cancellation() {
        assertThat(STUDIO.operator.page("/bookings/" + bookChild("/api/bookings", "") + "/cancel"))
                .contains("If you cancel as the studio")
                .doesNotContain("They’ll be listed");
    }

    @Test
    void members_can_give_a_phone_number_at_sign_up_and_in_their_account() {
        Browser browser = new Browser(STUDIO.visitor);
        browser.send(
                "/sign-in",
                "who=new",
                "name=Ann",
                "email=" + TestStudio.newEmail(),
                "newPassword=" + TestStudio.PASSWORD,
                "phone=" + phone);
        assertThat(browser.send("/account", "part=profile", "name=Ann", "locale=en", "timeZone=UTC"))
                .contains(phone);

        adult.submit(
                "/account",
                "part=profile",
                "name=Adult",
                "locale=en",
                "timeZone=UTC",
                "phone=+44 (0)20 7946 0000 <work>");
        STUDIO.db.execute("update email_outbox set dead = true, reason = 'REFUSED' where id = ?", cancelAdult());
        assertThat(STUDIO.operator.page("/studio/resources/" + group))
                .contains("href=\"tel:+442079460000\"", "&lt;work&gt;");
    }

    @Test
    void an_imported_child_is_listed_with_the_familys_contact_until_that_is_erased() {
        new ImportBrowser(
                        OWNER,
                        "Name,Email,Phone\nAdult,%1$s,010-2222-3333\nSon %2$s,%1$s,\n".formatted(adult.email(), group))
                .save();
        String son = STUDIO.column("select id from member where name = ?", "Son " + group)
                .getFirst();
        act(
                        STUDIO.operator,
                        OWNER.post("/api/bookings", request(group, 40, "'memberId': '" + son + "'"))
                                .text("id"),
                        "cancel")
                .expect(200);
        assertThat(STUDIO.operator.page(classList(group, 40)))
                .contains("Family: Adult", "tel:01022223333")
                .doesNotContain("No phone number");

        OWNER.send("DELETE", path(adult), "").expect(204);
        assertThat(STUDIO.operator.page(classList(group, 40))).contains("No phone number");
        assertThat(STUDIO.column("select contact_id from family_contact where member_id = ?::uuid", son))
                .isEmpty();
    }
}
