package dev.bookpost.tests.library;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.outbox.OutgoingEmail;
import dev.bookpost.smtp.outbox.mime.StoredMessage;
import dev.bookpost.tests.http.LogRecorder;
import jakarta.mail.internet.MimeMessage;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

/** A header that looks like an option, but is none, is not ignored silently. */
class IgnoredHeadersTest {

    @Test
    void each_ignored_header_is_named_once() throws Exception {
        MimeMessage message = new StoredMessage("""
                To: ann@mail.example
                X-Bookpost-Sensitve: true
                x-bookpost-expires-in: 5m
                X-Bookpost-Sensitive: false
                X-Bookpost-Id: quoted

                Hello""".getBytes(StandardCharsets.UTF_8));

        try (LogRecorder log = new LogRecorder(OutgoingEmail.class.getName())) {
            OutgoingEmail.of(message);
            OutgoingEmail.of(message);
            OutgoingEmail.to("ann@mail.example")
                    .header("X-Bookpost-Expires-In", "5m")
                    .header("X-Bookpost-Blk", "true");

            assertThat(log.messages())
                    .map(line -> line.replaceFirst("The header (\\S+) is ignored.*", "$1"))
                    .containsExactly("X-Bookpost-Sensitve", "x-bookpost-expires-in", "X-Bookpost-Blk");
        }
    }
}
