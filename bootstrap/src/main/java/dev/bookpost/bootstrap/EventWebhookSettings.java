package dev.bookpost.bootstrap;

import dev.bookpost.domain.studio.events.WebhookEndpoint;
import dev.bookpost.http.studio.events.SignedWebhook;
import java.net.URI;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Where the booking service posts its events. Error messages repeat neither value, because both are secret. */
@NullMarked
final class EventWebhookSettings {
    private static final String SECRET_PREFIX = "whsec_";
    private static final int MIN_KEY_BYTES = 24;

    @Option(
            names = "--events-webhook-url",
            description = "URL that receives a signed POST for each change to a booking, a resource or the studio.")
    @Nullable
    String url;

    @Option(
            names = "--events-webhook-secret",
            description =
                    "Signs the requests to the event webhook: whsec_ followed by at least 24 random bytes in Base64.")
    @Nullable
    String secret;

    List<String> errors(Settings settings) {
        List<String> errors = new ArrayList<>();
        if ((url == null) != (secret == null)) {
            errors.add("Set both BOOKPOST_EVENTS_WEBHOOK_URL and BOOKPOST_EVENTS_WEBHOOK_SECRET, or neither.");
        }
        if (url != null
                && DeliverySettings.httpUrl(url)
                        .filter(parsed -> parsed.getUserInfo() == null && parsed.getPort() <= 65_535)
                        .isEmpty()) {
            errors.add(
                    "BOOKPOST_EVENTS_WEBHOOK_URL must be an http:// or https:// URL without a user name or password.");
        }
        if (secret != null && key(secret).isEmpty()) {
            errors.add("BOOKPOST_EVENTS_WEBHOOK_SECRET must be whsec_ followed by at least 24 bytes in Base64."
                    + " Generate one with: echo whsec_$(openssl rand -base64 32)");
        }
        if (url != null && settings.outboxSchema != null) {
            errors.add(
                    "BOOKPOST_EVENTS_WEBHOOK_URL needs the booking service, which BOOKPOST_OUTBOX_SCHEMA turns off.");
        }
        return errors;
    }

    /** Returns the client for valid settings, or nothing if there is no webhook. The caller closes it. */
    Optional<SignedWebhook> open(Clock clock) {
        return url == null || secret == null
                ? Optional.empty()
                : Optional.of(
                        new SignedWebhook(URI.create(url), key(secret).orElseThrow(), WebhookEndpoint.TIMEOUT, clock));
    }

    private static Optional<byte[]> key(String secret) {
        try {
            return Optional.of(secret)
                    .filter(text -> text.startsWith(SECRET_PREFIX))
                    .map(text -> Base64.getDecoder().decode(text.substring(SECRET_PREFIX.length())))
                    .filter(key -> key.length >= MIN_KEY_BYTES);
        } catch (IllegalArgumentException notBase64) {
            return Optional.empty();
        }
    }
}
