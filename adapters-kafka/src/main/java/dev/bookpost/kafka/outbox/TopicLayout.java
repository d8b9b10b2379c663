package dev.bookpost.kafka.outbox;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.NewTopic;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** How a missing topic is created. Absent values are left to the broker. */
@NullMarked
public record TopicLayout(
        int partitions,
        @Nullable Integer replication,
        @Nullable Duration retention) {

    /** Lets up to twelve consumers share the work. */
    public static final TopicLayout DEFAULT = new TopicLayout(12, null, null);

    NewTopic toNewTopic(String name) {
        NewTopic topic = new NewTopic(
                name, Optional.of(partitions), Optional.ofNullable(replication).map(Integer::shortValue));
        return retention == null ? topic : topic.configs(Map.of("retention.ms", String.valueOf(retention.toMillis())));
    }
}
