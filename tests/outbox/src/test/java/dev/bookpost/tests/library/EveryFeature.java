package dev.bookpost.tests.library;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.outbox.KafkaTransport;
import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.outbox.MailServer;
import dev.bookpost.outbox.OutboxConsole;
import dev.bookpost.outbox.OutgoingEmail;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.bounces.Reports;
import dev.bookpost.tests.network.Ports;
import dev.bookpost.tests.operations.ConsoleClient;
import dev.bookpost.tests.smtp.MockProvider;
import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import jakarta.mail.internet.MimeMessage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.sql.Connection;
import java.time.Instant;
import java.util.Base64;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.springframework.jdbc.datasource.SimpleDriverDataSource;
import org.springframework.mail.javamail.MimeMessageHelper;

/** The application of {@link ChildClassLoaderTest}. It uses each part of the library that loads classes or resources by name. */
public final class EveryFeature {
    private static final String ANN = "ann@mail.example";

    private EveryFeature() {}

    public static void run(String url) throws Exception {
        DataSource database = new SimpleDriverDataSource(
                url.contains(":h2:") ? new org.h2.Driver() : new org.postgresql.Driver(), url);
        try (MockProvider server = new MockProvider();
                JdbcMailOutbox outbox = MailOutbox.builder(database)
                        .smtp(MailServer.unencrypted("127.0.0.1", server.port()).login("shop", "secret"))
                        .from("hello@shop.example")
                        .dkim("shop.example", "mail", writeKey())
                        .allowedRecipients(ANN)
                        .keepSubjects(true)
                        .open();
                Connection connection = database.getConnection()) {
            connection.setAutoCommit(false);
            UUID sent = outbox.enqueue(connection, email(ANN));
            outbox.enqueue(connection, OutgoingEmail.of(completeMessage()));
            UUID captured = outbox.enqueue(connection, email("bob@mail.example"));
            UUID queued =
                    outbox.enqueue(connection, email(ANN).dueAt(Instant.now().plusSeconds(3_600)));
            connection.commit();
            Eventually.until(() ->
                    server.accepted.size() == 2 && outbox.readCaptured(captured).isPresent());
            assertThat(server.accepted).allMatch(each -> each.source().contains("DKIM-Signature"));

            String headers = server.accepted.getFirst().source().split("\r\n\r\n")[0];
            byte[] bounce = Reports.bounce(ANN, "failed", "5.1.1", headers).getBytes(UTF_8);
            assertThat(outbox.readBounce(new ByteArrayInputStream(bounce))).isTrue();

            ConsoleClient console =
                    new ConsoleClient(() -> OutboxConsole.builder(outbox).showContents(true));
            Stream.of("/", "/relay", "/mails", "/export", "/suppressions", "/inbox", "/mails/" + sent)
                    .forEach(console::page);
            Stream.of("", "/preview").forEach(page -> console.page("/mails/" + queued + page));
            Stream.of("", "/html", "/source", "/attachments/1")
                    .forEach(page -> console.page("/inbox/" + captured + page));
            console.post("/relay", "to=" + ANN);
            assertThat(server.accepted).hasSize(3);
        }
        startOtherClients(database);
    }

    /** These clients load their plugins when they are created, so they need no server. */
    private static void startOtherClients(DataSource database) {
        int unused = Ports.next();
        Map<String, String> kafka = Map.of("bootstrap.servers", "127.0.0.1:" + unused, "group.id", "shop");
        MailOutbox.builder(database)
                .url("ses://key:secret@us-east-1?endpoint=http://127.0.0.1:" + unused)
                .bounceMailbox(MailServer.unencrypted("127.0.0.1", unused).login("shop", "secret"))
                .kafka(new KafkaTransport("emails", kafka, KafkaTransport.Mode.BOTH))
                .open()
                .close();
    }

    private static OutgoingEmail email(String recipient) {
        return OutgoingEmail.to(recipient, "김민지")
                .subject("주문 확정")
                .text("Grüße")
                .html("<p>Hello</p>")
                .attach("영수증.pdf", "application/pdf", new byte[1]);
    }

    private static MimeMessage completeMessage() throws MessagingException {
        MimeMessageHelper helper = new MimeMessageHelper(new MimeMessage((Session) null), true, "UTF-8");
        helper.setTo(ANN);
        helper.setSubject("주문 확정");
        helper.setText("Hello", "<p>Hello</p>");
        return helper.getMimeMessage();
    }

    private static Path writeKey() throws GeneralSecurityException, IOException {
        byte[] key = KeyPairGenerator.getInstance("Ed25519")
                .generateKeyPair()
                .getPrivate()
                .getEncoded();
        return Files.writeString(
                Path.of("dkim.pem"),
                "-----BEGIN PRIVATE KEY-----\n" + Base64.getEncoder().encodeToString(key)
                        + "\n-----END PRIVATE KEY-----\n");
    }
}
