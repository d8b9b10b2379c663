package dev.bookpost.outbox;

import dev.bookpost.application.outbox.DecryptingGateway;
import dev.bookpost.application.outbox.DispatchObserver;
import dev.bookpost.application.outbox.RecordBounceUseCase;
import dev.bookpost.application.outbox.internal.OutboxAdapters;
import dev.bookpost.application.outbox.internal.OutboxOptions;
import dev.bookpost.application.outbox.internal.Running;
import dev.bookpost.domain.outbox.AlertChannel;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.MailGateway;
import dev.bookpost.persistence.outbox.AesPayloadCipher;
import dev.bookpost.smtp.outbox.ImapBounceSource;
import dev.bookpost.smtp.outbox.MessageComposer;
import dev.bookpost.smtp.outbox.SmtpMailGateway;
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

    /** How emails are sent, and from whom. A gateway takes precedence over the mail server. */
    record Sending(
            @Nullable MailGateway gateway,
            @Nullable MailServer smtp,
            @Nullable EmailAddress from,
            @Nullable String fromName,
            @Nullable EmailAddress fallbackFrom,
            @Nullable EmailAddress envelopeFrom) {

        @Nullable
        EmailAddress defaultFrom() {
            return from == null ? fallbackFrom : from;
        }

        boolean usesSmtp() {
            return smtp != null && gateway == null;
        }

        /** Returns the gateway. If it needs closing, it is added to {@code running}. */
        MailGateway open(OutboxOptions options, Running running) {
            if (gateway != null) {
                return gateway;
            }
            if (smtp == null) {
                throw new IllegalStateException(
                        "No mail server is configured. Call smtp(...) on the builder, or set spring.mail.host.");
            }
            return running.add(new SmtpMailGateway(
                    smtp.relay(),
                    from,
                    new MessageComposer(defaultFrom(), fromName),
                    options.dispatching().sendDeadline(),
                    smtp.options().withEnvelopeFrom(envelopeFrom)));
        }
    }

    /** Returns the gateway that sends stored emails. If it needs closing, it is added to {@code running}. */
    MailGateway gateway(OutboxOptions options, Running running) {
        MailGateway decrypting = new DecryptingGateway(
                sending.open(options, running),
                cipher == null ? new AesPayloadCipher(null) : cipher,
                options.rules().retryDelay());
        return tracing == null ? decrypting : tracing.traced(decrypting);
    }

    /** Creates the adapters for one run. Those that need closing are added to {@code running}. */
    OutboxAdapters open(
            OutboxOptions options,
            DispatchObserver observer,
            RecordBounceUseCase recordBounce,
            InstantSource clock,
            Running running) {
        Supplier<MailGateway> sender = () -> gateway(options, running);
        Map<OutboxAdapters.Role, MailGateway> gateways = kafka == null
                ? Map.of(OutboxAdapters.Role.DISPATCHER, sender.get())
                : kafka.gateways(sender, options, running);
        OutboxAdapters.Mailbox mailbox = bounceMailbox == null
                ? null
                : new OutboxAdapters.Mailbox(
                        new ImapBounceSource(bounceMailbox.relay(), "INBOX", bounceMailbox.options(), clock),
                        recordBounce);
        return new OutboxAdapters(gateways, observer, mailbox, alerts, true);
    }
}
