package dev.bookpost.smtp.outbox.mime;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.contents.Envelope;
import dev.bookpost.domain.outbox.providers.ComposedEmails;
import dev.bookpost.domain.outbox.providers.ComposedEmails.UnsendableException;
import dev.bookpost.smtp.outbox.payload.Payloads;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeMessage;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Composes each email as for SMTP, and takes the message apart again for providers that accept no MIME. */
@NullMarked
public final class MimeEmails implements ComposedEmails {

    private final MessageWriter signed;
    private final MessageWriter unsigned;
    private final @Nullable EmailAddress envelopeFrom;

    public MimeEmails(
            Composer composer,
            @Nullable EmailAddress sender,
            MessageOptions options,
            @Nullable EmailAddress envelopeFrom) {
        // SES, the only API that takes MIME, delivers the message in the encoding that it was given.
        signed = MessageWriter.withoutIdempotencyKey(composer, sender, options);
        unsigned = new MessageWriter(composer, sender, new MessageOptions(options.replyTo(), List.of()));
        this.envelopeFrom = envelopeFrom;
    }

    @Override
    public Mime mime(Mail mail) throws UnsendableException {
        try {
            return signed.write(mail, bytes -> {
                Envelope envelope = Payloads.envelopeOf(mail);
                MimeMessage message = new StoredMessage(bytes);
                InternetAddress from = (InternetAddress) message.getFrom()[0];
                String tags = Objects.requireNonNullElse(message.getHeader("X-SES-MESSAGE-TAGS", ","), "");
                String name = HeaderText.literal(from.getPersonal());
                String encoded = new InternetAddress(from.getAddress(), name, UTF_8.name()).toString();
                return new Mime(encoded, envelope.spellingOf(mail.recipient()), returnPath(envelope), tags, bytes);
            });
        } catch (IOException e) {
            throw unsendable(e);
        }
    }

    private @Nullable String returnPath(Envelope envelope) {
        return Optional.ofNullable(envelope.sender())
                .filter(spelled -> EmailAddress.parseAnyHost(spelled)
                        .filter(address -> address.value().equalsIgnoreCase(spelled))
                        .isPresent())
                .or(() -> Optional.ofNullable(envelopeFrom).map(EmailAddress::value))
                .orElse(null);
    }

    @Override
    public Parts parts(Mail mail) throws UnsendableException {
        try {
            return unsigned.write(
                            mail,
                            bytes -> MessageParts.of(
                                    new StoredMessage(bytes),
                                    Payloads.envelopeOf(mail).spellingOf(mail.recipient())))
                    .orElseThrow(() -> new UnsendableException(
                            "This API rebuilds each message, which would break a signed or encrypted message or a"
                                    + " delivery report. Send it over SMTP or through Amazon SES."));
        } catch (IOException e) {
            throw unsendable(e);
        }
    }

    private static UnsendableException unsendable(IOException logged) {
        return new UnsendableException(String.valueOf(logged.getMessage()));
    }
}
