package dev.bookpost.tests.bounces;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bookpost.domain.outbox.bounces.BounceReport;
import dev.bookpost.domain.outbox.bounces.BounceSource;
import dev.bookpost.smtp.outbox.bounces.BounceParser;
import dev.bookpost.smtp.outbox.bounces.ImapBounceSource;
import dev.bookpost.smtp.outbox.client.Relay;
import dev.bookpost.smtp.outbox.client.SmtpOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("full")
@Tag("servers")
class DovecotTest {

    private static final String READABLE = "rw-r--r--";

    @TempDir
    Path folder;

    private final List<BounceReport> reports = new ArrayList<>();

    private static String bounce(String recipient) {
        return Reports.bounce(recipient, "failed", "5.1.1", "");
    }

    private static BounceSource mailbox(Dovecot server) {
        return new ImapBounceSource(
                new Relay("127.0.0.1", server.port, Relay.Security.NONE, "studio", "secret"),
                "INBOX",
                SmtpOptions.DEFAULT,
                Clock.systemUTC());
    }

    @Test
    void odd_senders_and_oversized_messages_do_not_stop_the_mailbox() throws IOException {
        List<String> senders = List.of("MAILER-DAEMON", "<>", "Mail Delivery System <MAILER-DAEMON>", "a:;", "\"");
        try (Dovecot server = new Dovecot(folder)) {
            for (String sender : senders) {
                server.deliver(bounce("ann@mail.example").replace("MAILER-DAEMON@mx.example", sender), READABLE);
            }
            server.deliver("a:\r\n".repeat(2_000_000), READABLE);
            server.deliver(bounce("big@mail.example") + "x".repeat(BounceParser.MAX_BYTES), READABLE);
            BounceSource mailbox = mailbox(server);
            mailbox.read(reports::add);
            assertThat(reports)
                    .hasSameSizeAs(senders)
                    .allMatch(report -> "ann@mail.example".equals(report.recipient()));

            reports.clear();
            server.deliver(bounce("bob@mail.example"), READABLE);
            mailbox.read(reports::add);
            mailbox.read(reports::add);
            assertThat(reports).extracting(BounceReport::recipient).containsExactly("bob@mail.example");
        }
    }

    @Test
    void a_message_that_the_server_cannot_open_does_not_stop_the_mailbox() throws IOException {
        try (Dovecot server = new Dovecot(folder)) {
            server.deliver(bounce("ann@mail.example"), "rw-------");
            server.deliver(bounce("bob@mail.example"), READABLE);
            BounceSource mailbox = mailbox(server);
            for (int read = 0; read < 2; read++) {
                assertThatThrownBy(() -> mailbox.read(reports::add)).isInstanceOf(IOException.class);
            }
            assertThat(reports).extracting(BounceReport::recipient).containsExactly("bob@mail.example");
        }
    }
}
