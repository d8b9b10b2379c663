package dev.bookpost.outbox;

import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.providers.TestEmail;
import dev.bookpost.domain.outbox.runtime.ContextLoader;
import dev.bookpost.domain.outbox.runtime.IncompatibleLibraryError;
import dev.bookpost.smtp.outbox.mime.ApplicationComposer;
import dev.bookpost.smtp.outbox.mime.MessageOptions;
import dev.bookpost.smtp.outbox.mime.MessageWriter;
import dev.bookpost.smtp.outbox.payload.Payloads;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.ServiceConfigurationError;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Encodes and composes sample emails at startup. That loads their classes before the application's threads need them (see {@link
 * Preloading}), and warns if the application's mail libraries do not fit.
 */
@NullMarked
final class MailLibraryCheck {

    private static final Logger log = LoggerFactory.getLogger(MailLibraryCheck.class);

    private MailLibraryCheck() {}

    /** Composes the samples only if the outbox composes its emails. A failure does not stop the start. */
    static void run(boolean composesEmails) {
        try {
            List<Mail> samples =
                    List.of(stored(sample()), stored(sample().text("Text"))); // two bodies take another path
            if (composesEmails) {
                ContextLoader.run(() -> compose(samples));
            }
        } catch (RuntimeException | ServiceConfigurationError e) {
            log.warn("Could not compose a sample email", e);
        } catch (LinkageError e) {
            LinkageError explained = e instanceof IncompatibleLibraryError ? e : new IncompatibleLibraryError(e);
            log.warn("{}", explained.getMessage(), explained.getCause());
        }
    }

    private static void compose(List<Mail> samples) {
        MessageWriter writer = MessageWriter.withDates(new ApplicationComposer(null, null), null, MessageOptions.NONE);
        try {
            for (Mail sample : samples) {
                writer.write(sample, bytes -> bytes.length);
            }
        } catch (IOException e) {
            log.debug("Could not compose a sample email", e); // the writer has logged the cause
        }
    }

    private static OutgoingEmail sample() {
        return OutgoingEmail.to("to@example.com")
                .from("from@example.com")
                .replyTo("reply@example.com")
                .subject("Sample")
                .header("X-Sample", "1")
                .html("<img src=\"cid:logo.png\">")
                .attach("logo.png", "image/png", new byte[1])
                .attach("file.pdf", "application/pdf", new byte[1]);
    }

    private static Mail stored(OutgoingEmail email) {
        String payload = Payloads.write(ValidatedEmails.of(email).getFirst().content());
        return TestEmail.unstored(new UUID(0, 0), "sample", "to@example.com", Locale.ENGLISH, payload);
    }
}
