package dev.bookpost.bootstrap.legacy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Settings that version 0.1 introduced. An absent value leaves the current default in effect. */
@NullMarked
public final class LegacySettings {

    @Option(names = "--http-max-requests", description = "Maximum concurrent HTTP requests. Further requests wait.")
    public int httpMaxRequests = 1_000;

    @Option(names = "--http-max-connections", description = "Maximum open HTTP connections.")
    public int httpMaxConnections = 2_000;

    @Option(
            names = "--cors-origins",
            split = ",",
            description = "Origins whose pages may call the API, such as https://app.example.")
    public Set<String> corsOrigins = Set.of();

    @Option(
            names = "--metrics",
            arity = "0..1",
            fallbackValue = "true",
            description = "Also serve /metrics on the public HTTP port.")
    public boolean metrics;

    @Option(names = "--management-host", description = "Address for health and metrics. Defaults to the HTTP host.")
    public @Nullable String managementHost;

    @Option(names = "--mail-from-name", description = "Display name of the sender. Defaults to the studio's name.")
    public @Nullable String mailFromName;

    @Option(names = "--mail-templates", hidden = true, description = "No longer supported.")
    public @Nullable String mailTemplates;

    @Option(
            names = "--outbox-hold-uncertain",
            split = ",",
            description = "Kinds of email that are marked dead, not retried, when they may have been delivered.")
    public Set<String> outboxHoldUncertain = Set.of();

    @Option(names = "--kafka-partitions", description = "Number of partitions when Bookpost creates the topic.")
    public int kafkaPartitions = 12;

    @Option(names = "--kafka-replication", description = "Replication factor of a new topic. Defaults to the broker's.")
    public @Nullable Integer kafkaReplication;

    @Option(names = "--kafka-retention", description = "Retention of a new topic. Defaults to the broker's.")
    public @Nullable Duration kafkaRetention;

    @Option(
            names = "--kafka-republish-after",
            description = "When to check whether the record of an unsent email was lost and must be republished.")
    public @Nullable Duration kafkaRepublishAfter;

    @Option(
            names = "--kafka-in-flight",
            description = "Maximum records that a publisher waits for at once. Defaults to the SMTP connections.")
    public @Nullable Integer kafkaInFlight;

    /** Returns one message for each invalid value. */
    public List<String> errors() {
        List<String> errors = new ArrayList<>();
        for (String origin : corsOrigins) {
            if (!origin.matches("https?://([a-z0-9.-]+|\\[[0-9a-f:]+])(:\\d{1,5})?")) {
                errors.add("BOOKPOST_CORS_ORIGINS: '" + origin
                        + "' is not an origin. Write it like https://app.example, in lower case and without a path.");
            }
        }
        if (mailFromName != null && !mailFromName.matches("\\P{Cc}{1,100}")) {
            errors.add("BOOKPOST_MAIL_FROM_NAME must be one line of at most 100 characters.");
        }
        if (kafkaReplication != null && kafkaReplication > Short.MAX_VALUE) {
            errors.add("BOOKPOST_KAFKA_REPLICATION must be at most " + Short.MAX_VALUE + ".");
        }
        return errors;
    }

    /** Returns one message for each setting that no longer has an effect. */
    public List<String> warnings() {
        return mailTemplates == null
                ? List.of()
                : List.of("BOOKPOST_MAIL_TEMPLATES is ignored. " + TemplatesCommand.ADVICE);
    }
}
