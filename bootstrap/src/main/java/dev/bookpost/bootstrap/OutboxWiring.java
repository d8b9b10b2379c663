package dev.bookpost.bootstrap;

import dev.bookpost.application.outbox.bounces.RecordBounceUseCase;
import dev.bookpost.application.outbox.dispatch.DispatchObserver;
import dev.bookpost.application.outbox.runtime.OutboxAdapters;
import dev.bookpost.application.outbox.runtime.OutboxAdapters.DispatcherRole;
import dev.bookpost.application.outbox.runtime.OutboxOptions;
import dev.bookpost.application.outbox.runtime.Running;
import dev.bookpost.bootstrap.Settings.ProcessRole;
import dev.bookpost.domain.outbox.AlertChannel;
import dev.bookpost.domain.outbox.CaptureMode;
import dev.bookpost.domain.outbox.MailGateway;
import dev.bookpost.domain.outbox.contents.PayloadCipher;
import dev.bookpost.domain.outbox.origins.Origin;
import dev.bookpost.domain.outbox.origins.SenderSetup;
import dev.bookpost.domain.outbox.origins.WayOut;
import dev.bookpost.domain.outbox.store.OutboxStore;
import dev.bookpost.http.outbox.webhook.AlertWebhook;
import dev.bookpost.persistence.outbox.sql.AesPayloadCipher;
import dev.bookpost.smtp.outbox.bounces.ImapBounceSource;
import dev.bookpost.smtp.outbox.mime.Composer;
import dev.bookpost.smtp.outbox.payload.StoredTraces;
import dev.bookpost.wiring.outbox.ProviderChoice;
import dev.bookpost.wiring.outbox.ProviderWiring;
import dev.bookpost.wiring.outbox.WaysOut;
import java.net.URI;
import java.time.Clock;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Translates the service's settings into the options and adapters of the outbox runtime. */
@NullMarked
final class OutboxWiring {

    private final Settings settings;
    private final Running running;
    private final ProviderChoice choice;
    private final OutboxOptions options;

    /**
     * Adapters that need closing are added to {@code running}.
     *
     * @param replacement takes the primary provider's place, unless it is null
     */
    OutboxWiring(Settings settings, @Nullable MailGateway replacement, Running running) {
        this.settings = settings;
        this.running = running;
        choice = settings.providers.choice(settings, replacement);
        options = options(settings);
    }

    /** Returns the mark for this process's emails. */
    Origin origin() {
        return roles().isEmpty() ? Origin.UNMARKED : setup().origin();
    }

    /** The program sends for whichever application uses the outbox that it was pointed at. */
    private SenderSetup setup() {
        WayOut wayOut = roles().contains(DispatcherRole.PUBLISHER) || roles().contains(DispatcherRole.CONSUMER)
                ? WaysOut.ofKafka(settings.kafkaBootstrap, settings.kafkaTopic, choice.captureMode())
                : WaysOut.of(choice, settings.mailFrom).orElseThrow();
        return settings.outboxSchema == null ? new SenderSetup("", "", wayOut) : new SenderSetup(null, null, wayOut);
    }

    private Set<DispatcherRole> roles() {
        return settings.roles.stream()
                .filter(role -> role != ProcessRole.HTTP)
                .map(role -> DispatcherRole.valueOf(role.name()))
                .collect(Collectors.toSet());
    }

    CaptureMode captureMode() {
        return choice.captureMode();
    }

    ProviderWiring providers(Composer composer, OutboxStore store) {
        PayloadCipher cipher = new AesPayloadCipher(settings.secretKey);
        return new ProviderWiring(
                choice, options, composer, settings.mailFrom, cipher, store, UnaryOperator.identity());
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
                .countAllFailures(delivery.outboxCountAllFailures)
                .backoff(delivery.outboxBackoff)
                .holdUncertain(settings.outboxHoldUncertain)
                .maxPerRecipient(delivery.outboxMaxPerRecipient)
                .unlimitedRecipients(delivery.outboxUnlimitedRecipients)
                .retention(settings.historyRetention)
                .bouncePoll(delivery.bouncePoll);
        Optional.ofNullable(delivery.keepContents).ifPresent(options::keepContents);
        Optional.ofNullable(delivery.outboxRetryFor).ifPresent(options::retryFor);
        Optional.ofNullable(delivery.smtpMaxPerSecond).ifPresent(options::maxPerSecond);
        Optional.ofNullable(settings.kafkaRepublishAfter).ifPresent(options::checkPublicationAfter);
        Optional.ofNullable(settings.kafkaInFlight).ifPresent(options::publishers);
        return options.build();
    }

    OutboxAdapters adapters(
            ProviderWiring providers, DispatchObserver metrics, RecordBounceUseCase recordBounce, Clock clock) {
        OutboxAdapters.Mailbox mailbox = settings.delivery
                .bounceServer()
                .map(server ->
                        new ImapBounceSource(server, settings.delivery.bounceImapFolder, choice.options(), clock))
                .map(source -> new OutboxAdapters.Mailbox(source, recordBounce))
                .orElse(null);
        String webhook = settings.delivery.alertWebhookUrl;
        AlertChannel alerts =
                webhook == null ? null : new AlertWebhook(URI.create(webhook), settings.publicUrl + "/console");
        // A console alone leaves retention to the application, whose period may be longer than ours.
        boolean isConsoleOnly = settings.outboxSchema != null && settings.roles.equals(Set.of(ProcessRole.HTTP));
        return new OutboxAdapters(
                providers.open(roles(), settings::topic, running),
                this::setup,
                metrics,
                StoredTraces::idOf,
                mailbox,
                alerts,
                !isConsoleOnly);
    }
}
