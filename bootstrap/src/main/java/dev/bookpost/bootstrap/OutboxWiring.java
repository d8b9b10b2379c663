package dev.bookpost.bootstrap;

import dev.bookpost.application.outbox.DecryptingGateway;
import dev.bookpost.application.outbox.DispatchObserver;
import dev.bookpost.application.outbox.Providers;
import dev.bookpost.application.outbox.RecordBounceUseCase;
import dev.bookpost.application.outbox.internal.OutboxAdapters;
import dev.bookpost.application.outbox.internal.OutboxAdapters.Role;
import dev.bookpost.application.outbox.internal.OutboxOptions;
import dev.bookpost.application.outbox.internal.Running;
import dev.bookpost.bootstrap.Settings.ProcessRole;
import dev.bookpost.domain.outbox.AlertChannel;
import dev.bookpost.domain.outbox.PayloadCipher;
import dev.bookpost.http.outbox.WebhookAlertChannel;
import dev.bookpost.kafka.outbox.KafkaMailConsumer;
import dev.bookpost.kafka.outbox.KafkaMailPublisher;
import dev.bookpost.kafka.outbox.Topic;
import dev.bookpost.persistence.outbox.AesPayloadCipher;
import dev.bookpost.smtp.outbox.ImapBounceSource;
import dev.bookpost.smtp.outbox.SmtpOptions;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** Translates the service's settings into the options and adapters of the outbox runtime. */
@NullMarked
final class OutboxWiring {

    private final Settings settings;
    private final Running running;
    private final SmtpOptions smtpOptions;
    private final OutboxOptions options;

    /** Adapters that need closing are added to {@code running}. */
    OutboxWiring(Settings settings, Running running) {
        this.settings = settings;
        this.running = running;
        smtpOptions = settings.delivery.smtpOptions(settings);
        options = options(settings);
    }

    OutboxOptions options() {
        return options;
    }

    private static OutboxOptions options(Settings settings) {
        DeliverySettings delivery = settings.delivery;
        OutboxOptions.Builder options = new OutboxOptions.Builder()
                .connections(settings.smtpConnections)
                .batch(settings.outboxBatch)
                .pollInterval(settings.outboxPoll)
                .lease(settings.outboxLease)
                .sendDeadline(settings.outboxSendDeadline)
                .maxAttempts(settings.outboxMaxAttempts)
                .retryDelay(settings.outboxRetryDelay)
                .retryPolicy(
                        delivery.outboxCountAllFailures, delivery.outboxBackoff, settings.legacy.outboxHoldUncertain)
                .retention(settings.historyRetention)
                .bouncePoll(delivery.bouncePoll);
        Optional.ofNullable(delivery.smtpMaxPerSecond).ifPresent(options::maxPerSecond);
        Optional.ofNullable(settings.legacy.kafkaRepublishAfter).ifPresent(options::checkPublicationAfter);
        Optional.ofNullable(settings.legacy.kafkaInFlight).ifPresent(options::publishers);
        return options.build();
    }

    OutboxAdapters adapters(
            Providers providers, DispatchObserver metrics, RecordBounceUseCase recordBounce, Clock clock) {
        OutboxAdapters.Mailbox mailbox = settings.delivery
                .bounceServer()
                .map(server -> new ImapBounceSource(server, settings.delivery.bounceImapFolder, smtpOptions, clock))
                .map(source -> new OutboxAdapters.Mailbox(source, recordBounce))
                .orElse(null);
        String webhook = settings.delivery.alertWebhookUrl;
        AlertChannel alerts =
                webhook == null ? null : new WebhookAlertChannel(URI.create(webhook), settings.publicUrl + "/console");
        // A console alone leaves retention to the application, whose period may be longer than ours.
        boolean isConsoleOnly = settings.outboxSchema != null && settings.roles.equals(Set.of(ProcessRole.HTTP));
        return new OutboxAdapters(byRole(providers), metrics, mailbox, alerts, !isConsoleOnly);
    }

    private Map<Role, Providers> byRole(Providers providers) {
        PayloadCipher cipher = new AesPayloadCipher(settings.secretKey);
        Providers senders = providers.wrapAll(next -> new DecryptingGateway(next, cipher, settings.outboxRetryDelay));
        Map<Role, Providers> byRole = new EnumMap<>(Role.class);
        if (settings.roles.contains(ProcessRole.DISPATCHER)) {
            byRole.put(Role.DISPATCHER, senders);
        }
        if (settings.useKafka()) {
            Topic topic = running.add(settings.topic());
            if (settings.roles.contains(ProcessRole.PUBLISHER)) {
                Duration checkAfter = options.rules().checkPublicationAfter();
                byRole.put(Role.PUBLISHER, Providers.unnamed(running.add(new KafkaMailPublisher(topic, checkAfter))));
            }
            if (settings.roles.contains(ProcessRole.CONSUMER)) {
                byRole.put(Role.CONSUMER, senders.wrapPrimary(next -> running.add(new KafkaMailConsumer(topic, next))));
            }
        }
        return byRole;
    }
}
