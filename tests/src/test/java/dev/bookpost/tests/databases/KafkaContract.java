package dev.bookpost.tests.databases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.bootstrap.KafkaServer;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.outbox.KafkaTransport;
import dev.bookpost.tests.Eventually;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Emails pass from a publishing process to a consuming one. */
abstract class KafkaContract extends StoreFixture {

    @Test
    void emails_can_pass_through_kafka(@TempDir Path folder) throws IOException {
        try (KafkaServer broker = KafkaServer.start(folder)) {
            Map<String, String> client = Map.of("bootstrap.servers", broker.address(), "group.id", "shop");
            List<UUID> ids = List.of(commit(welcome(ANN)), commit(welcome(ANN).text("x".repeat(50_000))));

            for (KafkaTransport.Mode mode : List.of(KafkaTransport.Mode.PUBLISH, KafkaTransport.Mode.CONSUME)) {
                MailState expected = mode == KafkaTransport.Mode.PUBLISH ? MailState.PUBLISHED : MailState.SENT;
                outbox = builder()
                        .kafka(new KafkaTransport("emails", client, mode))
                        .open();
                Eventually.within(
                        Duration.ofMinutes(2),
                        () -> ids.stream().allMatch(id -> status(id).state() == expected));
                outbox.close();
            }
        }
        assertThat(sent()).hasSize(2);
    }
}
