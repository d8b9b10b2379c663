package dev.bookpost.smtp.outbox.mime;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MessageStreamTest {

    private final ByteArrayOutputStream connection = new ByteArrayOutputStream();
    private final MessageStream stream = new MessageStream(connection);

    @Test
    void a_short_message_is_held_back_until_its_final_dot() throws IOException {
        stream.write("Hello\r\n".getBytes(US_ASCII));
        stream.flush();
        assertThat(connection.size()).isZero();

        stream.endMessage();
        assertThat(connection.toString(US_ASCII)).isEqualTo("Hello\r\n.\r\n");
    }

    @Test
    void text_cannot_end_the_message() throws IOException {
        assertThat(send(".\r\n.\n.\r.")).isEqualTo("..\r\n..\r\n..\r\n..\r\n.\r\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"text", "text\r", "text\n", "text\r\n"})
    void the_end_of_a_message_does_not_affect_the_next(String first) throws IOException {
        assertThat(send(first)).isEqualTo("text\r\n.\r\n");
        assertThat(send(".")).isEqualTo("..\r\n.\r\n");
        send(first);
        assertThat(send("\ntext")).isEqualTo("\r\ntext\r\n.\r\n");
    }

    private String send(String message) throws IOException {
        connection.reset();
        stream.write(message.getBytes(US_ASCII));
        stream.endMessage();
        return connection.toString(US_ASCII);
    }
}
