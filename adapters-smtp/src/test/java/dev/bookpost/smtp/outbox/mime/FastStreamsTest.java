package dev.bookpost.smtp.outbox.mime;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Base64;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FastStreamsTest {

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 57 * 512, 57 * 512 + 1, 100_000})
    void encoding_in_blocks_gives_the_same_lines_as_encoding_at_once(int size) throws IOException {
        byte[] content = new byte[size];
        new Random(size).nextBytes(content);
        ByteArrayOutputStream encoded = new ByteArrayOutputStream();

        OutputStream encoder = new FastStreams().outputBase64(encoded);
        encoder.write(content);
        encoder.flush();

        assertThat(encoded.toByteArray()).isEqualTo(Base64.getMimeEncoder().encode(content));
    }
}
