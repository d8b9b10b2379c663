package dev.bookpost.outbox;

import dev.bookpost.application.outbox.dispatch.Providers;
import dev.bookpost.application.outbox.runtime.OutboxAdapters.DispatcherRole;
import dev.bookpost.application.outbox.runtime.OutboxOptions;
import dev.bookpost.application.outbox.runtime.Running;
import dev.bookpost.domain.outbox.CaptureMode;
import dev.bookpost.domain.outbox.origins.WayOut;
import dev.bookpost.kafka.outbox.Topic;
import dev.bookpost.kafka.outbox.TopicLayout;
import dev.bookpost.wiring.outbox.ProviderWiring;
import dev.bookpost.wiring.outbox.WaysOut;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * Passes emails through a Kafka topic on their way from the outbox to the provider. Give it to
 * {@link MailOutboxBuilder#kafka}, and add the dependency {@code kafka-clients}. A record only identifies an email,
 * whose contents stay in the database, so consumers need that database too.
 */
@NullMarked
public final class KafkaTransport {

    /** What this process does with the topic. */
    public enum Mode {
        /** It writes a record for each due email, and needs no mail server. */
        PUBLISH,
        /** It sends the emails whose records it reads. */
        CONSUME,
        /** It publishes and consumes. */
        BOTH
    }

    private final String topicName;
    private final Properties clientConfig = new Properties();
    private final Mode mode;
    private final TopicLayout layout;

    /**
     * Describes a transport whose topic, if it is missing, is created with {@link TopicLayout#DEFAULT}.
     *
     * @param clientConfig settings for all of Kafka's clients. The outbox overrides those for timeouts, offsets and
     *     idempotence
     * @throws IllegalArgumentException if {@code bootstrap.servers} or {@code group.id} is missing
     */
    public KafkaTransport(String topic, Map<String, String> clientConfig, Mode mode) {
        this(topic, clientConfig, mode, TopicLayout.DEFAULT);
    }

    /**
     * Describes a transport whose topic, if it is missing, is created with this layout.
     *
     * @throws IllegalArgumentException if {@code bootstrap.servers} or {@code group.id} is missing
     */
    public KafkaTransport(String topic, Map<String, String> clientConfig, Mode mode, TopicLayout layout) {
        EmailLimits.require(
                clientConfig.keySet().containsAll(Set.of("bootstrap.servers", "group.id")),
                "The Kafka settings need bootstrap.servers and group.id");
        this.topicName = topic;
        this.clientConfig.putAll(clientConfig);
        this.mode = mode;
        this.layout = layout;
    }

    /** Returns what each role of this mode sends through. Gateways that need closing are added to {@code running}. */
    WayOut wayOut(CaptureMode capture) {
        return WaysOut.ofKafka(clientConfig.getProperty("bootstrap.servers"), topicName, capture);
    }

    Map<DispatcherRole, Providers> open(ProviderWiring providers, OutboxOptions options, Running running) {
        Set<DispatcherRole> roles = switch (mode) {
            case PUBLISH -> Set.of(DispatcherRole.PUBLISHER);
            case CONSUME -> Set.of(DispatcherRole.CONSUMER);
            case BOTH -> Set.of(DispatcherRole.PUBLISHER, DispatcherRole.CONSUMER);
        };
        return providers.open(
                roles,
                () -> new Topic(topicName, clientConfig, options.dispatching().sendDeadline(), layout),
                running);
    }
}
