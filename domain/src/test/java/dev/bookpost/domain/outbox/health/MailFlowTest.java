package dev.bookpost.domain.outbox.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.outbox.Relay;
import dev.bookpost.domain.outbox.RelayState;
import dev.bookpost.domain.outbox.Stats;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MailFlowTest {

    @ParameterizedTest
    @CsvSource({
        // paused, relay, being sent, late, published for, what operators read
        "false, REACHABLE, 0, 0, 0, FLOWING",
        "false, REACHABLE, 9, 60, 60, FLOWING",
        "false, REACHABLE, 9, 61, 0, RELAY_SLOW",
        "false, REACHABLE, 0, 61, 0, DATABASE_BEHIND",
        "false, REACHABLE, 0, 0, 61, KAFKA_BEHIND",
        "false, REJECTING, 0, 0, 0, REJECTING",
        "false, SENDER_REFUSED, 0, 999, 0, SENDER_REFUSED",
        "false, PASSWORD_REFUSED, 0, 999, 0, PASSWORD_REFUSED",
        "false, NOT_ENCRYPTED, 0, 999, 0, NOT_ENCRYPTED",
        "false, UNREACHABLE, 0, 999, 0, UNREACHABLE",
        "false, UNKNOWN, 0, 0, 0, NO_DISPATCHER",
        "true, UNREACHABLE, 0, 999, 999, PAUSED"
    })
    void the_first_sentence_is_true(
            boolean paused, RelayState relay, int sending, int late, int published, MailFlow flow) {
        Stats stats = new Stats(0, 0, sending, 0, 0, late, paused, new Relay(relay, null, null), null);
        assertThat(MailFlow.of(new Overview(stats, late, published, 0, 0, 0, 0, 0, List.of(), List.of(), new DeliveryFigures(0, 0, List.of())))).isEqualTo(flow);
    }
}
