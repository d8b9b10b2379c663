package dev.bookpost.smtp.outbox;

import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.TrackingCode;
import jakarta.mail.MessagingException;
import jakarta.mail.Multipart;
import jakarta.mail.Part;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeMessage;
import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Adds the headers that every outgoing message needs, whichever composer made it. */
@NullMarked
public final class MessageHeaders {

    private MessageHeaders() {}

    /** Returns a Message-ID that is the same for every attempt and lets a bounce be matched to the email. */
    public static String messageId(Mail mail, String domain) {
        return "<" + trackingCode(mail).orElseGet(mail.id()::toString) + "@" + domain + ">";
    }

    static EmailAddress from(MimeMessage message) throws MessagingException {
        return EmailAddress.parse(((InternetAddress) message.getFrom()[0]).getAddress())
                .orElseThrow(() -> new MessagingException("The From address is invalid"));
    }

    private static Optional<String> trackingCode(Mail mail) {
        return Optional.ofNullable(mail.trackingId()).map(secret -> new TrackingCode(mail.id(), secret).text());
    }

    /** Completes and signs a message whose changes have been saved. Saving it again would undo this. */
    static MimeMessage complete(MimeMessage message, Mail mail, SmtpOptions options)
            throws IOException, MessagingException {
        Optional<String> code = trackingCode(mail);
        if (code.isPresent()) {
            message.setHeader(TrackingCode.HEADER, code.get());
        }
        EmailAddress replyTo = options.replyTo();
        if (replyTo != null && message.getHeader("Reply-To") == null) {
            message.setHeader("Reply-To", replyTo.value());
        }
        MimeMessage signed = message;
        for (DkimKey key : options.dkimKeys()) {
            signed = key.sign(signed);
        }
        return signed;
    }

    /**
     * Corrects two things in the output of Simple Java Mail: multipart/related lacks the type parameter that RFC 2387
     * requires, and file names are not encoded in Content-Type. Content-Disposition has the name too.
     */
    static void fixContentTypes(Part part) throws IOException, MessagingException {
        String type = part.getContentType();
        if (type.startsWith("multipart/mixed") && part.getContent() instanceof Multipart mixed) {
            for (int i = 0; i < mixed.getCount(); i++) {
                fixContentTypes(mixed.getBodyPart(i));
            }
        } else if (type.chars().anyMatch(character -> character > '~')) {
            part.setHeader("Content-Type", type.replaceFirst("(?s);\\s*(file)?name=.*", ""));
        } else if (type.startsWith("multipart/related")) {
            String rootType = firstPart(part).getContentType().split(";", 2)[0];
            part.setHeader("Content-Type", type + ";\r\n\ttype=\"" + rootType + "\"");
        }
    }

    private static Part firstPart(Part multipart) throws IOException, MessagingException {
        return ((Multipart) multipart.getContent()).getBodyPart(0);
    }
}
