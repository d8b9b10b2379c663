package dev.bookpost.kafka.outbox;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.NewTopic;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * How a missing Kafka topic is created. An existing topic is not changed.
 *
 * @param partitions the number of partitions, which limits how many consumers can share the work
 * @param replication the replication factor, or null for the broker's default
 * @param retention how long records are kept, or null for the broker's default
 */
@NullMarked
public record TopicLayout(
        int partitions,
        @Nullable Integer replication,
        @Nullable Duration retention) {

    /** Has twelve partitions, and the broker's default replication and retention. */
    public static final TopicLayout DEFAULT = new TopicLayout(12, null, null);

    NewTopic toNewTopic(String name) {
        NewTopic topic = new NewTopic(
                name, Optional.of(partitions), Optional.ofNullable(replication).map(Integer::shortValue));
        return retention == null ? topic : topic.configs(Map.of("retention.ms", String.valueOf(retention.toMillis())));
    }
}
