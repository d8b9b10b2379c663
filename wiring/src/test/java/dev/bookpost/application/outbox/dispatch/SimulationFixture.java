package dev.bookpost.application.outbox.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.application.outbox.dispatch.InjectedFault.Stage;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.Reason;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.function.BiPredicate;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Runs particular failures with the default settings, which can be checked more tightly than generated ones. */
abstract class SimulationFixture {

    final Simulation simulation = new Simulation(1);

    List<SimulatedEmail> enqueue(int emails, IntFunction<Duration> time) {
        return IntStream.range(0, emails)
                .mapToObj(i -> simulation.enqueueAt(time.apply(i)))
                .toList();
    }

    List<SimulatedEmail> enqueue(int emails) {
        return enqueue(emails, i -> Duration.ZERO);
    }

    void run(InjectedFault fault) {
        simulation.primary.behaviour = fault.behaviour(new Random(1));
        simulation.run(Duration.ofDays(5));
    }

    static void assertSentBy(List<SimulatedEmail> emails, Duration time) {
        assertThat(emails).allMatch(email -> email.state() == MailState.SENT && email.endedAt.compareTo(time) <= 0);
    }

    static void assertSentWithin(List<SimulatedEmail> emails, Duration delay) {
        emails.forEach(email -> assertSentBy(List.of(email), email.enqueuedAt.plus(delay)));
    }

    static void assertDeadAfterThreeAttempts(List<SimulatedEmail> emails) {
        assertThat(emails)
                .allMatch(email -> email.stored.progress().reason() == Reason.ATTEMPTS && email.tries.size() == 3);
    }

    /** Fails the emails that the condition chooses, given the second of the attempt. */
    void runFailing(Stage stage, int code, BiPredicate<SimulatedEmail, Long> fails) {
        var failure = InjectedFault.outage(stage, code, InjectedFault.FOREVER).behaviour(new Random(1));
        simulation.primary.behaviour = (email, now) ->
                fails.test(email, now.toSeconds()) ? failure.apply(email, now) : SimulatedProvider.ACCEPT;
        simulation.run(Duration.ofHours(12));
    }

    /** Lets the processes run for ten seconds in every 75, for half an hour. */
    void runAsJob() {
        IntStream.range(0, 24)
                .forEach(i -> simulation.restartAt(Duration.ofSeconds(10 + 75L * i), Duration.ofSeconds(65)));
    }
}
