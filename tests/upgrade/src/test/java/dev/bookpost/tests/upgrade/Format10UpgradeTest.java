package dev.bookpost.tests.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.bookpost.bootstrap.Bookpost;
import dev.bookpost.bootstrap.Inbox;
import dev.bookpost.tests.Browser;
import dev.bookpost.tests.Client;
import dev.bookpost.tests.jdbc.Sql;
import dev.bookpost.tests.jdbc.TestService;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What version 0.10 added to the service's database. It migrated the database of 0.9, so the inherited tests apply too. */
@Tag("slow")
class Format10UpgradeTest extends Format9UpgradeTest {

    @Override
    ReleasedDatabase release() {
        return ReleasedDatabase.FORMAT_10;
    }

    @Override
    int emailsWithKeptContents() {
        return 53;
    }

    @Override
    List<String> idsForResendAll() throws IOException {
        return ReleasedLosses.idsOf(expected("losses").findParents("resendAll"));
    }

    @Test
    void the_console_shows_the_losses_as_they_were() throws IOException {
        Sql database = release().load();

        try (TestService service = start(database)) {
            ReleasedLosses losses = losses(service);
            awaitQueue(database);

            losses.assertOpenByCause();
            losses.assertExplanationsAndDismissals();
            losses.assertListedAddresses();
            losses.assertOnlyRepairsReplaceTheirOriginals();
        }
    }

    @Test
    void the_queued_emails_are_sent_and_bulk_copies_delay_no_urgent_one() throws IOException {
        Sql database = release().load();

        try (TestService service = start(database, settings -> settings.smtpConnections = 1)) {
            ReleasedLosses losses = losses(service);
            awaitQueue(database);

            assertThat(losses.having("queued"))
                    .hasSize(10)
                    .allSatisfy(email -> assertArrives(service, email.path("id").asText(), email));
            assertThat(ReleasedLosses.idsOf(losses.having("currentDetails")))
                    .hasSize(4)
                    .doesNotContainAnyElementsOf(database.column("select copy_id from email_copy"));
            losses.assertUrgentEmailOvertookBulkCopies(service.emails().stream()
                    .map(caught -> caught.mail().getId())
                    .toList());
        }
    }

    @Test
    void resend_all_delivers_the_open_losses_and_possible_arrivals_only_on_request() throws IOException {
        Sql database = release().load();

        try (TestService service = start(database)) {
            ReleasedLosses losses = losses(service);
            awaitQueue(database);

            assertResendAllDelivers(service, database, false, losses.having("resendAll"));
            assertResendAllDelivers(service, database, true, losses.having("mayHaveArrived"));
        }
    }

    @Test
    void a_dismissed_email_can_still_be_copied() throws IOException {
        try (TestService service = start(release().load())) {
            assertThat(losses(service).having("dismissed")).hasSize(5).allSatisfy(email -> {
                new Browser(service.operator())
                        .send(
                                "/console/suppressions",
                                "address=" + email.path("recipient").asText());

                Client.Answer copy = resend(service, email.path("id").asText()).expect(201);

                assertArrives(service, copy.text("id"), email);
            });
        }
    }

    @Test
    void a_member_who_was_sent_the_current_details_stays_off_the_call_list() throws IOException {
        Sql database = release().load();
        String entry = "call-" + expected("sentAgain").asText();
        String otherEntry = "call-" + expected("toCall").get(0).asText();

        try (TestService service = start(database)) {
            Browser pages = new Browser(service.operator());
            assertThat(pages.open("/studio/day")).contains(otherEntry).doesNotContain(entry);

            awaitQueue(database);

            assertThat(pages.open("/studio/day")).contains(otherEntry).doesNotContain(entry);
        }
    }

    @Test
    void a_claimed_account_opens_only_with_its_owners_password() throws IOException {
        Sql database = release().load();
        JsonNode claims = expected("claims");

        try (TestService service = start(database)) {
            assertThat(database.column("select id from member where claimed"))
                    .containsExactlyInAnyOrderElementsOf(claims.findValuesAsText("id"));
            assertThat(claims)
                    .hasSize(3)
                    .allSatisfy(claim -> service.anonymous()
                            .post(
                                    "/api/sessions",
                                    "{'email': '%s', 'password': '%s'}"
                                            .formatted(claim.path("email").asText(), PASSWORD))
                            .expect(401));
            assertThat(claims.findParents("password")).hasSize(2).allSatisfy(claim -> {
                Client owner = service.signIn(
                        claim.path("email").asText(), claim.path("password").asText());
                Client.Answer account = owner.send("PATCH", "/api/members/me", "{'name': 'Owner'}");

                assertThat(account.expect(200).text("id"))
                        .isEqualTo(claim.path("id").asText());
            });
        }
    }

    @Test
    void repeating_an_order_returns_its_booking_only_with_the_same_pass() throws IOException {
        Sql database = release().loadUnshifted();
        JsonNode expected = release().unshiftedExpectations();
        JsonNode orders = expected.path("orders");
        JsonNode passes = expected.path("passes");
        int bookings = database.count("booking");

        try (Inbox inbox = new Inbox();
                Bookpost service = startWhenWritten(database, inbox)) {
            assertRepeats(service, orders.get(0), passes.get(0));
            assertRepeats(service, orders.get(1), passes.get(0));
            JsonNode refused = orders.get(2);
            assertThat(book(service, refused.path("key").asText(), refused.path("request"))
                            .problem())
                    .isEqualTo("already-booked");

            assertThat(database.count("booking")).isEqualTo(bookings);
            Client.Answer remaining = withToken("http://127.0.0.1:" + service.httpPort(), "front_desk")
                    .get("/api/members/" + passes.at("/0/memberId").asText() + "/passes");
            RecordedAnswers.assertContains(
                    "passes", remaining.expect(200).json().path("items"), passes);
        }
    }

    private void assertRepeats(Bookpost service, JsonNode order, JsonNode otherPass) throws IOException {
        String key = order.path("key").asText();
        ObjectNode request = order.path("request").deepCopy();

        Client.Answer again = book(service, key, request);

        assertThat(again.text("id")).isEqualTo(order.required("id").asText());
        assertThat(again.text("passId")).isEqualTo(request.path("passId").asText());
        assertThat(again.response().headers().firstValue("Idempotency-Replayed"))
                .contains("true");

        request.set("passId", otherPass.path("id"));
        assertThat(book(service, key, request).problem()).isEqualTo("idempotency-conflict");
        request.remove("passId");
        assertThat(book(service, key, request).problem()).isEqualTo("idempotency-conflict");
    }

    private ReleasedLosses losses(TestService service) throws IOException {
        Browser pages = new Browser(service.operator());
        return new ReleasedLosses(expected("losses"), path -> pages.open("/console" + path));
    }

    /** The expected losses are those after the queue has been sent, which skips one email. */
    private void awaitQueue(Sql database) throws IOException {
        texts(expected("waiting")).forEach(id -> awaitState(database, id, "SENT"));
        awaitState(
                database,
                expected("losses").findParent("notYetSkipped").path("id").asText(),
                "DISCARDED");
    }

    private static void assertResendAllDelivers(
            TestService service, Sql database, boolean ticksBox, List<JsonNode> expected) {
        Browser pages = new Browser(service.operator());
        String newCopies = " from email_copy join email on id = copy_id where seq > "
                + database.value("select max(seq) from email");

        String before = Browser.valueOf("before", pages.open("/console/resend"));
        pages.send("/console/resend", "before=" + before, "arrived=" + ticksBox);

        assertThat(database.column("select original_id" + newCopies))
                .containsExactlyInAnyOrderElementsOf(ReleasedLosses.idsOf(expected));
        for (JsonNode original : expected) {
            String copy = database.value("select copy_id" + newCopies + " and original_id = '"
                    + original.path("id").asText() + "'");
            assertArrives(service, copy, original);
        }
    }

    /** The losses of 0.9 have no {@code mentions}. An inherited test compares their whole text. */
    private static void assertArrives(TestService service, String id, JsonNode expected) {
        assertThat(recipientsOf(service, id))
                .containsExactly(expected.path("resentTo")
                        .asText(expected.path("recipient").asText()));
        if (expected.has("mentions")) {
            assertThat(awaitEmail(service, id).getPlainText())
                    .contains(expected.path("mentions").asText());
        }
    }
}
