package dev.bookpost.tests;

import static dev.bookpost.tests.Program.DB;
import static dev.bookpost.tests.Program.NOBODY;
import static dev.bookpost.tests.Program.booking;
import static dev.bookpost.tests.Program.slot;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.bookpost.tests.Client.Answer;
import java.io.ByteArrayInputStream;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.simplejavamail.api.email.Email;
import org.simplejavamail.converter.EmailConverter;

/** What operators see of mails, and do with them. */
class OutboxApiTest {

    private static final Client OPERATOR = Program.staff("operator@desk.example", "OPERATOR");
    private static final Client VIEWER = Program.staff("viewer@desk.example", "VIEWER");
    private static final Client MEMBER = Program.signUp("member@desk.example");

    private final String kind = "kind-" + UUID.randomUUID();
    private final String recipient = UUID.randomUUID() + "@mail.example";

    /** Nothing sends them, so after a minute the console would show other tests a backlog. */
    @AfterEach
    void removeEmailsOfNewerVersions() {
        DB.execute("delete from email_outbox where version = 99");
    }

    @AfterEach
    void resume() {
        OPERATOR.post("/api/outbox/resume", "").expect(200);
    }

    @Test
    void a_dead_mail_says_why_and_arrives_once_it_is_requeued() {
        OPERATOR.post("/api/outbox/pause", "").expect(200);
        Program.signUp(recipient);
        DB.execute("""
                update email_outbox
                set dead = true, reason = 'REFUSED', attempt_count = 3, failing_since = now(), log = '[
                  {"at": "2026-12-17T10:00:00Z", "code": 0, "text": "DATA: timeout"},
                  {"at": "2026-12-17T10:01:00Z", "code": 550, "text": "550 5.1.1 no such user"}]'
                where recipient = ?""", recipient);
        JsonNode dead = OPERATOR.get("/api/outbox?recipient=" + recipient.toUpperCase()).json().at("/items/0");
        assertThat(dead.path("state").asText()).isEqualTo("DEAD");
        assertThat(dead.path("reasonCode").asText()).isEqualTo("REFUSED");
        assertThat(dead.path("lastError").asText()).isEqualTo("550 5.1.1 no such user");
        assertThat(dead.path("lastReplyCode").asInt()).isEqualTo(550);
        String path = "/api/outbox/" + dead.path("id").asText();
        assertThat(OPERATOR.get(path).json().path("log").findValuesAsText("code")).containsExactly("0", "550");

        Answer requeued = OPERATOR.post(path + "/requeue", "").expect(200);
        assertThat(requeued.text("state")).isEqualTo("PENDING");
        assertThat(requeued.json().path("attempts").asInt()).isZero();
        OPERATOR.post("/api/outbox/resume", "").expect(200);
        Program.mails(recipient, 1);
        Eventually.until(() -> OPERATOR.get(path).text("state").equals("SENT"));
        assertThat(OPERATOR.get(path).text("reply")).startsWith("250");
        assertThat(OPERATOR.get(path).text("lastError")).isNull();
    }

    @Test
    void mails_are_listed_newest_first_whether_finished_or_not() {
        List<String> mails = Stream.of(true, false, true, false, true).map(dead -> add(dead, null)).toList();
        OPERATOR.post("/api/outbox/" + mails.get(1) + "/discard", "").expect(200);
        change(mails.get(0), "enqueued_at = '2026-01-01'");
        change(mails.get(3), "reference = id, recipient = 'other@mail.example'");

        Answer first = OPERATOR.get("/api/outbox?limit=3&kind=" + kind);
        assertThat(ids(first)).containsExactly(mails.get(4), mails.get(3), mails.get(2));
        Answer second = OPERATOR.get("/api/outbox?limit=3&kind=" + kind + "&cursor=" + first.text("next"));
        assertThat(ids(second)).containsExactly(mails.get(1), mails.get(0));
        assertThat(second.json().get("next").isNull()).isTrue();

        assertThat(ids(OPERATOR.get("/api/outbox?state=DISCARDED&kind=" + kind))).containsExactly(mails.get(1));
        assertThat(ids(OPERATOR.get("/api/outbox?recipient=" + recipient))).hasSize(4);
        assertThat(ids(OPERATOR.get("/api/outbox?reference=" + mails.get(3)))).containsExactly(mails.get(3));
        assertThat(ids(OPERATOR.get("/api/outbox?since=2026-01-02T00:00:00Z&kind=" + kind))).hasSize(4);
    }

    @ParameterizedTest
    @ValueSource(strings = {"state=GONE", "recipient=kim", "reference=1", "since=today", "cursor=x", "limit=0"})
    void what_is_no_filter_is_refused(String filter) {
        assertThat(OPERATOR.get("/api/outbox?" + filter).json().at("/errors/0/field").asText())
                .isEqualTo(filter.replaceFirst("=.*", ""));
    }

    @ParameterizedTest
    @ValueSource(strings = {"outbox?kind=%00", "outbox?since=%2B999999-12-31T00:00:00Z", "suppressions?cursor=%00"})
    void what_the_database_cannot_hold_is_the_fault_of_the_request(String call) {
        assertThat(OPERATOR.get("/api/" + call).problem()).isEqualTo("invalid-request");
    }

    @Test
    void a_mail_is_not_requeued_if_it_would_be_gone_at_once_or_tell_what_is_over() {
        String confirmed = add(true, kind);
        String cancelled = add(false, kind);
        assertThat(requeue(confirmed).json().at("/errors/0/message").asText()).contains("a newer one about the same booking");
        OPERATOR.sendForm("/console/mails/" + confirmed, "do=lift").expect(409);
        OPERATOR.post("/api/outbox/" + cancelled + "/discard", "").expect(200);
        assertThat(requeue(confirmed).problem()).isEqualTo("wrong-state");
        assertThat(requeue(cancelled).problem()).isEqualTo("wrong-state");

        String expired = add(true, null);
        change(expired, "expires_at = now()");
        assertThat(requeue(expired).problem()).isEqualTo("wrong-state");

        String suppressed = add(true, null);
        DB.execute("insert into email_suppression (recipient, reply) values (?, '550 5.1.1 no such user')", recipient);
        assertThat(requeue(suppressed).problem()).isEqualTo("suppressed");
        assertThat(VIEWER.get("/api/suppressions").json().findValuesAsText("address")).contains(recipient);
        assertThat(OPERATOR.send("DELETE", "/api/suppressions/" + recipient, "").status()).isEqualTo(204);
        assertThat(OPERATOR.send("DELETE", "/api/suppressions/" + recipient, "").problem()).isEqualTo("not-found");
        assertThat(requeue(suppressed).text("state")).isEqualTo("PENDING");
    }

    @Test
    void dead_mails_are_requeued_by_what_they_have_in_common() {
        add(true, kind);
        add(true, kind);
        DB.execute("""
                insert into email_outbox (kind, version, reference, recipient, locale, payload, dead, reason)
                select kind, version, reference, recipient, locale, payload, dead, reason
                from email_outbox, generate_series(1, 498) where id = ?::uuid""", add(true, null));
        String alive = add(false, null);
        change(add(true, null), "reason = 'ATTEMPTS'");
        change(add(true, null), "next_attempt_at = now() + interval '1 day'");
        String filter = "{'kind': '%s', 'reasonCode': 'REFUSED', 'deadBefore': '%s', 'dryRun': %s}";
        Instant soon = Instant.now().plusSeconds(3_600);
        for (boolean dryRun : new boolean[] {true, false}) {
            JsonNode result = OPERATOR.post("/api/outbox/requeue", filter.formatted(kind, soon, dryRun)).json();
            // more than fit into one transaction
            assertThat(result).hasToString("{\"matched\":501,\"requeued\":500,\"skipped\":1}");
        }
        assertThat(ids(OPERATOR.get("/api/outbox?state=DEAD&kind=" + kind))).hasSize(3);
        assertThat(OPERATOR.get("/api/outbox/" + alive).text("state")).isEqualTo("PENDING");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{}", "{'dryRun': true}", "{'all': false}"})
    void all_dead_mails_are_requeued_only_if_that_is_said(String body) {
        assertThat(OPERATOR.post("/api/outbox/requeue", body).json().at("/errors/0/field").asText()).isEqualTo("all");
    }

    @Test
    void only_a_mail_that_nobody_has_in_hand_is_discarded() {
        String mail = add(false, null);
        change(mail, "lease = id, next_attempt_at = now() + interval '1 day'");
        assertThat(OPERATOR.post("/api/outbox/" + mail + "/discard", "").problem()).isEqualTo("wrong-state");
        change(mail, "lease = null");
        Answer discarded = OPERATOR.post("/api/outbox/" + mail + "/discard", "").expect(200);
        assertThat(discarded.text("state")).isEqualTo("DISCARDED");
        assertThat(discarded.text("reasonCode")).isEqualTo("OPERATOR");
        assertThat(OPERATOR.post("/api/outbox/" + mail + "/discard", "").problem()).isEqualTo("wrong-state");
    }

    @Test
    void a_preview_shows_the_mail_without_its_secrets_and_runs_nothing() {
        OPERATOR.post("/api/outbox/pause", "").expect(200);
        Client member = Program.signUp(recipient);
        String booking = member.post("/api/bookings", booking(Program.resource("리포머 그룹 수업"), slot(7))).text("id");
        String id = ids(OPERATOR.get("/api/outbox?kind=member-welcome&recipient=" + recipient)).getFirst();
        String welcome = "/api/outbox/" + id + "/preview";
        String token = DB.fetchValue("select payload->>'token' from email_outbox where id::text = ?", id).toString();

        Answer html = VIEWER.get(welcome).expect(200);
        assertThat(html.response().body()).contains("/confirm?token=…").doesNotContain(token);
        assertThat(html.response().headers().firstValue("Content-Security-Policy").orElseThrow())
                .contains("sandbox", "default-src 'none'");
        assertThat(VIEWER.get(welcome + "?part=text").response().body()).contains("/confirm?token=…");
        Email source = EmailConverter.emlToEmail(
                new ByteArrayInputStream(VIEWER.get(welcome + "?part=source").response().body().getBytes(UTF_8)));
        assertThat(source.getPlainText() + source.getHTMLText()).contains("/confirm?token=…").doesNotContain(token);
        assertThat(VIEWER.get(welcome + "?part=calendar").problem()).isEqualTo("not-found");
        String confirmed = ids(OPERATOR.get("/api/outbox?kind=booking-confirmed&recipient=" + recipient)).getFirst();
        assertThat(VIEWER.get("/api/outbox/" + confirmed + "/preview?part=calendar").response().body())
                .contains("UID:" + booking);

        OPERATOR.post("/api/outbox/" + id + "/discard", "").expect(200);
        assertThat(VIEWER.get(welcome).problem()).isEqualTo("not-found");
    }

    @Test
    void stats_count_from_when_a_mail_could_have_left() {
        JsonNode before = OPERATOR.post("/api/outbox/pause", "").json();
        assertThat(before.path("paused").asBoolean()).isTrue();
        change(add(false, kind), "next_attempt_at = now() + interval '1 day'");
        change(add(false, kind), "due_at = now() - interval '1 day'"); // but it waits for the one before it
        change(add(false, null), "due_at = now() - interval '100 s'");
        add(true, null);

        JsonNode stats = VIEWER.get("/api/outbox/stats").json();
        assertThat(stats.path("pending").asInt() - before.path("pending").asInt()).isEqualTo(3);
        assertThat(stats.path("due").asInt() - before.path("due").asInt()).isEqualTo(2);
        assertThat(stats.path("dead").asInt() - before.path("dead").asInt()).isEqualTo(1);
        assertThat(stats.path("oldestDueSeconds").asInt()).isBetween(100, 200);
        assertThat(stats.at("/relay/state").asText()).isEqualTo("REACHABLE");
        assertThat(stats.path("relay").has("lastError")).isTrue();
        assertThat(OPERATOR.post("/api/outbox/resume", "").json().path("paused").asBoolean()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "GET, outbox", "GET, outbox/stats", "GET, outbox/ID", "GET, outbox/ID/preview", "GET, suppressions",
        "POST, outbox/pause", "POST, outbox/resume", "POST, outbox/requeue", "POST, outbox/ID/requeue",
        "POST, outbox/ID/discard", "DELETE, suppressions/minji@mail.example"
    })
    void viewers_read_and_change_nothing_and_members_see_nothing(String method, String path) {
        String call = "/api/" + path.replace("ID", UUID.randomUUID().toString());
        String body = path.equals("outbox/requeue") ? "{'kind': 'none'}" : "";
        assertThat(NOBODY.send(method, call, body).status()).isEqualTo(401);
        assertThat(MEMBER.send(method, call, body).status()).isEqualTo(403);
        assertThat(VIEWER.send(method, call, body).status() == 403).isEqualTo(!method.equals("GET"));
        assertThat(OPERATOR.send(method, call, body).status()).isIn(200, 404);
    }

    private static Answer requeue(String mail) {
        return OPERATOR.post("/api/outbox/" + mail + "/requeue", "");
    }

    private static List<String> ids(Answer list) {
        return list.json().path("items").findValuesAsText("id");
    }

    /** A mail of a newer program, so that the running one does not send it. */
    private String add(boolean dead, String group) {
        return DB.fetchValue("""
                insert into email_outbox (kind, version, reference, group_key, recipient, locale, payload, dead, reason)
                values (?, 99, gen_random_uuid(), ?, ?, 'en', '{}', ?, ?) returning id
                """, kind, group, recipient, dead, dead ? "REFUSED" : null).toString();
    }

    private static void change(String mail, String assignments) {
        DB.execute("update email_outbox set " + assignments + " where id = ?::uuid", mail);
    }
}
