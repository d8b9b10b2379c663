package dev.bookpost.outbox;

import static java.util.Objects.requireNonNull;

import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.MailGateway;
import dev.bookpost.domain.outbox.providers.ProviderUrl;
import dev.bookpost.domain.outbox.rules.AllowedRecipients;
import dev.bookpost.smtp.outbox.client.Relay;
import dev.bookpost.smtp.outbox.client.SmtpOptions;
import dev.bookpost.smtp.outbox.mime.DkimKey;
import dev.bookpost.wiring.outbox.ProviderChoice;
import dev.bookpost.wiring.outbox.ServerSource;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The options of a {@link MailOutboxBuilder} that say where and how emails are sent. */
@NullMarked
final class ProviderOptions {
    @Nullable
    EmailAddress envelopeFrom;

    @Nullable
    EmailAddress replyTo;

    final List<DkimKey> dkimKeys = new ArrayList<>();
    boolean pipelines = true;
    boolean combinesRecipients;

    @Nullable
    Integer messagesPerConnection;

    Duration finalReplyTimeout = SmtpOptions.DEFAULT.finalReplyTimeout();

    @Nullable
    Path authority;

    @Nullable
    SSLContext trusted;

    @Nullable
    AllowedRecipients allowed;

    @Nullable
    MailServer smtp;

    @Nullable
    ProviderUrl url;

    @Nullable
    ProviderUrl fallbackUrl;

    @Nullable
    MailGateway gateway;

    @Nullable
    MailServerSource source;

    ProviderChoice choose(InstantSource clock) {
        if (smtp != null && url != null) {
            throw new IllegalStateException("Call either smtp(...) or url(...) on the builder, not both.");
        }
        if (source != null && (smtp != null || (url != null && !url.isCapture()))) {
            throw new IllegalStateException(
                    "smtpSource(...) takes the place of smtp(...) and url(...). Call only one of them.");
        }
        return new ProviderChoice(
                gateway,
                url,
                smtp == null ? null : smtp.smtpRelay(),
                fallbackUrl,
                optionsFor(smtp),
                authority,
                allowed,
                smtp == null ? null : smtp.ehloName(),
                messagesPerConnection,
                source == null ? null : adapt(source, optionsFor(null), clock));
    }

    private static ServerSource adapt(MailServerSource source, SmtpOptions shared, InstantSource clock) {
        AtomicReference<@Nullable Relay> previous = new AtomicReference<>();
        return new ServerSource(
                () -> requireNonNull(source.current(), "MailServerSource.current() returned null")
                        .map(server -> {
                            Relay relay = server.smtpRelay();
                            if (!relay.equals(previous.getAndSet(relay))) {
                                MailServer.warnAboutUnencryptedLogin(relay);
                            }
                            return new ServerSource.Server(relay, merge(shared, server), server.ehloName());
                        }),
                clock);
    }

    SmtpOptions optionsFor(@Nullable MailServer server) {
        SmtpOptions shared = SmtpOptions.DEFAULT
                .withFinalReplyTimeout(finalReplyTimeout)
                .withEnvelopeFrom(envelopeFrom)
                .withReplyTo(replyTo)
                .withTls(trusted)
                .withDkimKeys(List.copyOf(dkimKeys))
                .withPipelining(pipelines)
                .withCombinedRecipients(combinesRecipients);
        return server == null ? shared : merge(shared, server);
    }

    private static SmtpOptions merge(SmtpOptions shared, MailServer server) {
        SmtpOptions own = server.options();
        SmtpOptions withTls = (own.tls() == null ? shared : shared.withTls(own.tls())).withClient(own.client());
        return own.oauth() == null ? withTls : withTls.withOAuth(own.oauth());
    }
}
