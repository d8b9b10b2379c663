package dev.bookpost.smtp.outbox.mime;

import static java.util.Objects.requireNonNullElse;
import static java.util.Objects.requireNonNullElseGet;

import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MessageContent;
import dev.bookpost.domain.outbox.contents.Envelope;
import dev.bookpost.domain.outbox.contents.TrackingCode;
import dev.bookpost.domain.outbox.runtime.Causes;
import dev.bookpost.domain.outbox.runtime.EmailNames;
import dev.bookpost.domain.outbox.runtime.IncompatibleLibraryError;
import dev.bookpost.smtp.outbox.payload.Payloads;
import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import jakarta.mail.internet.MimeMessage;
import java.io.IOException;
import java.util.Optional;
import java.util.Properties;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.simplejavamail.api.email.Email;
import org.simplejavamail.api.email.EmailPopulatingBuilder;
import org.simplejavamail.api.mailer.CustomMailer;
import org.simplejavamail.api.mailer.Mailer;
import org.simplejavamail.api.mailer.config.OperationalConfig;
import org.simplejavamail.email.EmailBuilder;
import org.simplejavamail.mailer.MailerBuilder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Turns an email into a finished message. Simple Java Mail's {@link Mailer} builds it and hands it to a destination. */
@NullMarked
public final class MessagePipeline implements AutoCloseable {

    public static final String FAILURE = "The email could not be composed or addressed. See the log.";

    private static final Logger log = LoggerFactory.getLogger(MessagePipeline.class);

    /** A {@link CustomMailer} takes no context and returns nothing, but it runs on the caller's thread. */
    private static final ScopedValue<Transfer<?>> CURRENT = ScopedValue.newInstance();

    /** Adds headers before the message is signed. */
    public interface ExtraHeaders {
        void addTo(MimeMessage message) throws MessagingException;
    }

    /** Takes the finished message. */
    public interface Destination<T> {
        T take(ComposedMessage message) throws IOException, MessagingException;
    }

    /** Which attempts to send an email must have the same bytes. See {@link RepeatableMessage}. */
    public enum Repeatability {
        NONE,
        /** No provider compares the attempts, so each text can get its {@link TextEncoding}. */
        WITHIN_RELEASE,
        /** Keeps the composer's encoding: a retry after an upgrade must have the bytes that its idempotency key was used with. */
        ACROSS_RELEASES
    }

    private final Composer composer;
    private final @Nullable EmailAddress sender;
    private final MessageOptions options;
    private final boolean isRepeatable;
    private final boolean sharesIds;
    private final boolean keepsEncoding;

    /** Null if Simple Java Mail is incompatible. Complete messages can be sent without it. */
    private final @Nullable Mailer mailer;

    private final StreamProviderLoader fastStreams = new StreamProviderLoader();

    /** @param sharesIds whether the siblings of a message have one Message-ID; see {@link MessageHeaders#sharedCodeOf} */
    public MessagePipeline(
            Composer composer,
            @Nullable EmailAddress sender,
            MessageOptions options,
            Repeatability repeatability,
            boolean sharesIds) {
        this.sharesIds = sharesIds;
        this.composer = composer;
        this.sender = sender;
        this.options = options;
        isRepeatable = repeatability != Repeatability.NONE;
        keepsEncoding = repeatability == Repeatability.ACROSS_RELEASES;
        mailer = newMailerIfCompatible();
    }

    private @Nullable Mailer newMailerIfCompatible() {
        try {
            return newMailer();
        } catch (IncompatibleClassChangeError e) {
            return null; // the first email that needs it meets the same error, and reports it
        }
    }

    private Mailer newMailer() {
        Properties properties = new MailerProperties();
        // Otherwise Jakarta Mail looks up this machine's name, for a Message-ID that is replaced anyway.
        properties.setProperty("mail.host", "localhost");
        return MailerBuilder.usingSession(Session.getInstance(properties))
                .withCustomMailer(new HandingOverMailer())
                // Ignores a host application's simplejavamail.properties, which could add a Bcc or turn sending off.
                .withEmailDefaults(EmailBuilder.startingBlank().buildEmail())
                .withTransportModeLoggingOnly(false)
                .clearProxy()
                .clearEmailValidator() // EmailAddress is stricter
                .disablingAllClientValidation(true) // or a harmless "%0A" in a subject would make the email dead
                .buildMailer();
    }

    /** Returns what the destination returns. If the email cannot be composed, it logs why and returns nothing. */
    public <T> Optional<T> run(Mail mail, ExtraHeaders headers, Destination<T> destination) {
        return fastStreams.call(() -> {
            try {
                Transfer<T> transfer = new Transfer<>(mail, headers, destination);
                composeAndHandOver(mail, transfer);
                return Optional.ofNullable(transfer.result);
            } catch (IOException | MessagingException | RuntimeException e) {
                rethrowWrappedError(e);
                Throwable cause = requireNonNullElse(e.getCause(), e); // the Mailer's own message can quote the subject
                log.atWarn()
                        .addKeyValue("mail", mail.id())
                        .setCause(cause)
                        .log("Could not compose email {}", EmailNames.of(mail));
                return Optional.empty();
            }
        });
    }

    private void composeAndHandOver(Mail mail, Transfer<?> transfer) throws IOException, MessagingException {
        try {
            compose(mail, transfer);
        } catch (LinkageError e) {
            throw transfer.isHandedOver ? e : new IncompatibleLibraryError(e);
        }
    }

    /** An error such as a full heap says nothing about the email, which must not end because a library wrapped it. */
    private static void rethrowWrappedError(Exception failure) {
        Causes.ofType(Error.class, failure).findFirst().ifPresent(error -> {
            throw error;
        });
    }

    private void compose(Mail mail, Transfer<?> transfer) throws IOException, MessagingException {
        Optional<MimeMessage> prebuilt =
                composer instanceof EmailComposer emails ? emails.prebuilt(mail) : Optional.of(composer.compose(mail));
        if (prebuilt.isPresent()) { // a Mailer cannot send a finished message unchanged
            MimeMessage message = prebuilt.get();
            transfer.hasStoredDate = MessageContent.isPayloadOf(mail) && message.getHeader("Date") != null;
            transfer.hasFixedId = MessageHeaders.saveChanges(message, transfer.envelope.keepsMessageId());
            transfer.finish(message);
        } else {
            EmailPopulatingBuilder described = ((EmailComposer) composer).describe(mail);
            transfer.body = EncodedBody.takeFrom(described, keepsEncoding).orElse(null);
            if (transfer.body == null && !keepsEncoding) {
                TextEncoding.normalizeLines(described);
            }
            Email email = described.buildEmail();
            transfer.hasFixedId = email.getId() != null;
            ScopedValue.where(CURRENT, transfer)
                    .run(() -> requireNonNullElseGet(mailer, this::newMailer).sendMail(email, false));
        }
    }

    @Override
    public void close() {
        if (mailer != null) {
            mailer.shutdownConnectionPool();
        }
    }

    /** For every email, the Mailer formats its whole configuration for a debug message, even if that is not logged. */
    @SuppressWarnings("serial")
    private static final class MailerProperties extends Properties {

        @Override
        public synchronized String toString() {
            return "Bookpost's SMTP connections";
        }
    }

    /** One attempt to send one email. */
    private final class Transfer<T> {

        private final Mail mail;
        private final EmailAddress recipient;
        private final Envelope envelope;
        private final ExtraHeaders headers;
        private final Destination<T> destination;
        private boolean hasFixedId;
        private boolean hasStoredDate;
        private boolean isHandedOver;
        private @Nullable EncodedBody body;
        private @Nullable T result;

        Transfer(Mail mail, ExtraHeaders headers, Destination<T> destination) throws IOException {
            this.mail = mail;
            this.recipient = new EmailAddress(mail.recipient());
            this.envelope = Payloads.envelopeOf(mail);
            this.headers = headers;
            this.destination = destination;
        }

        void finishBuilt(MimeMessage message) throws IOException, MessagingException {
            if (body != null) {
                body.restoreIn(message);
            } else {
                MessageHeaders.correct(message, mail);
                if (!keepsEncoding) {
                    TextEncoding.chooseIn(message);
                }
                if (isRepeatable) {
                    RepeatableMessage.replaceRandomValues(message, mail);
                }
            }
            finish(message);
        }

        void finish(MimeMessage message) throws IOException, MessagingException {
            if (!hasFixedId) { // a generated id would change with each attempt
                String domain = (sender == null ? MessageHeaders.from(message) : sender).domain();
                Optional<TrackingCode> shared = sharesIds ? MessageHeaders.sharedCodeOf(mail) : Optional.empty();
                message.setHeader(
                        "Message-ID",
                        shared.map(code -> "<" + code.text() + "@" + domain + ">")
                                .orElseGet(() -> MessageHeaders.messageId(mail, domain)));
            }
            if (isRepeatable && !hasStoredDate) { // a requeue would change it, and providers set their own
                message.removeHeader("Date");
            }
            headers.addTo(message);
            MimeMessage complete = MessageHeaders.complete(message, mail, sender, options, composer);
            isHandedOver = true;
            result = destination.take(new ComposedMessage(complete, recipient, envelope));
        }
    }

    private static final class HandingOverMailer implements CustomMailer {

        @Override
        public void sendMessage(OperationalConfig config, Session session, Email email, MimeMessage message) {
            try {
                CURRENT.get().finishBuilt(message);
            } catch (IOException | MessagingException e) {
                throw new IllegalStateException(e);
            }
        }

        @Override
        public void testConnection(OperationalConfig config, Session session) {
            throw new UnsupportedOperationException("Use SmtpRelayCheck, which also tests the sender address");
        }
    }
}
