package dev.bookpost.application.outbox.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.application.outbox.blame.Decision;
import dev.bookpost.application.outbox.blame.FailurePolicy;
import dev.bookpost.application.outbox.pacing.Pacer;
import dev.bookpost.application.outbox.runtime.AllowListGateway;
import dev.bookpost.application.outbox.runtime.OutboxOptions;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailGateway;
import dev.bookpost.domain.outbox.MailProgress;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.SendOutcome;
import dev.bookpost.domain.outbox.capture.Captures;
import dev.bookpost.domain.outbox.store.WaitRepository.Position;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A capture never reaches the provider, so it must not change what the dispatcher believes about it. */
class CaptureEvidenceTest {

    private final AtomicBoolean isAllowed = new AtomicBoolean(true);
    private final AtomicLong nanos = new AtomicLong();

    private ProviderLane lane(SendOutcome ofProvider) {
        MailGateway gateway = new AllowListGateway(
                recipient -> isAllowed.get(),
                mail -> ofProvider,
                mail -> new SendOutcome.Delivered(Captures.REPLY, false));
        return new ProviderLane(
                new Providers.NamedGateway("smtp", gateway),
                new FailurePolicy.Setup(OutboxOptions.DEFAULT.rules(), null),
                DispatcherSettings.DEFAULT.withMaxPerSecond(1),
                new DispatchObserver() {},
                nanos::get);
    }

    private static MailState attempt(ProviderLane lane) {
        SendEmailUseCase send = lane.send();
        return send.judge(send.transmit(ClaimedEmails.create()))
                .mail()
                .progress()
                .state();
    }

    @Test
    void a_capture_does_not_end_an_outage() {
        ProviderLane lane = lane(new SendOutcome.Unreachable(new Reply(0, "Connection refused")));
        attempt(lane);
        isAllowed.set(false);

        assertThat(attempt(lane)).isEqualTo(MailState.SENT);
        assertThat(lane.status().isDown()).isTrue();
    }

    @Test
    void a_capture_does_not_wait_for_a_probe() {
        ProviderLane lane = lane(new SendOutcome.Rejected(new Reply(0, "Timeout"), null, false, true));
        IntStream.range(0, 5).forEach(i -> attempt(lane));
        Mail lastAttempt = ClaimedEmails.create()
                .mail()
                .with(new MailProgress(
                        MailState.SENDING, null, UUID.randomUUID(), Duration.ZERO, 2, Instant.EPOCH, true));
        assertThat(lane.admit(lastAttempt, () -> Position.UNKNOWN, false, false))
                .isNotEqualTo(Decision.SEND);

        isAllowed.set(false);

        assertThat(lane.admit(lastAttempt, () -> Position.UNKNOWN, false, false))
                .isEqualTo(Decision.SEND);
    }

    @Test
    void a_capture_uses_none_of_the_rate() {
        ProviderLane lane = lane(new SendOutcome.Delivered(new Reply(250, "OK"), false));
        Pacer pacer = lane.send().pacer();
        isAllowed.set(false);
        assertThat(pacer.tryAcquire()).isZero();
        attempt(lane);

        isAllowed.set(true);
        assertThat(pacer.tryAcquire()).isZero();
        attempt(lane);
        assertThat(pacer.tryAcquire()).isPositive();
    }
}
