package dev.bookpost.kafka.outbox;

import static dev.bookpost.kafka.outbox.TopicMonitor.await;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The records of the topic that the consumer group can still read, at one moment. */
@NullMarked
final class UnreadOffsets {

    private record Range(long first, long end) {}

    private final Map<String, Range> byPartition = new HashMap<>();

    private UnreadOffsets() {}

    static UnreadOffsets fetch(Admin admin, TopicDescription topic, String group)
            throws ExecutionException, InterruptedException, TimeoutException {
        List<TopicPartition> partitions = topic.partitions().stream()
                .map(partition -> new TopicPartition(topic.name(), partition.partition()))
                .toList();
        Map<TopicPartition, OffsetAndMetadata> committed =
                await(admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata());
        var starts = admin.listOffsets(request(partitions, OffsetSpec.earliest()));
        var ends = admin.listOffsets(request(partitions, OffsetSpec.latest()));
        UnreadOffsets unread = new UnreadOffsets();
        for (TopicPartition partition : partitions) {
            OffsetAndMetadata next = committed.get(partition); // a new group starts at the beginning
            long first = Math.max(await(starts.partitionResult(partition)).offset(), next == null ? 0 : next.offset());
            unread.byPartition.put(
                    name(topic, partition.partition()),
                    new Range(first, await(ends.partitionResult(partition)).offset()));
        }
        return unread;
    }

    private static Map<TopicPartition, OffsetSpec> request(List<TopicPartition> partitions, OffsetSpec which) {
        return partitions.stream().collect(Collectors.toMap(Function.identity(), partition -> which));
    }

    /** Uses the topic's id, which changes when the topic is recreated. */
    private static String name(TopicDescription topic, int partition) {
        return topic.topicId() + "/" + partition;
    }

    /** Returns {@code topicId/partition@offset}, or null if the broker gave no offset. */
    static @Nullable String positionOf(TopicDescription topic, RecordMetadata written) {
        return written.hasOffset() ? name(topic, written.partition()) + "@" + written.offset() : null;
    }

    boolean contains(String position) {
        String[] parts = position.split("@", 2);
        Range range = byPartition.get(parts[0]);
        if (range == null) {
            return false;
        }
        long offset = Long.parseLong(parts[1]);
        return range.first() <= offset && offset < range.end();
    }
}
