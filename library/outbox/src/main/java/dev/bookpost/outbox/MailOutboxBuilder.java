package dev.bookpost.outbox;

import static dev.bookpost.outbox.EmailLimits.require;

import dev.bookpost.application.outbox.DispatcherSettings;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.MailGateway;
import dev.bookpost.domain.outbox.MailRules;
import dev.bookpost.smtp.outbox.MessageComposer;
import dev.bookpost.smtp.outbox.SmtpMailGateway;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Configures an outbox. To send, it needs {@link #smtp} or {@link #gateway}. */
@NullMarked
public final class MailOutboxBuilder {

    final DataSource dataSource;
    String schema = "bookpost";
    boolean migrate = true;

    @Nullable
    EmailAddress from;

    @Nullable
    String fromName;

    @Nullable
    MailGateway gateway;

    @Nullable
    MailServer bounceMailbox;

    @Nullable
    KafkaTransport kafka;

    @Nullable
    OutboxMetrics metrics;

    Consumer<String> onComplaint = address -> {};
    Duration retention = Duration.ofDays(30);
    private @Nullable MailServer smtp;
    private @Nullable EmailAddress envelopeFrom;
    private int connections = DispatcherSettings.DEFAULT.senders();
    private double maxPerSecond = Double.POSITIVE_INFINITY;
    private int maxAttempts = 3;
    private Duration retryDelay = Duration.ofMinutes(1);
    private Duration lease = Duration.ofMinutes(1);
    private Duration pollInterval = DispatcherSettings.DEFAULT.poll();

    MailOutboxBuilder(DataSource dataSource) {
        this.dataSource = Objects.requireNonNull(dataSource, "dataSource");
    }

    /** Sets the mail server. */
    public MailOutboxBuilder smtp(MailServer server) {
        smtp = server;
        return this;
    }

    /** Sends through your own gateway instead of SMTP. {@link MessageComposer#read} gives it the content. */
    public MailOutboxBuilder gateway(MailGateway gateway) {
        this.gateway = gateway;
        return this;
    }

    /** Sets the default sender. Without one, every email must name its own. */
    public MailOutboxBuilder from(String address) {
        from = EmailLimits.address("from", address);
        fromName = null;
        return this;
    }

    /** Sets the default sender, with a display name. */
    public MailOutboxBuilder from(String address, String name) {
        from(address);
        fromName = EmailLimits.line("name", name, EmailLimits.MAX_KEY);
        return this;
    }

    /** Sets where bounces go. The default is the default sender, or else the sender of each email. */
    public MailOutboxBuilder envelopeFrom(String address) {
        envelopeFrom = EmailLimits.address("envelopeFrom", address);
        return this;
    }

    /** Sets the schema for the outbox's tables. The default is {@code bookpost}. */
    public MailOutboxBuilder schema(String schema) {
        require(
                schema.matches("[a-z_][a-z0-9_]{0,62}"),
                "schema must be up to 63 lower-case letters, digits or underscores");
        this.schema = schema;
        return this;
    }

    /** Leaves the schema as it is, for when you run {@code bookpost migrate} as another database user. */
    public MailOutboxBuilder skipMigrations() {
        migrate = false;
        return this;
    }

    /** Sets how many emails are sent at once. The default is 4. */
    public MailOutboxBuilder connections(int connections) {
        require(connections >= 1 && connections <= 100, "connections must be from 1 to 100");
        this.connections = connections;
        return this;
    }

    /** Sets a known rate limit for this process. Without one, the outbox adapts to the server's replies. */
    public MailOutboxBuilder maxPerSecond(double limit) {
        maxPerSecond = limit;
        return this;
    }

    /** Sets how many failed attempts make an email dead. The default is 3. */
    public MailOutboxBuilder maxAttempts(int maxAttempts) {
        require(maxAttempts >= 1, "maxAttempts must be at least 1");
        this.maxAttempts = maxAttempts;
        return this;
    }

    /** Sets the delay after a failed attempt. The default is one minute. */
    public MailOutboxBuilder retryDelay(Duration retryDelay) {
        this.retryDelay = positive("retryDelay", retryDelay);
        return this;
    }

    /** Sets how soon another process takes over after a crash. The default is one minute, and the minimum 5 s. */
    public MailOutboxBuilder lease(Duration lease) {
        this.lease = positive("lease", lease);
        return this;
    }

    /** Sets how often to look for due emails. The default is one second. */
    public MailOutboxBuilder pollInterval(Duration pollInterval) {
        this.pollInterval = positive("pollInterval", pollInterval);
        return this;
    }

    /** Sets how long history, deduplication keys and dead emails are kept. The default is 30 days. */
    public MailOutboxBuilder retention(Duration retention) {
        this.retention = positive("retention", retention);
        return this;
    }

    /** Reads bounces from the inbox of this IMAP account every minute, without changing any message. */
    public MailOutboxBuilder bounceMailbox(MailServer imap) {
        require(imap.relay().user() != null, "The bounce mailbox needs login(...) or oauth(...)");
        bounceMailbox = imap;
        return this;
    }

    /** Calls the listener with the address of a recipient who reported spam, possibly more than once. */
    public MailOutboxBuilder onComplaint(Consumer<String> listener) {
        onComplaint = listener;
        return this;
    }

    /** Passes emails through Kafka. This needs {@code kafka-clients}. */
    public MailOutboxBuilder kafka(KafkaTransport kafka) {
        this.kafka = kafka;
        return this;
    }

    /** Publishes metrics. This needs {@code micrometer-core}. */
    public MailOutboxBuilder metrics(OutboxMetrics metrics) {
        this.metrics = metrics;
        return this;
    }

    /** Creates or upgrades the schema and starts sending. The mail server does not have to be available. */
    public PostgresMailOutbox start() {
        PostgresMailOutbox outbox = build();
        outbox.start();
        return outbox;
    }

    /** Creates or upgrades the schema, but does not send until {@link PostgresMailOutbox#start} is called. */
    public PostgresMailOutbox build() {
        require(lease.toSeconds() >= 5, "lease must be at least 5 seconds");
        return new PostgresMailOutbox(this);
    }

    private static Duration positive(String name, Duration time) {
        require(
                time.toMillis() > 0 && time.toDays() <= 3_650,
                name + " must be greater than zero and at most ten years");
        return time;
    }

    boolean usesSmtp() {
        return smtp != null && gateway == null;
    }

    MailRules rules() {
        return new MailRules(lease, maxAttempts, retryDelay);
    }

    /** Derives the timeouts from the lease, so that a send always fits into it. */
    DispatcherSettings settings() {
        return new DispatcherSettings(
                        connections,
                        DispatcherSettings.DEFAULT.batch(),
                        pollInterval,
                        lease.dividedBy(3),
                        lease.dividedBy(6))
                .withMaxPerSecond(maxPerSecond);
    }

    Optional<SmtpMailGateway> smtpGateway() {
        return Optional.ofNullable(smtp)
                .map(server -> new SmtpMailGateway(
                        server.relay(),
                        from,
                        new MessageComposer(from, fromName),
                        settings().sendDeadline(),
                        server.options().withEnvelopeFrom(envelopeFrom)));
    }
}
