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
        boolean combinedRecipients) {

    /** Waits ten minutes for the final reply, as RFC 5321 recommends in section 4.5.3.2.6. */
    public static final SmtpOptions DEFAULT =
            new SmtpOptions(Duration.ofMinutes(10), null, null, null, null, List.of(), true, false);

    public MessageOptions messages() {
        return new MessageOptions(replyTo, dkimKeys);
    }

    public SmtpOptions withFinalReplyTimeout(Duration finalReplyTimeout) {
        return new SmtpOptions(
                finalReplyTimeout, envelopeFrom, replyTo, tls, oauth, dkimKeys, pipelining, combinedRecipients);
    }

    public SmtpOptions withEnvelopeFrom(@Nullable EmailAddress envelopeFrom) {
        return new SmtpOptions(
                finalReplyTimeout, envelopeFrom, replyTo, tls, oauth, dkimKeys, pipelining, combinedRecipients);
    }

    public SmtpOptions withReplyTo(@Nullable EmailAddress replyTo) {
        return new SmtpOptions(
                finalReplyTimeout, envelopeFrom, replyTo, tls, oauth, dkimKeys, pipelining, combinedRecipients);
    }

    public SmtpOptions withTls(@Nullable SSLContext tls) {
        return new SmtpOptions(
                finalReplyTimeout, envelopeFrom, replyTo, tls, oauth, dkimKeys, pipelining, combinedRecipients);
    }

    public SmtpOptions withOAuth(@Nullable OAuthTokens oauth) {
        return new SmtpOptions(
                finalReplyTimeout, envelopeFrom, replyTo, tls, oauth, dkimKeys, pipelining, combinedRecipients);
    }

    public SmtpOptions withDkimKeys(List<DkimKey> dkimKeys) {
        return new SmtpOptions(
                finalReplyTimeout, envelopeFrom, replyTo, tls, oauth, dkimKeys, pipelining, combinedRecipients);
    }

    public SmtpOptions withPipelining(boolean pipelining) {
        return new SmtpOptions(
                finalReplyTimeout, envelopeFrom, replyTo, tls, oauth, dkimKeys, pipelining, combinedRecipients);
    }

    public SmtpOptions withCombinedRecipients(boolean combinedRecipients) {
        return new SmtpOptions(
                finalReplyTimeout, envelopeFrom, replyTo, tls, oauth, dkimKeys, pipelining, combinedRecipients);
    }
}
