package dev.bookpost.smtp.outbox.client;

import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.providers.ComposedEmails;
import dev.bookpost.domain.outbox.providers.ProviderUrl;
import dev.bookpost.domain.outbox.providers.RelayCheck;
import dev.bookpost.smtp.outbox.mime.Composer;
import dev.bookpost.smtp.outbox.mime.MimeEmails;
import java.time.Duration;
import java.util.Locale;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Creates what the service and the library need from this module for a provider URL. A sender may be null. */
@NullMarked
public final class SmtpProviders {

    private SmtpProviders() {}

    /** Returns the server of an {@code smtp} or {@code smtps} URL. */
    public static Relay relay(ProviderUrl url) {
        if (!url.isSmtp()) {
            throw new IllegalArgumentException(url + " is not an SMTP URL");
        }
        Relay.Security upgrade = url.isUnencrypted() ? Relay.Security.NONE : Relay.Security.STARTTLS;
        return new Relay(
                url.host(),
                url.port(),
                url.usesImplicitTls() ? Relay.Security.TLS : upgrade,
                url.user().orElse(null),
                url.password().orElse(null));
    }

    /** Returns a gateway to the server of an SMTP URL. It logs in as the URL says, even if the options have OAuth. */
    public static SmtpMailGateway gateway(
            ProviderUrl url,
            @Nullable EmailAddress sender,
            Composer composer,
            Duration deadline,
            SmtpOptions options,
            UnaryOperator<SmtpProvider> settings) {
        return new SmtpMailGateway(
                relay(url), sender, composer, deadline, forUrl(options), settings.apply(providerOf(url)));
    }

    /** Sends a test email through the server of an SMTP URL. */
    public static RelayCheck.Result check(
            ProviderUrl url,
            EmailAddress sender,
            Duration deadline,
            SmtpOptions options,
            UnaryOperator<SmtpProvider> settings,
            EmailAddress recipient,
            Locale language) {
        return new SmtpRelayCheck(relay(url), sender, deadline, forUrl(options))
                .run(recipient, settings.apply(providerOf(url)), language);
    }

    /** Returns the emails for a provider's API. It holds nothing that needs closing. */
    public static ComposedEmails emails(Composer composer, @Nullable EmailAddress sender, SmtpOptions options) {
        return new MimeEmails(composer, sender, options.messages(), options.envelopeFrom());
    }

    private static SmtpProvider providerOf(ProviderUrl url) {
        return SmtpProvider.of(
                url.provider(), url.configurationSet().or(url::stream).orElse(null));
    }

    /** The tokens and the client's settings belong to the server of the SMTP settings, and must not reach a fallback. */
    private static SmtpOptions forUrl(SmtpOptions options) {
        return options.withOAuth(null).withClient(ClientSettings.DEFAULT);
    }
}
