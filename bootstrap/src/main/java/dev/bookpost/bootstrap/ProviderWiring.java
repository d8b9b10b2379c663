package dev.bookpost.bootstrap;

import dev.bookpost.application.outbox.Providers;
import dev.bookpost.application.outbox.Providers.NamedGateway;
import dev.bookpost.application.outbox.internal.Running;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.MailGateway;
import dev.bookpost.domain.outbox.ProviderCheck;
import dev.bookpost.domain.outbox.RelayCheck;
import dev.bookpost.domain.outbox.RelayCheck.Finding;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.internal.ComposedEmails;
import dev.bookpost.domain.outbox.internal.EventParser;
import dev.bookpost.domain.outbox.internal.Provider;
import dev.bookpost.domain.outbox.internal.ProviderUrl;
import dev.bookpost.providers.outbox.internal.ApiProviders;
import dev.bookpost.smtp.outbox.Composer;
import dev.bookpost.smtp.outbox.MessageComposer;
import dev.bookpost.smtp.outbox.SmtpMailGateway;
import dev.bookpost.smtp.outbox.SmtpOptions;
import dev.bookpost.smtp.outbox.SmtpRelayCheck;
import dev.bookpost.smtp.outbox.TrustedCertificates;
import dev.bookpost.smtp.outbox.provider.internal.SmtpProviders;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Chooses the adapters for the primary provider and the fallback. It is also their check. */
@NullMarked
final class ProviderWiring implements RelayCheck {
    private final Settings settings;
    private final SmtpOptions options;

    ProviderWiring(Settings settings) {
        this.settings = settings;
        options = settings.delivery.smtpOptions(settings);
    }

    /**
     * Opens the gateways, and adds them to {@code running}.
     *
     * @param replacement takes the primary's place, unless it is null
     */
    Providers open(Composer composer, @Nullable MailGateway replacement, Running running) {
        NamedGateway primary = replacement != null
                ? new NamedGateway("custom", replacement)
                : settings.providers
                        .primary()
                        .map(url -> open(url, options, composer, running))
                        .orElseGet(() -> openMailServer(composer, running));
        return new Providers(
                primary,
                settings.providers
                        .fallback()
                        .map(url -> open(url, fallbackOptions(), composer, running))
                        .orElse(null));
    }

    private NamedGateway openMailServer(Composer composer, Running running) {
        return new NamedGateway(
                Provider.ofSmtpServer(settings.smtpHost, settings.smtpUser).id(),
                running.add(new SmtpMailGateway(
                        settings.relay(), settings.mailFrom, composer, settings.outboxSendDeadline, options)));
    }

    private NamedGateway open(ProviderUrl url, SmtpOptions smtp, Composer composer, Running running) {
        Duration deadline = settings.outboxSendDeadline;
        MailGateway gateway = url.isSmtp()
                ? running.add(SmtpProviders.gateway(url, settings.mailFrom, composer, deadline, smtp))
                : running.add(ApiProviders.gateway(url, emails(composer), deadline, options.finalReplyTimeout()));
        return new NamedGateway(url.name(), gateway);
    }

    /** A private certificate authority is usually the primary's, and the fallback has a public one. */
    private SmtpOptions fallbackOptions() {
        Path authority = settings.delivery.smtpCa;
        try {
            return authority == null ? options : options.withTls(TrustedCertificates.readBesideDefaults(authority));
        } catch (IOException e) {
            throw new IllegalArgumentException("BOOKPOST_SMTP_CA: " + e.getMessage(), e);
        }
    }

    private ComposedEmails emails(Composer composer) {
        return SmtpProviders.emails(composer, settings.mailFrom, options);
    }

    List<EventParser> eventParsers(Clock clock) {
        return Stream.of(settings.providers.primary(), settings.providers.fallback())
                .flatMap(url -> url.flatMap(present -> ApiProviders.events(present, clock)).stream())
                .toList();
    }

    @Override
    public Result run(EmailAddress recipient) {
        return checkPrimary(recipient).result();
    }

    @Override
    public List<ProviderCheck> runAll(EmailAddress recipient) {
        ProviderCheck primary = checkPrimary(recipient);
        return settings.providers
                .fallback()
                .map(url -> List.of(primary, check(url, fallbackOptions(), ProviderSettings.FALLBACK, recipient)))
                .orElse(List.of(primary));
    }

    private ProviderCheck checkPrimary(EmailAddress recipient) {
        return settings.providers
                .primary()
                .map(url -> check(url, options, ProviderSettings.PRIMARY, recipient))
                .orElseGet(() -> new ProviderCheck(checkMailServer(recipient), null, null));
    }

    private Result checkMailServer(EmailAddress recipient) {
        RelayCheck check =
                new SmtpRelayCheck(settings.relay(), settings.mailFrom, settings.outboxSendDeadline, options);
        if (!settings.lacksMailServer) {
            return check.run(recipient);
        }
        if (settings.embedded) {
            check.run(
                    recipient); // the test inbox accepts the email, but the operator must not think that sending works
        }
        String problem = settings.embedded ? Settings.NO_MAIL_SERVER : "BOOKPOST_SMTP_HOST is not set.";
        return new Result(Finding.NOT_CONFIGURED, new Reply(0, problem));
    }

    private ProviderCheck check(ProviderUrl url, SmtpOptions smtp, String setting, EmailAddress recipient) {
        Duration deadline = settings.outboxSendDeadline;
        RelayCheck check = url.isSmtp()
                ? SmtpProviders.check(url, settings.mailFrom, deadline, smtp)
                : ApiProviders.check(url, emails(new MessageComposer(settings.mailFrom, null)), deadline);
        return new ProviderCheck(
                check.run(recipient),
                url.isSmtp() ? url.toString() : url.provider().title(),
                setting);
    }
}
