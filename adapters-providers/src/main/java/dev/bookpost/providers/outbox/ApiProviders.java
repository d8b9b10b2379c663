package dev.bookpost.providers.outbox;

import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.providers.ComposedEmails;
import dev.bookpost.domain.outbox.providers.EventParser;
import dev.bookpost.domain.outbox.providers.ProviderUrl;
import dev.bookpost.domain.outbox.providers.Proxies;
import dev.bookpost.domain.outbox.providers.RelayCheck;
import dev.bookpost.providers.outbox.api.ApiCheck;
import dev.bookpost.providers.outbox.api.ApiGateway;
import dev.bookpost.providers.outbox.api.HttpTransport;
import dev.bookpost.providers.outbox.api.PostmarkApi;
import dev.bookpost.providers.outbox.api.ProviderApi;
import dev.bookpost.providers.outbox.api.ResendApi;
import dev.bookpost.providers.outbox.api.SesApi;
import dev.bookpost.providers.outbox.events.BrevoEvents;
import dev.bookpost.providers.outbox.events.MailgunEvents;
import dev.bookpost.providers.outbox.events.MailjetEvents;
import dev.bookpost.providers.outbox.events.PostmarkEvents;
import dev.bookpost.providers.outbox.events.ResendEvents;
import dev.bookpost.providers.outbox.events.SendGridEvents;
import dev.bookpost.providers.outbox.events.SesEvents;
import dev.bookpost.providers.outbox.events.SnsMessages;
import java.time.Clock;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Creates what the service and the library need from this module for a provider URL. */
@NullMarked
public final class ApiProviders {

    private static final String SDK_CLASS = "software.amazon.awssdk.services.sesv2.SesV2Client";

    private ApiProviders() {}

    /**
     * Returns a gateway for a URL that is not {@link ProviderUrl#isSmtp SMTP}.
     *
     * @param finalReplyTimeout how long the reply to a request may take beyond the deadline, while the dispatcher lets
     *     the gateway wait; a minute at most
     * @throws IllegalStateException if the AWS SDK is needed and missing
     * @throws IllegalArgumentException if {@code HTTPS_PROXY} is invalid
     */
    public static ApiGateway gateway(
            ProviderUrl url, ComposedEmails emails, Duration deadline, Duration finalReplyTimeout) {
        return gateway(url, emails, new HttpTransport(Proxies.fromEnvironment(), null, deadline, finalReplyTimeout));
    }

    public static ApiGateway gateway(ProviderUrl url, ComposedEmails emails, HttpTransport transport) {
        if (url.isSmtp()) {
            throw new IllegalArgumentException(url + " is not the URL of an API");
        }
        ProviderApi api = switch (url.provider()) {
            case SES -> {
                requireSdk();
                yield new SesApi(url, emails);
            }
            case RESEND -> new ResendApi(url, emails);
            case POSTMARK -> new PostmarkApi(url, emails);
            case SENDGRID, BREVO, MAILGUN, MAILJET, CAPTURE, SMTP ->
                throw new IllegalArgumentException(url + " has no API");
        };
        return new ApiGateway(url, api, transport);
    }

    private static void requireSdk() {
        try {
            Class.forName(SDK_CLASS, false, ApiProviders.class.getClassLoader());
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException(
                    "A ses:// URL needs the AWS SDK. Add the dependency software.amazon.awssdk:sesv2, and"
                            + " software.amazon.awssdk:sts for a web identity role.",
                    e);
        }
    }

    /** Sends a test email through the API of this URL. */
    public static RelayCheck.Result check(
            ProviderUrl url, ComposedEmails emails, Duration deadline, EmailAddress recipient, Locale language) {
        try (ApiGateway gateway = gateway(url, emails, deadline, Duration.ZERO)) {
            return ApiCheck.run(gateway, recipient, language);
        }
    }

    /** Returns the parser for a URL of any scheme that has a {@code topicArn} or {@code webhookSecret}. */
    public static Optional<EventParser> events(ProviderUrl url, Clock clock) {
        return switch (url.provider()) {
            case SES ->
                url.topicArn()
                        .map(topic -> new SesEvents(
                                new SnsMessages(topic, url.endpoint(), Proxies.fromEnvironment(), clock)));
            case RESEND -> url.webhookSecret().map(secret -> new ResendEvents(secret, clock));
            case POSTMARK -> url.webhookSecret().map(secret -> new PostmarkEvents(secret, PostmarkApi.streamOf(url)));
            case SENDGRID -> url.webhookSecret().map(secret -> new SendGridEvents(secret, clock));
            case BREVO -> url.webhookSecret().map(BrevoEvents::new);
            case MAILGUN -> url.webhookSecret().map(secret -> new MailgunEvents(secret, clock));
            case MAILJET -> url.webhookSecret().map(MailjetEvents::new);
            case SMTP, CAPTURE -> Optional.empty();
        };
    }
}
