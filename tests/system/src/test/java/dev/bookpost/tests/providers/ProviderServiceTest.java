package dev.bookpost.tests.providers;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.bootstrap.Bookpost;
import dev.bookpost.bootstrap.Settings;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.tests.Chromium;
import dev.bookpost.tests.Client;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.Program;
import dev.bookpost.tests.TestDatabase;
import dev.bookpost.tests.network.Ports;
import dev.bookpost.tests.providers.StandIn.Event;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jooq.DSLContext;
import org.jooq.SQLDialect;
import org.jooq.impl.DSL;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.ThrowingConsumer;

/** The service with Resend as its provider and Amazon SES as the fallback, seen from outside. */
@Tag("slow")
class ProviderServiceTest {
    private static final StandIn RESEND = StandIn.of("resend");
    private static final StandIn SES = StandIn.of("ses");
    private static final String DATABASE = TestDatabase.create("provider_service");
    private static final int MANAGEMENT_PORT = Ports.next();
    private static final Bookpost SERVICE = start();
    private static final Client NOBODY = new Client("http://127.0.0.1:" + SERVICE.httpPort(), null);
    private static final Client OPERATOR = signIn("owner@studio.example");

    private static Bookpost start() {
        Settings settings = new Settings();
        settings.httpPort = 0;
        settings.managementPort = MANAGEMENT_PORT;
        settings.dbUrl = DATABASE;
        settings.publicUrl = "https://studio.example";
        settings.mailFrom = new EmailAddress("hello@studio.example");
        settings.adminEmail = new EmailAddress("owner@studio.example");
        settings.adminPassword = "long enough";
        settings.requireConfirmedEmail = false;
        settings.outboxPoll = Duration.ofMillis(100);
        settings.providers.mailUrl = RESEND.url();
        settings.providers.mailFallbackUrl = SES.url();
        return new Bookpost(settings, null);
    }

    @AfterAll
    static void stop() {
        SERVICE.close();
        RESEND.close();
        SES.close();
    }

    private static Client signIn(String address) {
        String login = "{'email': '%s', 'password': 'long enough'}".formatted(address);
        return new Client(
                NOBODY.url(), NOBODY.post("/api/sessions", login).expect(201).text("token"));
    }

    private static String signUp() {
        String address = "member-" + UUID.randomUUID().toString().substring(0, 8) + "@mail.example";
        NOBODY.post("/api/members", Program.signUpAs(address)).expect(201);
        return address;
    }

    private static JsonNode latestTo(String address) {
        return OPERATOR.get("/api/outbox?recipient=" + address)
                .expect(200)
                .json()
                .at("/items/0");
    }

    private static StandIn.Email awaitSent(StandIn provider, String address, int emails) {
        Eventually.until(() -> provider.acceptances().getOrDefault(address, 0L) == emails
                && latestTo(address).path("state").asText().equals("SENT"));
        return provider.accepted().reversed().stream()
                .filter(email -> email.recipient().equals(address))
                .findFirst()
                .orElseThrow();
    }

    private static String page(Client reader, String path) {
        return reader.get(path).expect(200).response().body();
    }

    /** A member with a booking whose confirmation was delivered. */
    private record Booked(Client member, String address, String booking, StandIn.Email confirmation) {}

    private static Booked bookAndDeliver() {
        String address = signUp();
        awaitSent(RESEND, address, 1);
        Client member = signIn(address);
        String room = OPERATOR.post("/api/resources", "{'name': 'Room %s'}".formatted(address.substring(7, 15)))
                .expect(201)
                .text("id");
        Instant start = Instant.now().truncatedTo(ChronoUnit.HOURS).plus(Duration.ofHours(3));
        String booking = member.post(
                        "/api/bookings",
                        "{'resourceId': '%s', 'start': '%s', 'end': '%s'}"
                                .formatted(room, start, start.plusSeconds(3600)))
                .expect(201)
                .text("id");
        StandIn.Email confirmation = awaitSent(RESEND, address, 2);
        assertThat(RESEND.event(Event.DELIVERED, confirmation).postTo(NOBODY.url()))
                .isEqualTo(200);
        return new Booked(member, address, booking, confirmation);
    }

    @Test
    void a_delivery_is_shown_to_the_member_and_its_provider_only_to_staff() {
        Booked booked = bookAndDeliver();
        JsonNode forStaff = latestTo(booked.address());
        assertThat(forStaff.path("state").asText()).isEqualTo("SENT");
        assertThat(forStaff.path("provider").asText()).isEqualTo("resend");
        assertThat(forStaff.path("providerId").asText())
                .isEqualTo(booked.confirmation().id());

        JsonNode forMember = booked.member()
                .get("/api/bookings/" + booked.booking() + "/mails")
                .json()
                .at("/items/0");
        assertThat(forMember.path("deliveredAt").asText())
                .isEqualTo(forStaff.get("deliveredAt").asText());
        assertThat(forMember.fieldNames()).toIterable().doesNotContain("provider", "providerId", "recipient");
        assertThat(page(booked.member(), "/bookings/" + booked.booking())).contains("Delivered");
        assertThat(page(OPERATOR, "/console/mails/" + forStaff.path("id").asText()))
                .contains("Delivered", booked.confirmation().id());
    }

    @Test
    void an_email_that_the_provider_did_not_send_is_shown_as_a_failure() {
        String address = signUp();
        assertThat(RESEND.event(Event.FAILED, awaitSent(RESEND, address, 1)).postTo(NOBODY.url()))
                .isEqualTo(200);
        assertThat(latestTo(address).path("providerFailure").asText()).isNotEmpty();
        assertThat(page(OPERATOR, "/console/mails?q=" + address)).contains("Not sent");
        assertThat(page(OPERATOR, "/console")).contains("The provider did not send it");
    }

    @Test
    void only_an_authentic_request_within_the_limit_changes_anything() {
        String address = signUp();
        Webhook bounce = RESEND.event(Event.HARD_BOUNCE, awaitSent(RESEND, address, 1));
        Webhook atLimit = RESEND.sign(" ".repeat(1024 * 1024 - 2) + "{}", Instant.now());
        Webhook tooLarge =
                RESEND.sign(bounce.body() + " ".repeat(1024 * 1024 + 1 - bounce.bytes().length), Instant.now());

        assertThat(bounce.withBody(bounce.body() + " ").postTo(NOBODY.url())).isEqualTo(401);
        assertThat(RESEND.sign(bounce.body(), Instant.now().minusSeconds(600)).postTo(NOBODY.url()))
                .isEqualTo(401);
        assertThat(new Webhook("ses", bounce.headers(), bounce.body()).postTo(NOBODY.url()))
                .isEqualTo(401);
        assertThat(new Webhook("postmark", bounce.headers(), bounce.body()).postTo(NOBODY.url()))
                .isEqualTo(404);
        assertThat(tooLarge.postTo(NOBODY.url())).isEqualTo(413);
        assertThat(atLimit.postTo(NOBODY.url())).isEqualTo(200);
        assertThat(latestTo(address).has("bounce")).isFalse();

        assertThat(bounce.postTo(NOBODY.url())).isEqualTo(200);
        assertThat(latestTo(address).at("/bounce/type").asText()).isEqualTo("hard");
        assertThat(OPERATOR.get("/api/suppressions").json().toString()).contains(address);
    }

    @Test
    void an_event_that_cannot_be_stored_is_answered_with_503_and_works_when_it_is_repeated() {
        String address = signUp();
        Webhook delivered = RESEND.event(Event.DELIVERED, awaitSent(RESEND, address, 1));
        try (HikariDataSource pool = TestDatabase.pool(DATABASE)) {
            DSLContext db = DSL.using(pool, SQLDialect.POSTGRES);
            db.execute("alter table email_delivery add constraint broken check (delivered_at is null) not valid");
            try {
                assertThat(delivered.postTo(NOBODY.url())).isEqualTo(503);
            } finally {
                db.execute("alter table email_delivery drop constraint broken");
            }
        }
        assertThat(delivered.postTo(NOBODY.url())).isEqualTo(200);
        assertThat(latestTo(address).has("deliveredAt")).isTrue();
    }

    /** Runs the checks while Resend refuses the key, and then waits until it is in use again. */
    private static void duringFailover(ThrowingConsumer<String> checks) throws Throwable {
        RESEND.always(RESEND.badKey());
        try {
            String address = signUp();
            awaitSent(SES, address, 1);
            Eventually.until(() -> isActive(1));
            checks.accept(address);
        } finally {
            RESEND.always(StandIn.Behaviour.ACCEPT);
            OPERATOR.post("/api/outbox/resume", "").expect(200);
            Eventually.until(() -> {
                String address = signUp();
                Eventually.until(() -> latestTo(address).path("state").asText().equals("SENT"));
                return RESEND.acceptances().containsKey(address);
            });
            Eventually.until(() -> !isActive(1));
        }
    }

    private static boolean isActive(int provider) {
        return OPERATOR.get("/api/outbox/stats")
                .json()
                .at("/providers/" + provider + "/active")
                .asBoolean();
    }

    @Test
    void a_bad_key_costs_no_attempt_and_the_console_names_the_fix() throws Throwable {
        duringFailover(address -> {
            assertThat(latestTo(address).path("attempts").asInt()).isZero();
            assertThat(latestTo(address).path("provider").asText()).isEqualTo("ses");
            assertThat(page(OPERATOR, "/console"))
                    .contains("Sending through the fallback provider", "Rejecting the credentials", "provider URL");
            assertThat(OPERATOR.sendForm("/console/relay", "")
                            .expect(200)
                            .response()
                            .body())
                    .contains("Check the key or password in BOOKPOST_MAIL_URL", "Amazon SES accepted the test email");
            Client monitor = new Client("http://127.0.0.1:" + MANAGEMENT_PORT, null);
            Eventually.until(() -> page(monitor, "/metrics").contains("bookpost_provider_active{role=\"fallback\"} 1"));
            assertThat(page(monitor, "/metrics"))
                    .contains("bookpost_provider_up{role=\"primary\"} 0", "bookpost_relay_up 1");
        });
    }

    /** With {@code -Dpictures=FOLDER}, it also saves each page. */
    @Test
    @Tag("full")
    @Tag("studio")
    void the_pages_are_accessible_in_both_languages() throws Throwable {
        Booked booked = bookAndDeliver();
        String delivered = latestTo(booked.address()).path("id").asText();
        String address = signUp();
        assertThat(RESEND.event(Event.FAILED, awaitSent(RESEND, address, 1)).postTo(NOBODY.url()))
                .isEqualTo(200);
        Map<String, String> pages = Map.of(
                "console", "/console",
                "emails", "/console/mails",
                "booking", "/bookings/" + booked.booking(),
                "delivered", "/console/mails/" + delivered,
                "failed", "/console/mails/" + latestTo(address).path("id").asText());
        duringFailover(other -> {
            for (String language : List.of("en", "ko")) {
                Chromium browser = new Chromium(390, true).as(OPERATOR);
                for (Map.Entry<String, String> page : pages.entrySet()) {
                    browser.open(NOBODY, page.getValue() + "?language=" + language)
                            .save("provider-" + page.getKey() + "-" + language);
                }
                browser.open(NOBODY, "/console").press(language.equals("en") ? "Send me a test" : "시험 메일 받기");
                assertThat(browser.text()).contains("BOOKPOST_MAIL_URL");
                browser.save("provider-test-" + language);
            }
        });
    }
}
