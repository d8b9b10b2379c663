package dev.bookpost.tests.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.application.outbox.dispatch.TestAlerts;
import dev.bookpost.domain.outbox.Bounce;
import dev.bookpost.domain.outbox.BounceType;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.outbox.OutboxEvent;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.jdbc.Jdbc;
import dev.bookpost.tests.jdbc.OnDatabases;
import dev.bookpost.tests.providers.EventSource;
import dev.bookpost.tests.providers.SmtpStandIn;
import dev.bookpost.tests.providers.StandIn;
import dev.bookpost.tests.providers.StandIn.Event;
import dev.bookpost.tests.providers.Webhook;
import dev.bookpost.tests.resend.LossConsole;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Whichever provider sends an email, its events say what became of it, on every database. */
@Tag("slow")
@OnDatabases
class WebhookContract extends WebhookFixture {

    @ParameterizedTest
    @MethodSource(EventSource.ALL)
    void each_kind_of_event_has_its_effect_once(String name) {
        use(name);
        Map<Event, UUID> emails = new EnumMap<>(Event.class);
        for (Event event : Event.values()) {
            emails.put(event, send(event.name().toLowerCase(Locale.ROOT) + "@mail.example"));
            report(event);
            Eventually.until(() -> database.events() == 0); // the listener's thread deletes them
            String once = database.dump();
            report(event);
            assertThat(database.dump()).as("after %s was repeated", event).isEqualTo(once);
        }

        Map.of(
                        Event.DELIVERED, "Delivered",
                        Event.ACCEPTED, "no bounce has been recorded",
                        Event.HARD_BOUNCE, "The address does not exist",
                        Event.SOFT_BOUNCE, "Mailbox full (5.2.2)",
                        Event.COMPLAINT, "Reported as spam",
                        Event.FAILED, "and then didn’t send it",
                        Event.SUPPRESSED, "On the provider’s suppression list")
                .forEach((event, words) ->
                        assertThat(console.page("/mails/" + emails.get(event))).contains(words));
        assertThat(losses.undelivered())
                .containsExactlyInAnyOrderElementsOf(
                        Stream.of(Event.HARD_BOUNCE, Event.SOFT_BOUNCE, Event.FAILED, Event.SUPPRESSED)
                                .map(emails::get)
                                .toList());
        assertThat(suppressed()).containsExactly("hard_bounce@mail.example", "suppressed@mail.example");
        outbox.drain(Eventually.LONGEST);
        assertThat(complaints).containsExactly("complaint@mail.example");
        assertThat(outbox.delivery(emails.get(Event.DELIVERED)).orElseThrow().provider())
                .isEqualTo(name);
    }

    @ParameterizedTest
    @MethodSource(EventSource.ALL)
    void late_notices_do_not_undo_a_bounce(String name) {
        use(name);
        UUID id = send(ANN);

        Stream.of(Event.HARD_BOUNCE, Event.DELIVERED, Event.ACCEPTED).forEach(this::report);

        assertThat(losses.undelivered()).containsExactly(id);
    }

    @ParameterizedTest
    @MethodSource(EventSource.ALL)
    void another_applications_event_and_a_wrong_proof_change_nothing(String name) {
        use(name);
        send(ANN);
        report(Event.ACCEPTED); // the first event is noted as a sign that the webhook works
        String before = database.dump();
        Webhook genuine = provider.event(Event.HARD_BOUNCE, provider.accepted().getLast());
        Webhook unproven = new Webhook(name, Map.of(), genuine.body().replaceAll("(\"[sS]ignature\":\")", "$1A"));

        for (String tag : List.of("", UUID.randomUUID() + "_" + UUID.randomUUID())) {
            assertThat(receive(outbox, provider.event(Event.HARD_BOUNCE, new StandIn.Email("77", ANN, tag))))
                    .isEqualTo(200);
        }
        assertThat(receive(outbox, unproven)).isEqualTo(401);

        assertThat(database.dump()).isEqualTo(before);
    }

    @ParameterizedTest
    @MethodSource(EventSource.ALL)
    void after_a_database_outage_the_providers_last_retry_is_recorded(String name) {
        use(name);
        UUID id = send(ANN);
        Instant signedAt = Instant.now().minus(provider.oldestProof());
        Webhook bounce = provider.sign(
                provider.eventJson(Event.HARD_BOUNCE, provider.accepted().getLast(), signedAt)
                        .toString(),
                signedAt);
        HikariDataSource lost = Jdbc.pool(database.url, 2);
        try (JdbcMailOutbox receiver =
                MailOutbox.builder(lost).skipMigrations().url(provider.url()).build()) {
            lost.close();
            assertThat(receive(receiver, bounce)).isEqualTo(name.equals("brevo") ? 429 : 503);
        }

        assertThat(receive(outbox, bounce)).isEqualTo(200);

        assertThat(losses.undelivered()).containsExactly(id);
    }

    @ParameterizedTest
    @MethodSource(EventSource.OVER_SMTP)
    void a_fallbacks_events_are_recorded_too(String name) {
        SmtpStandIn primary = (SmtpStandIn) start(name.equals("sendgrid") ? "mailgun" : "sendgrid");
        primary.server.answer("GREETING", "421 4.3.2 Service not available");
        provider = start(name);
        outbox = through(primary.url()).fallbackUrl(provider.url()).build();
        UUID id = send(ANN);

        report(Event.FAILED);

        assertThat(losses.undelivered()).containsExactly(id);
        assertThat(outbox.delivery(id).orElseThrow().provider()).isEqualTo(name);
    }

    @ParameterizedTest
    @CsvSource({
        "sendgrid, delivered, open",
        "brevo, delivered, opened",
        "mailgun, delivered, opened",
        "mailjet, sent, open"
    })
    void an_open_of_a_finished_email_writes_nothing(String name, String delivered, String opened) {
        use(name);
        send(ANN);
        report(Event.ACCEPTED); // the first event is noted as a sign that the webhook works
        String before = database.dump();
        String event = provider.eventJson(Event.DELIVERED, provider.accepted().getLast(), Instant.now())
                .toString();

        assertThat(receive(
                        outbox, provider.sign(event.replace('"' + delivered + '"', '"' + opened + '"'), Instant.now())))
                .isEqualTo(200);

        assertThat(database.dump()).isEqualTo(before);
    }

    @ParameterizedTest
    @MethodSource(EventSource.OVER_SMTP)
    void twenty_spf_bounces_are_shown_reported_and_resent_once(String name) {
        use(name);
        List<String> readers = IntStream.range(0, 20)
                .mapToObj(i -> "reader" + i + "@mail.example")
                .toList();
        readers.forEach(reader -> commit(welcome(reader)));
        assertThat(outbox.sendDue()).isEqualTo(20);
        for (StandIn.Email email : provider.accepted()) {
            String event = provider.eventJson(Event.HARD_BOUNCE, email, Instant.now())
                    .toString()
                    .replace("5.1.1", email.recipient().contains("1") ? "5.7.23" : "5.7.515")
                    .replace("user unknown", "SPF validation failed");
            assertThat(receive(outbox, provider.sign(event, Instant.now()))).isEqualTo(200);
        }

        List<String> alerts = new ArrayList<>();
        TestAlerts.of(database.store, alerts::add, InstantSource.system()).checkAtExit();
        assertThat(alerts)
                .anyMatch(alert -> alert.matches(
                        ".*20 emails have bounced \\(5\\.7\\.(23|515) sender authentication failed\\).*"));
        assertThat(LossConsole.plain(console.page(""))).containsOnlyOnce("Sender authentication failed 20");
        String question = losses.ask("do=resend-all&cause=5.7.26");
        assertThat(question)
                .contains("SPF, DKIM and DMARC", "For 20 of these, your email provider has put the address on its own");
        assertThat(losses.confirm(question, "")).contains("20 copies were queued");
        assertThat(losses.confirm(question, "")).contains("20 copies were queued", "nothing was done twice");
        assertThat(outbox.sendDue()).isEqualTo(20);

        assertThat(provider.accepted().subList(20, provider.accepted().size()))
                .map(StandIn.Email::recipient)
                .containsExactlyInAnyOrderElementsOf(readers);
        assertThat(losses.undelivered()).isEmpty();
    }

    @Test
    void the_application_can_record_a_bounce_itself() {
        List<OutboxEvent.Type> heard = new CopyOnWriteArrayList<>();
        outbox = builder()
                .onComplaint(complaints::add)
                .listener(event -> heard.add(event.type()))
                .build();
        UUID full = send("full@mail.example");
        UUID missing = send("missing@mail.example");
        UUID unwanted = send(ANN);

        assertThat(outbox.recordBounce(full, BounceType.NONE, "")).isFalse();
        assertThat(outbox.recordBounce(UUID.randomUUID(), BounceType.HARD, "")).isFalse();
        for (boolean isFirst : List.of(true, false)) {
            assertThat(outbox.recordBounce(full, BounceType.SOFT, "550 Over quota, see https://mail.example/s3cret"))
                    .isEqualTo(isFirst);
            assertThat(outbox.recordBounce(missing, BounceType.HARD, "550 5.7.1 Blocked"))
                    .isEqualTo(isFirst);
            assertThat(outbox.recordBounce(unwanted, BounceType.COMPLAINT, null))
                    .isEqualTo(isFirst);
        }

        assertThat(Stream.of(full, missing, unwanted).map(id -> status(id).bounce()))
                .extracting(Bounce::type, Bounce::status)
                .containsExactly(
                        tuple(BounceType.SOFT, "5.2.2"),
                        tuple(BounceType.HARD, "5.7.1"),
                        tuple(BounceType.COMPLAINT, null));
        assertThat(losses.undelivered()).containsExactlyInAnyOrder(full, missing);
        assertThat(console.page("/mails/" + full)).contains("550 Over quota, see [link]");
        assertThat(suppressed()).containsExactly("missing@mail.example");
        outbox.drain(Eventually.LONGEST);
        assertThat(complaints).containsExactly(ANN);
        assertThat(heard)
                .filteredOn(type -> type != OutboxEvent.Type.SENT)
                .containsExactly(OutboxEvent.Type.BOUNCED, OutboxEvent.Type.BOUNCED, OutboxEvent.Type.COMPLAINED);
    }

    @Test
    void no_bounce_is_recorded_for_an_email_that_was_never_sent_or_is_erased() {
        UUID erased = send(ANN);
        outbox.erase(ANN);
        UUID sent = send("cy@mail.example");
        UUID discarded = commit(welcome("bob@mail.example"));
        outbox.discard(discarded);
        UUID queued = commit(welcome("bob@mail.example"));

        assertThat(outbox.recordBounce(erased, BounceType.HARD, "550 " + ANN + " is unknown"))
                .isFalse();
        assertThat(outbox.recordBounce(sent, BounceType.SOFT, "\0\u202e" + "x".repeat(1_000_000)))
                .isTrue();

        assertThat(database.dump()).doesNotContain(ANN);
        assertThat(List.of(queued, discarded)).allSatisfy(id -> {
            assertThat(outbox.recordBounce(id, BounceType.HARD, "550 5.1.1")).isFalse();
            assertThat(status(id).bounce()).isNull();
        });
        assertThat(suppressed()).isEmpty();
        assertThat(status(queued).state()).isEqualTo(MailState.PENDING);
    }

    @ParameterizedTest
    @MethodSource(EventSource.ALL)
    void of_a_soft_bounce_and_a_delivery_the_later_one_counts_in_whichever_order_they_arrive(String name) {
        use(name);
        Instant late = Instant.now();
        List<UUID> bounced = new ArrayList<>();
        for (Event last : List.of(Event.DELIVERED, Event.SOFT_BOUNCE)) {
            for (boolean isReversed : List.of(false, true)) {
                UUID id = send(last.name() + isReversed + "@mail.example");
                Event first = last == Event.DELIVERED ? Event.SOFT_BOUNCE : Event.DELIVERED;
                List<String> events = List.of(json(first, late.minusSeconds(60)), json(last, late));
                for (int repeat = 0; repeat < 2; repeat++) {
                    (isReversed ? events.reversed() : events)
                            .forEach(event -> assertThat(receive(outbox, provider.sign(event, late)))
                                    .isEqualTo(200));
                }
                assertThat(status(id).bounced())
                        .as("%s last, reversed: %s", last, isReversed)
                        .isEqualTo(last == Event.SOFT_BOUNCE);
                if (last == Event.SOFT_BOUNCE) {
                    bounced.add(id);
                }
            }
        }

        assertThat(losses.undelivered()).containsExactlyInAnyOrderElementsOf(bounced);
    }

    private String json(Event event, Instant at) {
        return provider.eventJson(event, provider.accepted().getLast(), at).toString();
    }

    @ParameterizedTest
    @ValueSource(strings = {"sendgrid", "brevo", "mailjet"})
    void the_events_before_broken_json_are_stored_and_the_answer_is_400(String name) {
        use(name);
        UUID first = send(ANN);
        String events = json(Event.HARD_BOUNCE, Instant.now());
        UUID second = send("bob@mail.example");
        String broken = events + "," + json(Event.SOFT_BOUNCE, Instant.now()) + ",{\"event\": oops}";

        assertThat(receive(outbox, provider.sign(name.equals("brevo") ? "[" + broken + "]" : broken, Instant.now())))
                .isEqualTo(400);

        assertThat(losses.undelivered()).containsExactlyInAnyOrder(first, second);
    }
}
