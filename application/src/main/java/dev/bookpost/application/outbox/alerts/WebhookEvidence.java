package dev.bookpost.application.outbox.alerts;

import dev.bookpost.domain.outbox.health.AlertRepository;
import dev.bookpost.domain.outbox.providers.Provider;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * What all processes have seen of one provider's webhook. It is stored among the alerts' values.
 *
 * @param receivedAt when an authentic event last arrived, or the epoch
 * @param refusedAt when requests were last refused although no authentic event had followed the latest email, or the epoch
 */
@NullMarked
public record WebhookEvidence(Provider provider, Instant receivedAt, Instant refusedAt) {

    /** After this, the provider has probably stopped trying, or the webhook was removed. */
    private static final Duration WARN_FOR = Duration.ofDays(3);

    /** Returns the evidence for each provider that has a webhook. */
    public static List<WebhookEvidence> ofAll(Map<String, Long> values) {
        return ofAll(name -> Instant.EPOCH.plus(values.getOrDefault(name, 0L), ChronoUnit.MICROS));
    }

    private static List<WebhookEvidence> ofAll(Function<String, Instant> times) {
        return Stream.of(Provider.values())
                .filter(Provider::hasWebhook)
                .map(each ->
                        new WebhookEvidence(each, times.apply(received(each.id())), times.apply(refused(each.id()))))
                .toList();
    }

    public static void saveReceived(AlertRepository store, String provider, Instant at) {
        store.setValues(Map.of(received(provider), AlertLog.asValue(at)));
    }

    public static void saveRefused(AlertRepository store, String provider, Instant at) {
        store.setValues(Map.of(refused(provider), AlertLog.asValue(at)));
    }

    private static String received(String provider) {
        return "webhook:" + provider + ":received";
    }

    private static String refused(String provider) {
        return "webhook:" + provider + ":refused";
    }

    /** Whether an authentic event is the latest news. */
    public boolean works() {
        return receivedAt.isAfter(refusedAt);
    }

    /** Whether the provider's own requests seem to be refused, as they are with a wrong secret. */
    public boolean isRefusing(Instant now) {
        return !works() && now.isBefore(refusedAt.plus(WARN_FOR)) && refusedAt.isAfter(Instant.EPOCH);
    }

    /** Returns the parameter of the provider's URL that requests are verified with. */
    public String setting() {
        return provider.webhookSecret().isPresent() ? "webhookSecret" : "topicArn";
    }

    /** Tells the operator when a webhook starts to refuse requests, and when it works again. */
    static void announce(AlertLog alertLog, Instant now) {
        for (WebhookEvidence each : ofAll(alertLog::time)) {
            String kind = "webhook:" + each.provider.id();
            if (each.isRefusing(now)) {
                alertLog.announce(kind, true, each::warning);
            } else if (each.works() && alertLog.isActive(kind)) {
                alertLog.announce(kind, false, () -> "Events from " + each.provider.title() + " are arriving again.");
            } else {
                alertLog.forget(kind);
            }
        }
    }

    public String warning() {
        return "Requests to the " + provider.title()
                + " webhook are being refused, so bounces are not being recorded. Check that the " + setting()
                + " in the provider's URL is the one that " + provider.title()
                + " uses. The log says which check failed.";
    }
}
