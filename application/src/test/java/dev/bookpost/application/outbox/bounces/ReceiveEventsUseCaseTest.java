package dev.bookpost.application.outbox.bounces;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.outbox.bounces.BounceDetails;
import dev.bookpost.domain.outbox.providers.DeliveryEvent;
import dev.bookpost.domain.outbox.providers.EventParser;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ReceiveEventsUseCaseTest {

    private final List<DeliveryEvent> batch = IntStream.range(0, 2_000)
            .mapToObj(i -> new DeliveryEvent(
                    DeliveryEvent.Type.DELIVERED,
                    List.of(),
                    i + "@mail.example",
                    null,
                    null,
                    null,
                    null,
                    BounceDetails.NONE))
            .toList();
    private final List<DeliveryEvent> stored = new CopyOnWriteArrayList<>();
    private final AtomicInteger tried = new AtomicInteger();
    private volatile Instant now = Instant.EPOCH;

    /** Takes what happens before a portion of the batch is stored. */
    private ReceiveEventsUseCase useCase(Consumer<List<DeliveryEvent>> database) {
        EventParser parser = new EventParser() {
            @Override
            public String provider() {
                return "sendgrid";
            }

            @Override
            public List<DeliveryEvent> parse(Function<String, String> header, byte[] body) {
                return body.length == 0 ? batch : batch.subList(0, 1);
            }
        };
        ReceiveEventsUseCase.Recorder recorder = new ReceiveEventsUseCase.Recorder() {
            @Override
            public List<DeliveryEvent> record(String provider, List<DeliveryEvent> events) {
                tried.incrementAndGet();
                database.accept(events);
                stored.addAll(events);
                return List.of();
            }

            @Override
            public void onRefusal(String provider) {}
        };
        return new ReceiveEventsUseCase(List.of(parser), recorder, () -> {}, () -> now);
    }

    private ReceiveEventsUseCase.Result receiveWhileOneEventFails(Duration timeToFail) {
        return useCase(events -> {
                    if (events.contains(batch.get(7))) {
                        now = now.plus(timeToFail);
                        throw new IllegalStateException(new SQLException("It has failed"));
                    }
                })
                .receive("sendgrid", name -> null, InputStream.nullInputStream());
    }

    @Test
    void an_event_that_fails_by_itself_does_not_hold_up_the_rest_of_its_batch() {
        assertThat(receiveWhileOneEventFails(Duration.ofMillis(5))).isEqualTo(ReceiveEventsUseCase.Result.UNAVAILABLE);
        assertThat(stored)
                .isEqualTo(batch.stream()
                        .filter(event -> !event.equals(batch.get(7)))
                        .toList());
    }

    @Test
    void an_outage_is_not_waited_for_once_for_each_event() {
        assertThat(receiveWhileOneEventFails(Duration.ofSeconds(30)))
                .isEqualTo(ReceiveEventsUseCase.Result.UNAVAILABLE);
        assertThat(tried).hasValue(1);
    }

    @Test
    void many_requests_at_once_take_two_connections() {
        AtomicInteger inUse = new AtomicInteger();
        Set<Integer> seenInUse = ConcurrentHashMap.newKeySet();
        ReceiveEventsUseCase useCase = useCase(events -> {
            seenInUse.add(inUse.incrementAndGet());
            LockSupport.parkNanos(ThreadLocalRandom.current().nextLong(2_000_000));
            inUse.decrementAndGet();
        });

        try (ExecutorService requests = Executors.newVirtualThreadPerTaskExecutor()) {
            IntStream.range(0, 200)
                    .forEach(i -> requests.execute(
                            () -> useCase.receive("sendgrid", name -> null, new ByteArrayInputStream(new byte[1]))));
        }

        assertThat(stored).hasSize(200);
        assertThat(seenInUse).isSubsetOf(1, 2);
    }
}
