package dev.bookpost.outbox;

import dev.bookpost.application.outbox.Providers;
import dev.bookpost.application.outbox.internal.OutboxAdapters;
import dev.bookpost.application.outbox.internal.OutboxOptions;
import dev.bookpost.application.outbox.internal.Running;
import dev.bookpost.kafka.outbox.KafkaMailConsumer;
import dev.bookpost.kafka.outbox.KafkaMailPublisher;
import dev.bookpost.kafka.outbox.Topic;
import java.util.EnumMap;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/** Passes emails through a Kafka topic on their way from the outbox to the mail server. */
@NullMarked
public final class KafkaTransport {

    /** What this process does with the topic. */
    public enum Mode {
        PUBLISH,
        CONSUME,
        BOTH
    }

    private final String topicName;
    private final Properties clientConfig = new Properties();
    private final Mode mode;

    /** Takes settings for Kafka's clients, which must include {@code bootstrap.servers} and {@code group.id}. */
    public KafkaTransport(String topic, Map<String, String> clientConfig, Mode mode) {
        EmailLimits.require(
                clientConfig.keySet().containsAll(Set.of("bootstrap.servers", "group.id")),
                "The Kafka settings need bootstrap.servers and group.id");
        this.topicName = topic;
        this.clientConfig.putAll(clientConfig);
        this.mode = mode;
    }

    /** Returns what each role of this mode sends through. Gateways that need closing are added to {@code running}. */
    Map<OutboxAdapters.Role, Providers> providers(Supplier<Providers> sender, OutboxOptions options, Running running) {
        Topic topic = running.add(
                new Topic(topicName, clientConfig, options.dispatching().sendDeadline()));
        Map<OutboxAdapters.Role, Providers> byRole = new EnumMap<>(OutboxAdapters.Role.class);
        if (mode != Mode.CONSUME) {
            byRole.put(OutboxAdapters.Role.PUBLISHER, Providers.unnamed(running.add(new KafkaMailPublisher(topic))));
        }
        if (mode != Mode.PUBLISH) {
            byRole.put(
                    OutboxAdapters.Role.CONSUMER,
                    sender.get().wrapPrimary(next -> running.add(new KafkaMailConsumer(topic, next))));
        }
        return byRole;
    }
}
