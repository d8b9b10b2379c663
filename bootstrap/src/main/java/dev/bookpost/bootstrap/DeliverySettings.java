package dev.bookpost.bootstrap;

import static java.util.Objects.requireNonNullElse;

import dev.bookpost.application.outbox.runtime.OutboxOptions;
import dev.bookpost.domain.outbox.Backoff;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.providers.Loopback;
import dev.bookpost.domain.outbox.rules.RecipientLimit;
import dev.bookpost.smtp.outbox.OAuthTokens;
import dev.bookpost.smtp.outbox.client.Relay;
import dev.bookpost.smtp.outbox.client.SmtpOptions;
import dev.bookpost.smtp.outbox.client.TrustedCertificates;
import dev.bookpost.smtp.outbox.mime.DkimKey;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Settings for pacing, authentication, signing, bounces and alerts. */
@NullMarked
public final class DeliverySettings {

    @Option(
            names = "--smtp-max-per-second",
            description = "Maximum emails per second from this process, such as 14 or 0.5.")
    public @Nullable Double smtpMaxPerSecond;

    @Option(
            names = "--outbox-max-per-recipient",
            description =
                    "Most emails to one address in 24 hours, up to 10,000. Further ones become dead. There is no limit by default.")
    public @Nullable Integer outboxMaxPerRecipient;

    @Option(
            names = "--outbox-unlimited-recipients",
            split = ",",
            description = "Addresses and *@domains that have no limit per recipient and cause no flood alert.")
    public List<String> outboxUnlimitedRecipients = List.of();

    @Option(
            names = "--keep-contents",
            description =
                    "How long a sent email can be read and resent. By default, only members' booking emails are kept, for seven days. Zero keeps nothing.")
    public @Nullable Duration keepContents;

    @Option(names = "--smtp-ca", description = "PEM file with the certificates to trust for SMTP and IMAP.")
    public @Nullable Path smtpCa;

    @Option(names = "--smtp-oauth-token-url", description = "OAuth token endpoint. Setting it turns on XOAUTH2.")
    public @Nullable String smtpOauthTokenUrl;

    @Option(names = "--smtp-oauth-client-id", description = "OAuth client id.")
    public @Nullable String smtpOauthClientId;

    @Option(names = "--smtp-oauth-client-secret", description = "OAuth client secret.")
    public @Nullable String smtpOauthClientSecret;

    @Option(
            names = "--smtp-oauth-refresh-token",
            description = "OAuth refresh token, for Google. Without it, client credentials are used.")
    public @Nullable String smtpOauthRefreshToken;

    @Option(names = "--smtp-oauth-scope", description = "OAuth scope for client credentials.")
    public String smtpOauthScope = OAuthTokens.MICROSOFT_SCOPE;

    @Option(names = "--mail-reply-to", description = "Reply-To address. Defaults to the sender.")
    public @Nullable EmailAddress mailReplyTo;

    @Option(
            names = "--mail-envelope-from",
            description = "Envelope sender, which receives bounces. Defaults to the sender.")
    public @Nullable EmailAddress mailEnvelopeFrom;

    @Option(names = "--dkim-selector", split = ",", description = "DKIM selectors, one for each key.")
    public List<String> dkimSelector = List.of();

    @Option(names = "--dkim-key", split = ",", description = "PEM files with DKIM private keys (RSA or Ed25519).")
    public List<String> dkimKey = List.of();

    @Option(names = "--dkim-domain", description = "DKIM signing domain. Defaults to the sender's.")
    public @Nullable String dkimDomain;

    @Option(
            names = "--outbox-final-reply-timeout",
            description = "Wait for the reply to a complete message. Defaults to 10m, or to 0 if you set the send"
                    + " deadline. With 0, the send deadline includes this wait.")
    public @Nullable Duration outboxFinalReplyTimeout;

    @Option(
            names = "--smtp-pipelining",
            arity = "0..1",
            fallbackValue = "true",
            description = "Send an email's SMTP commands together, if the mail server offers it.")
    public boolean smtpPipelining = true;

    @Option(
            names = "--smtp-combine-recipients",
            arity = "0..1",
            fallbackValue = "true",
            description = "Send the copies of an application's message in one SMTP transaction.")
    public boolean smtpCombineRecipients;

    @Option(
            names = "--smtp-messages-per-connection",
            description = "Reconnect after this many messages. Defaults to 10 for Exim, and otherwise to no limit.")
    public @Nullable Integer smtpMessagesPerConnection;

    @Option(names = "--outbox-backoff", description = "Delay between attempts: ${COMPLETION-CANDIDATES}.")
    public Backoff outboxBackoff = Backoff.FIXED;

    @Option(
            names = "--outbox-retry-for",
            description = "Retry refused emails for this long, such as P3D, instead of counting their attempts.")
    public @Nullable Duration outboxRetryFor;

    @Option(
            names = "--outbox-count-all-failures",
            arity = "0..1",
            fallbackValue = "true",
            description = "Count every failure as an attempt, including outages and rate limits.")
    public boolean outboxCountAllFailures;

    @Option(names = "--bounce-imap-host", description = "IMAP server of the mailbox that receives bounces.")
    public @Nullable String bounceImapHost;

    @Option(names = "--bounce-imap-port", description = "IMAP port. Defaults to 993 for TLS and 143 otherwise.")
    public @Nullable Integer bounceImapPort;

    @Option(names = "--bounce-imap-security", description = "IMAP encryption: ${COMPLETION-CANDIDATES}.")
    public Relay.Security bounceImapSecurity = Relay.Security.TLS;

    @Option(names = "--bounce-imap-user", description = "IMAP user name.")
    public @Nullable String bounceImapUser;

    @Option(
            names = "--bounce-imap-password",
            description = "IMAP password. Without it, the SMTP OAuth settings are used.")
    public @Nullable String bounceImapPassword;

    @Option(names = "--bounce-imap-folder", description = "IMAP folder to read.")
    public String bounceImapFolder = "INBOX";

    @Option(names = "--bounce-poll", description = "How often to read the bounce mailbox.")
    public Duration bouncePoll = OutboxOptions.DEFAULT.bouncePoll();

    @Option(
            names = "--alert-webhook-url",
            description =
                    "Webhook of a chat, such as Slack, that is called when sending stops, or emails are delayed or lost.")
    public @Nullable String alertWebhookUrl;

    boolean usesOAuth() {
        return smtpOauthTokenUrl != null;
    }

    /** Returns one message for each invalid value or combination. */
    List<String> errors(Settings settings) {
        List<String> errors = new ArrayList<>(oauthErrors(settings));
        if (errors.isEmpty()) {
            try {
                smtpOptions(settings);
            } catch (IllegalArgumentException e) {
                errors.add(String.valueOf(e.getMessage()));
            }
        }
        if (outboxRetryFor != null && outboxCountAllFailures) {
            errors.add(
                    "BOOKPOST_OUTBOX_RETRY_FOR and BOOKPOST_OUTBOX_COUNT_ALL_FAILURES contradict each other. Remove one of them.");
        }
        errors.addAll(bounceErrors());
        errors.addAll(recipientLimitErrors());
        if (smtpMaxPerSecond != null && !(smtpMaxPerSecond >= 0.001)) {
            errors.add("BOOKPOST_SMTP_MAX_PER_SECOND must be at least 0.001.");
        }
        if (finalReplyTimeout(settings).compareTo(SmtpOptions.DEFAULT.finalReplyTimeout()) > 0) {
            errors.add("BOOKPOST_OUTBOX_FINAL_REPLY_TIMEOUT must be at most 10m.");
        }
        if (alertWebhookUrl != null && httpUrl(alertWebhookUrl).isEmpty()) {
            errors.add("BOOKPOST_ALERT_WEBHOOK_URL must be an http:// or https:// URL.");
        }
        return errors;
    }

    private List<String> recipientLimitErrors() {
        try {
            RecipientLimit.NONE.withMax(outboxMaxPerRecipient).exceptFor(outboxUnlimitedRecipients);
            return List.of();
        } catch (IllegalArgumentException e) {
            return List.of(
                    "BOOKPOST_OUTBOX_MAX_PER_RECIPIENT or BOOKPOST_OUTBOX_UNLIMITED_RECIPIENTS: " + e.getMessage());
        }
    }

    private List<String> oauthErrors(Settings settings) {
        boolean anySet = Stream.of(smtpOauthTokenUrl, smtpOauthClientId, smtpOauthClientSecret, smtpOauthRefreshToken)
                .anyMatch(Objects::nonNull);
        boolean complete = Stream.of(smtpOauthTokenUrl, smtpOauthClientId, settings.smtpUser)
                        .allMatch(Objects::nonNull)
                && (smtpOauthClientSecret != null || smtpOauthRefreshToken != null);
        return anySet && !complete
                ? List.of("OAuth needs BOOKPOST_SMTP_USER, BOOKPOST_SMTP_OAUTH_TOKEN_URL, BOOKPOST_SMTP_OAUTH_CLIENT_ID"
                        + " and BOOKPOST_SMTP_OAUTH_CLIENT_SECRET. With a refresh token, the secret is optional.")
                : List.of();
    }

    private List<String> bounceErrors() {
        if (bounceImapHost == null) {
            return bounceImapUser == null ? List.of() : List.of("BOOKPOST_BOUNCE_IMAP_HOST is missing.");
        }
        List<String> errors = new ArrayList<>();
        if (bounceImapUser == null) {
            errors.add("BOOKPOST_BOUNCE_IMAP_USER is missing.");
        }
        if (bounceImapPassword == null && !usesOAuth()) {
            errors.add("BOOKPOST_BOUNCE_IMAP_PASSWORD is missing.");
        }
        if (bounceImapSecurity == Relay.Security.NONE && !Loopback.matches(bounceImapHost)) {
            errors.add("BOOKPOST_BOUNCE_IMAP_SECURITY=none would send the password unencrypted. Use tls or starttls.");
        }
        return errors;
    }

    static Optional<URI> httpUrl(String text) {
        try {
            return Optional.of(new URI(text)).filter(url -> text.matches("https?://.*") && url.getHost() != null);
        } catch (URISyntaxException e) {
            return Optional.empty();
        }
    }

    Duration finalReplyTimeout(Settings settings) {
        return requireNonNullElse(
                outboxFinalReplyTimeout,
                settings.hasExplicitSendDeadline() ? Duration.ZERO : SmtpOptions.DEFAULT.finalReplyTimeout());
    }

    List<String> warnings(Settings settings) {
        return outboxFinalReplyTimeout == null && settings.hasExplicitSendDeadline()
                ? List.of("BOOKPOST_OUTBOX_SEND_DEADLINE is set, so it also limits the wait for the final reply, and a"
                        + " slow mail server can cause duplicates. Set BOOKPOST_OUTBOX_FINAL_REPLY_TIMEOUT to 10m to"
                        + " wait longer, or to 0 to keep this.")
                : List.of();
    }

    SmtpOptions smtpOptions(Settings settings) {
        EmailAddress replyTo = mailReplyTo == null ? settings.mailFrom : mailReplyTo;
        return SmtpOptions.DEFAULT
                .withFinalReplyTimeout(finalReplyTimeout(settings))
                .withEnvelopeFrom(mailEnvelopeFrom)
                .withReplyTo(replyTo)
                .withTls(tls())
                .withOAuth(oauth())
                .withDkimKeys(dkimKeys(settings.mailFrom))
                .withPipelining(smtpPipelining)
                .withCombinedRecipients(smtpCombineRecipients);
    }

    private @Nullable SSLContext tls() {
        try {
            return smtpCa == null ? null : TrustedCertificates.read(smtpCa);
        } catch (IOException e) {
            throw new IllegalArgumentException("BOOKPOST_SMTP_CA: " + e.getMessage(), e);
        }
    }

    private @Nullable OAuthTokens oauth() {
        if (smtpOauthTokenUrl == null || smtpOauthClientId == null) {
            return null;
        }
        URI endpoint = httpUrl(smtpOauthTokenUrl)
                .orElseThrow(
                        () -> new IllegalArgumentException("BOOKPOST_SMTP_OAUTH_TOKEN_URL must be an https:// URL."));
        return smtpOauthRefreshToken == null
                ? OAuthTokens.clientCredentials(
                        endpoint, smtpOauthClientId, requireNonNullElse(smtpOauthClientSecret, ""), smtpOauthScope)
                : OAuthTokens.refreshToken(endpoint, smtpOauthClientId, smtpOauthClientSecret, smtpOauthRefreshToken);
    }

    private List<DkimKey> dkimKeys(@Nullable EmailAddress sender) {
        if (dkimKey.size() != dkimSelector.size()) {
            throw new IllegalArgumentException("BOOKPOST_DKIM_KEY needs one file for each BOOKPOST_DKIM_SELECTOR.");
        }
        String domain = requireNonNullElse(dkimDomain, sender == null ? "" : sender.domain());
        List<DkimKey> keys = new ArrayList<>();
        try {
            for (int i = 0; i < dkimKey.size(); i++) {
                keys.add(DkimKey.read(
                        domain,
                        dkimSelector.get(i).strip(),
                        Path.of(dkimKey.get(i).strip())));
            }
        } catch (IOException e) {
            throw new IllegalArgumentException("BOOKPOST_DKIM_KEY: " + e.getMessage(), e);
        }
        return keys;
    }

    Optional<Relay> bounceServer() {
        int port = requireNonNullElse(bounceImapPort, bounceImapSecurity == Relay.Security.TLS ? 993 : 143);
        return Optional.ofNullable(bounceImapHost)
                .map(host -> new Relay(host, port, bounceImapSecurity, bounceImapUser, bounceImapPassword));
    }
}
