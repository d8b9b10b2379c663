package dev.bookpost.smtp.outbox;

import dev.bookpost.domain.outbox.EmailAddress;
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
 * @param replyTo used for messages that have no Reply-To of their own. An application's email gets it only if it is
 *     from the gateway's sender and the two addresses differ
 * @param tls used instead of the JVM's trusted certificates
 * @param oauth used instead of a password
 */
@NullMarked
public record SmtpOptions(
        Duration finalReplyTimeout,
        @Nullable EmailAddress envelopeFrom,
        @Nullable EmailAddress replyTo,
        @Nullable SSLContext tls,
        @Nullable OAuthTokens oauth,
        List<DkimKey> dkimKeys) {

    /** Waits ten minutes for the final reply, as RFC 5321 recommends in section 4.5.3.2.6. */
    public static final SmtpOptions DEFAULT =
            new SmtpOptions(Duration.ofMinutes(10), null, null, null, null, List.of());

    /** Returns these options with another timeout. */
    public SmtpOptions withFinalReplyTimeout(Duration timeout) {
        return new SmtpOptions(timeout, envelopeFrom, replyTo, tls, oauth, dkimKeys);
    }

    /** Returns these options with XOAUTH2 authentication. */
    public SmtpOptions withOAuth(OAuthTokens tokens) {
        return new SmtpOptions(finalReplyTimeout, envelopeFrom, replyTo, tls, tokens, dkimKeys);
    }

    /** Returns these options with other trusted certificates. */
    public SmtpOptions withTls(SSLContext context) {
        return new SmtpOptions(finalReplyTimeout, envelopeFrom, replyTo, context, oauth, dkimKeys);
    }

    /** Returns these options with another envelope sender. */
    public SmtpOptions withEnvelopeFrom(@Nullable EmailAddress address) {
        return new SmtpOptions(finalReplyTimeout, address, replyTo, tls, oauth, dkimKeys);
    }
}
