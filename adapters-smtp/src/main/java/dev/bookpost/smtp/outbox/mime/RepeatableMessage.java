package dev.bookpost.smtp.outbox.mime;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.bookpost.domain.outbox.Mail;
import jakarta.mail.BodyPart;
import jakarta.mail.MessagingException;
import jakarta.mail.Multipart;
import jakarta.mail.Part;
import jakarta.mail.internet.ContentType;
import jakarta.mail.internet.MimeMessage;
import jakarta.mail.internet.MimeMultipart;
import java.io.IOException;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/**
 * Removes what differs each time Simple Java Mail builds a message. A provider recognises a repeated request only if its
 * contents are the same.
 */
@NullMarked
final class RepeatableMessage {

    private RepeatableMessage() {}

    /** Changes a message whose changes have been saved. */
    static void replaceRandomValues(MimeMessage message, Mail mail) throws IOException, MessagingException {
        // The tracking id is generated after the contents are written, so they cannot imitate a delimiter.
        String seed = mail.id() + "/" + mail.trackingId();
        replaceIn(message, UUID.nameUUIDFromBytes(seed.getBytes(UTF_8)).toString());
    }

    private static void replaceIn(Part part, String path) throws IOException, MessagingException {
        if (part.isMimeType("multipart/*") && part.getContent() instanceof Multipart original) {
            String random = new ContentType(original.getContentType()).getParameter("boundary");
            String type = part.getContentType().replace(random, "=_" + path + "_");
            Multipart fixed = new FixedMultipart(type);
            for (int i = 0; i < original.getCount(); i++) {
                BodyPart child = original.getBodyPart(i);
                replaceIn(child, path + "." + i);
                fixed.addBodyPart(child);
            }
            part.setContent(fixed);
            // The mail client folded the header around a boundary of varying length.
            part.setHeader("Content-Type", type.replaceAll(";\\s+", ";\r\n\t"));
        } else if (Part.ATTACHMENT.equalsIgnoreCase(part.getDisposition())) {
            part.removeHeader("Content-ID");
        }
    }

    private static final class FixedMultipart extends MimeMultipart {
        FixedMultipart(String type) {
            contentType = type;
        }
    }
}
