package dev.bookpost.wiring.outbox;

import dev.bookpost.domain.outbox.CaptureMode;
import dev.bookpost.domain.outbox.MailGateway;
import dev.bookpost.domain.outbox.providers.Provider;
import dev.bookpost.domain.outbox.providers.ProviderMatch;
import dev.bookpost.domain.outbox.providers.ProviderUrl;
import dev.bookpost.domain.outbox.rules.AllowedRecipients;
import dev.bookpost.smtp.outbox.client.Relay;
import dev.bookpost.smtp.outbox.client.SmtpOptions;
import dev.bookpost.smtp.outbox.client.SmtpProvider;
import dev.bookpost.smtp.outbox.client.TrustedCertificates;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The providers that a host's settings have chosen. The primary is the first of the gateway, the URL, the source and
 * the server that is set. A process that only enqueues or publishes needs none.
 *
 * @param options apply to both providers, except that OAuth is only for the server, and TLS only for the primary
 * @param authority a PEM file that the fallback trusts besides the JVM's certificates
 * @param allowed null if there is no allow-list
 */
@NullMarked
public record ProviderChoice(
        @Nullable MailGateway gateway,
        @Nullable ProviderUrl url,
        @Nullable Relay server,
        @Nullable ProviderUrl fallbackUrl,
        SmtpOptions options,
        @Nullable Path authority,
        @Nullable AllowedRecipients allowed,
        @Nullable String ehloName,
        @Nullable Integer messagesPerConnection,
        @Nullable ServerSource source) {

    /** Returns why these URLs cannot be used together, if they cannot. */
    public static Optional<String> conflict(@Nullable ProviderUrl url, @Nullable ProviderUrl fallbackUrl) {
        if (fallbackUrl != null && fallbackUrl.isCapture()) {
            return Optional.of(
                    "capture://default cannot be the fallback, because emails would silently go unsent during an outage.");
        }
        return fallbackUrl != null && url != null && url.isCapture()
                ? Optional.of("capture://default sends nothing, so it cannot have a fallback. Remove the fallback URL.")
                : Optional.empty();
    }

    /** Refuses URLs that have a {@link #conflict}. Capture replaces a gateway too, because it promises to send nothing. */
    public ProviderChoice {
        conflict(url, fallbackUrl).ifPresent(problem -> {
            throw new IllegalStateException(problem);
        });
        if (url != null && url.isCapture()) {
            gateway = null;
        }
        if (url != null || gateway != null) {
            source = null;
        }
    }

    /** Returns which emails are stored instead of being sent. */
    public CaptureMode captureMode() {
        if (url != null && url.isCapture()) {
            return CaptureMode.ALL;
        }
        return allowed == null ? CaptureMode.OFF : CaptureMode.ALLOW_LIST;
    }

    /** Whether an email to this recipient is sent, and not captured. */
    public boolean allows(String recipient) {
        return captureMode() != CaptureMode.ALL && (allowed == null || allowed.test(recipient));
    }

    /** Whether the primary is a mail server that could be sent {@link SmtpOptions#combinedRecipients}. */
    public boolean usesPlainMailServer() {
        if (gateway != null) {
            return false;
        }
        if (url != null) {
            return url.provider() == Provider.SMTP;
        }
        return source != null
                || (server != null
                        && ProviderMatch.ofServer(server.host(), server.user()).selected() == Provider.SMTP);
    }

    /** Returns this choice with one answer of its source as the primary. */
    ProviderChoice with(ServerSource.Server answer) {
        return new ProviderChoice(
                null,
                null,
                answer.relay(),
                fallbackUrl,
                answer.options(),
                authority,
                allowed,
                answer.ehloName(),
                messagesPerConnection,
                null);
    }

    /** Applies the EHLO name and the limit per connection, which hold for the primary and the fallback. */
    SmtpProvider configure(SmtpProvider provider) {
        return provider.withEhloName(ehloName).withMessagesPerConnection(messagesPerConnection);
    }

    /** Returns the URLs of the primary and the fallback, as far as they are set. */
    public Stream<ProviderUrl> urls() {
        return Stream.concat(Stream.ofNullable(url), Stream.ofNullable(fallbackUrl));
    }

    /** A private certificate authority is usually the primary's, and the fallback has a public one. */
    public SmtpOptions fallbackOptions() {
        try {
            SSLContext tls = authority == null ? null : TrustedCertificates.readBesideDefaults(authority);
            return options.withTls(tls).withOAuth(null);
        } catch (IOException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }
}
