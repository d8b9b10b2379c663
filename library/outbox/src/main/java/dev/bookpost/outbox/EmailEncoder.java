package dev.bookpost.outbox;

import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.MessageContent;
import dev.bookpost.domain.outbox.contents.EncodedEmail;
import dev.bookpost.domain.outbox.contents.Envelope;
import dev.bookpost.domain.outbox.contents.SizeLimits;
import dev.bookpost.persistence.outbox.sql.AesPayloadCipher;
import dev.bookpost.smtp.outbox.payload.Payloads;
import java.util.Map;
import java.util.Objects;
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

    /** The version of an application's emails. {@link EncodedEmail} says what it is for. */
    private static final int VERSION = 5;

    EncodedEmail encode(Submission submission, Map<String, String> trace) {
        MessageContent content = withSender(submission.message().content());
        Envelope envelope = submission.envelope().withTrace(trace);
        if (isAboveBaseLimits(content)) {
            requireLoadable(content);
        }
        return new EncodedEmail(
                submission.message(),
                VERSION,
                () -> cipher == null ? Payloads.write(content) : cipher.encryptMessage(Payloads.write(content)),
                Payloads.write(envelope),
                submission.contentKey());
    }

    private static boolean isAboveBaseLimits(MessageContent content) {
        long bytes = base64Parts(content)
                .mapToLong(text -> text.length() / 4 * 3L - 2)
                .sum(); // without any padding
        return bytes > (content.mime() == null ? SizeLimits.BASE_ATTACHMENT_BYTES : SizeLimits.BASE_MESSAGE_BYTES);
    }

    private static Stream<String> base64Parts(MessageContent content) {
        return Stream.concat(
                Stream.ofNullable(content.mime()),
                content.attachments().stream().map(MessageContent.Attachment::base64));
    }

    /** Large attachments and long texts can each be within their limits, and together be more than a dispatcher loads. */
    private void requireLoadable(MessageContent content) {
        long characters = Stream.concat(
                        Stream.of(content.text(), content.html()),
                        content.headers().stream().map(MessageContent.Header::value))
                .filter(Objects::nonNull)
                .mapToLong(String::length)
                .sum();
        // An escaped character takes six bytes, and a MiB covers all other fields.
        long json = base64Parts(content).mapToLong(String::length).sum() + 6 * characters + SizeLimits.MIB;
        EmailLimits.require(
                (cipher == null ? json : json * 4 / 3) <= EmailLimits.SIZES.maxStoredBytes(),
                "The email's text and attachments are too large together for this heap. Raise -Xmx, or make the email smaller");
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
                sending.spellings().get(from),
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
