package dev.bookpost.application.outbox.dispatch;

import dev.bookpost.application.outbox.runtime.AlertingProcess;
import dev.bookpost.domain.outbox.ProviderStatus;
import dev.bookpost.domain.outbox.health.AlertRepository;
import dev.bookpost.domain.outbox.health.ProviderStatuses;
import dev.bookpost.domain.outbox.store.OutboxStore;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Records what a webhook receives from the processes of a simulation. Set its fields, and call {@link #run}. */
final class SimulatedWebhook {

    /** Lets the dispatchers report their state first, because the simulation skips their idle polls. */
    private static final Duration AFTER_POLL = Duration.ofMillis(100);

    private static final int TICKS_BETWEEN_LOOKS = 11;

    final List<Simulation.Alert> received = new ArrayList<>();

    /** The times at which a process ran, and both its database and the webhook worked. */
    final TreeSet<Duration> reachableAt = new TreeSet<>();

    final HeadlinePromises headlines;

    Predicate<Duration> isRunning = time -> true;
    Predicate<Duration> isFailing = time -> false;

    /** How often a process asks whether a check is due. A run of several days is too slow with the real five seconds. */
    Duration tick = Duration.ofSeconds(5);

    Duration poll = DispatcherSettings.DEFAULT.poll();
    int checks;

    private final Simulation simulation;
    private final OutboxStore store;
    private List<AlertingProcess> processes = List.of();
    private long writes;

    SimulatedWebhook(Simulation simulation) {
        this.simulation = simulation;
        headlines = new HeadlinePromises(simulation);
        AlertRepository alerts = new SimulatedAlerts(simulation.store::now);
        store = (OutboxStore) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {OutboxStore.class}, (self, method, arguments) -> {
                    try {
                        return switch (method.getName()) {
                            case "alerts" -> alerts;
                            case "providers" -> providers();
                            default -> method.invoke(simulation.store, arguments);
                        };
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
    }

    private List<ProviderStatus> providers() {
        return ProviderStatuses.combine(simulation.store.providerReports.values().stream()
                .flatMap(List::stream)
                .toList());
    }

    /** Runs the simulation for this long, even if every email has ended. */
    void run(Duration length) {
        simulation.enqueueAt(length.plusDays(1));
        simulation.at(Duration.ofSeconds(1), this::tick);
        simulation.run(length);
        simulation.emails.removeLast();
    }

    /** Returns each message after its time, as in "1d 02:15 Email sending has recovered.". */
    List<String> timeline() {
        return received.stream()
                .map(alert -> "%dd %02d:%02d %s"
                        .formatted(
                                alert.at().toDays(),
                                alert.at().toHoursPart(),
                                alert.at().toMinutesPart(),
                                alert.text()))
                .toList();
    }

    private void tick() {
        Duration now = simulation.now();
        simulation.at(now.plus(tick), this::tick);
        if (now.dividedBy(tick) % TICKS_BETWEEN_LOOKS == 0) {
            headlines.check();
        }
        if (!isRunning.test(now)) {
            processes.forEach(AlertingProcess::exit);
            processes = List.of();
            return;
        }
        if (processes.isEmpty()) {
            processes = Stream.generate(() -> new AlertingProcess(store, this::post, poll, simulation.store::now))
                    .limit(simulation.processes)
                    .toList();
        }
        if (!isFailing.test(now) && !simulation.store.isDown) {
            reachableAt.add(now);
        }
        if (writes != simulation.store.writes) { // only one process has written the email
            writes = simulation.store.writes;
            processes.get((int) (writes % processes.size())).onNews();
        }
        boolean isIdle = !simulation.store.isDown && simulation.store.isIdle();
        List<AlertingProcess> due =
                processes.stream().filter(process -> process.isDue(isIdle)).toList();
        if (!due.isEmpty()) {
            checks += due.size();
            simulation.poll();
            simulation.at(now.plus(AFTER_POLL), () -> due.forEach(AlertingProcess::check));
        }
    }

    private void post(String text) throws IOException {
        if (isFailing.test(simulation.now())) {
            throw new IOException("the webhook answered with HTTP 500");
        }
        received.add(new Simulation.Alert(simulation.now(), text.replaceAll(" id=-?\\d+", "")));
    }
}
