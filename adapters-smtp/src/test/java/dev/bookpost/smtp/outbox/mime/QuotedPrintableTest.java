package dev.bookpost.smtp.outbox.mime;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.eclipse.angus.mail.util.QPDecoderStream;
import org.junit.jupiter.api.Test;

class QuotedPrintableTest {

    @Test
    void random_texts_decode_unchanged_from_lines_that_are_safe_for_smtp() throws IOException {
        List<String> pieces = List.of("a", "word ".repeat(7), " ", "\t", ".", "=", "é", "예", "\r\n", "~");
        Random random = new Random(1);
        for (int run = 0; run < 2_000; run++) {
            byte[] text = random.ints(random.nextInt(60), 0, pieces.size())
                    .mapToObj(pieces::get)
                    .collect(Collectors.joining())
                    .getBytes(UTF_8);

            byte[] encoded = TextEncoding.QUOTED_PRINTABLE.encode(text);

            assertThat(new QPDecoderStream(new ByteArrayInputStream(encoded)).readAllBytes())
                    .isEqualTo(text);
            assertThat(new String(encoded, UTF_8).lines())
                    .allMatch(line -> line.matches("(?![.])[\t -~]{0,76}(?<![\t ])"));
        }
    }
}
