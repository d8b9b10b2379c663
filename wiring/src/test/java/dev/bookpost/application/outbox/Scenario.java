package dev.bookpost.application.outbox;

import dev.bookpost.application.outbox.InjectedFault.Scope;
import dev.bookpost.application.outbox.InjectedFault.Stage;
import dev.bookpost.domain.outbox.Reply;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Traffic, a set-up and failures, all generated from one seed. */
final class Scenario {

    private static final List<Duration> LENGTHS = List.of(
            Duration.ofSeconds(1),
            Duration.ofSeconds(20),
            Duration.ofSeconds(200),
            Duration.ofMinutes(10),
            Duration.ofMinutes(45),
            Duration.ofHours(5),
            Duration.ofHours(30),
            Duration.ofDays(4));

    /** Keeps a run short: held emails are claimed every few minutes. */
    private static final long MOST_EMAIL_HOURS = 1_000;

    final long seed;
    final Simulation simulation;
    final InjectedFault fault;

    /** When the fault comes back, if it does. */
    InjectedFault relapse;

    /** Messages that the primary also refuses, with another reply, whenever it works. */
    InjectedFault filter;

    int crashes;
    Duration databaseOutage = Duration.ZERO;

    private final Random random;

    Scenario(long seed) {
        this.seed = seed;
        random = new Random(new Random(seed).nextLong());
        simulation = new Simulation(seed);
        simulation.primary.hasKeys = random.nextInt(3) == 0;
        simulation.hasFallback = random.nextBoolean();
        simulation.fallback.hasKeys = random.nextInt(3) == 0;
        simulation.hasEvents = random.nextInt(4) == 0;
        simulation.usesKafka = random.nextInt(5) == 0;
        simulation.processes = random.nextInt(4) == 0 ? 2 : 1;
        simulation.latency = Duration.ofMillis(pick(10, 40, 200));
        if (random.nextInt(5) == 0) {
            simulation.settings = simulation.settings.withMaxPerSecond(pick(5, 14));
        }
        fault = inventFault();
        addSecondFault();
        addTraffic();
        addCrashes();
    }

    private InjectedFault inventFault() {
        Scope scope = pick(
                Scope.PROVIDER,
                Scope.PROVIDER,
                Scope.PROVIDER,
                Scope.SENDER,
                Scope.SENDER,
                Scope.EMAILS,
                Scope.EMAILS,
                Scope.RATE);
        Stage stage = switch (scope) {
            case PROVIDER -> pick(Stage.values());
            case SENDER -> pick(Stage.SENDER_REFUSED, Stage.MAIL, Stage.MESSAGE, Stage.NO_REPLY);
            case EMAILS -> pick(Stage.RCPT, Stage.MESSAGE, Stage.MESSAGE, Stage.NO_REPLY);
            case RATE -> pick(Stage.MAIL, Stage.MESSAGE);
        };
        int code = switch (stage) {
            case CONNECT -> pick(0, 421, 554);
            case NO_REPLY -> pick(0, 500, 503);
            case MAIL, MESSAGE ->
                scope == Scope.PROVIDER && random.nextInt(6) == 0 ? 0 : pick(403, 422, 450, 451, 550, 554);
            default -> pick(450, 451, 550, 554);
        };
        Reply reply = new Reply(code, code + " " + word() + " " + word());
        Duration start = Duration.ofMillis(pick(0, 0, 300, 5_000, 90_000));
        return scope == Scope.EMAILS
                ? new InjectedFault(scope, stage, reply, Duration.ZERO, InjectedFault.FOREVER, someMessages())
                : new InjectedFault(
                        scope,
                        stage,
                        reply,
                        start,
                        LENGTHS.get(random.nextInt(LENGTHS.size())),
                        email -> scope != Scope.SENDER || email.sender == 0);
    }

    private void addSecondFault() {
        int kind = fault.scope() == Scope.PROVIDER || fault.scope() == Scope.SENDER ? random.nextInt(6) : -1;
        if (kind == 0 && fault.length().toHours() < 1) {
            relapse = fault.againAfter(Duration.ofMinutes(pick(12, 30, 90)));
        } else if (kind == 1) {
            filter = InjectedFault.of(Scope.EMAILS, Stage.MESSAGE, "557 " + word(), email -> email.message % 10 == 9);
        }
        var first = fault.behaviour(random);
        InjectedFault second = relapse == null ? filter : relapse;
        var otherwise = second == null ? null : second.behaviour(random);
        simulation.primary.behaviour = (email, now) -> {
            SimulatedProvider.Response response = first.apply(email, now);
            return otherwise != null && response.equals(SimulatedProvider.ACCEPT)
                    ? otherwise.apply(email, now)
                    : response;
        };
    }

    private String word() {
        return random.ints(6, 'a', 'z' + 1).mapToObj(Character::toString).collect(Collectors.joining());
    }

    /** One message, a run of them, or some here and there. */
    private Predicate<SimulatedEmail> someMessages() {
        int first = pick(0, 0, 3, 100);
        int run = pick(1, 1, 20, 500);
        int every = pick(3, 10, 50);
        return random.nextBoolean()
                ? email -> email.message >= first && email.message < first + run
                : email -> email.message % every == 0;
    }

    private void addTraffic() {
        Duration period = fault.scope() == Scope.EMAILS
                ? Duration.ofSeconds(pick(60, 3_600))
                : (relapse == null ? fault : relapse).end().multipliedBy(5).dividedBy(4);
        int emails = (int) Math.min(
                pick(1, 2, 5, 30, 30, 200, 200, 1_000, 3_000),
                MOST_EMAIL_HOURS * 3_600 / Math.max(1, period.toSeconds()));
        int bursts = pick(1, 3, emails);
        int senders = pick(fault.scope() == Scope.SENDER ? 2 : 1, 2, 4);
        boolean isInBlocks = random.nextBoolean();
        int copies = pick(1, 1, 1, 3);
        for (int i = 0; i < emails; i++) {
            int first = i - i % copies;
            SimulatedEmail email = simulation.enqueueAt(
                    period.multipliedBy((long) first * bursts / emails).dividedBy(bursts));
            email.message = first;
            email.sender = isInBlocks ? first * senders / emails : first / copies % senders;
            email.isBulk = new Random(seed + first * 7919L).nextInt(5) == 0;
        }
    }

    private void addCrashes() {
        crashes = pick(0, 0, 0, 0, 1, 2);
        for (int i = 0; i < crashes; i++) {
            simulation.crashAt(duringSomeSend());
        }
        if (random.nextInt(8) == 0) {
            Duration start = duringSomeSend();
            databaseOutage = Duration.ofSeconds(pick(2, 40, 300));
            simulation.at(start, () -> simulation.store.isDown = true);
            simulation.at(start.plus(databaseOutage), () -> simulation.store.isDown = false);
        }
    }

    private Duration duringSomeSend() {
        return simulation
                .emails
                .get(random.nextInt(simulation.emails.size()))
                .enqueuedAt
                .plusMillis(random.nextInt(300));
    }

    @SafeVarargs
    private <T> T pick(T... choices) {
        return choices[random.nextInt(choices.length)];
    }

    @Override
    public String toString() {
        return "seed %d: %s; second fault: %s; %d emails; %d processes; keys %s, fallback %s, events %s, Kafka %s; latency %s, at most %s a second; %d crashes; database down for %s"
                .formatted(
                        seed,
                        fault,
                        relapse == null ? filter : relapse,
                        simulation.emails.size(),
                        simulation.processes,
                        simulation.primary.hasKeys,
                        simulation.hasFallback,
                        simulation.hasEvents,
                        simulation.usesKafka,
                        simulation.latency,
                        simulation.settings.maxPerSecond(),
                        crashes,
                        databaseOutage);
    }
}
