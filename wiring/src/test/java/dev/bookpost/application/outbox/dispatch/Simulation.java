package dev.bookpost.application.outbox.dispatch;

import dev.bookpost.application.outbox.alerts.AlertPoster;
import dev.bookpost.application.outbox.alerts.OperatorAlerts;
import dev.bookpost.application.outbox.blame.FailurePolicy;
import dev.bookpost.application.outbox.dispatch.Providers.NamedGateway;
import dev.bookpost.application.outbox.heldemails.HeldEmails;
import dev.bookpost.application.outbox.origins.OriginClaims;
import dev.bookpost.application.outbox.runtime.OutboxOptions;
import dev.bookpost.domain.outbox.Backoff;
import dev.bookpost.domain.outbox.RelayState;
import dev.bookpost.domain.outbox.SendOutcome;
import dev.bookpost.domain.outbox.origins.Origin;
import dev.bookpost.domain.outbox.origins.SenderSetup;
import dev.bookpost.domain.outbox.rules.MailRules;
import dev.bookpost.domain.outbox.rules.RetryPolicy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Runs the real rounds, use cases, lanes, pacers and rules on one thread and a simulated clock. It stands in for the
 * threads of {@link Dispatcher}. Set its fields, add emails, and call {@link #run}.
 */
final class Simulation {

    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
    private static final Duration ROUND_TIME = Duration.ofMillis(4);
    private static final Duration LONGEST_SKIP = Duration.ofMinutes(2);
    private static final Duration CONSUMER_POLL = Duration.ofMillis(100);

    record Alert(Duration at, String text) {}

    private record Event(long at, long order, Runnable action) {}

    final List<SimulatedEmail> emails = new ArrayList<>();
    final SimulatedStore store = new SimulatedStore(() -> START.plus(now()));
    final SimulatedProvider primary = new SimulatedProvider("primary", this);
    final SimulatedProvider fallback = new SimulatedProvider("fallback", this);
    final List<Duration> crashTimes = new ArrayList<>();
    final List<Alert> alerts = new ArrayList<>();
    /** The times at which the console said "Sending normally". */
    final TreeSet<Duration> shownAsNormal = new TreeSet<>();

    Duration retryFor;
    MailRules rules = OutboxOptions.DEFAULT.rules();
    DispatcherSettings settings = DispatcherSettings.DEFAULT;
    Duration latency = Duration.ofMillis(20);
    int processes = 1;
    boolean hasFallback;
    boolean hasEvents;
    boolean usesKafka;
    int sendingDispatcher;

    /** It changes with each clean restart, as when a setting is corrected. Emails are marked with it. */
    SenderSetup setup = Setups.PRODUCTION;

    /** The end of the latest gap in which no process runs. */
    Duration stoppedUntil = Duration.ofDays(-1);

    private final Queue<Event> events =
            new PriorityQueue<>(Comparator.comparingLong(Event::at).thenComparingLong(Event::order));
    private final List<Node> nodes = new ArrayList<>();
    private final SimulatedTopic topic = new SimulatedTopic();
    private final Map<Integer, TreeSet<Duration>> acceptances = new HashMap<>();
    private final Random random;
    private Duration latestLatency = Duration.ZERO;
    private long now;
    private long order;
    private long lastRequestAt;
    private int enqueued;
    private int dispatchers;

    Simulation(long seed) {
        random = new Random(seed);
    }

    static Duration timeOf(Instant instant) {
        return Duration.between(START, instant);
    }

    Duration now() {
        return Duration.ofNanos(now);
    }

    /** Runs a round in every process, because idle polls are otherwise skipped. */
    void poll() {
        nodes.forEach(node -> node.wakeIn(Duration.ZERO));
    }

    /** Ends the sends that are in flight, without waiting for their latency. It may be called within a round. */
    void receiveReplies() {
        nodes.forEach(node -> List.copyOf(node.replies).forEach(node::receive));
    }

    boolean isStalled() {
        return nodes.stream().anyMatch(node -> node.rounds.schedule().isStalled());
    }

    void countAllFailures(int maxAttempts) {
        RetryPolicy policy = new RetryPolicy(true, Backoff.FIXED, Set.of());
        rules = new MailRules(
                rules.leaseLength(), maxAttempts, rules.retryDelay(), policy, rules.checkPublicationAfter());
    }

    void at(Duration time, Runnable action) {
        events.add(new Event(Math.max(now, time.toNanos()), order++, action));
    }

    SimulatedEmail enqueueAt(Duration time) {
        SimulatedEmail email = new SimulatedEmail(emails.size(), time);
        emails.add(email);
        at(time, () -> {
            if (email.origin.equals(Origin.UNMARKED) && email.number % 3 > 0 && !nodes.isEmpty()) {
                email.origin = setup.origin();
            }
            store.add(email);
            enqueued++;
            lastRequestAt = now;
            nodes.forEach(node -> node.wakeIn(ROUND_TIME.multipliedBy(random.nextInt(3))));
        });
        return email;
    }

    /** Kills a process with whatever it has in flight, and starts another ten seconds later. */
    void crashAt(Duration time) {
        at(time, () -> {
            int process = random.nextInt(processes);
            if (nodes.removeIf(node -> node.process == process)) {
                crashTimes.add(now());
                at(now().plusSeconds(10), () -> start(process));
            }
        });
    }

    /** Stops every process cleanly, and starts new ones after the gap. */
    void restartAt(Duration time, Duration gap) {
        at(time, () -> {
            stoppedUntil = time.plus(gap);
            setup = Setups.of("shop", "smtp.mail.example:" + time.toSeconds());
            nodes.forEach(Node::stop);
        });
        at(time.plus(gap), () -> IntStream.range(0, processes).forEach(this::start));
    }

    /** Checks the alerts and the console every ten seconds until that time. Whole days of this would be slow. */
    void watchUntil(Duration end) {
        at(now().plusSeconds(9), this::poll);
        at(now().plusSeconds(10), () -> {
            nodes.stream().filter(node -> !node.isStopping).forEach(node -> node.alerting.check());
            if (!store.isDown
                    && store.stats().relay().state() == RelayState.REACHABLE
                    && store.delayed().count() == 0
                    && nodes.stream().noneMatch(Node::usesFallback)) {
                shownAsNormal.add(now());
            }
            if (now().compareTo(end) < 0) {
                watchUntil(end);
            }
        });
    }

    /** As "Try now" in the console does. */
    void askToRetryAt(Duration time) {
        at(time, () -> {
            store.retryAskedAt = START.plus(time);
            at(time.plusSeconds(10), this::poll); // an idle dispatcher reads the request with its next report

            nodes.forEach(node -> node.wakeIn(Duration.ZERO));
        });
    }

    /** Runs until every email has ended, or until the limit. */
    void run(Duration limit) {
        for (int process = 0; process < processes; process++) {
            start(process);
        }
        while ((enqueued < emails.size() || !store.isEmpty()) && !events.isEmpty() && now < limit.toNanos()) {
            Event next = events.remove();
            now = next.at();
            next.action().run();
        }
    }

    /** Returns when the primary first accepted an email from this sender after the given time, or null. */
    Duration firstAcceptance(int sender, Duration after) {
        return acceptances.getOrDefault(sender, new TreeSet<>()).higher(after);
    }

    void onRequest(SimulatedEmail email, SimulatedProvider.Response response) {
        if (email.tries.getLast().provider().equals(primary.name)
                && response.outcome() instanceof SendOutcome.Delivered) {
            acceptances.computeIfAbsent(email.sender, sender -> new TreeSet<>()).add(now());
        }
        lastRequestAt = now;
        latestLatency = response.latency() == null
                ? latency.minus(latency.multipliedBy(random.nextInt(21)).dividedBy(100))
                : response.latency();
        if (hasEvents && response.isAccepted() && !(response.outcome() instanceof SendOutcome.Delivered)) {
            at(
                    now().plusSeconds(1 + random.nextInt(20)),
                    () -> store.lockUnfinished(List.of(email.id)).stream()
                            .findFirst()
                            .flatMap(mail ->
                                    MailRules.onReportedAcceptance(mail, null).map(mail::with))
                            .ifPresent(sent -> store.save(List.of(sent))));
        }
    }

    private void start(int process) {
        if (nodes.stream().anyMatch(node -> node.process == process && !node.isStopping)) {
            return;
        }
        Providers providers = new Providers(
                new NamedGateway(primary.name, primary),
                hasFallback ? new NamedGateway(fallback.name, fallback) : null);
        if (usesKafka) {
            DispatcherSettings unlimited = settings.withMaxPerSecond(Double.POSITIVE_INFINITY);
            nodes.add(new Node(process, topic.publisher(), unlimited));
        }
        nodes.add(new Node(process, usesKafka ? topic.consumer(providers) : providers, settings));
        nodes.forEach(node -> node.wakeIn(Duration.ZERO));
    }

    /** One dispatcher. */
    private final class Node {

        private final int number = dispatchers++;
        private final int process;
        private final DispatchRounds rounds;
        private final boolean isConsumer;
        private final Map<ProviderLane, Integer> sending = new HashMap<>();
        private final List<Runnable> replies = new ArrayList<>();
        private long nextRound = Long.MAX_VALUE;
        private long nextTurn = Long.MAX_VALUE;
        private long busyUntil;
        private boolean isStopping;
        private final OperatorAlerts alerting = new OperatorAlerts(
                store,
                store.alerts(),
                () -> false,
                new AlertPoster(text -> alerts.add(new Alert(now(), text)), store::now),
                store::now);

        Node(int process, Providers providers, DispatcherSettings settings) {
            this.process = process;
            isConsumer = usesKafka && !providers.primary().name().isEmpty();
            SenderSetup own = setup;
            OriginClaims claims = new OriginClaims(store, providers.claims(), () -> own, isConsumer, store::now);
            rounds = new DispatchRounds(
                    claims,
                    new FailurePolicy.Setup(rules, retryFor, heldWithSteps(), FailurePolicy.ProviderRole.ONLY),
                    settings,
                    new DispatchObserver() {},
                    providers.claimingFrom(claims),
                    new DispatchRounds.Environment(
                            () -> now,
                            () -> START.plusNanos(now),
                            Runnable::run,
                            () -> {},
                            () -> !isConsumer && store.isIdle()));
        }

        /** Lets a worker act between the decision to hold an email and putting it back. */
        private HeldEmails heldWithSteps() {
            return new HeldEmails() {
                @Override
                public synchronized Duration putBack(int party, boolean isUntried, Instant time, Duration delay) {
                    store.atEachStep.run();
                    return super.putBack(party, isUntried, time, delay);
                }
            };
        }

        /** The console then says so, instead of "Sending normally". */
        boolean usesFallback() {
            return !rounds.lanes().active().equals(rounds.lanes().all().getFirst());
        }

        void stop() {
            alerting.checkAtExit();
            isStopping = true;
            rounds.stop();
            wakeIn(Duration.ZERO);
        }

        private void in(Duration delay, Runnable action) {
            at(now().plus(delay), () -> {
                if (nodes.contains(this)) {
                    action.run();
                }
            });
        }

        void wakeIn(Duration delay) {
            long time = Math.max(now + delay.toNanos(), busyUntil);
            if (time < nextRound) {
                nextRound = time;
                in(Duration.ofNanos(time - now), () -> {
                    if (nextRound == time) {
                        runRound();
                    }
                });
            }
        }

        private void runRound() {
            nextRound = Long.MAX_VALUE;
            busyUntil = now + ROUND_TIME.toNanos();
            boolean moreMayBeDue = rounds.run();
            if (isStopping && !rounds.hasUnsettled()) {
                rounds.end();
                nodes.remove(this);
                poll();
                return;
            }
            startSends();
            Duration poll = Duration.ofNanos(rounds.nextWait());
            if (moreMayBeDue || rounds.hasUnsettled()) {
                wakeIn(moreMayBeDue ? Duration.ZERO : poll);
            }
            // Polls that could find nothing are skipped, and so are most during a long pause.
            Duration idle = Collections.max(
                    List.of(poll, Duration.ofNanos(now - lastRequestAt).dividedBy(2)));
            store.nextDue()
                    .map(due -> timeOf(due).minus(now()))
                    .ifPresent(wait -> nodes.forEach(node -> node.wakeIn(
                            wait.isPositive()
                                    ? Collections.min(List.of(wait, LONGEST_SKIP))
                                            .plusMillis(random.nextLong(
                                                    settings.poll().toMillis()))
                                    : Collections.min(List.of(idle, Duration.ofSeconds(30))))));
            if (isConsumer && !topic.isEmpty()) {
                wakeIn(rounds.lanes().hasPause() ? idle : CONSUMER_POLL);
            }
        }

        private void startSends() {
            for (ProviderLane lane : rounds.lanes().all()) {
                SendQueue queue = lane.queue();
                while (sending.getOrDefault(lane, 0) < queue.maxConnections()) {
                    ClaimedEmail email = queue.poll();
                    if (email == null) {
                        awaitTurn(queue.nanosUntilTurn());
                        break;
                    }
                    send(lane, email);
                }
            }
        }

        private void awaitTurn(long nanos) {
            if (nanos < Long.MAX_VALUE && (nextTurn <= now || now + nanos < nextTurn)) {
                nextTurn = now + nanos;
                in(Duration.ofNanos(nanos), this::startSends);
            }
        }

        private void send(ProviderLane lane, ClaimedEmail email) {
            if (!lane.send().mayStart(email)) {
                finish(lane, lane.send().sendWithSiblings(email));
                return;
            }
            latestLatency = ROUND_TIME; // Kafka's
            sendingDispatcher = number;
            Supplier<List<SendResult>> results = transmit(lane.send(), email);
            sending.merge(lane, 1, Integer::sum);
            Runnable reply = () -> {
                sending.merge(lane, -1, Integer::sum);
                finish(lane, results.get());
                startSends();
            };
            replies.add(reply);
            in(latestLatency, () -> receive(reply));
        }

        private void receive(Runnable reply) {
            if (replies.remove(reply)) {
                reply.run();
            }
        }

        /** A single email is judged when its reply arrives, and combined siblings at once. */
        private static Supplier<List<SendResult>> transmit(SendEmailUseCase send, ClaimedEmail email) {
            if (email.withSiblings().size() > 1) {
                List<SendResult> results = send.sendWithSiblings(email);
                return () -> results;
            }
            SendEmailUseCase.Transmission transmission = send.transmit(email);
            return () -> List.of(send.judge(transmission));
        }

        private void finish(ProviderLane lane, List<SendResult> results) {
            SendResult result = results.getFirst();
            results.forEach(rounds::add);
            lane.queue().finish(result.claim());
            if (rounds.isWaitingFor(result.claim())) {
                wakeIn(Duration.ZERO);
            }
            if (!topic.isEmpty()) {
                nodes.stream().filter(node -> node.isConsumer).forEach(node -> node.wakeIn(CONSUMER_POLL));
            }
        }
    }
}
