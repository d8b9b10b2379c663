package dev.bookpost.tests.providers;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MessageContent;
import dev.bookpost.domain.outbox.contents.NewMessage;
import dev.bookpost.domain.outbox.contents.TrackingCode;
import dev.bookpost.domain.outbox.providers.ComposedEmails;
import dev.bookpost.domain.outbox.providers.ProviderUrl;
import dev.bookpost.outbox.OutgoingEmail;
import dev.bookpost.outbox.ValidatedEmails;
import dev.bookpost.providers.outbox.ApiProviders;
import dev.bookpost.providers.outbox.api.ApiGateway;
import dev.bookpost.smtp.outbox.client.SmtpOptions;
import dev.bookpost.smtp.outbox.client.SmtpProviders;
import dev.bookpost.smtp.outbox.mime.ApplicationComposer;
import dev.bookpost.smtp.outbox.mime.Composer;
import dev.bookpost.smtp.outbox.payload.Payloads;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.UUID;

/** Emails as the outbox hands them to a gateway. */
public final class Emails {

    public static final EmailAddress SENDER = new EmailAddress("hello@shop.example");
    public static final String ANN = "ann@mail.example";
    public static final Composer COMPOSER = new ApplicationComposer(SENDER, "한강 가게");
    public static final ComposedEmails COMPOSED = SmtpProviders.emails(COMPOSER, SENDER, SmtpOptions.DEFAULT);

    private static final Instant DUE = Instant.parse("2026-12-15T00:12:00Z");

    private Emails() {}

    public static Mail simple() {
        return of(OutgoingEmail.to(ANN).subject("Hello").text("Hello, Ann"));
    }

    /** Returns the email to the first recipient. */
    public static Mail of(OutgoingEmail email) {
        NewMessage message = ValidatedEmails.of(email).getFirst();
        return of("message", message.recipient().value(), Payloads.write(message.content()));
    }

    /** Returns a complete message to Ann, as the starter stores it. */
    public static Mail complete(String source) {
        String base64 =
                Base64.getEncoder().encodeToString(source.replace("\n", "\r\n").getBytes(UTF_8));
        return of(
                "message",
                ANN,
                Payloads.write(new MessageContent(null, null, null, null, null, null, List.of(), List.of(), base64)));
    }

    public static Mail of(String kind, String recipient, String contents) {
        UUID id = UUID.randomUUID();
        return new Mail(
                id,
                kind,
                id,
                recipient,
                Locale.KOREAN,
                contents,
                DUE,
                null,
                false,
                DUE,
                null,
                List.of(),
                UUID.randomUUID(),
                null,
                null);
    }

    /** A requeue resets the due time. */
    public static Mail requeued(Mail mail) {
        Instant later = DUE.plus(Duration.ofHours(2));
        return new Mail(
                mail.id(),
                mail.kind(),
                mail.reference(),
                mail.recipient(),
                mail.locale(),
                mail.contents(),
                later,
                null,
                false,
                later,
                null,
                List.of(),
                mail.trackingId(),
                null,
                null);
    }

    public static TrackingCode codeOf(Mail mail) {
        return new TrackingCode(mail.id(), mail.trackingId());
    }

    /** Returns a gateway to an API, which gives up at the deadline. */
    public static ApiGateway gateway(String url) {
        return ApiProviders.gateway(ProviderUrl.parse(url), COMPOSED, Duration.ofSeconds(20), Duration.ZERO);
    }
}
