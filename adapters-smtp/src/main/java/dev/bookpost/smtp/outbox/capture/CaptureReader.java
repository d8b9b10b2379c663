package dev.bookpost.smtp.outbox.capture;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.bookpost.domain.Page;
import dev.bookpost.domain.outbox.CapturedEmail;
import dev.bookpost.domain.outbox.CapturedMessage;
import dev.bookpost.domain.outbox.capture.CaptureRepository;
import dev.bookpost.domain.outbox.capture.CapturedEmails;
import dev.bookpost.domain.outbox.contents.PayloadCipher;
import dev.bookpost.domain.outbox.providers.ComposedEmails.Parts;
import dev.bookpost.smtp.outbox.mime.MessageParts;
import dev.bookpost.smtp.outbox.mime.StoredMessage;
import jakarta.mail.MessagingException;
import jakarta.mail.internet.MimeUtility;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/** Decrypts and parses what a {@link CaptureGateway} has stored. */
@NullMarked
public final class CaptureReader implements CapturedEmails {

    private final CaptureRepository repository;
    private final CaptureEncoding encoding;

    public CaptureReader(CaptureRepository repository, PayloadCipher cipher) {
        this.repository = repository;
        encoding = new CaptureEncoding(cipher);
    }

    @Override
    public Page<CapturedEmail> list(Page.Request page) {
        return repository.list(page).map(this::decoded);
    }

    @Override
    public Optional<CapturedMessage> read(UUID id) {
        return repository.find(id).map(stored -> {
            byte[] source = encoding.decode(stored.message())
                    .orElseThrow(() -> new IllegalStateException(
                            "The captured email was encrypted with a secret key that this process does not have."));
            return parse(decoded(stored.email()), source);
        });
    }

    /** Takes a message apart for display. One that cannot be parsed has only its source. */
    public static CapturedMessage parse(CapturedEmail email, byte[] source) {
        return partsOf(email, source)
                .map(parts -> new CapturedMessage(email, parts.text(), parts.html(), attachmentsOf(parts), source))
                .orElseGet(() -> new CapturedMessage(email, null, null, List.of(), source));
    }

    /** Returns those of From, To, Cc and Reply-To that the message has, decoded. */
    public static Map<String, String> addressHeadersOf(CapturedMessage captured) {
        Map<String, String> headers = new LinkedHashMap<>();
        try {
            StoredMessage message = new StoredMessage(captured.source());
            for (String name : List.of("From", "To", "Cc", "Reply-To")) {
                String value = message.getHeader(name, ", ");
                if (value != null) {
                    headers.put(name, MimeUtility.decodeText(MimeUtility.unfold(value)));
                }
            }
            return headers;
        } catch (IOException | MessagingException unparsable) {
            return headers;
        }
    }

    private CapturedEmail decoded(CapturedEmail stored) {
        String subject = Optional.ofNullable(stored.subject())
                .flatMap(encoding::decode)
                .map(bytes -> new String(bytes, UTF_8))
                .orElse(null);
        return new CapturedEmail(stored.id(), stored.recipient(), subject, stored.capturedAt(), stored.bytes());
    }

    private static Optional<Parts> partsOf(CapturedEmail email, byte[] source) {
        try {
            return MessageParts.forDisplay(new StoredMessage(source), email.recipient());
        } catch (IOException | MessagingException | IllegalArgumentException unparsable) { // or an unknown charset
            return Optional.empty();
        }
    }

    private static List<CapturedMessage.Attachment> attachmentsOf(Parts parts) {
        return parts.attachments().stream()
                .map(file -> new CapturedMessage.Attachment(
                        file.name(), file.contentType(), file.contentId(), file.content()))
                .toList();
    }
}
