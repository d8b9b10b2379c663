package dev.bookpost.smtp.outbox.client;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bookpost.smtp.outbox.client.Relay.Security;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class SmtpSocketTest {

    @ParameterizedTest
    @EnumSource(names = {"STARTTLS", "TLS"})
    void there_is_no_plain_stream_when_encryption_is_required(Security security) throws IOException {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                SmtpSocket socket = new SmtpSocket()) {
            socket.connect(server.getLocalSocketAddress());

            assertThatThrownBy(() -> socket.applicationOutput(security)).hasMessage("The connection is not encrypted");
        }
    }
}
