package dev.bookpost.smtp.outbox.mime;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MessageContent;
import dev.bookpost.domain.outbox.contents.TrackingCode;
import dev.bookpost.smtp.outbox.payload.Payloads;
import jakarta.mail.Address;
import jakarta.mail.MessagingException;
import jakarta.mail.Multipart;
import jakarta.mail.Part;
import jakarta.mail.internet.ContentDisposition;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeMessage;
import java.io.IOException;
import java.net.URLEncoder;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Adds the headers that every outgoing message needs, whichever composer made it. */
@NullMarked
public final class MessageHeaders {

    private MessageHeaders() {}

    /** Returns a Message-ID that is the same for every attempt and lets a bounce be matched to the email. */
    public static String messageId(Mail mail, String domain) {
        return "<" + trackingCode(mail).orElseGet(mail.id()::toString) + "@" + domain + ">";
    }

    /**
     * Saves the changes of a message, and returns whether it has a Message-ID of its own instead of a generated one.
     *
     * @param keepsId whether to keep the Message-ID that it has now, which saving would replace
     */
    public static boolean saveChanges(MimeMessage message, boolean keepsId) throws MessagingException {
        String given = message.getMessageID();
        message.saveChanges();
        if (keepsId && given != null) {
            message.setHeader("Message-ID", given);
            return true;
        }
        String first = message.getMessageID();
        message.saveChanges(); // generates another one, unless a subclass has fixed it
        return first != null && first.equals(message.getMessageID());
    }

    public static EmailAddress from(MimeMessage message) throws MessagingException {
        return EmailAddress.parseAnyHost(((InternetAddress) message.getFrom()[0]).getAddress())
                .orElseThrow(() -> new MessagingException("The From address is invalid"));
    }

    private static Optional<String> trackingCode(Mail mail) {
        return Optional.ofNullable(mail.trackingId()).map(secret -> new TrackingCode(mail.id(), secret).text());
    }

    /** Completes and signs a message whose changes have been saved. Saving it again would undo this. */
    static MimeMessage complete(
            MimeMessage message, Mail mail, @Nullable EmailAddress sender, MessageOptions options, Composer composer)
            throws IOException, MessagingException {
        Optional<String> code = trackingCode(mail);
        if (code.isPresent()) {
            message.setHeader(TrackingCode.HEADER, code.get());
        }
        EmailAddress replyTo = options.replyTo();
        if (replyTo != null && message.getHeader("Reply-To") == null && takesReplyTo(message, mail, sender, replyTo)) {
            message.setHeader(
                    "Reply-To",
                    composer instanceof EmailComposer emails ? emails.spellingOf(replyTo) : replyTo.value());
        }
        return options.dkimKeys().isEmpty() ? message : new SignedMessage(message, options.dkimKeys());
    }

    /** An application's email is left as it was written, unless replies to its sender are meant to go elsewhere. */
    private static boolean takesReplyTo(
            MimeMessage message, Mail mail, @Nullable EmailAddress sender, EmailAddress replyTo)
            throws MessagingException {
        if (sender == null || !MessageContent.isPayloadOf(mail)) {
            return true;
        }
        Address[] from = message.getFrom();
        return !replyTo.equals(sender)
                && from != null
                && from.length > 0
                && sender.value().equalsIgnoreCase(((InternetAddress) from[0]).getAddress());
    }

    /** Corrects a message that Simple Java Mail built, after its changes have been saved. */
    static void correct(MimeMessage message, Mail mail) throws IOException, MessagingException {
        fixContentTypes(message);
        if (MessageContent.isPayloadOf(mail)
                && message.isMimeType("multipart/mixed")
                && message.getContent() instanceof Multipart parts) {
            for (int i = 0; i < parts.getCount(); i++) {
                keepFileName(parts.getBodyPart(i));
            }
        }
    }

    /** Clients decode an encoded word in a quoted file name, but not in one that is encoded as in RFC 2231. */
    private static void keepFileName(Part part) throws MessagingException {
        String[] disposition = part.getHeader("Content-Disposition");
        String name = disposition == null ? null : new ContentDisposition(disposition[0]).getParameter("filename");
        if (name != null && HeaderText.looksEncoded(name)) {
            if (name.chars().allMatch(character -> character <= '~')) { // any other name is in that form already
                String encoded =
                        URLEncoder.encode(name, UTF_8).replace("+", "%20").replace("*", "%2A");
                part.setHeader("Content-Disposition", Part.ATTACHMENT + ";\r\n\tfilename*=UTF-8''" + encoded);
            }
            part.setHeader("Content-Type", withoutFileName(part.getContentType()));
            part.removeHeader("Content-ID"); // it repeats the name
        }
    }

    private static String withoutFileName(String contentType) {
        return contentType.replaceFirst("(?s);\\s*(file)?name(\\*\\d*)*=.*", "");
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
            part.setHeader("Content-Type", withoutFileName(type));
        } else if (type.startsWith("multipart/related")) {
            String rootType = firstPart(part).getContentType().split(";", 2)[0];
            part.setHeader("Content-Type", type + ";\r\n\ttype=\"" + rootType + "\"");
        }
    }

    private static Part firstPart(Part multipart) throws IOException, MessagingException {
        return ((Multipart) multipart.getContent()).getBodyPart(0);
    }

    /**
     * Returns the code for the Message-ID of all siblings of this email's message. It is stored with each sibling, so a retry has
     * the same Message-ID whether or not it is combined, and even after a crash.
     */
    public static Optional<TrackingCode> sharedCodeOf(Mail mail) {
        try {
            return Optional.ofNullable(Payloads.envelopeOf(mail).sharedId()).map(id -> new TrackingCode(id, id));
        } catch (IOException damaged) { // composing the email reports that
            return Optional.empty();
        }
    }
}
