package dev.bookpost.outbox;

import dev.bookpost.application.outbox.DecryptingGateway;
import dev.bookpost.application.outbox.DispatchObserver;
import dev.bookpost.application.outbox.Providers;
import dev.bookpost.application.outbox.RecordBounceUseCase;
import dev.bookpost.application.outbox.internal.OutboxAdapters;
import dev.bookpost.application.outbox.internal.OutboxOptions;
import dev.bookpost.application.outbox.internal.Running;
import dev.bookpost.domain.outbox.AlertChannel;
import dev.bookpost.domain.outbox.PayloadCipher;
import dev.bookpost.persistence.outbox.AesPayloadCipher;
import dev.bookpost.smtp.outbox.ImapBounceSource;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The adapters that a {@link MailOutboxBuilder} had when it built an outbox. */
@NullMarked
record LibraryWiring(
        Sending sending,
        @Nullable KafkaTransport kafka,
        @Nullable MailServer bounceMailbox,
        Consumer<String> onComplaint,
        @Nullable OutboxMetrics metrics,
        @Nullable AlertChannel alerts,
        @Nullable OutboxTracing tracing,
        List<OutboxListener> listeners,
        @Nullable AesPayloadCipher cipher) {

    /** Returns the providers that send stored emails. Gateways that need closing are added to {@code running}. */
    Providers providers(OutboxOptions options, Running running) {
        PayloadCipher key = cipher == null ? new AesPayloadCipher(null) : cipher;
        Providers decrypting = sending.open(options, running)
                .wrapAll(
                        next -> new DecryptingGateway(next, key, options.rules().retryDelay()));
        return tracing == null ? decrypting : decrypting.wrapAll(tracing::traced);
    }

    /** Creates the adapters for one run. Those that need closing are added to {@code running}. */
    OutboxAdapters open(
            OutboxOptions options,
            DispatchObserver observer,
            RecordBounceUseCase recordBounce,
            InstantSource clock,
            Running running) {
        Supplier<Providers> sender = () -> providers(options, running);
        Map<OutboxAdapters.Role, Providers> byRole = kafka == null
                ? Map.of(OutboxAdapters.Role.DISPATCHER, sender.get())
                : kafka.providers(sender, options, running);
        OutboxAdapters.Mailbox mailbox = bounceMailbox == null
                ? null
                : new OutboxAdapters.Mailbox(
                        new ImapBounceSource(bounceMailbox.relay(), "INBOX", bounceMailbox.options(), clock),
                        recordBounce);
        return new OutboxAdapters(byRole, observer, mailbox, alerts, true);
    }
}
