package dev.bookpost.outbox;

import dev.bookpost.application.outbox.DispatcherSettings;
import dev.bookpost.kafka.outbox.KafkaMailConsumer;
import dev.bookpost.kafka.outbox.KafkaMailPublisher;
import dev.bookpost.kafka.outbox.Topic;
import java.time.Duration;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** Passes emails through a Kafka topic on their way from the outbox to the mail server. */
@NullMarked
public final class KafkaTransport {

    private static final Duration CONSUMER_POLL = Duration.ofMillis(100);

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

    void start(OutboxWorkers workers, DispatcherSettings settings) {
        Topic topic = new Topic(topicName, clientConfig, settings.sendDeadline());
        workers.onClose(topic::close);
        if (mode != Mode.CONSUME) {
            KafkaMailPublisher publisher = new KafkaMailPublisher(topic);
            workers.onClose(publisher::close);
            workers.dispatch(publisher, settings.withMaxPerSecond(Double.POSITIVE_INFINITY));
        }
        if (mode != Mode.PUBLISH) {
            KafkaMailConsumer consumer = new KafkaMailConsumer(topic, workers.gateway());
            workers.onClose(consumer::close);
            workers.dispatch(
                    consumer,
                    new DispatcherSettings(
                            settings.senders(),
                            settings.batch(),
                            CONSUMER_POLL,
                            settings.sendDeadline(),
                            settings.margin(),
                            settings.maxPerSecond()));
        }
    }
}
