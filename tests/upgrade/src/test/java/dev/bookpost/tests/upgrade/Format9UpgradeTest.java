package dev.bookpost.tests.upgrade;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.bootstrap.Inbox;
import dev.bookpost.bootstrap.Settings;
import dev.bookpost.domain.outbox.BounceType;
import dev.bookpost.domain.outbox.bounces.BounceDetails;
import dev.bookpost.domain.outbox.bounces.NewBounce;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.persistence.outbox.postgres.JooqOutboxStore;
import dev.bookpost.persistence.studio.Database;
import dev.bookpost.tests.Browser;
import dev.bookpost.tests.Client;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.TestDatabase;
import dev.bookpost.tests.jdbc.Sql;
import dev.bookpost.tests.jdbc.TestService;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.simplejavamail.api.email.AttachmentResource;
import org.simplejavamail.api.email.Email;

/** What version 0.9 added to the service's database. It migrated the database of 0.8, so the inherited tests apply too. */
@Tag("slow")
class Format9UpgradeTest extends Format8UpgradeTest {

    /** Matches "Thu 17 October", "Saturday 2 January 2027" and their Korean forms. */
    private static final Pattern DATE = Pattern.compile(
            "(Mon|Tue|Wed|Thu|Fri|Sat|Sun)[a-z]* \\d+ [A-Z][a-z]+( \\d{4})?|(\\d{4}년 )?\\d+월 \\d+일 (\\(.\\)|.요일)");

    @Override
    ReleasedDatabase release() {
        return ReleasedDatabase.FORMAT_9;
    }

    @Override
    TestService start(Sql database, Consumer<Settings> change) throws IOException {
        Duration period = Duration.parse(expected("keepContents").asText());
        return super.start(database, change.andThen(settings -> settings.delivery.keepContents = period));
    }

    int emailsWithKeptContents() {
        return 17;
    }

    List<String> idsForResendAll() throws IOException {
        return expected("undelivered").findValuesAsText("id");
    }

    @Test
    void the_cleanup_leaves_the_kept_contents_for_their_whole_period() throws IOException {
        Sql database = release().load();
        String ended = "email_id = '" + expected("arrived").path("id").asText() + "'";
        // The cleanup deletes this row only after it has applied the setting to every row.
        database.execute(
                "update email_kept set kept_at = now() - interval '11 years', period_millis = 2 * period_millis"
                        + " where " + ended);
        String contents = "select (email_id, keep_until, payload) from email_kept where payload is not null";
        List<String> others = database.column(contents + " and not " + ended);

        try (TestService service = start(database)) {
            Eventually.until(() -> database.count("email_kept where " + ended) == 0);

            assertThat(others).hasSize(emailsWithKeptContents() - 1).isSubsetOf(database.column(contents));
            resend(service, expected("undelivered").get(0).path("id").asText()).expect(201);
        }
    }

    @Test
    void staff_can_read_the_email_that_arrived_and_send_it_again() throws IOException {
        Sql database = release().load();
        JsonNode arrived = expected("arrived");
        String id = arrived.path("id").asText();

        try (TestService service = start(database)) {
            Browser pages = new Browser(service.operator());
            assertThat(pages.open("/console/mails/" + id + "/preview")).contains("Hello Rosa Diaz", "Weaving");

            resend(service, id).expect(201);
            assertCopyArrives(service, database, arrived);

            pages.send("/bookings/" + arrived.path("bookingId").asText() + "/resend", "seenUpTo=" + Long.MAX_VALUE);
            String current = database.value("select id from email order by seq desc limit 1");
            assertThat(awaitEmail(service, current).getPlainText()).contains("Hello Rosa Diaz", "Weaving");
            assertThat(database.count("email_copy where copy_id = '" + current + "'"))
                    .isZero();
        }
    }

    @Test
    void the_console_links_each_copy_to_its_original_and_shows_the_actions() throws IOException {
        try (TestService service = start(release().load())) {
            Browser pages = new Browser(service.operator());

            assertThat(expected("copies")).hasSize(7).allSatisfy(link -> {
                String original = "/console/mails/" + link.path("original").asText();
                String copy = "/console/mails/" + link.path("copy").asText();
                assertThat(pages.open(copy)).contains("This email is a copy", original);
                assertThat(pages.open(original))
                        .contains(copy, "Copy to " + link.path("to").asText());
            });
            assertThat(texts(expected("resendActions"))).hasSize(3).allMatch(pages.open("/console")::contains);
        }
    }

    @Test
    void the_queued_copies_are_sent() throws IOException {
        Sql database = release().load();
        List<String> queued = database.column("select id from email_outbox");

        try (TestService service = start(database)) {
            assertThat(expected("copies"))
                    .filteredOn(link -> queued.contains(link.path("copy").asText()))
                    .hasSize(2)
                    .allSatisfy(link -> assertThat(
                                    recipientsOf(service, link.path("copy").asText()))
                            .containsExactly(link.path("to").asText()));
        }
    }

    @Test
    void a_call_follows_its_copy_and_returns_if_that_bounces_too() throws IOException {
        Sql database = release().load();
        JsonNode call = expected("calledAgain");
        String copy = call.path("copy").asText();
        String entry = "call-" + call.path("memberId").asText();

        try (TestService service = start(database);
                HikariDataSource pool = TestDatabase.pool(database.url())) {
            Browser pages = new Browser(service.operator());
            assertThat(awaitEmail(service, copy).getPlainText())
                    .contains(call.path("mentions").asText());
            awaitState(database, copy, "SENT");
            assertThat(pages.open("/studio/day")).doesNotContain(entry);

            new JooqOutboxStore(pool, null)
                    .bounces()
                    .add(List.of(
                            new NewBounce(UUID.fromString(copy), BounceType.SOFT, "5.7.26", BounceDetails.NONE, true)));

            assertThat(pages.open("/studio/day")).contains(entry);
        }
    }

    @Test
    void resend_all_delivers_exactly_the_undelivered_emails_and_ends_their_calls() throws IOException {
        Sql database = release().load();
        JsonNode undelivered = expected("undelivered");
        List<String> released = database.column("select copy_id from email_copy");
        List<String> calls = texts(expected("callsEndedByResending")).stream()
                .map(member -> "call-" + member)
                .toList();
        assertThat(database.column("select id from email where reason = 'SUPPRESSED'"))
                .filteredOn(undelivered.findValuesAsText("id")::contains)
                .hasSize(1);

        try (TestService service = start(database)) {
            texts(expected("waiting")).forEach(id -> awaitState(database, id, "SENT"));
            Browser pages = new Browser(service.operator());
            assertThat(calls).hasSize(2).allMatch(pages.open("/studio/day")::contains);

            String before = Browser.valueOf("before", pages.open("/console/resend"));
            assertThat(pages.send("/console/resend", "before=" + before))
                    .contains(idsForResendAll().size() + " copies were queued");

            assertThat(database.column("select original_id from email_copy where copy_id not in ('"
                            + String.join("', '", released) + "')"))
                    .containsExactlyInAnyOrderElementsOf(idsForResendAll());
            assertThat(undelivered).hasSize(6).allSatisfy(email -> assertCopyArrives(service, database, email));
            assertThat(pages.open("/studio/day")).doesNotContain(calls);
            assertThat(pages.open("/console/mails?state=UNDELIVERED"))
                    .contains(texts(expected("notResent")))
                    .doesNotContain(undelivered.findValuesAsText("id"));
        }
    }

    @ParameterizedTest
    @CsvSource({"outdated, The booking has changed", "neverKept, Content is deleted after sending"})
    void an_email_that_resend_all_leaves_is_refused_for_the_same_reason(String email, String reason)
            throws IOException {
        try (TestService service = start(release().load())) {
            Client.Answer refusal =
                    resend(service, expected("notResent").path(email).asText());

            assertThat(refusal.expect(409).text("detail")).contains(reason);
        }
    }

    @Test
    void staff_cannot_change_the_address_that_a_member_with_an_unusable_password_confirmed() throws IOException {
        String claimed = "/api/members/" + expected("claimed").path("id").asText();
        String withoutPassword =
                "/api/members/" + expected("firstPassword").path("id").asText();
        String change = "{'email': 'other@example.test'}";

        try (TestService service = start(release().load())) {
            Client operator = service.operator();

            assertThat(operator.send("PATCH", claimed, change)
                            .expect(403)
                            .json()
                            .toString())
                    .contains("Only the account holder can change this email address");
            assertThat(operator.get(claimed).text("email"))
                    .isEqualTo(expected("claimed").path("email").asText());
            operator.send("PATCH", withoutPassword, change).expect(200);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"claimed", "formerStaff"})
    void a_member_with_an_unusable_password_cannot_sign_in(String member) throws IOException {
        Sql database = release().load();
        String address = expected(member).path("email").asText();
        String stored = database.value("select password_hash from member where email = '" + address + "'");

        try (TestService service = start(database)) {
            for (String password : List.of(PASSWORD, stored)) {
                service.anonymous()
                        .post("/api/sessions", "{'email': '%s', 'password': '%s'}".formatted(address, password))
                        .expect(401);
            }
        }
    }

    @Test
    void former_staff_are_not_erased_after_30_days_as_other_unconfirmed_members_are() throws IOException {
        Sql database = release().load();
        String former = expected("formerStaff").path("email").asText();
        String newcomer = expected("waitlistRequest").path("email").asText();
        for (String address : List.of(former, newcomer)) {
            database.execute(
                    "update member set created_at = now() - interval '31 days' where email = '" + address + "'");
        }

        try (TestService service = start(database);
                HikariDataSource pool = TestDatabase.pool(database.url())) {
            Eventually.until(() -> database.count("member where email = '" + newcomer + "'") == 0);

            Instant monthAgo = Instant.now().minus(Duration.ofDays(30));
            List<Member> stillToErase = new Database(pool, null)
                    .transactions(() -> {})
                    .call(tx -> tx.members().lockForgotten(monthAgo, 100));
            assertThat(stillToErase).noneMatch(member -> member.email().value().equals(former));

            Client.Answer member = service.operator()
                    .get("/api/members/" + expected("formerStaff").path("id").asText());
            assertThat(member.expect(200).text("email")).isEqualTo(former);
            assertThat(member.text("emailConfirmed")).isEqualTo("false");
        }
    }

    @Test
    void the_queued_invitation_lets_a_member_choose_her_first_password() throws IOException {
        JsonNode member = expected("firstPassword");

        try (TestService service = start(release().load())) {
            Email invitation = awaitEmail(service, member.path("emailId").asText());
            assertThat(invitation.getPlainText()).contains("has created an account for you");

            String token = UpgradeTest.token(invitation.getPlainText());
            service.anonymous()
                    .post("/api/members/reset", "{'token': '" + token + "', 'password': '" + PASSWORD + "'}")
                    .expect(204);

            assertThat(service.signIn(member.path("email").asText(), PASSWORD)
                            .get("/api/members/me")
                            .text("id"))
                    .isEqualTo(member.path("id").asText());
        }
    }

    JsonNode expected(String field) throws IOException {
        return release().expectations().required(field);
    }

    static Client.Answer resend(TestService service, String id) {
        return service.operator().post("/api/outbox/" + id + "/resend", "");
    }

    /** Waits for an email, and returns the recipient of each message that arrived for it. */
    static List<String> recipientsOf(TestService service, String id) {
        awaitEmail(service, id);
        return service.emails().stream()
                .filter(caught -> caught.mail().getId().contains(id))
                .map(Inbox.CaughtMail::recipient)
                .toList();
    }

    private static void assertCopyArrives(TestService service, Sql database, JsonNode original) throws IOException {
        String id = original.path("id").asText();
        List<String> copies = database.column("select copy_id from email_copy where original_id = '" + id + "'");
        assertThat(copies).as("copies of %s", id).hasSize(1);
        awaitState(database, copies.getFirst(), "SENT");
        Email copy = awaitEmail(service, copies.getFirst());

        assertThat(recipientsOf(service, copies.getFirst()))
                .containsExactly(original.path("to").asText());
        assertThat(copy.getId()).doesNotContain(id);
        if (original.has("mentions")) { // It was skipped, so there is no earlier message to compare it with.
            assertThat(copy.getPlainText()).contains(original.path("mentions").asText());
            return;
        }
        assertThat(copy.getId()).isNotEqualTo(original.required("messageId").asText());
        assertThat(normalized(copy.getSubject()))
                .isEqualTo(normalized(original.path("subject").asText()));
        assertThat(normalized(copy.getPlainText()))
                .isEqualTo(normalized(original.path("text").asText()));
        assertThat(copy.getAttachments())
                .map(AttachmentResource::getName)
                .containsExactlyElementsOf(texts(original.path("attachments")));
        for (AttachmentResource calendar : copy.getAttachments()) {
            assertThat(calendar.readAllData(UTF_8)).contains("DTSTART:" + database.value("""
                    select to_char(starts_at at time zone 'UTC', 'YYYYMMDD"T"HH24MISS"Z"')
                    from booking join email on email.reference = booking.id where email.id = '%s'""".formatted(id)));
        }
    }

    /** Leaves out the dates, which were shifted when the database was loaded. The calendar entry is checked instead. */
    private static String normalized(String text) {
        return DATE.matcher(text)
                .replaceAll("DATE")
                .replace("PUBLIC_URL", "https://hangang.example")
                .replace("\r\n", "\n")
                .strip();
    }
}
