package dev.bookpost.application.outbox.dispatch;

import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.Relay;
import dev.bookpost.domain.outbox.RelayState;
import dev.bookpost.domain.outbox.SendOutcome;
import dev.bookpost.domain.outbox.Stats;
import dev.bookpost.domain.outbox.health.DeliveryFigures;
import dev.bookpost.domain.outbox.health.Headline;
import dev.bookpost.domain.outbox.health.Losses;
import dev.bookpost.domain.outbox.health.MailFlow;
import dev.bookpost.domain.outbox.health.OpenLosses;
import dev.bookpost.domain.outbox.health.Overview;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Compares the console's headline with what has happened to the emails so far. */
final class HeadlinePromises {
    private static final Duration DAY = Duration.ofDays(1);
    private static final Duration CLEARLY_DELAYED_AFTER = Duration.ofMinutes(3);
    private static final Duration TIME_TO_START = Duration.ofSeconds(15);

    final List<String> violations = new ArrayList<>();

    private final Simulation simulation;

    /** A delay is timed from when its failure was stored, which a database outage puts off. */
    private Duration databaseDownAt = DAY.negated();

    HeadlinePromises(Simulation simulation) {
        this.simulation = simulation;
    }

    /** Looks at the headline as it is now. */
    void check() {
        if (simulation.store.isDown) {
            databaseDownAt = simulation.now();
        }
        if (simulation.store.isDown || simulation.store.states.isEmpty()) {
            return; // the page shows an error, or nothing has started
        }
        Duration now = simulation.now();
        Headline headline = read();
        int dead =
                headline.losses().dead().stream().mapToInt(Losses.Dead::emails).sum();
        long died = count(email -> email.state() == MailState.DEAD && isRecent(email.endedAt));
        // One that is in flight may still be sent. One that was ended late may be shown for a little longer.
        long expired = count(email -> email.state() != MailState.DEAD
                && !email.stored.isLeased()
                && email.lostAt()
                        .filter(this::isRecent)
                        .filter(time -> !time.equals(now))
                        .isPresent());
        long mayBeExpired = count(email -> email.state() != MailState.DEAD
                && email.lostAt().filter(time -> time.compareTo(now) <= 0).isPresent()
                && (email.endedAt == null || isRecent(email.endedAt)));

        require(dead == died, headline, died + " died");
        require(headline.losses().expired() >= expired, headline, expired + " expired");
        require(headline.losses().expired() <= mayBeExpired, headline, "at most " + mayBeExpired + " expired");
        require(
                headline.delayed().count() <= count(email -> ReportPromises.waitedAt(email, now)),
                headline,
                "fewer wait");
        require(!headline.isAllWell() || died + expired == 0, headline, "emails were lost");
        require(!headline.isAllWell() || count(this::needsAttention) == 0, headline, "emails are stuck");
        require(isPossible(headline.flow()), headline, "nothing explains that state");
    }

    private boolean isPossible(MailFlow flow) {
        boolean hasFailed = count(email -> !email.tries.stream().allMatch(HeadlinePromises::isAccepted)) > 0;
        return switch (flow) {
            case FLOWING -> true;
            case PAUSED -> simulation.store.pausedSince != null;
            case NO_DISPATCHER -> simulation.now().compareTo(simulation.stoppedUntil.plus(TIME_TO_START)) < 0;
            case THROTTLED -> hasFailed || Double.isFinite(simulation.settings.maxPerSecond());
            default -> hasFailed;
        };
    }

    /** The simulation skips idle polls, so this takes the last state that a dispatcher reported, however old. */
    private Headline read() {
        SimulatedStore store = simulation.store;
        RelayState state = store.states.getLast();
        int waiting = (int) store.queued().count();
        Stats stats = new Stats(waiting, 0, 0, 0, 0, 0, store.pausedSince != null, new Relay(state, null, null), null);
        return new Headline(
                MailFlow.of(new Overview(
                        stats, 0, 0, waiting, 0, 0, 0, 0, List.of(), List.of(), new DeliveryFigures(0, 0, List.of()))),
                store.delayed(),
                store.readProblems(all -> Losses.since(all, store.now().minus(Headline.PERIOD))),
                OpenLosses.NONE, // they can only turn a green headline amber
                false);
    }

    private static boolean isAccepted(SimulatedEmail.Try attempt) {
        return attempt.outcome() instanceof SendOutcome.Delivered;
    }

    /** It failed minutes ago, and has used no attempt. */
    private boolean isStuck(SimulatedEmail email) {
        return email.endedAt == null
                && !email.tries.isEmpty()
                && email.stored.progress().state() == MailState.PENDING
                && email.stored.progress().attempts() == 0
                && email.tries.stream().allMatch(ReportPromises::isNoMatterOfPace)
                && email.tries.getFirst().at().plus(CLEARLY_DELAYED_AFTER).compareTo(simulation.now()) < 0
                && databaseDownAt.plus(CLEARLY_DELAYED_AFTER).compareTo(simulation.now()) < 0;
    }

    private boolean isRecent(Duration time) {
        return time.compareTo(simulation.now()) <= 0 && time.plus(DAY).compareTo(simulation.now()) > 0;
    }

    private long count(Predicate<SimulatedEmail> which) {
        return simulation.emails.stream()
                .filter(email -> email.stored != null)
                .filter(which)
                .count();
    }

    private void require(boolean holds, Headline headline, String truth) {
        if (!holds) {
            violations.add("At %s, %s, but the console shows %s".formatted(simulation.now(), truth, headline));
        }
    }

    private boolean needsAttention(SimulatedEmail email) {
        return isStuck(email) && !ReportPromises.hasRoutineTypo(email, simulation);
    }
}
