package dev.bookpost.outbox;

import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.internal.runtime.IncompatibleLibraryError;
import dev.bookpost.smtp.outbox.MessageComposer;
import dev.bookpost.smtp.outbox.MessageWriter;
import dev.bookpost.smtp.outbox.SmtpOptions;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Composes sample emails at startup, to warn before the first real one if the application's mail libraries do not fit. */
@NullMarked
final class MailLibraryCheck {

    private static final Logger log = LoggerFactory.getLogger(MailLibraryCheck.class);

    private MailLibraryCheck() {}

    /** It loads many classes, so the start does not wait for it. */
    static void start() {
        Thread.ofPlatform().daemon().name("outbox-startup").start(MailLibraryCheck::run);
    }

    private static void run() {
        try {
            MessageWriter writer = MessageWriter.withDates(new MessageComposer(null, null), null, SmtpOptions.DEFAULT);
            writer.write(stored(sample()), bytes -> bytes.length);
            writer.write(stored(sample().text("Text")), bytes -> bytes.length); // two bodies take another path
        } catch (IOException e) {
            log.debug("Could not compose a sample email", e); // the writer has logged the cause
        } catch (LinkageError e) {
            LinkageError explained = e instanceof IncompatibleLibraryError ? e : new IncompatibleLibraryError(e);
            log.warn("{}", explained.getMessage(), explained.getCause());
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
        String payload =
                MessageComposer.write(email.validatedCopies().getFirst().content());
        UUID id = new UUID(0, 0);
        return new Mail(
                id,
                "sample",
                id,
                "to@example.com",
                Locale.ENGLISH,
                payload,
                Instant.EPOCH,
                null,
                false,
                Instant.EPOCH,
                null,
                List.of());
    }
}
