package dev.bookpost.smtp.outbox.mime;

import static java.nio.charset.StandardCharsets.US_ASCII;

import jakarta.mail.MessagingException;
import jakarta.mail.internet.MimeMessage;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Writes DKIM signatures ahead of a message without copying its body. The message must not change afterwards. */
@NullMarked
final class SignedMessage extends MimeMessage {

    private final MimeMessage message;
    private final StringBuilder signatures = new StringBuilder();

    SignedMessage(MimeMessage message, List<DkimKey> keys) throws IOException, MessagingException {
        super(message.getSession());
        this.message = message;
        CanonicalMessage canonical = CanonicalMessage.of(message);
        for (DkimKey key : keys) {
            signatures.insert(0, key.signatureFor(canonical) + "\r\n");
        }
        // The envelope sender can come from the From header.
        Collections.list(message.getAllHeaderLines()).forEach(headers::addHeaderLine);
    }

    @Override
    public void writeTo(OutputStream out, String @Nullable [] ignoredHeaders) throws IOException, MessagingException {
        out.write(signatures.toString().getBytes(US_ASCII));
        message.writeTo(out, ignoredHeaders);
    }
}
