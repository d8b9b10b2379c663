package dev.bookpost.smtp.outbox.client;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MessageContent;
import dev.bookpost.domain.outbox.SendOutcome;
import dev.bookpost.smtp.outbox.mime.Composer;
import dev.bookpost.smtp.outbox.payload.Payloads;
import jakarta.mail.MessagingException;
import jakarta.mail.internet.MimeMessage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.UUID;

/** Shows what a mail server receives for an email. Sources have one character for each byte. */
public final class Wire {

    public static final EmailAddress SENDER = new EmailAddress("studio@hangang.example");

    private Wire() {}

    static Mail mail(String kind, String payload) {
        UUID id = new UUID(1, 2);
        return new Mail(
                id,
                kind,
                id,
                "ann@mail.example",
                Locale.ENGLISH,
                payload,
                Instant.EPOCH,
                null,
                false,
                Instant.EPOCH,
                null,
                List.of());
    }

    public static Mail mail(MessageContent content) {
        return mail("message", Payloads.write(content));
    }

    public static Mail prebuilt(String source) {
        String mime = Base64.getEncoder().encodeToString(source.getBytes(ISO_8859_1));
        return mail(new MessageContent(null, null, null, null, null, null, List.of(), List.of(), mime));
    }

    public static String send(Composer composer, SmtpOptions options, Mail mail) throws IOException {
        try (ScriptedRelay server = ScriptedRelay.acceptingAll();
                SmtpMailGateway gateway = gateway(server.port(), composer, options)) {
            assertThat(gateway.send(mail)).isInstanceOf(SendOutcome.Delivered.class);
            return server.sources.remove();
        }
    }

    static SmtpMailGateway gateway(int port, Composer composer, SmtpOptions options) {
        Relay relay = new Relay("127.0.0.1", port, Relay.Security.NONE, null, null);
        return new SmtpMailGateway(relay, SENDER, composer, Duration.ofSeconds(30), options, SmtpProvider.of(relay));
    }

    public static MimeMessage parse(String source) throws MessagingException {
        return new MimeMessage(null, new ByteArrayInputStream(source.getBytes(ISO_8859_1)));
    }
}
