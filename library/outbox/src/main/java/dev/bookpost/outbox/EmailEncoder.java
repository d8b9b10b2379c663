package dev.bookpost.outbox;

import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.EncodedEmail;
import dev.bookpost.domain.outbox.MessageContent;
import dev.bookpost.domain.outbox.internal.Envelope;
import dev.bookpost.domain.outbox.internal.VersionedContents;
import dev.bookpost.persistence.outbox.AesPayloadCipher;
import dev.bookpost.smtp.outbox.internal.Payloads;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Turns validated emails into their stored form.
 *
 * @param cipher null if contents are stored unencrypted
 */
@NullMarked
record EmailEncoder(Sending sending, @Nullable AesPayloadCipher cipher) {

    /** Later versions only added booking emails, so 0.4 can still send everything that is encoded here. */
    private static final int ENVELOPE_VERSION = 3;

    EncodedEmail encode(Submission submission, Map<String, String> trace) {
        MessageContent content = withSender(submission.message().content());
        Envelope envelope = submission.envelope().withTrace(trace);
        boolean isBaseVersion = cipher == null
                && submission.contentKey() == null
                && envelope.equals(Envelope.EMPTY)
                && hasBaseShape(submission.message().recipient().value(), content);
        return new EncodedEmail(
                submission.message(),
                isBaseVersion ? VersionedContents.BASE_VERSION : ENVELOPE_VERSION,
                () -> cipher == null ? Payloads.write(content) : cipher.encryptMessage(Payloads.write(content)),
                Payloads.write(envelope),
                submission.contentKey());
    }

    /** Whether 0.3 can send this. It knows no hosts without a dot, recipients in headers, or inline images. */
    private static boolean hasBaseShape(String recipient, MessageContent content) {
        return Stream.of(recipient, content.from())
                        .allMatch(address -> address == null || address.indexOf('.', address.indexOf('@')) > 0)
                && content.headers().stream().noneMatch(header -> header.name().equals("To"))
                && content.attachments().stream()
                        .noneMatch(file -> MessageContent.isInline(file.name(), content.html()));
    }

    /**
     * Stores the default sender for a custom gateway or another process, which would not know it. Over SMTP it is added
     * when sending, so that correcting a rejected sender also corrects the queued emails.
     */
    private MessageContent withSender(MessageContent content) {
        if (content.from() != null) {
            return content;
        }
        EmailAddress from = sending.defaultFrom();
        if (from == null) {
            throw new IllegalArgumentException(
                    "The email has no sender. Set its From address, or a default with the builder's"
                            + " from(...) or the property bookpost.outbox.from");
        }
        if (sending.composesEmails()) {
            return content;
        }
        return new MessageContent(
                from.value(),
                sending.fromName(),
                content.replyTo(),
                content.subject(),
                content.text(),
                content.html(),
                content.headers(),
                content.attachments(),
                content.mime());
    }
}
