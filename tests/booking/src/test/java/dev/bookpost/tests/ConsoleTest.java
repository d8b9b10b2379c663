package dev.bookpost.tests;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.bootstrap.Bookpost;
import dev.bookpost.bootstrap.Inbox;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.studio.member.Role;
import dev.bookpost.http.outbox.console.Console;
import dev.bookpost.tests.Client.Answer;
import java.util.List;
import org.jooq.DSLContext;
import org.jooq.SQLDialect;
import org.jooq.impl.DSL;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What staff see of the mails, and do about them. */
@Tag("slow")
class ConsoleTest {

    private static final String DATABASE = TestDatabase.create("console");
    private static final DSLContext DB = DSL.using(TestDatabase.pool(DATABASE), SQLDialect.POSTGRES);
    private static final Inbox INBOX = new Inbox();
    private static final Bookpost BOOKPOST = Program.start(DATABASE, INBOX, settings -> {
        settings.adminEmail = new EmailAddress("owner@studio.example");
        settings.adminPassword = "long enough";
    });
    private static final Client NOBODY = new Client("http://127.0.0.1:" + BOOKPOST.httpPort(), null);

    private final Browser operator = new Browser(NOBODY);

    @AfterAll
    static void stop() {
        BOOKPOST.close();
        INBOX.close();
    }

    @BeforeEach
    void signIn() {
        DB.execute("delete from email_outbox");
        DB.execute("update outbox_control set paused_since = null");
        operator.send("/sign-in", "who=known", "email=owner@studio.example", "password=long enough");
    }

    @Test
    void a_refused_password_is_the_first_thing_to_read_and_mails_leave_when_it_is_mended() {
        assertThat(operator.open("/console")).contains("Sending normally");
        operator.open("/inbox?secret=" + Program.INBOX_SECRET);
        operator.send("/inbox", "fault=WRONG_PASSWORD");
        String guest = Program.newEmail();
        NOBODY.post("/api/members", Program.signUpAs(guest)).expect(201);
        Eventually.until(() -> operator.open("/console").contains("rejecting the password since"));
        assertThat(operator.open("/console")).contains("535 ", "1 email is queued", "BOOKPOST_SMTP_PASSWORD")
                .contains("hx-trigger=\"every 3s\"");

        operator.send("/inbox", "fault=NONE");
        assertThat(operator.send("/console", "do=resume")).contains("Retry requested by owner@studio.example");
        Eventually.until(() -> operator.open("/console").contains("Sending normally"));
        Eventually.until(() -> INBOX.mails().stream().anyMatch(mail -> mail.recipient().equals(guest)));
    }

    @Test
    void many_dead_mails_are_sent_again_after_a_look_and_those_that_would_confuse_stay() {
        DB.execute("update outbox_control set paused_since = now()"); // or their empty payloads die again at once
        addDead(3, "refused", "REFUSED");
        addDead(2, "lost", "LOST");
        DB.execute("update email_outbox set expires_at = now() where recipient = 'refused1@mail.example'");
        assertThat(operator.open("/console/mails?state=DEAD&q=refused"))
                .contains("refused1@mail.example", "refused3@mail.example").doesNotContain("lost1@");

        String check = operator.send("/console/check", "do=requeue-all", "reason=REFUSED");
        assertThat(check).contains("Resend 3 emails?", "2 will be sent now.", "1 will be skipped because it has expired.");
        addDead(1, "refused-later", "REFUSED");
        String before = check.replaceFirst("(?s).*name=\"before\" value=\"", "").replaceFirst("(?s)\".*", "");
        assertThat(operator.send("/console/mails", "do=requeue-all", "reason=REFUSED", "before=" + before)).contains("2 emails will be resent.");
        assertThat(operator.send("/console/mails", "do=requeue-all", "reason=REFUSED", "before=" + before))
                .contains("There was nothing left to");
        assertThat(operator.open("/console/mails?state=DEAD"))
                .contains("refused1@", "refused-later1@", "lost1@", "lost2@").doesNotContain("refused2@");
    }

    @Test
    void one_mail_tells_its_story_and_who_gave_it_up() {
        addDead(1, "full", "REFUSED");
        String mail = "/console/mails/" + DB.fetchValue("select id from email_outbox");
        assertThat(operator.open(mail)).contains("Booking confirmed", "552 5.2.2 Mailbox full", "Resend");
        assertThat(operator.send(mail, "do=discard"))
                .contains("Discarded", "1 email discarded by owner@studio.example",
                        "Content is deleted when an email is withdrawn or discarded");
    }

    @Test
    void viewers_see_everything_and_change_nothing_and_members_see_nothing() {
        addDead(1, "full", "REFUSED");
        String mail = "/console/mails/" + DB.fetchValue("select id from email_outbox");
        for (String role : new String[] {"VIEWER", "MEMBER"}) {
            String email = Program.newEmail();
            NOBODY.post("/api/members", Program.signUpAs(email)).expect(201);
            DB.execute("update member set role = ? where email = ?", role, email);
            Browser visitor = new Browser(NOBODY);
            visitor.send("/sign-in", "who=known", "email=" + email, "password=long enough");
            for (String page : new String[] {"/console", "/console/mails?state=DEAD", mail}) {
                assertThat(visitor.open(page)).doesNotContain("<button class=\"go\"", "name=\"id\"");
                assertThat(visitor.status()).isEqualTo(role.equals("VIEWER") ? 200 : 403);
            }
            for (String page : new String[] {"/console", "/console/mails", "/console/relay", mail}) {
                visitor.send(page, "do=discard");
                assertThat(visitor.status()).as(page).isEqualTo(403);
            }
        }
        assertThat(DB.fetchValue("select state from email_outbox where recipient like 'full%'")).isEqualTo("DEAD");
    }

    @ParameterizedTest
    @EnumSource(names = {"MEMBER", "VIEWER", "FRONT_DESK"})
    void only_staff_get_any_route_and_only_operators_change_anything(Role role) {
        addDead(1, "full", "REFUSED");
        String id = DB.fetchValue("select id from email_outbox").toString();
        String email = Program.newEmail();
        NOBODY.post("/api/members", Program.signUpAs(email)).expect(201);
        DB.execute("update member set role = ? where email = ?", role.name(), email);
        Browser visitor = new Browser(NOBODY);
        visitor.send("/sign-in", "who=known", "email=" + email, "password=long enough");

        for (Console.Route route : new Console().routes()) {
            String url = "/console" + route.path().replace("{id}", id).replace("{number}", "1");
            boolean isChange = route.method().equals("POST") && !route.path().equals("/check");
            for (Browser browser : List.of(new Browser(NOBODY), visitor)) {
                String page = route.method().equals("GET") ? browser.open(url) : browser.send(url, "do=discard-all");
                if (browser.equals(visitor)) {
                    assertThat(visitor.status() == 403).as("%s %s", route.method(), url)
                            .isEqualTo(role == Role.MEMBER || isChange || route.path().startsWith("/inbox/"));
                } else {
                    assertThat(page).as(url).contains("name=\"password\"");
                }
            }
        }
        assertThat(DB.fetchValue("select state from email_outbox where recipient like 'full%'")).isEqualTo("DEAD");
    }

    @Test
    void members_see_nothing_while_staff_watch_either() {
        assertThat(refresh(sessionOf("owner@studio.example"))).isEqualTo(200);
        String member = Program.newEmail();
        NOBODY.post("/api/members", Program.signUpAs(member)).expect(201);
        assertThat(refresh(sessionOf(member))).isEqualTo(403);
    }

    @Test
    void an_open_console_stops_updating_after_sign_out() {
        String session = sessionOf("owner@studio.example");
        assertThat(refresh(session)).isEqualTo(200);
        new Client(NOBODY.url(), session).send("DELETE", "/api/sessions/current", "").expect(204);
        assertThat(refresh(session)).isEqualTo(401);
    }

    @Test
    void a_bulk_action_states_its_true_count() {
        addDead(12_000, "many", "REFUSED");
        DB.execute("analyze email_outbox"); // without waiting for autovacuum, which may be off
        assertThat(operator.send("/console/check", "do=discard-all"))
                .contains("Discard 12,000 emails", "groups only the first 10,000").doesNotContain("10,001");
    }

    @Test
    void a_bulk_action_leaves_near_matches_alone() {
        for (String name : List.of("anna", "joanna")) {
            addDead(1, name, "REFUSED");
            NOBODY.post("/api/members", Program.signUpAs(name + "1@mail.example").replace("Min-ji", name)).expect(201);
        }
        assertThat(operator.send("/console/mails", "do=discard-all", "q=ann")).contains("No exact match");
        assertThat(operator.send("/console/check", "do=discard-all", "q=anna1@mail.example"))
                .contains("Discard 1 email").doesNotContain("joanna");
        assertThat(operator.send("/console/mails", "do=discard-all", "q=Anna")).contains("1 email was discarded");
        assertThat(DB.fetchValue("select recipient from email_outbox where dead")).isEqualTo("joanna1@mail.example");
    }

    @Test
    void who_works_by_keyboard_stays_there_when_the_page_renews_itself() {
        addDead(1, "full", "REFUSED");
        String paused = operator.send("/console", "do=pause");
        String runs = operator.send("/console", "do=resume");
        assertThat(paused + runs).contains("value=\"pause\"", "value=\"resume\"", "Resend all");
        assertThat(Browser.losingFocus(paused, "hx-get")).isEmpty();
        assertThat(Browser.losingFocus(runs, "hx-get")).isEmpty();
    }

    @Test
    void who_was_signed_out_meanwhile_is_asked_to_sign_in() {
        Answer answer = Client.send(NOBODY.request("/console").header("HX-Request", "true"));
        assertThat(answer.status()).isEqualTo(401);
        assertThat(answer.response().headers().firstValue("HX-Refresh")).contains("true");
    }

    private static String sessionOf(String email) {
        return NOBODY.post("/api/sessions", "{'email': '%s', 'password': 'long enough'}".formatted(email)).text("token");
    }

    /** As the open page does by itself. */
    private static int refresh(String session) {
        return Client.send(new Client(NOBODY.url(), session).request("/console").header("HX-Request", "true")).status();
    }

    @Test
    void mails_that_only_a_newer_program_knows_are_listed_by_the_name_of_their_kind() {
        addDead(1, "newer", "REFUSED");
        DB.execute("update email_outbox set kind = 'booking-thanks'");
        assertThat(operator.open("/console/mails")).contains("booking-thanks");
        assertThat(operator.open("/console/mails/" + DB.fetchValue("select id from email_outbox"))).contains("booking-thanks");
    }

    @Test
    void an_address_that_was_mended_meanwhile_is_no_obstacle() {
        addDead(1, "mended", "NO_SUCH_ADDRESS");
        String mail = "/console/mails/" + DB.fetchValue("select id from email_outbox");
        assertThat(operator.send(mail, "do=lift")).contains("1 email queued again by owner@studio.example");
    }

    @Test
    void the_inbox_of_the_console_leads_to_the_test_inbox() {
        assertThat(operator.open("/console/inbox")).contains("Open the test inbox").doesNotContain("No emails");
    }

    @Test
    void a_test_mail_can_be_read_in_the_inbox() {
        operator.open("/inbox?secret=" + Program.INBOX_SECRET);
        operator.send("/console/relay");
        int number = INBOX.mails().getLast().number();
        assertThat(operator.open("/inbox?mail=" + number))
                .contains(INBOX.mails().getLast().mail().getPlainText().strip()).doesNotContain("<iframe");
        operator.open("/inbox/" + number);
        assertThat(operator.status()).isEqualTo(404);
        operator.open("/inbox/" + number + "/calendar");
        assertThat(operator.status()).isEqualTo(404);
    }

    @Test
    void answers_to_a_button_have_an_address_that_leads_back_in_the_chosen_language() {
        assertThat(operator.send("/console/relay")).contains("action=\"/language?back=%2Fconsole%2Frelay\"");
        for (String answer : new String[] {"/console/relay", "/console/check"}) {
            assertThat(operator.open(answer + "?language=ko")).contains("<html lang=\"ko\"");
            assertThat(operator.status()).isEqualTo(200);
            assertThat(operator.open(answer + "?language=en")).contains("<html lang=\"en\"");
        }
    }

    @Test
    void hostile_searches_are_searches() {
        assertThat(operator.open("/console/mails?q=%3Cscript%3E%25_%27&kind=%22&since=2026-12-17")).contains("No matching emails.")
                .doesNotContain("<script>%");
        operator.open("/console/mails?since=tomorrow");
        assertThat(operator.status()).isEqualTo(400);
        operator.open("/console/mails?state=GONE");
        assertThat(operator.status()).isEqualTo(400);
    }

    private static void addDead(int mails, String name, String reason) {
        DB.execute("""
                insert into email_outbox (kind, version, reference, recipient, locale, payload, dead, reason, log)
                select 'booking-confirmed', 1, gen_random_uuid(), ? || i || '@mail.example', 'en', '{}', true, ?,
                       '[{"at": "2026-12-17T10:00:00Z", "code": 552, "text": "552 5.2.2 Mailbox full"}]'
                from generate_series(1, ?) i""", name, reason, mails);
    }
}
