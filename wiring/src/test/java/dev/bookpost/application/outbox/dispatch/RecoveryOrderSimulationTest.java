package dev.bookpost.application.outbox.dispatch;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.application.outbox.dispatch.InjectedFault.Stage;
import dev.bookpost.application.outbox.heldemails.HeldEmails;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.store.WaitRepository;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A worker can learn at any step of a round that its probe was accepted. Held urgent emails must still go first. */
class RecoveryOrderSimulationTest extends SimulationFixture {
    private static final String QUOTA = "550 5.4.5 Daily user sending limit exceeded";
    private static final int RESETS = 5;

    /** More than the round has. A reply that is later than its last step arrives between two rounds. */
    private static final int STEPS = 12;

    private final List<SimulatedEmail> newsletter = enqueue(20);
    private final List<SimulatedEmail> resets = enqueue(RESETS, i -> ofSeconds(2));

    static Stream<Arguments> failuresAndSteps() {
        return IntStream.range(0, STEPS)
                .boxed()
                .flatMap(step -> Stream.of(
                        Arguments.of(Stage.RCPT, QUOTA, step),
                        Arguments.of(Stage.MESSAGE, QUOTA, step),
                        Arguments.of(Stage.MAIL, "550 Sender blocked", step),
                        Arguments.of(Stage.MESSAGE, "454 Throttling failure", step)));
    }

    @ParameterizedTest
    @MethodSource("failuresAndSteps")
    void a_newsletter_that_is_claimed_as_the_probe_is_accepted_does_not_overtake(Stage stage, String reply, int step) {
        acceptProbeWhileClaiming(newsletter.subList(0, 3), stage, reply, step);

        assertThat(resets).allMatch(email -> email.state() == MailState.SENT);
    }

    @ParameterizedTest
    @MethodSource("failuresAndSteps")
    void resets_that_are_held_as_the_probe_is_accepted_are_still_woken_first(Stage stage, String reply, int step) {
        acceptProbeWhileClaiming(resets, stage, reply, step);

        assertThat(resets).allMatch(email -> email.state() == MailState.SENT);
    }

    @Test
    void bulk_emails_wait_until_the_last_batch_of_urgent_ones_is_woken() {
        resets.forEach(simulation.store::add);
        sleep(resets, HeldEmails.partyOf("", false));
        HeldEmails held = new HeldEmails();

        held.wakeNext(simulation.store, RESETS - 1, 0);
        assertThat(held.hasUrgentToWake()).isTrue();

        held.wakeNext(simulation.store, RESETS - 1, 0);
        assertThat(held.hasUrgentToWake()).isFalse();
    }

    @Test
    void bulk_emails_that_wait_for_the_primary_do_not_count_as_urgent() {
        newsletter.forEach(simulation.store::add);
        HeldEmails held = new HeldEmails();
        held.wakeNext(simulation.store, 1, 0); // a start wakes every party
        sleep(newsletter, HeldEmails.NEEDS_PRIMARY);

        held.onRecovery("", true);

        assertThat(held.wakeNext(simulation.store, 1, 0)).as("more to wake").isTrue();
        assertThat(held.hasUrgentToWake()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 5, 6, 7})
    void a_bulk_email_that_waits_for_urgent_ones_keeps_its_senders_probe(int step) {
        SimulatedEmail other = newsletter.getFirst();
        other.sender = 1;
        newsletter.forEach(email -> email.isBulk = true);
        var blocked = InjectedFault.outage(Stage.MAIL, "550 Sender blocked", InjectedFault.FOREVER)
                .behaviour(new Random(1));
        // Nothing wakes this party, so the probe is overdue when the other sender recovers.
        simulation.at(ofMinutes(1), () -> sleep(List.of(other), HeldEmails.partyOf("nobody", true)));
        List<Duration> accepted = new ArrayList<>();
        simulation.primary.behaviour = (email, now) -> {
            if (email == other || now.compareTo(ofMinutes(10)) < 0) {
                return blocked.apply(email, now);
            }
            if (accepted.isEmpty()) {
                simulation.at(now.plus(ofMillis(5)), () -> claimWithReplyAt(step, List.of(other)));
            }
            accepted.add(now);
            return SimulatedProvider.ACCEPT;
        };

        simulation.run(ofMinutes(13));

        assertThat(other.tries)
                .map(SimulatedEmail.Try::at)
                .anyMatch(at -> at.minus(accepted.getFirst()).abs().compareTo(ofSeconds(3)) < 0);
    }

    private void sleep(List<SimulatedEmail> emails, int party) {
        List<Mail> asleep = emails.stream()
                .map(email -> email.stored.with(email.stored.progress().waitingFor(ofMinutes(30))))
                .toList();
        simulation.store.waits().save(asleep, new WaitRepository.Wait("QUOTA", party));
    }

    /**
     * Refuses every email for ten minutes, and then accepts only as many as there are resets. While the first of those
     * is in flight, the given emails become due, and its reply arrives at this step of the round that claims them.
     */
    private void acceptProbeWhileClaiming(List<SimulatedEmail> due, Stage stage, String reply, int step) {
        DispatcherSettings usual = simulation.settings;
        simulation.settings =
                new DispatcherSettings(1, usual.batch(), usual.poll(), usual.sendDeadline(), usual.margin());
        newsletter.forEach(email -> email.isBulk = true);
        AtomicInteger free = new AtomicInteger();
        simulation.at(ofMinutes(10), () -> free.set(RESETS));
        var refuse = InjectedFault.outage(stage, reply, InjectedFault.FOREVER).behaviour(new Random(1));
        simulation.primary.behaviour = (email, now) -> {
            int places = free.getAndUpdate(n -> Math.max(0, n - 1));
            if (places == RESETS) {
                simulation.at(now.plus(ofMillis(5)), () -> claimWithReplyAt(step, due));
            }
            return places > 0 ? SimulatedProvider.ACCEPT : refuse.apply(email, now);
        };

        simulation.run(ofMinutes(13));
    }

    private void claimWithReplyAt(int step, List<SimulatedEmail> due) {
        SimulatedWaits waits = simulation.store.waits();
        due.forEach(email -> waits.wake(email.id));
        AtomicInteger steps = new AtomicInteger();
        simulation.store.atEachStep = () -> {
            if (steps.getAndIncrement() == step) {
                simulation.receiveReplies();
            }
        };
        simulation.poll();
    }
}
