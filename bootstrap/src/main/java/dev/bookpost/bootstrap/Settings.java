package dev.bookpost.bootstrap;

import static java.util.Objects.requireNonNullElse;

import dev.bookpost.application.outbox.dispatch.DispatcherSettings;
import dev.bookpost.application.outbox.runtime.OutboxOptions;
import dev.bookpost.bootstrap.settings.DatabaseUrl;
import dev.bookpost.bootstrap.settings.Secrets;
import dev.bookpost.bootstrap.settings.SettingsFile;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.providers.Loopback;
import dev.bookpost.domain.outbox.providers.RelayCheck;
import dev.bookpost.domain.studio.member.Passwords;
import dev.bookpost.http.server.HttpSettings;
import dev.bookpost.kafka.outbox.Topic;
import dev.bookpost.kafka.outbox.TopicLayout;
import dev.bookpost.smtp.outbox.client.Relay;
import dev.bookpost.smtp.outbox.client.Relay.Security;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Collectors;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import picocli.CommandLine.Spec.Target;

/** Everything that can be set. Where each value comes from: {@link SettingsSource}. */
public final class Settings extends DatabaseSettings {

    private static final OutboxOptions DEFAULTS = OutboxOptions.DEFAULT;

    static final String NO_MAIL_SERVER = "BOOKPOST_SMTP_HOST is not set, so emails go to a test inbox and are not"
            + " delivered. Set it and restart before you take real bookings.";

    public enum ProcessRole { HTTP, DISPATCHER, PUBLISHER, CONSUMER }

    public enum LogFormat { TEXT, JSON }

    @Option(names = "--roles", split = "\\h*,\\h*", splitSynopsisLabel = ",",
            description = "Roles of this process: ${COMPLETION-CANDIDATES}.")
    public Set<ProcessRole> roles = EnumSet.of(ProcessRole.HTTP, ProcessRole.DISPATCHER);

    @Option(names = "--http-host", description = "Address to listen on.")
    public String httpHost = "127.0.0.1";
    @Option(names = "--http-port", description = "Port to listen on. 0 picks a free port.")
    public int httpPort = 8080;

    @Option(names = "--http-max-requests", description = "Maximum concurrent HTTP requests. Further requests wait.")
    public int httpMaxRequests = 1_000;

    @Option(names = "--http-max-connections", description = "Maximum open HTTP connections.")
    public int httpMaxConnections = 2_000;

    @Option(names = "--cors-origins", split = ",",
            description = "Origins whose pages may call the API, such as https://app.example.")
    public Set<String> corsOrigins = Set.of();
    @Option(names = "--management-port",
            description = "Port for health and metrics. Without it, health is served on the HTTP port.")
    public Integer managementPort;

    @Option(names = "--management-host", description = "Address for health and metrics. Defaults to the HTTP host.")
    public String managementHost;

    @Option(names = "--metrics", arity = "0..1", fallbackValue = "true",
            description = "Also serve /metrics on the public HTTP port.")
    public boolean metrics;
    @Option(names = "--public-url", description = "Public base URL of the service, used for links in emails.")
    public String publicUrl;
    @Option(names = "--trusted-proxies",
            description = "Addresses and networks whose X-Forwarded-For header is trusted.")
    public String trustedProxies = "";
    @Option(names = "--throttle-factor", description = "Multiplier for the HTTP rate limits.")
    public int throttleFactor = 1;

    @Option(names = "--smtp-host", description = "Host name of the mail server.")
    public String smtpHost;
    @Option(names = "--smtp-port",
            description = "Port of the mail server. Defaults to 587 for STARTTLS, 465 for TLS, otherwise 25.")
    public Integer smtpPort;
    @Option(names = "--smtp-user", description = "User name for the mail server.")
    public String smtpUser;
    @Option(names = "--smtp-password", description = "Password for the mail server.")
    public String smtpPassword;
    @Option(names = "--smtp-security", description = "Encryption of SMTP connections: ${COMPLETION-CANDIDATES}.")
    public Security smtpSecurity = Security.STARTTLS;
    @Option(names = "--smtp-connections", description = "Number of emails sent concurrently.")
    public int smtpConnections = DEFAULTS.dispatching().senders();

    @Option(names = "--mail-from", description = "Sender address of all emails.")
    public EmailAddress mailFrom;

    @Option(names = "--mail-from-name", description = "Display name of the sender. Defaults to the studio's name.")
    public String mailFromName;
    @Option(names = "--mail-domain", description = "Domain in Message-ID headers. Defaults to the sender's.")
    public String mailDomain;
    @Option(names = "--operators-mail", description = "Address that receives approval requests.")
    public EmailAddress operatorsMail;

    @Option(names = "--outbox-poll", description = "How often to check for due emails.")
    public Duration outboxPoll = DEFAULTS.dispatching().poll();
    @Option(names = "--outbox-batch", description = "Maximum number of emails claimed at once.")
    public int outboxBatch = DEFAULTS.dispatching().batch();
    @Option(names = "--outbox-lease", description = "How long a claimed email is reserved for its process.")
    public Duration outboxLease = DEFAULTS.rules().leaseLength();
    @Option(names = "--outbox-send-deadline", description =
            "Timeout for sending one email, up to the end of the message.")
    public Duration outboxSendDeadline = DispatcherSettings.DEFAULT.sendDeadline();
    @Option(names = "--outbox-max-attempts", description = "Number of failed attempts after which an email is dead.")
    public int outboxMaxAttempts = DEFAULTS.rules().maxAttempts();
    @Option(names = "--outbox-retry-delay", description = "Delay before a failed email is retried.")
    public Duration outboxRetryDelay = DEFAULTS.rules().retryDelay();

    @Option(names = "--outbox-hold-uncertain", split = ",",
            description = "Kinds of email that are marked dead, not retried, when they may have been delivered.")
    public Set<String> outboxHoldUncertain = Set.of();
    @Option(names = "--history-retention",
            description = "How long finished emails are kept (30 days). If it is set, dead emails also go after that.")
    public Duration historyRetention;

    @Option(names = "--kafka-bootstrap", description = "Kafka brokers, as host:port,host:port.")
    public String kafkaBootstrap;
    @Option(names = "--kafka-topic", description = "Kafka topic for emails. It is created if it is missing.")
    public String kafkaTopic = "bookpost-mails";
    @Option(names = "--kafka-group", description = "Kafka consumer group.")
    public String kafkaGroup = "bookpost";
    @Option(names = "--kafka-client-config",
            description = "Properties file for the Kafka clients, such as TLS and SASL.")
    public Path kafkaClientConfig;

    @Option(names = "--kafka-partitions", description = "Number of partitions when Bookpost creates the topic.")
    public int kafkaPartitions = 12;

    @Option(names = "--kafka-replication", description = "Replication factor of a new topic. Defaults to the broker's.")
    public Integer kafkaReplication;

    @Option(names = "--kafka-retention", description = "Retention of a new topic. Defaults to the broker's.")
    public Duration kafkaRetention;

    @Option(names = "--kafka-republish-after",
            description = "When to check whether the record of an unsent email was lost and must be republished.")
    public Duration kafkaRepublishAfter;

    @Option(names = "--kafka-in-flight",
            description = "Maximum records that a publisher waits for at once. Defaults to the SMTP connections.")
    public Integer kafkaInFlight;

    @Option(names = "--require-confirmed-email", arity = "1",
            description = "Hold bookings until the member's address is confirmed. Defaults to true, except in the demo.")
    public Boolean requireConfirmedEmail;
    @Option(names = "--admin-email", description = "Address of an operator to create at startup.")
    public EmailAddress adminEmail;
    @Option(names = "--admin-password", description = "Initial password for that operator.")
    public String adminPassword;

    @Option(names = "--secret-key", description = "Encrypts the links in queued emails. At least 32 characters.")
    public String secretKey;

    @Option(names = "--log-format", description = "Log format: ${COMPLETION-CANDIDATES}.")
    public LogFormat logFormat = LogFormat.TEXT;

    @Mixin
    public DeliverySettings delivery = new DeliverySettings();

    @Mixin
    EventWebhookSettings eventWebhook = new EventWebhookSettings();

    @Mixin
    public ProviderSettings providers = new ProviderSettings();

    @Mixin
    ConsoleSettings console = new ConsoleSettings();

    /** Null unless this is a demo that has a tour. */
    DemoTour tour;

    /** Whether emails go to the embedded inbox although this is not a demo. */
    boolean lacksMailServer;

    @Spec(Target.MIXEE)
    CommandSpec command;

    /** Each as a line of a properties file. */
    List<String> inForce() {
        Duration configured = delivery.outboxFinalReplyTimeout;
        delivery.outboxFinalReplyTimeout = delivery.finalReplyTimeout(this); // its default depends on another setting
        List<String> lines = command.options().stream()
                .filter(option -> option.getValue() != null && !option.inherited())
                .map(option -> SettingsSource.nameOf(option) + "=" + display(option).replace("\\", "\\\\"))
                .toList();
        delivery.outboxFinalReplyTimeout = configured;
        return lines;
    }

    /** Returns the current value of an option, masked if it is a secret. */
    static String display(OptionSpec option) {
        String text = switch (option.<Object>getValue()) {
            case null -> "";
            case EmailAddress address -> address.value();
            case Collection<?> items -> items.stream().map(String::valueOf).collect(Collectors.joining(","));
            case Object value -> value.toString();
        };
        return text.isEmpty() ? "" : Secrets.mask(SettingsSource.nameOf(option), text);
    }

    /** @return whether the service can start; if not, it has said why */
    boolean check() {
        applyConsoleDefaults();
        if (publicUrl != null) {
            publicUrl = publicUrl.replaceFirst("/+$", "");
        }
        SettingsSource source = (SettingsSource) command.defaultValueProvider();
        CommandErrors.print(source.warnings());
        CommandErrors.print(delivery.warnings(this));
        List<String> faults = faults();
        CommandErrors.print(faults);
        return faults.isEmpty();
    }

    void applyEmbeddedDefaults() {
        publicUrl = requireNonNullElse(publicUrl, "http://localhost:" + httpPort);
        mailFrom = requireNonNullElse(mailFrom, new EmailAddress("studio@hangang.example"));
    }

    /** An embedded outbox has no links in its emails, and a console alone sends nothing, so fewer settings are needed. */
    private void applyConsoleDefaults() {
        if (outboxSchema == null || embedded) {
            return;
        }
        publicUrl = requireNonNullElse(publicUrl, "http://localhost:" + httpPort);
        if (roles.equals(Set.of(ProcessRole.HTTP))) {
            lacksMailServer = !hasProvider();
            smtpHost = lacksMailServer ? "localhost" : smtpHost;
            mailFrom = requireNonNullElse(mailFrom, new EmailAddress("preview@localhost.localdomain"));
        }
    }

    Relay relay() {
        int usualPort = switch (smtpSecurity) {
            case NONE -> 25;
            case STARTTLS -> 587;
            case TLS -> 465;
        };
        return new Relay(smtpHost, smtpPort == null ? usualPort : smtpPort, smtpSecurity, smtpUser, smtpPassword);
    }

    RelayCheck relayCheck() {
        return ProviderChecks.of(this);
    }

    boolean hasProvider() {
        return smtpHost != null || providers.mailUrl != null;
    }

    /** Compares identity on purpose: a configured 20 s bounds the whole send, and the default does not. */
    boolean hasExplicitSendDeadline() {
        return outboxSendDeadline != DispatcherSettings.DEFAULT.sendDeadline();
    }

    boolean useKafka() {
        return roles.contains(ProcessRole.PUBLISHER) || roles.contains(ProcessRole.CONSUMER);
    }

    Topic topic() {
        Path file = kafkaClientConfig;
        Properties clientConfig = new Properties();
        try {
            clientConfig.load(new StringReader(file == null ? "" : SettingsFile.readText(file)));
        } catch (IOException | IllegalArgumentException e) {
            throw new IllegalArgumentException("BOOKPOST_KAFKA_CLIENT_CONFIG: " + e.getMessage(), e);
        }
        clientConfig.put("bootstrap.servers", kafkaBootstrap);
        clientConfig.put("group.id", kafkaGroup);
        TopicLayout layout = new TopicLayout(kafkaPartitions, kafkaReplication, kafkaRetention);
        return new Topic(kafkaTopic, clientConfig, outboxSendDeadline, layout);
    }

    /** @return what cannot work, all at once */
    List<String> faults() {
        Map<String, Boolean> faults = new LinkedHashMap<>();
        faults.put("BOOKPOST_DB_URL is missing.", dbUrl == null && !embedded);
        faults.put(DatabaseUrl.invalid("BOOKPOST_DB_URL"), dbUrl != null && DatabaseUrl.parse(dbUrl).isEmpty());
        faults.put(DatabaseUrl.invalid("BOOKPOST_DB_MIGRATE_URL"),
                dbMigrateUrl != null && DatabaseUrl.parse(dbMigrateUrl).isEmpty());
        faults.put("BOOKPOST_SECRET_KEY must have at least 32 characters. Generate one with: openssl rand -hex 32",
                secretKey != null && secretKey.length() < SecretKeyFile.MIN_LENGTH);
        faults.put("BOOKPOST_ROLES must name at least one role.", roles.isEmpty());
        for (String origin : corsOrigins) {
            faults.put("BOOKPOST_CORS_ORIGINS: '" + origin
                    + "' is not an origin. Write it like https://app.example, in lower case and without a path.",
                    !origin.matches("https?://([a-z0-9.-]+|\\[[0-9a-f:]+])(:\\d{1,5})?"));
        }
        faults.put("BOOKPOST_MAIL_FROM_NAME must be one line of at most 100 characters.",
                mailFromName != null && !mailFromName.matches("\\P{Cc}{1,100}"));
        faults.put("BOOKPOST_KAFKA_REPLICATION must be at most " + Short.MAX_VALUE + ".",
                kafkaReplication != null && kafkaReplication > Short.MAX_VALUE);
        faults.put("BOOKPOST_SMTP_HOST is missing. Set it, or BOOKPOST_MAIL_URL.", !hasProvider() && !embedded);
        providers.errors(this).forEach(error -> faults.put(error, true));
        faults.put("BOOKPOST_MAIL_FROM is missing.", mailFrom == null && !embedded);
        faults.put("BOOKPOST_PUBLIC_URL is missing.", publicUrl == null && !embedded);
        faults.put("BOOKPOST_PUBLIC_URL must start with http:// or https:// and have no query or fragment.",
                publicUrl != null && !publicUrl.matches("https?://[^?#]*[^/?#]"));
        faults.put("BOOKPOST_KAFKA_BOOTSTRAP is missing.", useKafka() && kafkaBootstrap == null && !embedded);
        faults.put("BOOKPOST_KAFKA_CLIENT_CONFIG cannot be read.",
                kafkaClientConfig != null && !Files.isReadable(kafkaClientConfig));
        faults.put("BOOKPOST_SMTP_SECURITY=none would send the password in clear text. Use starttls or tls.",
                smtpSecurity == Security.NONE && smtpUser != null && smtpHost != null
                        && !Loopback.matches(smtpHost));
        faults.put("BOOKPOST_SMTP_USER and BOOKPOST_SMTP_PASSWORD must be set together.",
                !delivery.usesOAuth() && (smtpUser == null) != (smtpPassword == null));
        delivery.errors(this).forEach(error -> faults.put(error, true));
        console.errors(this).forEach(error -> faults.put(error, true));
        eventWebhook.errors(this).forEach(error -> faults.put(error, true));
        faults.put("BOOKPOST_ADMIN_EMAIL and BOOKPOST_ADMIN_PASSWORD must be set together.",
                (adminEmail == null) != (adminPassword == null));
        faults.put("BOOKPOST_ADMIN_PASSWORD must have 10 to 128 characters.",
                adminPassword != null && !Passwords.isAcceptable(adminPassword));
        Duration shortestLease = outboxSendDeadline.plus(DispatcherSettings.DEFAULT.margin());
        faults.put("BOOKPOST_OUTBOX_LEASE must be longer than " + shortestLease + " to outlast the send deadline.",
                outboxLease.compareTo(shortestLease) <= 0);
        for (OptionSpec option : command.options()) {
            boolean isPort = option.longestName().endsWith("-port");
            String rule = switch (option.getValue()) {
                case Integer port when isPort && (port < 0 || port > 65_535) -> " must be a port from 0 to 65535.";
                case Integer number when !isPort && number < 1 -> " must be 1 or more.";
                case String host when option.longestName().endsWith("-host") && host.matches(".*[\\h/\"'“‘].*") ->
                    " must be a host name or an IP address.";
                case Duration time when time.isZero() && option.longestName().matches("--history-retention|--keep-contents|.*-reply-timeout") -> "";
                case Duration time when time.toMillis() <= 0 || time.toDays() > 3_650 ->
                    " must be greater than zero and at most ten years.";
                case null, default -> "";
            };
            faults.put(SettingsSource.nameOf(option) + rule, !rule.isEmpty());
        }
        return faults.entrySet().stream().filter(Map.Entry::getValue).map(Map.Entry::getKey).toList();
    }

    HttpSettings http() {
        return new HttpSettings(httpHost, httpPort, managementPort, trustedProxies, throttleFactor, publicUrl, metrics);
    }
}
