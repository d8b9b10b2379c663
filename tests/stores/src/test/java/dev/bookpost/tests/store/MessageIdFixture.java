package dev.bookpost.tests.store;

import dev.bookpost.outbox.MailOutboxBuilder;
import dev.bookpost.outbox.MailServer;
import dev.bookpost.outbox.TestOutboxes;
import dev.bookpost.tests.smtp.MockProvider;
import jakarta.mail.Message;
import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import jakarta.mail.internet.MimeMessage;
import java.io.IOException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** An outbox that sends to a mock mail server, whose messages show their Message-ID. */
abstract class MessageIdFixture extends StoreFixture {

    MockProvider server;

    @BeforeEach
    void startServer() {
        server = new MockProvider();
        outbox = overSmtp().build();
    }

    @AfterEach
    void stopServer() throws IOException {
        server.close();
    }

    MailOutboxBuilder overSmtp() {
        return TestOutboxes.builderFor(database.store)
                .smtp(MailServer.unencrypted("127.0.0.1", server.port()).ehloName("shop.example"));
    }

    static MimeMessage message(String... recipients) throws MessagingException {
        MimeMessage message = new MimeMessage((Session) null);
        message.setFrom("Sales@Shop.example");
        message.setRecipients(Message.RecipientType.TO, String.join(",", recipients));
        message.setText("Hello");
        return message;
    }

    String idSentTo(String recipient) {
        return server.accepted.stream()
                .filter(sent -> sent.recipient().equals(recipient))
                .flatMap(sent -> sent.source().lines())
                .filter(line -> line.startsWith("Message-ID: "))
                .map(line -> line.substring(line.indexOf('<')))
                .findFirst()
                .orElseThrow();
    }
}
