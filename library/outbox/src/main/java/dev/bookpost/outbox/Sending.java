package dev.bookpost.outbox;

import dev.bookpost.application.outbox.Providers;
import dev.bookpost.application.outbox.Providers.NamedGateway;
import dev.bookpost.application.outbox.internal.OutboxOptions;
import dev.bookpost.application.outbox.internal.Running;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.MailGateway;
import dev.bookpost.domain.outbox.internal.EventParser;
import dev.bookpost.domain.outbox.internal.Provider;
import dev.bookpost.domain.outbox.internal.ProviderUrl;
import dev.bookpost.providers.outbox.internal.ApiProviders;
import dev.bookpost.smtp.outbox.MessageComposer;
import dev.bookpost.smtp.outbox.Relay;
import dev.bookpost.smtp.outbox.SmtpMailGateway;
import dev.bookpost.smtp.outbox.SmtpOptions;
import dev.bookpost.smtp.outbox.provider.internal.SmtpProviders;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** How emails are sent, and from whom. A gateway takes precedence over the mail server and the URL. */
@NullMarked
record Sending(
        @Nullable MailGateway gateway,
        @Nullable MailServer smtp,
        @Nullable ProviderUrl url,
        @Nullable ProviderUrl fallbackUrl,
        Senders senders) {
    /** The addresses of the builder's methods with the same names. They apply to both providers. */
    record Senders(
            @Nullable EmailAddress from,
            @Nullable String fromName,
            @Nullable EmailAddress fallbackFrom,
            @Nullable EmailAddress envelopeFrom) {}

    Sending {
        if (smtp != null && url != null) {
            throw new IllegalStateException("Call either smtp(...) or url(...) on the builder, not both.");
        }
    }

    @Nullable
    EmailAddress defaultFrom() {
        return senders.from() == null ? senders.fallbackFrom() : senders.from();
    }

    /** Whether the library composes the emails, and therefore needs a sender for each. */
    boolean composesEmails() {
        return gateway == null && (smtp != null || url != null);
    }

    void warnAboutUnencryptedLogins() {
        if (smtp != null && gateway == null) {
            MailServer.warnAboutUnencryptedLogin(smtp.relay());
        }
        urls().filter(ProviderUrl::isSmtp).map(SmtpProviders::relay).forEach(MailServer::warnAboutUnencryptedLogin);
    }

    private Stream<ProviderUrl> urls() {
        return Stream.concat(Stream.ofNullable(url), Stream.ofNullable(fallbackUrl));
    }

    List<EventParser> eventParsers(Clock clock) {
        return urls().flatMap(each -> ApiProviders.events(each, clock).stream()).toList();
    }

    /** Opens the gateways. Those that need closing are added to {@code running}. */
    Providers open(OutboxOptions options, Running running) {
        Duration deadline = options.dispatching().sendDeadline();
        return new Providers(
                openPrimary(deadline, running), fallbackUrl == null ? null : openUrl(fallbackUrl, deadline, running));
    }

    private NamedGateway openPrimary(Duration deadline, Running running) {
        if (gateway != null) {
            return new NamedGateway("custom", gateway);
        }
        if (url != null) {
            return openUrl(url, deadline, running);
        }
        if (smtp == null) {
            throw new IllegalStateException("No mail server is configured. Call smtp(...) or url(...) on the builder,"
                    + " or set spring.mail.host or bookpost.outbox.url.");
        }
        Relay relay = smtp.relay();
        SmtpOptions options = smtp.options().withEnvelopeFrom(senders.envelopeFrom());
        return new NamedGateway(
                Provider.ofSmtpServer(relay.host(), relay.user()).id(),
                running.add(new SmtpMailGateway(relay, senders.from(), composer(), deadline, options)));
    }

    private NamedGateway openUrl(ProviderUrl provider, Duration deadline, Running running) {
        SmtpOptions options = SmtpOptions.DEFAULT.withEnvelopeFrom(senders.envelopeFrom());
        MailGateway opened = provider.isSmtp()
                ? running.add(SmtpProviders.gateway(provider, senders.from(), composer(), deadline, options))
                : running.add(ApiProviders.gateway(
                        provider,
                        SmtpProviders.emails(composer(), senders.from(), options),
                        deadline,
                        options.finalReplyTimeout()));
        return new NamedGateway(provider.name(), opened);
    }

    private MessageComposer composer() {
        return new MessageComposer(defaultFrom(), senders.fromName());
    }
}
