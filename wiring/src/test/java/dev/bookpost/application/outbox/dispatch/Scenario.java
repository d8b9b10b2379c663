package dev.bookpost.application.outbox.dispatch;

import dev.bookpost.application.outbox.dispatch.InjectedFault.Scope;
import dev.bookpost.application.outbox.dispatch.InjectedFault.Stage;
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

    static final Duration WATCHED = Duration.ofMinutes(20);

    final long seed;
    final Simulation simulation;
    final InjectedFault fault;
    final ServerReply reply;
    /** What the fallback answers, if it is broken. */
    ServerReply fallbackReply;

    /** When the fault comes back, if it does. */
    InjectedFault relapse;

    /** Messages that the primary also refuses, with another reply, whenever it works. */
    InjectedFault filter;

    int crashes;
    int restarts;
    Duration databaseOutage = Duration.ZERO;

    private final Random random;

    Scenario(long seed, Duration retryFor) {
        this.seed = seed;
        random = new Random(new Random(seed).nextLong());
        simulation = new Simulation(seed);
        simulation.primary.hasKeys = random.nextInt(3) == 0;
        simulation.hasFallback = random.nextBoolean();
        simulation.fallback.hasKeys = random.nextInt(3) == 0;
        simulation.hasEvents = random.nextInt(4) == 0;
        simulation.usesKafka = random.nextInt(5) == 0;
        simulation.processes = pick(1, 1, 1, 1, 2, 3);
        simulation.retryFor = retryFor;
        simulation.primary.combines = !simulation.primary.hasKeys && random.nextInt(4) == 0;
        simulation.latency = Duration.ofMillis(pick(10, 40, 200));
        if (random.nextInt(5) == 0) {
            simulation.settings = simulation.settings.withMaxPerSecond(pick(5, 14));
        }
        Scope scope = random.nextInt(4) == 0 ? Scope.PROVIDER : pick(Scope.values());
        reply = pickReply(scope);
        fault = inventFault(scope);
        if (simulation.hasFallback && random.nextInt(3) == 0) {
            breakFallback();
        }
        addSecondFault();
        addTraffic();
        addCrashes();
        addRestarts();
        simulation.watchUntil(WATCHED);
    }

    private InjectedFault inventFault(Scope scope) {
        boolean isPermanent = scope == Scope.EMAILS && random.nextBoolean();
        Duration start = Duration.ofMillis(isPermanent ? 0 : pick(0, 0, 300, 5_000, 90_000));
        Duration length = isPermanent ? Duration.ofDays(4) : LENGTHS.get(random.nextInt(LENGTHS.size()));
        Predicate<SimulatedEmail> affects = switch (scope) {
            case EMAILS -> someMessages();
            case SENDER -> email -> email.sender == 0;
            case RECIPIENT -> email -> email.person == 0;
            default -> email -> true;
        };
        return new InjectedFault(scope, reply.stage(), reply.reply(), start, length, affects);
    }

    private ServerReply pickReply(Scope scope) {
        return pick(
                ServerReply.ALL.stream().filter(each -> each.canConcern(scope)).toArray(ServerReply[]::new));
    }

    /** The fallback is broken for good, for every email or for two in three. */
    private void breakFallback() {
        Scope scope = pick(Scope.PROVIDER, Scope.EMAILS);
        fallbackReply = pickReply(scope);
        simulation.fallback.behaviour = InjectedFault.of(
                        scope,
                        fallbackReply.stage(),
                        fallbackReply.line(),
                        email -> scope == Scope.PROVIDER || email.message % 3 > 0)
                .behaviour(random);
    }

    /** Deploys, or a job that runs for ten seconds at a time. */
    private void addRestarts() {
        restarts = pick(0, 0, 0, 0, 0, 3, 30);
        for (int i = 0; i < restarts; i++) {
            simulation.restartAt(
                    Duration.ofSeconds(10 + i * (restarts == 3 ? 400L : 75L)),
                    Duration.ofSeconds(restarts == 3 ? 5 : 65));
        }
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
                MOST_EMAIL_HOURS
                        * 3_600
                        / Math.max(
                                1, Math.max(period.toSeconds(), fault.length().toSeconds() / 3)));
        int bursts = pick(1, 3, emails);
        int senders = pick(fault.scope() == Scope.SENDER ? 2 : 1, 2, 4);
        boolean isInBlocks = random.nextBoolean();
        int copies = pick(1, 1, 1, 3);
        int variety = random.nextInt(8);
        int repeatEvery = fault.scope() == Scope.RECIPIENT || variety == 0 ? pick(2, 10) : 1;
        for (int i = 0; i < emails; i++) {
            int first = i - i % copies;
            SimulatedEmail email = simulation.enqueueAt(
                    period.multipliedBy((long) first * bursts / emails).dividedBy(bursts));
            email.message = first;
            email.person = i % repeatEvery == 0 ? i : 0;
            vary(email, variety);
            email.sender = isInBlocks ? first * senders / emails : first / copies % senders;
            email.isBulk = new Random(seed + first * 7919L).nextInt(5) == 0;
        }
    }

    private static void vary(SimulatedEmail email, int variety) {
        email.isToOwnDomain = variety == 1 && email.person % 3 == 0;
        email.group = variety == 2 && email.number % 16 < 8 ? email.number / 16 : null;
        email.lifetime = variety == 3 && email.message % 4 == 1 ? Duration.ofMinutes(10) : null;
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
        return "seed %d: %s; second fault: %s; %d emails; %d processes; keys %s, fallback %s, events %s, Kafka %s; latency %s, at most %s a second; %d crashes; database down for %s; %d restarts; fallback says %s; retry for %s"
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
                        databaseOutage,
                        restarts,
                        fallbackReply,
                        simulation.retryFor);
    }
}
