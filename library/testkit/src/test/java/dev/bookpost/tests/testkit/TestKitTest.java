package dev.bookpost.tests.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.outbox.OutgoingEmail;
import dev.bookpost.testkit.InMemoryMailOutbox;
import dev.bookpost.testkit.RecordingGateway;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class TestKitTest {

    private final RecordingGateway gateway = new RecordingGateway();
    private final InMemoryMailOutbox outbox = new InMemoryMailOutbox(gateway, Instant.EPOCH);
    private final OutgoingEmail email = OutgoingEmail.to("ann@mail.example")
            .subject("Welcome")
            .text("Hello")
            .reference("user:1");

    @Test
    void it_schedules_deduplicates_and_withdraws() {
        assertThat(outbox.withdraw(null, outbox.enqueue(null, email))).isTrue();
        email.dedupKey("once").dueAt(Instant.EPOCH.plusSeconds(60));
        assertThat(outbox.enqueue(null, email)).isEqualTo(outbox.enqueue(null, email));
        assertThat(outbox.sendDue()).isZero();
        outbox.advance(Duration.ofMinutes(1));
        outbox.sendDue();
        assertThat(gateway.sent()).extracting(sent -> sent.content().subject()).containsExactly("Welcome");
        assertThat(outbox.findByReference("user:1"))
                .extracting(TrackedMail::state)
                .containsExactly(MailState.WITHDRAWN, MailState.SENT);
    }

    @Test
    void it_applies_the_real_retry_rules() {
        UUID id = outbox.enqueue(null, email);
        gateway.reject(450, "Later");
        for (int attempt = 0; attempt < 3; attempt++) {
            assertThat(outbox.requeue(id)).isFalse();
            outbox.sendDue();
            outbox.advance(Duration.ofMinutes(1));
        }
        gateway.accept();
        assertThat(outbox.requeue(id)).isTrue();
        assertThat(outbox.sendDue()).isOne();
    }
}
