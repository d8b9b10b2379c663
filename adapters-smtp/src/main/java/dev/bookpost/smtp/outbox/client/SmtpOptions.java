package dev.bookpost.smtp.outbox.client;

import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.smtp.outbox.OAuthTokens;
import dev.bookpost.smtp.outbox.mime.DkimKey;
import dev.bookpost.smtp.outbox.mime.MessageOptions;
import java.time.Duration;
import java.util.List;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Optional behaviour of {@link SmtpMailGateway}. Start from {@link #DEFAULT}.
 *
 * @param finalReplyTimeout how long to wait for the reply to a complete message; zero applies the send deadline
 * @param envelopeFrom where bounces go, if not to the sender
 * @param replyTo see {@link MessageOptions}
 * @param tls used instead of the JVM's trusted certificates
 * @param oauth used instead of a password
 * @param pipelining whether MAIL, RCPT and DATA are sent together, if the server offers that
 * @param combinedRecipients whether the emails of one message share a transaction. A provider whose events are matched
 *     never gets one
 * @param client the application's own settings for its server
 */
@NullMarked
public record SmtpOptions(
        Duration finalReplyTimeout,
        @Nullable EmailAddress envelopeFrom,
        @Nullable EmailAddress replyTo,
        @Nullable SSLContext tls,
        @Nullable OAuthTokens oauth,
        List<DkimKey> dkimKeys,
        boolean pipelining,
        boolean combinedRecipients,
        ClientSettings client) {

    /** Waits ten minutes for the final reply, as RFC 5321 recommends in section 4.5.3.2.6. */
    public static final SmtpOptions DEFAULT = new SmtpOptions(
            Duration.ofMinutes(10), null, null, null, null, List.of(), true, false, ClientSettings.DEFAULT);

    public MessageOptions messages() {
        return new MessageOptions(replyTo, dkimKeys);
    }

    public SmtpOptions withFinalReplyTimeout(Duration finalReplyTimeout) {
        return new SmtpOptions(
                finalReplyTimeout, envelopeFrom, replyTo, tls, oauth, dkimKeys, pipelining, combinedRecipients, client);
    }

    public SmtpOptions withEnvelopeFrom(@Nullable EmailAddress envelopeFrom) {
        return new SmtpOptions(
                finalReplyTimeout, envelopeFrom, replyTo, tls, oauth, dkimKeys, pipelining, combinedRecipients, client);
    }

    public SmtpOptions withReplyTo(@Nullable EmailAddress replyTo) {
        return new SmtpOptions(
                finalReplyTimeout, envelopeFrom, replyTo, tls, oauth, dkimKeys, pipelining, combinedRecipients, client);
    }

    public SmtpOptions withTls(@Nullable SSLContext tls) {
        return new SmtpOptions(
                finalReplyTimeout, envelopeFrom, replyTo, tls, oauth, dkimKeys, pipelining, combinedRecipients, client);
    }

    public SmtpOptions withOAuth(@Nullable OAuthTokens oauth) {
        return new SmtpOptions(
                finalReplyTimeout, envelopeFrom, replyTo, tls, oauth, dkimKeys, pipelining, combinedRecipients, client);
    }

    public SmtpOptions withDkimKeys(List<DkimKey> dkimKeys) {
        return new SmtpOptions(
                finalReplyTimeout, envelopeFrom, replyTo, tls, oauth, dkimKeys, pipelining, combinedRecipients, client);
    }

    public SmtpOptions withPipelining(boolean pipelining) {
        return new SmtpOptions(
                finalReplyTimeout, envelopeFrom, replyTo, tls, oauth, dkimKeys, pipelining, combinedRecipients, client);
    }

    public SmtpOptions withCombinedRecipients(boolean combinedRecipients) {
        return new SmtpOptions(
                finalReplyTimeout, envelopeFrom, replyTo, tls, oauth, dkimKeys, pipelining, combinedRecipients, client);
    }

    public SmtpOptions withClient(ClientSettings client) {
        return new SmtpOptions(
                finalReplyTimeout, envelopeFrom, replyTo, tls, oauth, dkimKeys, pipelining, combinedRecipients, client);
    }
}
