package dev.bookpost.smtp.outbox.client;

import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.SendOutcome.Rejected;
import dev.bookpost.smtp.outbox.mime.MessageWriter;
import jakarta.mail.MessagingException;
import jakarta.mail.internet.MimeMessage;
import java.io.IOException;
import java.io.OutputStream;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The largest message that a server has offered to accept (RFC 1870). */
@NullMarked
record SizeLimit(long bytes) {

    private static final SizeLimit NONE = new SizeLimit(Long.MAX_VALUE);
    private static final Pattern POSITIVE_NUMBER = Pattern.compile("[1-9]\\d{0,17}");

    /** In quoted-printable, a Korean character takes nine bytes, plus its share of the line breaks. */
    private static final long MAX_BYTES_PER_CHARACTER = 10;

    /** Allows for headers, a layout and a logo. */
    private static final long BYTES_BESIDES_CONTENTS = 512 * 1024;

    /** The message was not uploaded. */
    static final class ExceededException extends MessagingException {

        private ExceededException(long size, long limit) {
            super("The email was not uploaded: it has " + size + " bytes, and the mail server accepts at most " + limit
                    + " bytes. Send smaller attachments, or raise the server's limit.");
        }

        /** Returns the refusal that the standard prescribes for such a message. */
        Rejected outcome() {
            return new Rejected(new Reply(552, "552 5.3.4 " + getMessage()), Reason.REFUSED, false, false);
        }
    }

    /** Reads the parameter of SIZE in the reply to EHLO. */
    static SizeLimit parse(@Nullable String offered) {
        String number = offered == null ? "" : offered.strip();
        return POSITIVE_NUMBER.matcher(number).matches() ? new SizeLimit(Long.parseLong(number)) : NONE;
    }

    /**
     * Throws {@link ExceededException} if the message is too large. Measuring means encoding it once more, so a new email
     * with small contents is not measured. A retry always is, because a custom composer can attach files of its own.
     */
    void check(MimeMessage message, Mail mail) throws IOException, MessagingException {
        long estimate = mail.contents().length() * MAX_BYTES_PER_CHARACTER + BYTES_BESIDES_CONTENTS;
        if (equals(NONE) || (estimate <= bytes && mail.log().isEmpty())) {
            return;
        }
        ByteCounter counter = new ByteCounter();
        MessageWriter.writeAsSent(message, counter);
        if (counter.count > bytes) {
            throw new ExceededException(counter.count, bytes);
        }
    }

    private static final class ByteCounter extends OutputStream {

        private long count;

        @Override
        public void write(int value) {
            count++;
        }

        @Override
        public void write(byte[] values, int offset, int length) {
            count += length;
        }
    }
}
