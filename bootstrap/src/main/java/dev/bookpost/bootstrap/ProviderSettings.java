package dev.bookpost.bootstrap;

import dev.bookpost.domain.outbox.MailGateway;
import dev.bookpost.domain.outbox.providers.Loopback;
import dev.bookpost.domain.outbox.providers.ProviderUrl;
import dev.bookpost.domain.outbox.rules.AllowedRecipients;
import dev.bookpost.wiring.outbox.ProviderChoice;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The URLs that select the email providers, and who may receive emails through them. */
@NullMarked
public final class ProviderSettings {
    static final String PRIMARY = "BOOKPOST_MAIL_URL";
    static final String FALLBACK = "BOOKPOST_MAIL_FALLBACK_URL";
    static final String ALLOWED_RECIPIENTS = "BOOKPOST_MAIL_ALLOWED_RECIPIENTS";

    @Option(
            names = "--mail-url",
            description =
                    "URL of the email provider: ses://, resend://, postmark://, smtp:// or smtps://. It replaces"
                            + " the SMTP host, port, login and security. capture://default stores emails instead of sending them.")
    public @Nullable String mailUrl;

    @Option(names = "--mail-fallback-url", description = "URL of a provider to use while the primary one is down.")
    public @Nullable String mailFallbackUrl;

    @Option(
            names = "--mail-allowed-recipients",
            description = "Send only to these, such as ann@example.com,*@shop.example, and capture all other emails.")
    public @Nullable String mailAllowedRecipients;

    /** Takes a gateway that replaces the primary provider, or null. */
    ProviderChoice choice(Settings settings, @Nullable MailGateway replacement) {
        return new ProviderChoice(
                replacement,
                primary().orElse(null),
                settings.relay(),
                fallback().orElse(null),
                settings.delivery.smtpOptions(settings),
                settings.delivery.smtpCa,
                allowed(),
                null,
                settings.delivery.smtpMessagesPerConnection,
                null);
    }

    private @Nullable AllowedRecipients allowed() {
        return mailAllowedRecipients == null
                ? null
                : AllowedRecipients.of(List.of(mailAllowedRecipients.split(",", -1)));
    }

    Optional<ProviderUrl> primary() {
        return Optional.ofNullable(mailUrl).map(ProviderUrl::parse);
    }

    Optional<ProviderUrl> fallback() {
        return Optional.ofNullable(mailFallbackUrl).map(ProviderUrl::parse);
    }

    /** Returns one message for each invalid value or combination. */
    List<String> errors(Settings settings) {
        List<String> errors = new ArrayList<>();
        boolean hasSmtpSettings = settings.smtpHost != null
                || settings.smtpPort != null
                || settings.smtpPassword != null
                || (settings.smtpUser != null && !settings.delivery.usesOAuth()); // the bounce mailbox can use OAuth
        if (mailUrl != null && hasSmtpSettings) {
            errors.add("Set either " + PRIMARY + " or BOOKPOST_SMTP_HOST with its port and login, not both. To keep the"
                    + " mail server as the fallback, put it in " + FALLBACK + ".");
        }
        errorIn(mailUrl).ifPresent(error -> errors.add(PRIMARY + ": " + error));
        errorIn(mailFallbackUrl).ifPresent(error -> errors.add(FALLBACK + ": " + error));
        if (errorIn(mailUrl).isEmpty() && errorIn(mailFallbackUrl).isEmpty()) {
            ProviderChoice.conflict(primary().orElse(null), fallback().orElse(null))
                    .ifPresent(error -> errors.add(FALLBACK + ": " + error));
        }
        try {
            allowed();
        } catch (IllegalArgumentException e) {
            errors.add(ALLOWED_RECIPIENTS + ": " + e.getMessage());
        }
        return errors;
    }

    private static Optional<String> errorIn(@Nullable String text) {
        try {
            return Optional.ofNullable(text)
                    .map(ProviderUrl::parse)
                    .filter(url -> url.isUnencrypted() && url.password().isPresent() && !Loopback.matches(url.host()))
                    .map(url -> "security=none would send the password in clear text. Remove it, or use smtps://.");
        } catch (IllegalArgumentException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }
}
