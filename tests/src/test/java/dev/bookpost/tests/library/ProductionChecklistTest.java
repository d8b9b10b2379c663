package dev.bookpost.tests.library;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.delivery.MockEndpoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.springframework.mail.javamail.JavaMailSender;

/** Runs the first block of properties in the production checklist. */
class ProductionChecklistTest extends SpringHost {
    private static final String FULL = "full@mail.example";
    private static final String ORDERS = "orders@shop.example";

    @Test
    void it_retries_alerts_limits_keeps_subjects_and_sets_an_expiry() throws IOException {
        String block = Files.readString(Path.of("../docs/production.md")).split("```(properties\n)?", 3)[1];
        MockEndpoint webhook = closeLater(new MockEndpoint(number -> "ok"));
        provider.script = (stage, address) -> stage.equals("RCPT") && address.equals(FULL) ? "552 5.2.2 Full" : null;
        JavaMailSender sender = start(Stream.concat(block.lines(), Stream.of("ALERT_WEBHOOK_URL=" + webhook.url()))
                .toArray(String[]::new));

        sender.send(message(FULL));
        IntStream.rangeClosed(0, 100).forEach(i -> sender.send(message(ANN, ORDERS)));
        awaitAccepted(201);
        Eventually.until(() -> webhook.requests.stream().anyMatch(alert -> alert.contains("Dead emails: 1")));

        assertThat(provider.recipients()).filteredOn(ANN::equals).hasSize(100);
        assertThat(db.fetchValues(
                        "select concat_ws('|', state, attempt_count, round(extract(epoch from expires_at - due_at) / 3600), subject is not null) from bookpost.email_outbox where recipient = ?",
                        FULL))
                .isEqualTo(List.of("PENDING|0|96|t"));
    }
}
