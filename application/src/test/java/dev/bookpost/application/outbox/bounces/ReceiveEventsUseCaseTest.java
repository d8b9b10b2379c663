package dev.bookpost.application.outbox.bounces;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.outbox.providers.DeliveryEvent;
import dev.bookpost.domain.outbox.providers.EventParser;
import java.io.InputStream;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiPredicate;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class ReceiveEventsUseCaseTest {

    private final AtomicInteger tried = new AtomicInteger();
    private Instant now = Instant.EPOCH;

    /** Receives a batch of three events, of which the first fails. */
    private ReceiveEventsUseCase.Result receive(Duration timeToFail) {
        EventParser parser = new EventParser() {
            @Override
            public String provider() {
                return "sendgrid";
            }

            @Override
            public List<DeliveryEvent> parse(Function<String, String> header, byte[] body) {
                return Collections.nCopies(3, null);
            }
        };
        BiPredicate<String, DeliveryEvent> record = (provider, event) -> {
            if (tried.incrementAndGet() == 1) {
                now = now.plus(timeToFail);
                throw new IllegalStateException(new SQLException("It has failed"));
            }
            return true;
        };
        return new ReceiveEventsUseCase(List.of(parser), record, () -> {}, () -> now)
                .receive("sendgrid", name -> null, InputStream.nullInputStream());
    }

    @Test
    void an_event_that_fails_by_itself_does_not_hold_up_the_rest_of_its_batch() {
        assertThat(receive(Duration.ofMillis(5))).isEqualTo(ReceiveEventsUseCase.Result.UNAVAILABLE);
        assertThat(tried).hasValue(3);
    }

    @Test
    void an_outage_is_not_waited_for_once_for_each_event() {
        assertThat(receive(Duration.ofSeconds(30))).isEqualTo(ReceiveEventsUseCase.Result.UNAVAILABLE);
        assertThat(tried).hasValue(1);
    }
}
