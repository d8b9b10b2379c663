package dev.bookpost.tests.alerts;

import dev.bookpost.application.outbox.dispatch.TestAlerts;
import dev.bookpost.domain.outbox.BounceType;
import dev.bookpost.domain.outbox.RelayState;
import dev.bookpost.domain.outbox.bounces.BounceDetails;
import dev.bookpost.domain.outbox.bounces.NewBounce;
import dev.bookpost.domain.outbox.health.DispatcherReport;
import dev.bookpost.outbox.OutboxConsole;
import dev.bookpost.tests.operations.ConsoleClient;
import dev.bookpost.tests.store.StoreFixture;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;

/** An outbox that loses emails, and what its alerts and its console say about them. */
abstract class LossFixture extends StoreFixture {

    static final Duration HOUR = Duration.ofHours(1);

    final ConsoleClient console = new ConsoleClient(() -> OutboxConsole.builder(outbox));
    final UUID dispatcher = UUID.randomUUID();

    void report(UUID from, RelayState state) {
        database.store.call(tx -> Optional.ofNullable(
                tx.report(from, new DispatcherReport(state, null, 0, 0)).retryAt()));
    }

    /** Returns what a new process says before it exits, without the time from which it counts. */
    List<String> alerts(RelayState state) {
        report(dispatcher, state);
        List<String> alerts = new ArrayList<>();
        TestAlerts.of(database.store, alerts::add, InstantSource.system()).checkAtExit();
        return alerts.stream()
                .map(text ->
                        text.replaceFirst("Since .*? UTC, ", "").replaceFirst("(skipped.* until) .*? UTC", "$1 DATE"))
                .toList();
    }

    List<String> reports() {
        return alerts(RelayState.REACHABLE);
    }

    List<UUID> send(int emails, String name) {
        List<UUID> ids = IntStream.range(0, emails)
                .mapToObj(number -> commit(welcome(name + number + "@mail.example")))
                .toList();
        outbox.sendDue();
        return ids;
    }

    void bounce(List<UUID> ids, BounceType type, String status) {
        ids.forEach(
                id -> database.store.bounces().add(List.of(new NewBounce(id, type, status, BounceDetails.NONE, true))));
    }
}
