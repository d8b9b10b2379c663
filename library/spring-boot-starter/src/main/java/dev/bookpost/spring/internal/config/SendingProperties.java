package dev.bookpost.spring.internal.config;

import static dev.bookpost.spring.internal.config.OutboxProperties.set;
import static dev.bookpost.spring.internal.config.OutboxProperties.setText;
import static java.util.Objects.requireNonNullElse;

import dev.bookpost.domain.outbox.Backoff;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.outbox.MailOutboxBuilder;
import dev.bookpost.outbox.MailServer;
import dev.bookpost.smtp.outbox.OAuthTokens;
import dev.bookpost.smtp.outbox.client.Relay;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.NestedConfigurationProperty;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.core.env.Environment;
import org.springframework.util.Assert;
import org.springframework.util.StringUtils;

/**
 * The {@code bookpost.outbox} properties for signing, logins, timeouts, bounces and Kafka.
 *
 * @param replyTo Reply-To of emails that have none. If there is a default sender, it applies only to emails from it.
 * @param envelopeFrom Envelope sender, which receives bounces. It takes precedence over mail.smtp.from.
 * @param trustedCertificates Path of a PEM file with the certificates to trust for SMTP and IMAP.
 * @param sendDeadline Timeout for sending one email, up to the end of the message. Defaults to a third of the lease.
 * @param finalReplyTimeout Wait for the reply to a complete message, at most 10m. With 0, the send deadline includes
 *     this wait.
 * @param pipelining Whether to send an email's SMTP commands together, if the mail server offers it.
 * @param combineRecipients Whether the recipients of a message share an SMTP transaction. A bounce of such a message
 *     suppresses no address.
 * @param keepSubjects Whether to keep the first 200 characters of each subject, and show them to everyone who may open
 *     the console.
 * @param maxPerRecipient Most emails to one address in 24 hours, up to 10,000. Further ones become dead. There is no
 *     limit by default.
 * @param unlimitedRecipients Addresses and *@domains that have no limit per recipient and cause no flood alert.
 * @param messagesPerConnection How many messages to send on an SMTP connection before opening a new one. By default, 10
 *     for Exim, and otherwise unlimited.
 * @param batch Maximum number of emails claimed at once.
 * @param backoff How the delay changes from one attempt to the next.
 * @param retryFor How long refused emails are retried, such as 3d. Without it, they get max-attempts attempts.
 * @param countAllFailures Whether every failure counts as one attempt, including outages, rate limits and permanent
 *     rejections.
 * @param holdUncertain Kinds of email that are marked dead, not retried, when they may have been delivered.
 */
@ConfigurationProperties("bookpost.outbox")
@NullMarked
public record SendingProperties(
        @Nullable String replyTo,
        @Nullable String envelopeFrom,
        @Nullable String trustedCertificates,
        @Nullable Duration sendDeadline,
        @Nullable Duration finalReplyTimeout,
        @DefaultValue("true") boolean pipelining,
        boolean combineRecipients,
        boolean keepSubjects,
        @Nullable Integer maxPerRecipient,
        @DefaultValue List<String> unlimitedRecipients,
        @Nullable Integer messagesPerConnection,
        @Nullable Integer batch,
        @Nullable Backoff backoff,
        @Nullable Duration retryFor,
        boolean countAllFailures,
        @DefaultValue List<String> holdUncertain,
        @DefaultValue Dkim dkim,
        @DefaultValue OAuth oauth,
        @DefaultValue BounceMailbox bounceMailbox,
        @DefaultValue @NestedConfigurationProperty KafkaProperties kafka) {

    public static SendingProperties of(Environment environment) {
        return Binder.get(environment).bindOrCreate("bookpost.outbox", SendingProperties.class);
    }

    /** Returns the OAuth tokens for the mail server, if there are any. The bounce mailbox shares them. */
    public @Nullable OAuthTokens applyTo(MailOutboxBuilder builder, OutboxProperties outbox) {
        setText("reply-to", replyTo, builder::replyTo);
        setText("envelope-from", envelopeFrom, builder::envelopeFrom);
        setText("trusted-certificates", trustedCertificates, file -> builder.trustedCertificates(Path.of(file)));
        Optional.ofNullable(sendDeadline).ifPresent(builder::sendDeadline);
        Optional.ofNullable(finalReplyTimeout).ifPresent(builder::finalReplyTimeout);
        builder.pipelining(pipelining).combineRecipients(combineRecipients).keepSubjects(keepSubjects);
        set(
                "messages-per-connection",
                () -> Optional.ofNullable(messagesPerConnection).ifPresent(builder::messagesPerConnection));
        set("max-per-recipient", () -> Optional.ofNullable(maxPerRecipient).ifPresent(builder::maxPerRecipient));
        set("unlimited-recipients", () -> builder.unlimitedRecipients(unlimitedRecipients.toArray(String[]::new)));
        Optional.ofNullable(batch).ifPresent(builder::batch);
        set("retry-for", () -> Optional.ofNullable(retryFor).ifPresent(builder::retryFor));
        Optional.ofNullable(backoff).ifPresent(builder::backoff);
        builder.countAllFailures(countAllFailures).holdUncertain(holdUncertain.toArray(String[]::new));
        set("dkim", () -> dkim.applyTo(builder, outbox.from()));
        set("kafka", () -> kafka.applyTo(builder));
        OAuthTokens tokens = oauth.tokens();
        set("bounce-mailbox", () -> bounceMailbox.applyTo(builder, tokens));
        if (tokens != null
                && StringUtils.hasText(outbox.url())
                && !outbox.capturesAll()
                && !bounceMailbox.usesOAuth()) {
            throw new OutboxSetupException(
                    "bookpost.outbox.oauth is set, but bookpost.outbox.url logs in only as that URL says.",
                    "Set spring.mail.host and spring.mail.username instead of the URL, or remove the OAuth properties.");
        }
        return tokens;
    }

    /**
     * The selectors and the key files correspond by position.
     *
     * @param domain DKIM signing domain. Defaults to the default sender's.
     * @param selector DKIM selectors, one for each key.
     * @param key Paths of PEM files with DKIM private keys (RSA or Ed25519).
     */
    record Dkim(
            @Nullable String domain,
            @DefaultValue List<String> selector,
            @DefaultValue List<String> key) {

        void applyTo(MailOutboxBuilder builder, @Nullable String sender) {
            Assert.isTrue(selector.size() == key.size(), "Set dkim.key to one file for each dkim.selector.");
            for (int i = 0; i < key.size(); i++) {
                builder.dkim(domainOr(sender), selector.get(i), Path.of(key.get(i)));
            }
        }

        private String domainOr(@Nullable String sender) {
            return Optional.ofNullable(domain)
                    .or(() -> Optional.ofNullable(sender)
                            .flatMap(EmailAddress::parseAnyHost)
                            .map(EmailAddress::domain))
                    .orElseThrow(() -> new IllegalArgumentException("Set dkim.domain, or bookpost.outbox.from."));
        }
    }

    /**
     * An empty token URL turns OAuth off, so that a profile can unset it.
     *
     * @param tokenUrl OAuth token endpoint. Setting it turns on XOAUTH2 for spring.mail.username.
     * @param clientId OAuth client id.
     * @param clientSecret OAuth client secret.
     * @param refreshToken OAuth refresh token, for Google. Without it, client credentials are used.
     * @param scope OAuth scope for client credentials.
     */
    record OAuth(
            @Nullable String tokenUrl,
            @DefaultValue("") String clientId,
            @DefaultValue("") String clientSecret,
            @DefaultValue("") String refreshToken,
            @DefaultValue(OAuthTokens.MICROSOFT_SCOPE) String scope) {

        @Nullable
        OAuthTokens tokens() {
            if (tokenUrl == null ? (clientId + clientSecret + refreshToken).isBlank() : tokenUrl.isBlank()) {
                return null;
            }
            if (tokenUrl == null || clientId.isBlank() || (clientSecret + refreshToken).isBlank()) {
                throw new OutboxSetupException(
                        "bookpost.outbox.oauth is incomplete.",
                        "Set its token-url, client-id and client-secret. With a refresh-token, the secret is optional.");
            }
            try {
                URI endpoint = new URI(tokenUrl.strip());
                return refreshToken.isBlank()
                        ? OAuthTokens.clientCredentials(endpoint, clientId, clientSecret, scope)
                        : OAuthTokens.refreshToken(endpoint, clientId, clientSecret, refreshToken);
            } catch (URISyntaxException | IllegalArgumentException e) {
                throw new OutboxSetupException(
                        "bookpost.outbox.oauth.token-url is invalid.", "Set it to an https:// URL.");
            }
        }

        /** Leaves out the secrets. */
        @Override
        public String toString() {
            return "bookpost.outbox.oauth";
        }
    }

    /**
     * An empty host turns it off.
     *
     * @param host IMAP server of the mailbox that receives bounces.
     * @param port IMAP port. Defaults to 993 for TLS and 143 otherwise.
     * @param security IMAP encryption.
     * @param username IMAP user name.
     * @param password IMAP password. Without it, the OAuth properties are used.
     * @param folder IMAP folder to read.
     * @param pollInterval How often to read the bounce mailbox.
     */
    record BounceMailbox(
            @Nullable String host,
            @Nullable Integer port,
            @DefaultValue("tls") Relay.Security security,
            @DefaultValue("") String username,
            @DefaultValue("") String password,
            @Nullable String folder,
            @Nullable Duration pollInterval) {

        boolean usesOAuth() {
            return StringUtils.hasText(host) && password.isEmpty();
        }

        void applyTo(MailOutboxBuilder builder, @Nullable OAuthTokens tokens) {
            Optional.ofNullable(folder).ifPresent(builder::bounceFolder);
            Optional.ofNullable(pollInterval).ifPresent(builder::bouncePollInterval);
            if (host == null || host.isBlank()) {
                Assert.isTrue(host != null || username.isBlank(), "Set bounce-mailbox.host.");
                return;
            }
            Assert.hasText(username, "Set bounce-mailbox.username.");
            MailServer server = switch (security) {
                case TLS -> MailServer.tls(host, requireNonNullElse(port, 993));
                case STARTTLS -> MailServer.startTls(host, requireNonNullElse(port, 143));
                case NONE -> MailServer.unencrypted(host, requireNonNullElse(port, 143));
            };
            if (!usesOAuth()) {
                builder.bounceMailbox(server.login(username, password));
            } else if (tokens != null) {
                builder.bounceMailbox(server.oauth(username, tokens));
            } else {
                throw new IllegalArgumentException("Set bounce-mailbox.password, or the OAuth properties.");
            }
        }

        /** Leaves out the password. */
        @Override
        public String toString() {
            return "bookpost.outbox.bounce-mailbox";
        }
    }
}
