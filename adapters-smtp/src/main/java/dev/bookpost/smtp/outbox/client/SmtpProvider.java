package dev.bookpost.smtp.outbox.client;

import dev.bookpost.domain.outbox.RelayState;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.SendOutcome;
import dev.bookpost.domain.outbox.SendReceipt;
import dev.bookpost.domain.outbox.SendRequest;
import dev.bookpost.domain.outbox.providers.Provider;
import dev.bookpost.domain.outbox.providers.ProviderMatch;
import dev.bookpost.domain.outbox.providers.SesSpelling;
import dev.bookpost.domain.outbox.providers.TrackingHeader;
import dev.bookpost.domain.outbox.providers.TrackingTag;
import jakarta.mail.Address;
import jakarta.mail.MessagingException;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeMessage;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The provider that an SMTP server belongs to. Its headers let delivery events be matched to emails. */
@NullMarked
public final class SmtpProvider {

    private static final String SES_TAGS = "X-SES-MESSAGE-TAGS";
    private static final Pattern TIMEOUT = Pattern.compile("(?i)Cannot connect to \\S+ (connect(ion)? )?timed out");

    /** SES replies "250 Ok ID", and Postmark "250 2.0.0 Ok: queued as ID", which is not the id in its events. */
    private static final Pattern SES_ID = Pattern.compile("250 Ok (\\S+)");

    /** Exim accepts further messages, but leaves them for its next queue run. See its smtp_accept_queue_per_connection. */
    private static final int EXIM_MESSAGES_PER_CONNECTION = 10;

    private final Provider provider;
    private final TrackingHeaders trackingHeaders;
    private final @Nullable String channel;
    private final @Nullable String ehloName;
    private final @Nullable Integer messagesPerConnection;

    private SmtpProvider(Provider provider, @Nullable String channel) {
        this(provider, channel, null, null);
    }

    private SmtpProvider(
            Provider provider,
            @Nullable String channel,
            @Nullable String ehloName,
            @Nullable Integer messagesPerConnection) {
        this.ehloName = ehloName;
        this.messagesPerConnection = messagesPerConnection;
        this.provider = provider;
        this.channel = channel;
        trackingHeaders = new TrackingHeaders(provider);
    }

    /** Recognises the provider by the server's host or user name. */
    public static SmtpProvider of(Relay relay) {
        return new SmtpProvider(
                ProviderMatch.ofServer(relay.host(), relay.user()).selected(), null);
    }

    /** @param channel the configuration set of SES, or the message stream of Postmark */
    public static SmtpProvider of(Provider provider, @Nullable String channel) {
        return new SmtpProvider(provider, channel);
    }

    /** Returns a copy that is greeted with this name. With null, it is the default sender's domain, or this machine's name. */
    public SmtpProvider withEhloName(@Nullable String name) {
        if (name != null && name.chars().anyMatch(Character::isISOControl)) {
            throw new IllegalArgumentException("The EHLO name must be one line");
        }
        return new SmtpProvider(provider, channel, name, messagesPerConnection);
    }

    /** Returns a copy that gets a new connection after this many messages. With null, only Exim does, after ten. */
    public SmtpProvider withMessagesPerConnection(@Nullable Integer messages) {
        return new SmtpProvider(provider, channel, ehloName, messages);
    }

    Optional<String> ehloName() {
        return Optional.ofNullable(ehloName);
    }

    int messagesPerConnection(String greeting) {
        if (messagesPerConnection != null) {
            return messagesPerConnection;
        }
        return greeting.contains(" Exim") ? EXIM_MESSAGES_PER_CONNECTION : Integer.MAX_VALUE;
    }

    boolean needsRepeatableMessages() {
        return provider == Provider.RESEND; // the others have no idempotency key
    }

    /** The others tag each email for its delivery events. */
    boolean takesCombinedRecipients() {
        return provider == Provider.SMTP;
    }

    void addHeaders(MimeMessage message, SendRequest request) throws MessagingException {
        switch (provider) {
            case SES -> {
                String own = message.getHeader(SES_TAGS, ", ");
                String prefix = (own == null ? "" : own + ",\r\n ") + TrackingTag.NAME + "=";
                setIfPresent(
                        message, SES_TAGS, TrackingTag.valueFor(request.mail()).map(tag -> prefix + tag));
                addChannel(message, "X-SES-CONFIGURATION-SET");
            }
            case POSTMARK -> {
                setIfPresent(message, "X-PM-Metadata-" + TrackingTag.NAME, TrackingTag.valueFor(request.mail()));
                addChannel(message, "X-PM-Message-Stream");
                message.setHeader("X-PM-KeepID", "true");
            }
            // Resend has no tags over SMTP. Its events quote the tracking header.
            case RESEND -> message.setHeader("Resend-Idempotency-Key", request.idempotencyKey());
            case SENDGRID, BREVO, MAILGUN, MAILJET -> addTrackingHeader(message, TrackingTag.valueFor(request.mail()));
            case CAPTURE, SMTP -> {}
        }
    }

    private void addTrackingHeader(MimeMessage message, Optional<String> tag) throws MessagingException {
        Optional<TrackingHeader> header = provider.trackingHeader();
        if (header.isPresent() && tag.isPresent()) {
            trackingHeaders.add(message, header.get(), tag.get());
        }
    }

    /** Sends the message. SES checks both the envelope sender and the From header, so it gets them in one spelling. */
    SendOutcome send(AddressedMessage message, SendRequest request, SmtpConnectionPool connections)
            throws MessagingException {
        Address[] senders = provider == Provider.SES ? message.message().getFrom() : null;
        if (senders == null || senders.length == 0) {
            return connections.send(message, request);
        }
        String from = ((InternetAddress) senders[0]).getAddress();
        boolean isSameAddress = message.envelope().sender() == null && connections.hasEnvelopeSender(from);
        return SesSpelling.explain(
                connections.send(isSameAddress ? message.withEnvelopeSender(from) : message, request), from);
    }

    /** An email that names its own keeps it. */
    private void addChannel(MimeMessage message, String header) throws MessagingException {
        if (channel != null && message.getHeader(header) == null) {
            message.setHeader(header, channel);
        }
    }

    private static void setIfPresent(MimeMessage message, String header, Optional<String> value)
            throws MessagingException {
        if (value.isPresent()) {
            message.setHeader(header, value.get());
        }
    }

    /** Adds the provider's id to an acceptance, and advice to a connection that timed out. */
    SendReceipt receiptFor(SendOutcome outcome, Relay relay) {
        if (provider == Provider.SES && outcome instanceof SendOutcome.Delivered delivered) {
            Matcher id = SES_ID.matcher(delivered.reply().text());
            return new SendReceipt(outcome, id.matches() ? id.group(1) : null, Duration.ZERO);
        }
        if (outcome instanceof SendOutcome.Unreachable(Reply reply, RelayState why)) {
            Matcher timeout = TIMEOUT.matcher(reply.text());
            // An unknown server that accepts the connection and stays silent is more likely to be waiting for TLS.
            if (timeout.matches() && (provider != Provider.SMTP || timeout.group(1) != null)) {
                String text = reply.text() + ". Some hosts block SMTP ports. " + advice(relay);
                return new SendReceipt(new SendOutcome.Unreachable(new Reply(0, text), why));
            }
        }
        return new SendReceipt(outcome);
    }

    private String advice(Relay relay) {
        if (!provider.hasApi()) {
            return "Ask your provider for another port, such as 2525, or use the API of Amazon SES, Resend or Postmark.";
        }
        int sesOrResendPort = relay.security() == Relay.Security.TLS ? 2465 : 2587;
        int port = provider == Provider.POSTMARK ? 2525 : sesOrResendPort;
        String api = provider.title() + "'s API, with a provider URL that starts with " + provider.id() + "://.";
        return relay.port() == port ? "Use " + api : "Try port " + port + ", or use " + api;
    }
}
