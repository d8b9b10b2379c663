package dev.bookpost.bootstrap;

import dev.bookpost.application.outbox.DispatcherSettings;
import dev.bookpost.bootstrap.legacy.LegacySettings;
import dev.bookpost.domain.member.Passwords;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.RelayCheck;
import dev.bookpost.http.HttpSettings;
import dev.bookpost.kafka.outbox.Topic;
import dev.bookpost.smtp.outbox.Relay;
import dev.bookpost.smtp.outbox.Relay.Security;
import dev.bookpost.smtp.outbox.SmtpRelayCheck;
import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import picocli.CommandLine.Spec.Target;

/** Everything that can be set. Where each value comes from: {@link SettingsSource}. */
public final class Settings extends DatabaseSettings {

    public enum ProcessRole { HTTP, DISPATCHER, PUBLISHER, CONSUMER }

    public enum LogFormat { TEXT, JSON }

    @Option(names = "--roles", split = ",", description = "What this process does: ${COMPLETION-CANDIDATES}.")
    public Set<ProcessRole> roles = EnumSet.of(ProcessRole.HTTP, ProcessRole.DISPATCHER);

    @Option(names = "--http-host", description = "Address on which to listen.")
    public String httpHost = "127.0.0.1";
    @Option(names = "--http-port", description = "Port on which to listen; 0: any free one.")
    public int httpPort = 8080;
    @Option(names = "--management-port",
            description = "Port of health and metrics. Without it health is on the port of all else.")
    public Integer managementPort;
    @Option(names = "--public-url", description = "Where people find the service. Links in mails begin with it.")
    public String publicUrl;
    @Option(names = "--trusted-proxies", description = "Whose X-Forwarded-For is believed: addresses and networks.")
    public String trustedProxies = "";
    @Option(names = "--throttle-factor", description = "How many times the usual limits against abuse.")
    public int throttleFactor = 1;

    @Option(names = "--smtp-host", description = "The relay that sends the mails.")
    public String smtpHost;
    @Option(names = "--smtp-port", description = "Its port. Usually 587 for STARTTLS, 465 for TLS.")
    public Integer smtpPort;
    @Option(names = "--smtp-user", description = "The account at the relay.")
    public String smtpUser;
    @Option(names = "--smtp-password", description = "The password of that account.")
    public String smtpPassword;
    @Option(names = "--smtp-security", description = "How the connection is encrypted: ${COMPLETION-CANDIDATES}.")
    public Security smtpSecurity = Security.STARTTLS;
    @Option(names = "--smtp-connections", description = "How many mails are sent at the same time.")
    public int smtpConnections = 4;

    @Option(names = "--mail-from", description = "Sender of all mails.")
    public EmailAddress mailFrom;
    @Option(names = "--mail-domain", description = "Domain in the ids of mails, if not that of the sender.")
    public String mailDomain;
    @Option(names = "--operators-mail", description = "Where requests for approval are mailed.")
    public EmailAddress operatorsMail;

    @Option(names = "--outbox-poll", description = "How often to look for due mails.")
    public Duration outboxPoll = Duration.ofSeconds(1);
    @Option(names = "--outbox-batch", description = "The most mails of one claim.")
    public int outboxBatch = 20;
    @Option(names = "--outbox-lease", description = "How long a claimed mail belongs to its process.")
    public Duration outboxLease = Duration.ofSeconds(60);
    @Option(names = "--outbox-send-deadline", description = "When a send is cut off.")
    public Duration outboxSendDeadline = Duration.ofSeconds(20);
    @Option(names = "--outbox-max-attempts", description = "Rejections after which a mail is dead.")
    public int outboxMaxAttempts = 3;
    @Option(names = "--outbox-retry-delay", description = "From a rejection to the next attempt.")
    public Duration outboxRetryDelay = Duration.ofSeconds(60);
    @Option(names = "--history-retention", description = "How long finished mails stay on record.")
    public Duration historyRetention = Duration.ofDays(30);

    @Option(names = "--kafka-bootstrap", description = "Kafka brokers of publisher and consumer: host:port,host:port.")
    public String kafkaBootstrap;
    @Option(names = "--kafka-topic", description = "The topic of the mails. It is made if it is missing.")
    public String kafkaTopic = "bookpost-mails";
    @Option(names = "--kafka-group", description = "The consumer group that shares the mails.")
    public String kafkaGroup = "bookpost";
    @Option(names = "--kafka-client-config", description = "Properties file for Kafka's clients, for TLS and SASL.")
    public Path kafkaClientConfig;

    @Option(names = "--require-confirmed-email", arity = "1",
            description = "Whether bookings wait until a new member's address is confirmed. Not in demo.")
    public Boolean requireConfirmedEmail;
    @Option(names = "--admin-email", description = "An operator who is there from the first start on.")
    public EmailAddress adminEmail;
    @Option(names = "--admin-password", description = "The first password of that operator.")
    public String adminPassword;

    @Option(names = "--secret-key", description = "Encrypts the links in queued emails. At least 32 characters.")
    public String secretKey;

    @Option(names = "--log-format", description = "How the log is written: ${COMPLETION-CANDIDATES}.")
    public LogFormat logFormat = LogFormat.TEXT;

    @Mixin
    public LegacySettings legacy = new LegacySettings();

    @Spec(Target.MIXEE)
    CommandSpec command;

    /** Each as a line of a properties file. */
    List<String> inForce() {
        return command.options().stream()
                .filter(option -> option.getValue() != null && !option.usageHelp() && !option.versionHelp())
                .map(option -> SettingsSource.nameOf(option) + "=" + (option.longestName().endsWith("-password")
                        ? "***"
                        : option.getValue().toString()
                                .replaceAll("EmailAddress\\[value=|[\\[\\] ]", "")
                                .replaceAll("(?<=password=)[^&]*", "***")))
                .toList();
    }

    /** @return whether the service can start; if not, it has said why */
    boolean check() {
        List<String> unknown = ((SettingsSource) command.defaultValueProvider()).unknown(command);
        unknown.forEach(name -> System.err.println("bookpost: " + name + " is not a setting of Bookpost."));
        List<String> faults = faults();
        faults.forEach(fault -> System.err.println("bookpost: " + fault));
        return faults.isEmpty();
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
        return new SmtpRelayCheck(relay(), mailFrom, outboxSendDeadline);
    }

    boolean useKafka() {
        return roles.contains(ProcessRole.PUBLISHER) || roles.contains(ProcessRole.CONSUMER);
    }

    Topic topic() {
        Path file = kafkaClientConfig;
        Properties clientConfig = new Properties();
        try (Reader reader = file == null ? Reader.nullReader() : Files.newBufferedReader(file)) {
            clientConfig.load(reader);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        clientConfig.put("bootstrap.servers", kafkaBootstrap);
        clientConfig.put("group.id", kafkaGroup);
        return new Topic(kafkaTopic, clientConfig, outboxSendDeadline);
    }

    DispatcherSettings dispatching(ProcessRole role) {
        Duration poll = role == ProcessRole.CONSUMER ? Duration.ofMillis(100) : outboxPoll; // Kafka wakes nobody up
        return new DispatcherSettings(
                smtpConnections, outboxBatch, poll, outboxSendDeadline, DispatcherSettings.DEFAULT.margin());
    }

    /** @return what cannot work, all at once */
    List<String> faults() {
        Map<String, Boolean> faults = new LinkedHashMap<>();
        faults.put("BOOKPOST_DB_URL is missing.", dbUrl == null && !embedded);
        faults.put("BOOKPOST_SMTP_HOST is missing.", smtpHost == null && !embedded);
        faults.put("BOOKPOST_MAIL_FROM is missing.", mailFrom == null && !embedded);
        faults.put("BOOKPOST_PUBLIC_URL is missing.", publicUrl == null && !embedded);
        faults.put("BOOKPOST_PUBLIC_URL must begin with http:// or https://, and have no slash at its end.",
                publicUrl != null && !publicUrl.matches("https?://[^?#]*[^/?#]"));
        faults.put("BOOKPOST_KAFKA_BOOTSTRAP is missing.", useKafka() && kafkaBootstrap == null && !embedded);
        faults.put("BOOKPOST_KAFKA_CLIENT_CONFIG cannot be read.",
                kafkaClientConfig != null && !Files.isReadable(kafkaClientConfig));
        faults.put("BOOKPOST_SMTP_SECURITY=none would send the password in clear. Use starttls or tls.",
                smtpSecurity == Security.NONE && smtpUser != null && smtpHost != null
                        && !smtpHost.matches("localhost|127\\..*|::1"));
        faults.put("BOOKPOST_SMTP_USER and BOOKPOST_SMTP_PASSWORD need each other.",
                (smtpUser == null) != (smtpPassword == null));
        faults.put("BOOKPOST_ADMIN_EMAIL and BOOKPOST_ADMIN_PASSWORD need each other.",
                (adminEmail == null) != (adminPassword == null));
        faults.put("BOOKPOST_ADMIN_PASSWORD must have 10 to 128 characters.",
                adminPassword != null && !Passwords.isAcceptable(adminPassword));
        Duration shortestLease = outboxSendDeadline.plus(DispatcherSettings.DEFAULT.margin());
        faults.put("BOOKPOST_OUTBOX_LEASE must be longer than " + shortestLease + ", or no send could begin.",
                outboxLease.compareTo(shortestLease) <= 0);
        for (OptionSpec option : command.options()) {
            boolean isPort = option.longestName().endsWith("-port");
            String rule = switch (option.getValue()) {
                case Integer port when isPort && (port < 0 || port > 65_535) -> " must be a port, up to 65535.";
                case Integer number when !isPort && number < 1 -> " must be 1 or more.";
                case Duration time when !time.isPositive() || time.toDays() > 3_650 ->
                    " must be longer than nothing, and at most ten years.";
                case null, default -> "";
            };
            faults.put(SettingsSource.nameOf(option) + rule, !rule.isEmpty());
        }
        return faults.entrySet().stream().filter(Map.Entry::getValue).map(Map.Entry::getKey).toList();
    }

    HttpSettings http() {
        return new HttpSettings(httpHost, httpPort, managementPort, trustedProxies, throttleFactor, publicUrl);
    }
}
