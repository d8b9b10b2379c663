package dev.bookpost.smtp.outbox.client;

import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailGateway;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.SendOutcome;
import dev.bookpost.domain.outbox.SendOutcome.Unsendable;
import dev.bookpost.domain.outbox.SendReceipt;
import dev.bookpost.domain.outbox.SendRequest;
import dev.bookpost.smtp.outbox.mime.Composer;
import dev.bookpost.smtp.outbox.mime.MessagePipeline;
import dev.bookpost.smtp.outbox.mime.MessagePipeline.Repeatability;
import java.time.Duration;
import java.util.List;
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

    /** @param sender the envelope sender, or null to use the From address of each message */
    public SmtpMailGateway(
            Relay relay, EmailAddress sender, Composer composer, Duration deadline, SmtpOptions options,
            SmtpProvider provider) {
        this(relay, sender, composer, deadline, options, provider, System::nanoTime);
    }

    SmtpMailGateway(
            Relay relay, EmailAddress sender, Composer composer, Duration deadline, SmtpOptions options,
            SmtpProvider provider, LongSupplier nanoTime) {
        this.provider = provider;
        this.relay = relay;
        combines = options.combinedRecipients() && provider.takesCombinedRecipients();
        Repeatability repeatability = provider.needsRepeatableMessages() ? Repeatability.ACROSS_RELEASES : Repeatability.NONE;
        messages = new MessagePipeline(composer, sender, options.messages(), repeatability, combines);
        connections = new SmtpConnectionPool(
                relay, sender, deadline, options, provider, new Pipelining(options.pipelining(), nanoTime), nanoTime);
        combined = new CombinedSends(messages, connections);
    }

    @Override
    public SendOutcome send(Mail mail) {
        return submit(new SendRequest(mail, () -> false)).outcome();
    }

    @Override
    public SendReceipt submit(SendRequest request) {
        SendOutcome outcome = messages.run(
                        request.mail(),
                        message -> provider.addHeaders(message, request),
                        message -> provider.send(new AddressedMessage(message, null), request, connections))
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
