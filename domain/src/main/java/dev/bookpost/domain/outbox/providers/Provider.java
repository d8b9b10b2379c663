package dev.bookpost.domain.outbox.providers;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Who sends our emails, whether we reach them through an API or over SMTP. This is the one list of providers: URLs, routes and advice
 * all read it.
 */
@NullMarked
@SuppressWarnings("ImmutableEnumChecker") // TrackingHeader is a record of immutable values
public enum Provider {
    SES("Amazon SES", "email-smtp(-fips)?\\.[a-z0-9-]+\\.amazonaws\\.com", null, null),
    RESEND("Resend", "smtp\\.resend\\.com", WebhookSecret.STANDARD_WEBHOOKS, null),
    POSTMARK("Postmark", "smtp(-broadcasts)?\\.postmarkapp\\.com", WebhookSecret.PASSWORD, null),
    SENDGRID(
            "SendGrid",
            "smtp(\\.eu)?\\.sendgrid\\.net",
            WebhookSecret.PUBLIC_KEY,
            new TrackingHeader.InJsonObject("X-SMTPAPI", "unique_args")),
    /** Sendinblue is its former name. */
    BREVO(
            "Brevo",
            "smtp-relay\\.(brevo|sendinblue)\\.com",
            WebhookSecret.PASSWORD,
            new TrackingHeader.Text("X-Mailin-custom")),
    MAILGUN(
            "Mailgun",
            "smtp(\\.eu)?\\.mailgun\\.org",
            WebhookSecret.SIGNING_KEY,
            new TrackingHeader.ExtraJson("X-Mailgun-Variables")),
    /** Its X-MJ-CustomID takes 64 characters, and a tracking code has 73. */
    MAILJET(
            "Mailjet",
            "in(-v3)?\\.mailjet\\.com",
            WebhookSecret.PASSWORD,
            new TrackingHeader.Text("X-MJ-EventPayload")),
    /** Stores emails instead of sending them. */
    CAPTURE("Capture", null, null, null),
    /** Any other mail server. */
    SMTP("The mail server", null, null, null);

    private final String title;
    private final @Nullable Pattern hosts;
    private final @Nullable WebhookSecret webhookSecret;
    private final @Nullable TrackingHeader trackingHeader;

    Provider(
            String title,
            @Nullable String hosts,
            @Nullable WebhookSecret webhookSecret,
            @Nullable TrackingHeader trackingHeader) {
        this.title = title;
        this.hosts = hosts == null ? null : Pattern.compile(hosts, Pattern.CASE_INSENSITIVE);
        this.webhookSecret = webhookSecret;
        this.trackingHeader = trackingHeader;
    }

    /** Returns the provider with this {@link #id}. */
    public static Optional<Provider> withId(String id) {
        return Stream.of(values())
                .filter(provider -> provider.id().equalsIgnoreCase(id))
                .findFirst();
    }

    /** Returns the name used in URLs, JSON and metrics. */
    public String id() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the name used at the start of a sentence. */
    public String title() {
        return title;
    }

    /** Whether it reports to {@code /webhooks/ID}. */
    public boolean hasWebhook() {
        return switch (this) {
            case SES, RESEND, POSTMARK, SENDGRID, BREVO, MAILGUN, MAILJET -> true;
            case CAPTURE, SMTP -> false;
        };
    }

    /** Whether we can send through its API, so that its id is also a URL scheme. */
    public boolean hasApi() {
        return switch (this) {
            case SES, RESEND, POSTMARK -> true;
            case SENDGRID, BREVO, MAILGUN, MAILJET, CAPTURE, SMTP -> false;
        };
    }

    /** Whether it keeps bounces to itself, so that a bounce mailbox stays empty. Amazon SES forwards them to the sender. */
    public boolean keepsBounces() {
        return switch (this) {
            case RESEND, POSTMARK, SENDGRID, BREVO, MAILGUN, MAILJET -> true;
            case SES, CAPTURE, SMTP -> false;
        };
    }

    /** Whether emails to its SMTP server get its headers even if no URL asks for its events. */
    boolean isSelectedByDefault() {
        return switch (this) {
            case SES, RESEND, POSTMARK -> true;
            case SENDGRID, BREVO, MAILGUN, MAILJET, CAPTURE, SMTP -> false;
        };
    }

    boolean runsHost(String host) {
        return hosts != null && hosts.matcher(host).matches();
    }

    /** Returns what its URL's {@code webhookSecret} is, if it takes one. */
    public Optional<WebhookSecret> webhookSecret() {
        return Optional.ofNullable(webhookSecret);
    }

    /** Returns the header that its events quote, if we reach it only over SMTP. */
    public Optional<TrackingHeader> trackingHeader() {
        return Optional.ofNullable(trackingHeader);
    }
}
