package dev.bookpost.smtp.outbox.mime;

import com.fasterxml.jackson.core.util.ByteArrayBuilder;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.runtime.IncompatibleLibraryError;
import dev.bookpost.smtp.outbox.mime.MessagePipeline.Repeatability;
import jakarta.mail.MessagingException;
import jakarta.mail.internet.MimeMessage;
import java.io.IOException;
import java.io.OutputStream;
import org.eclipse.angus.mail.util.CRLFOutputStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Writes the message that {@code SmtpMailGateway} would send to a provider, for a gateway that does not use SMTP. Every
 * attempt has the same bytes, so there is no Date header unless the application set one. It is thread-safe.
 */
@NullMarked
public final class MessageWriter {

    private static final String[] OMITTED_HEADERS = {"Bcc", "Content-Length"};

    private final MessagePipeline messages;

    /** @param sender the default sender, or null if every message has its own */
    public MessageWriter(Composer composer, @Nullable EmailAddress sender, MessageOptions options) {
        this(new MessagePipeline(composer, sender, options, Repeatability.ACROSS_RELEASES, false));
    }

    private MessageWriter(MessagePipeline messages) {
        this.messages = messages;
    }

    /** Returns a writer whose messages have a Date header, and so may differ between attempts. */
    public static MessageWriter withDates(Composer composer, @Nullable EmailAddress sender, MessageOptions options) {
        return new MessageWriter(new MessagePipeline(composer, sender, options, Repeatability.NONE, false));
    }

    /** Returns a writer for a provider that does not compare attempts, so that each text gets the encoding that suits it. */
    public static MessageWriter withoutIdempotencyKey(
            Composer composer, @Nullable EmailAddress sender, MessageOptions options) {
        return new MessageWriter(new MessagePipeline(composer, sender, options, Repeatability.WITHIN_RELEASE, false));
    }

    /**
     * Returns what the reader makes of the message's bytes.
     *
     * @throws IOException if the email cannot be composed or read; the cause is logged
     */
    public <T> T write(Mail mail, Reader<T> reader) throws IOException {
        return messages.run(mail, message -> {}, composed -> read(composed.message(), reader))
                .orElseThrow(() -> new IOException(MessagePipeline.FAILURE));
    }

    private static <T> T read(MimeMessage message, Reader<T> reader) throws IOException, MessagingException {
        try {
            return reader.read(bytesOf(message));
        } catch (LinkageError e) {
            throw new IncompatibleLibraryError(e);
        }
    }

    /** Reads a message. It runs while Jakarta Mail is set up to parse quickly. */
    public interface Reader<T> {
        T read(byte[] message) throws IOException, MessagingException;
    }

    private static byte[] bytesOf(MimeMessage message) throws IOException, MessagingException {
        ByteArrayBuilder bytes = new ByteArrayBuilder(); // it grows without copying
        writeAsSent(message, bytes);
        return bytes.toByteArray();
    }

    /** Writes the message as a mail server receives it. */
    public static void writeAsSent(MimeMessage message, OutputStream out) throws IOException, MessagingException {
        CRLFOutputStream lines = new CRLFOutputStream(out);
        message.writeTo(lines, OMITTED_HEADERS);
        lines.flush();
    }
}
