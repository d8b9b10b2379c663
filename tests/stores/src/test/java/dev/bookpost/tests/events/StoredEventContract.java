package dev.bookpost.tests.events;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.application.outbox.alerts.AlertPoster;
import dev.bookpost.application.outbox.alerts.DroppedEventsAlert;
import dev.bookpost.application.outbox.events.DeliverEventsUseCase;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.events.EmailEvent;
import dev.bookpost.domain.outbox.events.EventRepository;
import dev.bookpost.domain.outbox.origins.Origin;
import dev.bookpost.tests.http.LogRecorder;
import dev.bookpost.tests.store.StoreFixture;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** How stored events are tried again, on a simulated clock that also moves the database's times. */
abstract class StoredEventContract extends StoreFixture {

    static final Duration LEASE = Duration.ofMinutes(1);

    private final EventRepository.Holder holder = new EventRepository.Holder(UUID.randomUUID(), LEASE);
    private Instant now = Instant.EPOCH;

    static EmailEvent event(String recipient, String reference, String explanation) {
        return new EmailEvent(
                EmailEvent.Type.DEAD,
                UUID.randomUUID(),
                "email",
                recipient,
                Reason.REFUSED,
                reference,
                explanation,
                true);
    }

    /** Stores an event of a process that calls no listener, and returns its email's id. */
    UUID leave(Origin origin, String reference) {
        return store(origin, event(ANN, reference, "550 No"));
    }

    UUID store(Origin origin, EmailEvent event) {
        assertThat(database.store.<Optional<String>>call(
                        outbox -> outbox.events().add(List.of(event), holder, origin)))
                .isEmpty();
        return event.emailId();
    }

    /** Stores a free event that its next failure will drop, and returns its email's id. */
    UUID leaveFailingForADay() {
        UUID id = leave(Origin.UNMARKED, "order:1");
        database.store.call(outbox -> {
            EventRepository events = outbox.events();
            events.postpone(List.of(events.takeDue(holder, 1).getFirst().id()), holder, Duration.ZERO);
            return true;
        });
        database.ageEvents(Duration.ofDays(1));
        return id;
    }

    /** Runs until nothing is left to do, and returns the alerts. */
    private List<String> run(Consumer<EmailEvent> listener) {
        List<String> alerts = new ArrayList<>();
        InstantSource clock = () -> now;
        DroppedEventsAlert alert =
                new DroppedEventsAlert(database.store.alerts(), new AlertPoster(alerts::add, clock), clock);
        DeliverEventsUseCase delivery = new DeliverEventsUseCase(database.store, holder, listener, alert, clock);
        Optional<Duration> wait = Optional.of(Duration.ZERO);
        while (wait.isPresent()) {
            if (wait.get().isPositive()) {
                Duration passed = Duration.ofSeconds(wait.get().toSeconds() + 1);
                now = now.plus(passed);
                database.ageEvents(passed);
            }
            wait = delivery.deliverSome(() -> false);
        }
        return alerts;
    }

    @Test
    void a_listener_that_throws_for_an_hour_gets_each_event_afterwards() {
        List<UUID> ids = List.of(leave(Origin.UNMARKED, "order:1"), leave(Origin.UNMARKED, "order:2"));
        Instant repaired = now.plus(Duration.ofHours(1));
        List<UUID> handled = new ArrayList<>();

        List<String> alerts = run(event -> {
            if (now.isBefore(repaired)) {
                throw new IllegalStateException("Broken");
            }
            handled.add(event.emailId());
        });

        assertThat(handled).containsExactlyInAnyOrderElementsOf(ids);
        assertThat(now).isBefore(repaired.plus(Duration.ofMinutes(31)));
        assertThat(alerts).isEmpty();
        assertThat(database.events()).isZero();
    }

    @Test
    void a_listener_that_always_throws_ends_after_a_day_in_one_alert() {
        List<UUID> ids = List.of(leave(Origin.UNMARKED, "order:1"), leave(Origin.UNMARKED, "order:2"));
        Instant start = now;
        List<Instant> calls = new ArrayList<>();

        try (LogRecorder log = new LogRecorder(DeliverEventsUseCase.class.getName())) {
            List<String> alerts = run(event -> {
                calls.add(now);
                throw new IllegalStateException("Broken");
            });

            assertThat(alerts)
                    .singleElement()
                    .asString()
                    .contains("2 events")
                    .containsAnyOf(ids.get(0) + "", ids.get(1) + "");
            assertThat(log.messages())
                    .filteredOn(line -> line.startsWith("Dropped"))
                    .map(line -> UUID.fromString(line.replaceAll(".*email (\\S+),.*", "$1")))
                    .containsExactlyInAnyOrderElementsOf(ids);
        }
        assertThat(Duration.between(start, calls.getLast())).isBetween(Duration.ofHours(23), Duration.ofHours(26));
        assertThat(calls).hasSizeLessThan(2 * 50);
        assertThat(database.events()).isZero();
    }
}
