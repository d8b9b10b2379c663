package dev.bookpost.tests.blame;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.outbox.RelayState;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.outbox.OutboxFixture;
import dev.bookpost.tests.smtp.MockProvider;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Replies that are on no list, from a real SMTP conversation. */
@Tag("slow")
class UnknownRepliesTest extends OutboxFixture {

    @ParameterizedTest
    @CsvSource({"DOT, 550 Steady on", "MAIL, 559 Easy there"})
    void a_rate_limit_kills_nothing_whatever_its_wording(String stage, String reply) {
        AtomicLong clock = new AtomicLong();
        provider.script = MockProvider.rateLimit(50, stage, reply, clock::get);
        enqueue(100, "mail.example");
        start();
        await(50, "state = 'SENT'");
        // The limit lasts until the outbox has reacted to it, so one that kept counting attempts would kill emails.
        Set<RelayState> reactions = Set.of(RelayState.THROTTLED, RelayState.REJECTING, RelayState.SENDER_REFUSED);
        Eventually.until(() -> reactions.contains(overview().stats().relay().state()) || count("state = 'DEAD'") > 0);

        clock.addAndGet(TimeUnit.SECONDS.toNanos(1));
        await(100, "state in ('SENT', 'DEAD')");
        assertThat(count("state = 'SENT' and not uncertain")).isEqualTo(100);
        assertThat(provider.recipients()).hasSize(100).doesNotHaveDuplicates();
    }

    @Test
    void twenty_messages_that_are_always_refused_die_after_three_attempts() {
        provider.script = (stage, recipient) ->
                stage.equals("DOT") && recipient.endsWith("@bad.example") ? "554 5.7.1 Not this one" : null;
        enqueue(10, "mail.example");
        enqueue(20, "bad.example");
        enqueue(100, "other.example");
        start();

        await(20, "state = 'DEAD' and reason = 'ATTEMPTS' and attempt_count = 3");
        await(110, "state = 'SENT' and attempt_count = 0");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            RCPT | 550 5.2.1 Mailbox disabled  | 1
            RCPT | 550 User unknown            | 1
            DOT  | 552 Too large               | 1
            DOT  | 554 5.3.4 Message too big   | 1
            DOT  | 550 5.6.0 Malformed message | 1
            RCPT | 550 Not now                 | 3
            RCPT | 554 5.7.1 Access denied     | 3
            DATA | 554 No                      | 3
            DOT  | 550 5.1.1 Not accepted      | 3
            """)
    void only_a_reply_about_the_recipient_or_the_message_is_final_at_once(String stage, String reply, int attempts) {
        provider.answer(stage, reply);
        enqueue(1, "mail.example");
        start();

        await(1, "state = 'DEAD'");
        assertThat(count("attempt_count = %1$d and jsonb_array_length(log) = %1$d".formatted(attempts)))
                .isOne();
    }
}
