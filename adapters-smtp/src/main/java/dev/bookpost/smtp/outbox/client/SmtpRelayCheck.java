package dev.bookpost.smtp.outbox.client;

import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.SendOutcome;
import dev.bookpost.domain.outbox.SendOutcome.Delivered;
import dev.bookpost.domain.outbox.SendOutcome.Rejected;
import dev.bookpost.domain.outbox.SendOutcome.Unreachable;
import dev.bookpost.domain.outbox.providers.RelayCheck.Finding;
import dev.bookpost.domain.outbox.providers.RelayCheck.Result;
import dev.bookpost.domain.outbox.providers.TestEmail;
import dev.bookpost.domain.outbox.replies.RelayDenial;
import dev.bookpost.smtp.outbox.OAuthTokens;
import dev.bookpost.smtp.outbox.client.Relay.Security;
import dev.bookpost.smtp.outbox.mime.Recipients;
import jakarta.mail.Message;
import jakarta.mail.internet.MimeMessage;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Locale;
import java.util.UUID;
import org.simplejavamail.converter.EmailConverter;
import org.simplejavamail.email.EmailBuilder;

/** Sends as a dispatcher does, and looks closer if that fails. */
public record SmtpRelayCheck(Relay relay, EmailAddress sender, Duration deadline, SmtpOptions options) {

    private static final int GREETING_MILLIS = 3_000;

    public Result run(EmailAddress recipient, Locale language) {
        return run(recipient, SmtpProvider.of(relay), language);
    }

    /** Sends the test email with the headers that this provider needs. */
    public Result run(EmailAddress recipient, SmtpProvider provider, Locale language) {
        Mail mail = TestEmail.unstored(UUID.randomUUID(), "relay-test", recipient.value(), language, "");
        try (SmtpMailGateway gateway =
                new SmtpMailGateway(
                relay, sender, this::compose, deadline,
                options.withPipelining(false).withCombinedRecipients(false), provider)) {
            SendOutcome outcome = gateway.send(mail);
            Reply reply = outcome.reply();
            boolean denied = reply != null && RelayDenial.matches(reply) && !SmtpReplies.concernsLogin(reply);
            Finding finding = denied ? Finding.RELAY_DENIED : finding(outcome);
            boolean isUnexplained = finding == Finding.OTHER || finding == Finding.RECIPIENT_REFUSED;
            boolean isTemporary = reply != null && reply.code() / 100 == 4;
            return new Result(isUnexplained && isTemporary ? Finding.DEFERRED : finding, reply);
        }
    }

    private MimeMessage compose(Mail mail) {
        TestEmail text = TestEmail.in(mail.locale());
        return EmailConverter.emailToMimeMessage(EmailBuilder.startingBlank()
                .from(sender.value())
                .withRecipients(Recipients.of(null, mail.recipient(), Message.RecipientType.TO))
                .withSubject(text.subject())
                .withPlainText(text.sentence() + "\r\n")
                .buildEmail());
    }

    private Finding finding(SendOutcome outcome) {
        return switch (outcome) {
            case Delivered delivered -> Finding.WORKS;
            case Rejected rejected -> switch (rejected.cause()) {
                case SENDER -> Finding.SENDER_REFUSED;
                case AUTHENTICATION -> authenticationFinding(rejected.reply());
                case RATE_LIMIT, CONNECTION_LIMIT, QUOTA -> Finding.LIMIT_REACHED;
                case GREYLISTING -> Finding.DEFERRED;
                default -> rejected.atRecipient() ? Finding.RECIPIENT_REFUSED : Finding.OTHER;
            };
            case Unreachable unreachable -> switch (unreachable.why()) {
                case PASSWORD_REFUSED -> authenticationFinding(unreachable.reply());
                case SENDER_REFUSED -> Finding.SENDER_REFUSED;
                case NOT_ENCRYPTED -> relay.security() == Security.NONE
                        ? Finding.PORT_WANTS_STARTTLS
                        : lookCloser(Finding.NOT_ENCRYPTED);
                default -> OAuthTokens.isTokenFailure(unreachable.reply())
                        ? Finding.OAUTH_UNAVAILABLE
                        : lookCloser(Finding.OTHER);
            };
            default -> Finding.OTHER;
        };
    }

    private Finding authenticationFinding(Reply reply) {
        if (options.oauth() != null) {
            return Finding.OAUTH_REFUSED;
        }
        boolean passwordsAreDisabled = reply.text().matches("(?i).*(5\\.7\\.30\\b|basic authentication is).*");
        return passwordsAreDisabled ? Finding.OAUTH_REQUIRED : Finding.PASSWORD_REFUSED;
    }

    /** A relay that speaks in clear begins by itself; one that expects encryption waits. */
    private Finding lookCloser(Finding otherwise) {
        boolean connected = false;
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(InetAddress.getByName(relay.host()), relay.port()), GREETING_MILLIS);
            connected = true;
            socket.setSoTimeout(GREETING_MILLIS);
            boolean greets = socket.getInputStream().read() >= 0;
            return greets && relay.security() == Security.TLS ? Finding.PORT_WANTS_STARTTLS : otherwise;
        } catch (UnknownHostException e) {
            return Finding.NAME_UNKNOWN;
        } catch (SocketTimeoutException e) {
            if (!connected) {
                return Finding.PORT_CLOSED;
            }
            return relay.security() != Security.TLS ? Finding.PORT_WANTS_TLS : otherwise;
        } catch (IOException e) {
            return Finding.PORT_CLOSED;
        }
    }
}
