package dev.bookpost.kafka.outbox;

import java.time.Duration;
import java.util.Map;
import java.util.Properties;

/** The topic of the mails. It is made if it is missing. */
public final class Topic implements AutoCloseable {

    final String name;
    final Properties config = new Properties();
    final TopicMonitor monitor;
    final Duration timeout;

    /** @param clientConfig for all of Kafka's clients, with {@code bootstrap.servers} and {@code group.id} */
    public Topic(String name, Properties clientConfig, Duration sendDeadline, TopicLayout layout) {
        this.name = name;
        timeout = sendDeadline.dividedBy(3); // each for finding the topic, finding a broker, and its answer
        int millis = (int) timeout.toMillis();
        config.putAll(clientConfig);
        config.putAll(Map.of(
                "auto.offset.reset", "earliest",
                "enable.auto.commit", false,
                "enable.idempotence", false, // a second record does no harm
                "linger.ms", 0,
                "allow.auto.create.topics", false, // the broker would create a single partition
                "max.block.ms", millis,
                "delivery.timeout.ms", millis,
                "default.api.timeout.ms", millis,
                "request.timeout.ms", millis));
        monitor = new TopicMonitor(config, layout.toNewTopic(name));
    }

    @Override
    public void close() {
        monitor.close();
    }
}
