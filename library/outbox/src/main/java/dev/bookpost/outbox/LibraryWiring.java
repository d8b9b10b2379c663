package dev.bookpost.outbox;

import dev.bookpost.application.outbox.bounces.RecordBounceUseCase;
import dev.bookpost.application.outbox.dispatch.DispatchObserver;
import dev.bookpost.application.outbox.dispatch.Providers;
import dev.bookpost.application.outbox.runtime.OutboxAdapters;
import dev.bookpost.application.outbox.runtime.OutboxOptions;
import dev.bookpost.application.outbox.runtime.Running;
import dev.bookpost.domain.outbox.AlertChannel;
import dev.bookpost.domain.outbox.contents.PayloadCipher;
import dev.bookpost.domain.outbox.origins.SenderSetup;
import dev.bookpost.domain.outbox.origins.WayOut;
import dev.bookpost.domain.outbox.store.OutboxStore;
import dev.bookpost.persistence.outbox.sql.AesPayloadCipher;
import dev.bookpost.smtp.outbox.bounces.ImapBounceSource;
import dev.bookpost.smtp.outbox.client.Relay;
import dev.bookpost.smtp.outbox.client.SmtpOptions;
import dev.bookpost.smtp.outbox.mime.ApplicationComposer;
import dev.bookpost.smtp.outbox.payload.StoredTraces;
import dev.bookpost.wiring.outbox.ProviderWiring;
import dev.bookpost.wiring.outbox.WaysOut;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The adapters that a {@link MailOutboxBuilder} had when it built an outbox. */
@NullMarked
record LibraryWiring(
        Sending sending,
        @Nullable KafkaTransport kafka,
        @Nullable BounceMailbox bounceMailbox,
        @Nullable OutboxMetrics metrics,
        @Nullable AlertChannel alerts,
        @Nullable OutboxTracing tracing,
        Listeners listeners,
        @Nullable AesPayloadCipher cipher,
        InstantSource clock) {

    /** An IMAP account, and the folder to read. */
    record BounceMailbox(Relay server, String folder, SmtpOptions options) {}

    PayloadCipher key() {
        return cipher == null ? new AesPayloadCipher(null) : cipher;
    }

    /** Returns nothing if there is nothing to send through. */
    Optional<WayOut> wayOut() {
        return kafka == null
                ? WaysOut.of(sending.providers(), sending.defaultFrom())
                : Optional.of(kafka.wayOut(sending.providers().captureMode()));
    }

    ProviderWiring providers(OutboxOptions options, OutboxStore store) {
        return new ProviderWiring(
                sending.providers(),
                options,
                new ApplicationComposer(sending.defaultFrom(), sending.fromName(), sending.spellings()),
                sending.from(),
                key(),
                store,
                tracing == null ? UnaryOperator.identity() : tracing::traced);
    }

    /** Creates the adapters for one run. Those that need closing are added to {@code running}. */
    OutboxAdapters open(
            ProviderWiring providers,
            Supplier<SenderSetup> setup,
            OutboxOptions options,
            DispatchObserver observer,
            RecordBounceUseCase recordBounce,
            Running running) {
        Map<OutboxAdapters.DispatcherRole, Providers> byRole = kafka == null
                ? Map.of(OutboxAdapters.DispatcherRole.DISPATCHER, providers.open(running))
                : kafka.open(providers, options, running);
        OutboxAdapters.Mailbox mailbox = bounceMailbox == null
                ? null
                : new OutboxAdapters.Mailbox(
                        new ImapBounceSource(
                                bounceMailbox.server(), bounceMailbox.folder(), bounceMailbox.options(), clock),
                        recordBounce);
        return new OutboxAdapters(byRole, setup, observer, StoredTraces::idOf, mailbox, alerts, true);
    }
}
