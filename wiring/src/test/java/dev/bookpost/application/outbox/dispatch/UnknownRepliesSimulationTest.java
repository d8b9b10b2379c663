package dev.bookpost.application.outbox.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.application.outbox.dispatch.SimulatedProvider.Response;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.SendOutcome.Rejected;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.IntPredicate;
import java.util.function.IntToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Sends backlogs with the default rules on a simulated clock, to servers whose one refusal is on no list. */
@Tag("slow")
class UnknownRepliesSimulationTest {

    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);
    private static final long SEND_TIME = SECOND / 200;

    private final Map<Integer, Mail> finished = new HashMap<>();
    private final Map<Integer, Integer> transmissions = new HashMap<>();
    private final Deque<Long> acceptedAt = new ArrayDeque<>();
    private final Simulation simulation = new Simulation(1);
    private IntToLongFunction arrival = number -> 0;
    private long now;

    @ParameterizedTest
    @CsvSource({"10, 1, 500", "1, 1, 500", "1, 1, 20", "150, 1, 2000", "100, 60, 2000", "30, 60, 200", "1, 10, 100"})
    void a_rate_limit_kills_nothing(int emailsPerWindow, int windowSeconds, int emails) {
        drain(emails, number -> isOverLimit(emailsPerWindow, windowSeconds));

        assertThat(finished.values())
                .hasSize(emails)
                .allMatch(mail -> mail.progress().state() == MailState.SENT);
    }

    private boolean isOverLimit(int emailsPerWindow, int windowSeconds) {
        return acceptedAt.reversed().stream()
                        .takeWhile(time -> now - time < windowSeconds * SECOND)
                        .count()
                >= emailsPerWindow;
    }

    @ParameterizedTest
    @CsvSource({"0, 1", "100, 1", "0, 50", "49, 50"})
    void twenty_refused_messages_get_three_attempts_and_do_not_slow_the_others(int first, int every) {
        IntPredicate isRefused =
                number -> number >= first && number < first + 20 * every && (number - first) % every == 0;

        drain(1_000, isRefused);

        assertThat(IntStream.range(0, 1_000).filter(isRefused)).hasSize(20).allSatisfy(number -> {
            assertThat(finished.get(number).progress().reason()).isEqualTo(Reason.ATTEMPTS);
            assertThat(finished.get(number).progress().attempts()).isEqualTo(3);
            assertThat(transmissions.get(number)).isEqualTo(3);
        });
        assertThat(acceptedAt).hasSize(980);
        assertThat(acceptedAt.getLast()).isLessThan(2 * 1_000 * SEND_TIME);
    }

    @ParameterizedTest
    @ValueSource(ints = {10, 45, 70})
    void slowing_down_ends_when_it_does_not_reduce_the_refusals(int percentRefused) {
        List<Integer> numbers = IntStream.range(0, 10_000).boxed().collect(Collectors.toList());
        Collections.shuffle(numbers, new Random(percentRefused));
        Set<Integer> refused = Set.copyOf(numbers.subList(0, 100 * percentRefused));

        drain(10_000, number -> refused.contains(number));

        assertThat(acceptedAt).hasSize(100 * (100 - percentRefused));
        assertThat(acceptedAt.getLast()).isLessThan(2 * 10_000 * SEND_TIME);
    }

    @Test
    void one_acceptance_on_retry_does_not_excuse_emails_that_are_always_refused() {
        arrival = number -> number * SECOND / 10;
        IntPredicate isAlwaysRefused = number -> number >= 200 && number < 230;

        drain(
                4_000,
                number -> isAlwaysRefused.test(number)
                        || (number == 10 && transmissions.get(10) == 1)
                        || (number == 190 && transmissions.get(190) == 1));

        assertThat(IntStream.range(0, 4_000).filter(isAlwaysRefused)).allSatisfy(number -> {
            assertThat(finished.get(number).progress().reason()).isEqualTo(Reason.ATTEMPTS);
            assertThat(simulation.emails.get(number).endedAt).isLessThan(Duration.ofMinutes(5));
        });
        assertThat(acceptedAt).hasSize(3_970);
    }

    @ParameterizedTest
    @CsvSource({
        "10, 1, 12, 20",
        "10, 1, 30, 20",
        "1, 1, 2, 20",
        "30, 60, 1, 0",
        "10, 60, 1, 20",
        "60, 60, 2, 200",
        "100, 600, 1, 20",
        "100, 10, 11, 5"
    })
    void a_rate_limit_kills_nothing_in_steady_traffic(
            int emailsPerWindow, int windowSeconds, int emailsPerSecond, int irregularMillis) {
        arrival = number ->
                number * SECOND / emailsPerSecond + new Random(number).nextInt(irregularMillis + 1) * 1_000_000L;

        drain(1_000, number -> isOverLimit(emailsPerWindow, windowSeconds));

        assertThat(acceptedAt.size()).isEqualTo(1_000);
    }

    @Test
    void refusals_count_after_a_trial_in_which_they_did_not_fall() {
        drain(2_000, number -> number % 10 < 8);

        assertThat(acceptedAt).hasSize(400);
        assertThat(finished.values().stream()
                        .filter(mail -> mail.progress().reason() == Reason.ATTEMPTS)
                        .count())
                .isEqualTo(1_600);
    }

    @ParameterizedTest
    @ValueSource(ints = {10, 110, 500})
    void an_outage_in_the_middle_of_a_backlog_kills_nothing(int emailsBefore) {
        drain(520, number -> acceptedAt.size() >= emailsBefore && now < 3_600 * SECOND);

        assertThat(acceptedAt).hasSize(520);
    }

    @Test
    void a_server_that_never_recovers_is_given_up_after_three_days() {
        drain(200, number -> acceptedAt.size() >= 100 || isOverLimit(10, 1));

        assertThat(finished.values())
                .filteredOn(mail -> mail.progress().reason() == Reason.GIVEN_UP)
                .hasSize(100);
    }

    @Test
    void counting_all_failures_also_counts_these() {
        simulation.countAllFailures(3);

        drain(200, number -> isOverLimit(10, 1));

        assertThat(acceptedAt).hasSize(30);
        assertThat(transmissions.values()).allMatch(count -> count <= 3);
    }

    private void drain(int emails, IntPredicate refuses) {
        simulation.latency = Duration.ofNanos(SEND_TIME * simulation.settings.senders());
        simulation.primary.behaviour = (email, time) -> {
            now = time.toNanos();
            return reply(email.number, refuses);
        };
        IntStream.range(0, emails)
                .forEach(number -> simulation.enqueueAt(Duration.ofNanos(arrival.applyAsLong(number))));
        simulation.run(Duration.ofDays(4));
        simulation.emails.forEach(email -> finished.put(email.number, email.stored));
    }

    private Response reply(int number, IntPredicate refuses) {
        transmissions.merge(number, 1, Integer::sum);
        if (refuses.test(number)) {
            return Response.failure(new Rejected(new Reply(554, "554 5.7.9 No thanks, id=" + now), null, false, false));
        }
        acceptedAt.add(now);
        return SimulatedProvider.ACCEPT;
    }
}
