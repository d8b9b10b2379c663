package dev.bookpost.application.outbox.bounces;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WebhookBodyTest {
    private static final int MAX = WebhookBody.MAX_BYTES;

    private final BodyBudget budget = new BodyBudget(2L * MAX, 10);
    private Instant now = Instant.EPOCH;

    private WebhookBody open() {
        return new WebhookBody(budget, () -> now);
    }

    private Optional<byte[]> read(InputStream in) {
        try (WebhookBody body = open()) {
            return body.read(in);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static InputStream bytes(int count) {
        return new ByteArrayInputStream(new byte[count]);
    }

    /** Returns a body whose last byte arrives after something else has happened. */
    private static InputStream late(int count, Runnable meanwhile) {
        return new SequenceInputStream(bytes(count - 1), new InputStream() {
            private boolean isRead;

            @Override
            public int read() {
                if (isRead) {
                    return -1;
                }
                isRead = true;
                meanwhile.run();
                return 0;
            }

            @Override
            public int read(byte[] to, int offset, int length) {
                return read() < 0 ? -1 : 1;
            }
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 8191, 8192, 8193, 16_384, 100_000, MAX})
    void a_body_is_read_exactly_however_it_is_split(int size) {
        Random random = new Random(size);
        byte[] body = new byte[size];
        random.nextBytes(body);
        InputStream in = new ByteArrayInputStream(body) {
            @Override
            public synchronized int read(byte[] to, int offset, int length) {
                return super.read(to, offset, 1 + random.nextInt(length));
            }
        };
        assertThat(read(in)).contains(body);
    }

    @Test
    void a_body_that_is_too_large_is_refused_and_frees_its_room() {
        for (int i = 0; i < 3; i++) {
            assertThat(read(bytes(MAX + 1))).isEmpty();
        }
    }

    @Test
    void the_oldest_large_upload_makes_room_for_a_new_one() {
        Runnable newest = () -> assertThat(read(bytes(MAX))).isPresent();
        Runnable newer = () -> assertThat(read(late(MAX, newest))).isPresent();
        Runnable oldest = () -> assertThatThrownBy(() -> read(late(MAX, newer))).hasMessageContaining("Too many");
        assertThat(read(late(BodyBudget.FREE_BYTES, oldest))).isPresent();
    }

    @Test
    void bodies_that_are_being_handled_leave_room_only_for_small_ones() throws IOException {
        try (WebhookBody first = open();
                WebhookBody second = open()) {
            assertThat(first.read(bytes(MAX))).isPresent();
            assertThat(second.read(bytes(MAX))).isPresent();
            assertThatThrownBy(() -> read(bytes(BodyBudget.FREE_BYTES + 1))).hasMessageContaining("Too many");
            assertThat(read(bytes(BodyBudget.FREE_BYTES))).isPresent();
        }
        assertThat(read(bytes(MAX))).isPresent();
    }

    @Test
    void dropped_bodies_count_until_they_are_freed() {
        List<BodyBudget.Share> shares =
                Stream.generate(() -> budget.open(() -> {})).limit(5).toList();
        assertThat(shares).map(share -> share.growTo(MAX)).containsExactly(true, true, true, true, false);
        shares.forEach(BodyBudget.Share::close);
        assertThat(read(bytes(MAX))).isPresent();
    }

    @Test
    void a_body_that_trickles_in_is_given_up() {
        assertThatThrownBy(() -> read(late(10, () -> now = now.plusSeconds(16))))
                .hasMessageContaining("15 seconds");
    }
}
