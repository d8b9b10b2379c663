package dev.bookpost.smtp.outbox;

import static java.util.Objects.requireNonNullElse;

import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailGateway;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.SendOutcome;
import dev.bookpost.domain.outbox.SendOutcome.Unsendable;
import dev.bookpost.domain.outbox.internal.Envelope;
import dev.bookpost.smtp.outbox.internal.Payloads;
import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import jakarta.mail.internet.MimeMessage;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.Properties;
import java.util.function.BooleanSupplier;
import org.simplejavamail.api.email.Email;
import org.simplejavamail.api.email.EmailPopulatingBuilder;
import org.simplejavamail.api.mailer.CustomMailer;
import org.simplejavamail.api.mailer.Mailer;
import org.simplejavamail.api.mailer.config.OperationalConfig;
import org.simplejavamail.email.EmailBuilder;
import org.simplejavamail.mailer.MailerBuilder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends emails to one mail server through Simple Java Mail. Its {@link Mailer} builds each message and passes it to our
 * own connections, which know how far the message got when something fails.
 */
public final class SmtpMailGateway implements MailGateway, AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(SmtpMailGateway.class);

    private final EmailAddress sender;
    private final Composer composer;
    private final SmtpOptions options;
    private final SmtpConnectionPool connections;
    private final Mailer mailer;
    private final StreamProviderLoader fastStreams = new StreamProviderLoader();

    /** A {@link CustomMailer} takes no context and returns nothing, but it runs on the caller's thread. */
    private final ThreadLocal<Transfer> current = new ThreadLocal<>();

    /** The deadline covers the whole send, including the wait for the final reply. */
    public SmtpMailGateway(Relay relay, EmailAddress sender, Composer composer, Duration deadline) {
        this(relay, sender, composer, deadline, SmtpOptions.DEFAULT.withFinalReplyTimeout(Duration.ZERO));
    }

    /** @param sender the envelope sender, or null to use the From address of each message */
    public SmtpMailGateway(
            Relay relay, EmailAddress sender, Composer composer, Duration deadline, SmtpOptions options) {
        this.sender = sender;
        this.composer = composer;
        this.options = options;
        mailer = MailerBuilder.usingSession(Session.getInstance(new MailerProperties()))
                .withCustomMailer(new StageTrackingMailer())
                // Ignores a host application's simplejavamail.properties, which could add a Bcc or turn sending off.
                .withEmailDefaults(EmailBuilder.startingBlank().buildEmail())
                .withTransportModeLoggingOnly(false)
                .clearProxy()
                .clearEmailValidator() // EmailAddress is stricter
                .disablingAllClientValidation(true) // or a harmless "%0A" in a subject would make the email dead
                .buildMailer();
        connections = new SmtpConnectionPool(relay, sender, deadline, options);
    }

    @Override
    public SendOutcome send(Mail mail) {
        return send(mail, () -> false);
    }

    @Override
    public SendOutcome send(Mail mail, BooleanSupplier mayKeepWaiting) {
        return fastStreams.call(() -> composeAndSend(mail, mayKeepWaiting));
    }

    private SendOutcome composeAndSend(Mail mail, BooleanSupplier mayKeepWaiting) {
        try {
            Transfer transfer = new Transfer(mail, mayKeepWaiting);
            Optional<MimeMessage> prebuilt = composer instanceof EmailComposer emails
                    ? emails.prebuilt(mail)
                    : Optional.of(composer.compose(mail));
            if (prebuilt.isPresent()) { // a Mailer cannot send a finished message unchanged
                MimeMessage message = prebuilt.get();
                transfer.hasFixedId = MessageHeaders.saveChanges(message, transfer.envelope.keepsMessageId());
                transfer.run(message);
            } else {
                EmailPopulatingBuilder described = ((EmailComposer) composer).describe(mail);
                transfer.body = EncodedBody.takeFrom(described).orElse(null);
                Email email = described.buildEmail();
                transfer.hasFixedId = email.getId() != null;
                current.set(transfer);
                mailer.sendMail(email, false);
            }
            return transfer.outcome;
        } catch (IOException | MessagingException | RuntimeException e) {
            Throwable cause = requireNonNullElse(e.getCause(), e); // the Mailer's own message can quote the subject
            log.atWarn().addKeyValue("mail", mail.id()).setCause(cause).log("Could not compose email {}", mail.id());
            return new Unsendable(new Reply(0, "The email could not be composed or addressed. See the log."));
        } finally {
            current.remove();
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
    private final class Transfer {

        private final Mail mail;
        private final EmailAddress recipient;
        private final Envelope envelope;
        private final BooleanSupplier mayKeepWaiting;
        private boolean hasFixedId;
        private EncodedBody body;
        private SendOutcome outcome;

        Transfer(Mail mail, BooleanSupplier mayKeepWaiting) throws IOException {
            this.mail = mail;
            this.recipient = new EmailAddress(mail.recipient());
            this.envelope = Payloads.envelopeOf(mail);
            this.mayKeepWaiting = mayKeepWaiting;
        }

        void run(MimeMessage message) throws IOException, MessagingException {
            if (!hasFixedId) { // a generated id would change with each attempt
                String domain = (sender == null ? MessageHeaders.from(message) : sender).domain();
                message.setHeader("Message-ID", MessageHeaders.messageId(mail, domain));
            }
            MimeMessage complete = MessageHeaders.complete(message, mail, sender, options);
            outcome = connections.send(new AddressedMessage(complete, recipient, envelope), mayKeepWaiting);
        }
    }

    private final class StageTrackingMailer implements CustomMailer {

        @Override
        public void sendMessage(OperationalConfig config, Session session, Email email, MimeMessage message) {
            try {
                Transfer transfer = current.get();
                if (transfer.body == null) {
                    MessageHeaders.correct(message, transfer.mail);
                } else {
                    transfer.body.restoreIn(message);
                }
                transfer.run(message);
            } catch (IOException | MessagingException e) {
                throw new IllegalStateException(e);
            }
        }

        @Override
        public void testConnection(OperationalConfig config, Session session) {
            throw new UnsupportedOperationException("Use SmtpRelayCheck, which also tests the sender address");
        }
    }

    /** Mails that are being sent still end, well or at their deadline. */
    @Override
    public void close() {
        connections.close();
        mailer.shutdownConnectionPool();
    }
}
