package dev.bookpost.application.outbox.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.outbox.MailGateway;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.SendOutcome;
import dev.bookpost.domain.outbox.origins.Origin;
import dev.bookpost.domain.outbox.origins.SenderSetup;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Processes of several origins on one outbox, with the runtime's own scheduling. */
class OriginSimulationTest {

    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final Duration HOUR = Duration.ofHours(1);
    private static final SendOutcome ACCEPTED = new SendOutcome.Delivered(new Reply(250, "250 OK"), false);
    private static final SenderSetup STAGING = Setups.of("shop", "smtp.staging.example:587");

    private final Simulation simulation = new Simulation(1);
    private final Map<UUID, SenderSetup> sentBy = new HashMap<>();

    private SimulatedProcess start(SenderSetup setup, Duration poll) {
        MailGateway gateway = mail -> {
            sentBy.put(mail.id(), setup);
            return ACCEPTED;
        };
        return new SimulatedProcess(simulation, poll, gateway, setup);
    }

    private SimulatedEmail enqueue(long second, Origin origin) {
        SimulatedEmail email = simulation.enqueueAt(Duration.ofSeconds(second));
        email.origin = origin;
        return email;
    }

    private void at(long second, Runnable action) {
        simulation.at(Duration.ofSeconds(second), action);
    }

    private void run(Duration limit) {
        simulation.processes = 0;
        simulation.run(limit);
    }

    /** The processes that reconnect first find every heartbeat lapsed. */
    @ParameterizedTest
    @ValueSource(ints = {21, 25, 29, 35, 60, 3_600})
    void after_an_outage_of_the_database_nobody_takes_the_emails_of_a_process_that_reconnects_later(int seconds) {
        SimulatedProcess production = start(Setups.PRODUCTION, SECOND);
        at(9, () -> {
            start(STAGING, SECOND);
            start(Setups.capturing("shop"), SECOND);
        });
        at(99, production::kill);
        at(100, () -> simulation.store.isDown = true);
        SimulatedEmail own = enqueue(101, Setups.PRODUCTION.origin());
        at(100 + seconds, () -> simulation.store.isDown = false);
        at(100 + seconds + 25, () -> start(Setups.PRODUCTION, SECOND));

        run(HOUR.multipliedBy(2));

        assertThat(sentBy).containsExactly(Map.entry(own.id, Setups.PRODUCTION));
    }

    @Test
    void a_process_that_rests_for_an_hour_keeps_its_emails() {
        start(Setups.PRODUCTION, HOUR);
        at(1, () -> start(STAGING, SECOND));
        at(1, () -> start(Setups.capturing("shop"), SECOND));
        SimulatedEmail email = enqueue(1_000, Setups.PRODUCTION.origin());

        run(HOUR.multipliedBy(2));

        assertThat(sentBy).containsExactly(Map.entry(email.id, Setups.PRODUCTION));
        assertThat(simulation.alerts).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"true, 302", "false, 335"})
    void a_rolling_deployment_with_a_corrected_host_sends_the_queue(boolean stopsCleanly, long sentBySecond) {
        SenderSetup mistyped = Setups.of("shop", "smpt.mail.example:587");
        SimulatedProcess old = new SimulatedProcess(
                simulation,
                SECOND,
                mail -> new SendOutcome.Unreachable(new Reply(0, "Could not resolve it")),
                mistyped);
        List<SimulatedEmail> emails = IntStream.range(0, 50)
                .mapToObj(i -> enqueue(i, mistyped.origin()))
                .toList();
        at(240, () -> start(Setups.PRODUCTION, SECOND));
        at(300, stopsCleanly ? old::exit : old::kill);

        run(HOUR);

        SimulationFixture.assertSentBy(emails, Duration.ofSeconds(sentBySecond));
    }

    @Test
    void a_stop_has_not_recovered_because_its_sender_has_gone() {
        SenderSetup blog = Setups.of("blog", "smtp.blog.example:587");
        SimulatedProcess failing = new SimulatedProcess(
                simulation, SECOND, mail -> new SendOutcome.Unreachable(new Reply(421, "421 Down")), blog);
        enqueue(1, blog.origin());
        at(120, failing::exit);
        at(121, () -> start(Setups.PRODUCTION, SECOND));
        enqueue(160, Setups.PRODUCTION.origin());

        run(HOUR);

        assertThat(simulation.alerts)
                .extracting(alert -> alert.text())
                .anyMatch(text -> text.startsWith("Email sending has stopped"))
                .anyMatch(text -> text.contains("Only some emails are being sent") && text.contains("blog"))
                .noneMatch(text -> text.contains("recovered"));
    }

    @Test
    void an_email_that_nobody_may_claim_is_reported_after_five_minutes_and_is_no_stop() {
        SimulatedProcess laptop = start(Setups.capturing("shop"), SECOND);
        start(Setups.PRODUCTION, SECOND);
        at(60, laptop::exit);
        enqueue(100, Setups.capturing("shop").origin());

        run(HOUR);

        assertThat(sentBy).isEmpty();
        assertThat(simulation.alerts).singleElement().satisfies(alert -> {
            assertThat(alert.at()).isBetween(Duration.ofSeconds(400), Duration.ofSeconds(410));
            assertThat(alert.text()).contains("not running: shop, capture. Queued emails: 1.");
        });
    }
}
