package dev.bookpost.smtp.outbox;

import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailGateway;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.SendOutcome;
import dev.bookpost.domain.outbox.SendOutcome.Unsendable;
import dev.bookpost.domain.outbox.SendReceipt;
import dev.bookpost.domain.outbox.SendRequest;
import dev.bookpost.smtp.outbox.MessagePipeline.Repeatability;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.simplejavamail.api.mailer.Mailer;

/**
 * Sends emails to one mail server through Simple Java Mail. Its {@link Mailer} builds each message and passes it to our
 * own connections, which know how far the message got when something fails.
 */
public final class SmtpMailGateway implements MailGateway, AutoCloseable {

    private final SmtpProvider provider;
    private final Relay relay;
    private final MessagePipeline messages;
    private final SmtpConnectionPool connections;
    private final boolean combines;
    private final CombinedSends combined;

    /** The deadline covers the whole send, including the wait for the final reply. */
    public SmtpMailGateway(Relay relay, EmailAddress sender, Composer composer, Duration deadline) {
        this(relay, sender, composer, deadline, SmtpOptions.DEFAULT.withFinalReplyTimeout(Duration.ZERO));
    }

    /** @param sender the envelope sender, or null to use the From address of each message */
    public SmtpMailGateway(
            Relay relay, EmailAddress sender, Composer composer, Duration deadline, SmtpOptions options) {
        this(relay, sender, composer, deadline, options, SmtpProvider.of(relay));
    }

    /** For a server whose host does not show its provider, or whose provider needs settings. */
    public SmtpMailGateway(
            Relay relay, EmailAddress sender, Composer composer, Duration deadline, SmtpOptions options,
            SmtpProvider provider) {
        this(relay, sender, composer, deadline, options, provider, SmtpFeatures.DEFAULT);
    }

    /** For other features than the {@linkplain SmtpFeatures#DEFAULT default} ones. */
    public SmtpMailGateway(
            Relay relay, EmailAddress sender, Composer composer, Duration deadline, SmtpOptions options,
            SmtpProvider provider, SmtpFeatures features) {
        this(relay, sender, composer, deadline, options, provider, features, System::nanoTime);
    }

    SmtpMailGateway(
            Relay relay, EmailAddress sender, Composer composer, Duration deadline, SmtpOptions options,
            SmtpProvider provider, SmtpFeatures features, LongSupplier nanoTime) {
        this.provider = provider;
        this.relay = relay;
        combines = features.combinedRecipients() && provider.takesCombinedRecipients();
        Repeatability repeatability = provider.needsRepeatableMessages() ? Repeatability.ACROSS_RELEASES : Repeatability.NONE;
        messages = new MessagePipeline(composer, sender, options, repeatability, combines);
        connections = new SmtpConnectionPool(
                relay, sender, deadline, options, provider, new Pipelining(features.pipelining(), nanoTime), nanoTime);
        combined = new CombinedSends(messages, connections);
    }

    @Override
    public SendOutcome send(Mail mail) {
        return send(mail, () -> false);
    }

    @Override
    public SendOutcome send(Mail mail, BooleanSupplier mayKeepWaiting) {
        return submit(new SendRequest(mail, mayKeepWaiting)).outcome();
    }

    @Override
    public SendReceipt submit(SendRequest request) {
        SendOutcome outcome = messages.run(
                        request.mail(),
                        message -> provider.addHeaders(message, request),
                        message -> provider.send(message, request, connections))
                .orElseGet(() -> new Unsendable(new Reply(0, MessagePipeline.FAILURE)));
        combined.onSingleSend();
        SendReceipt receipt = provider.receiptFor(outcome, relay);
        return combines ? CombinedSends.withSharedCode(receipt, request.mail()) : receipt;
    }

    @Override
    public boolean combines(Mail mail) {
        return combines && combined.accepts(mail);
    }

    @Override
    public List<SendReceipt> submitTogether(List<SendRequest> copies) {
        return combined.send(copies);
    }

    @Override
    public boolean recognisesRepeats() {
        return provider.needsRepeatableMessages();
    }

    /** Mails that are being sent still end, well or at their deadline. */
    @Override
    public void close() {
        connections.close();
        messages.close();
    }
}
