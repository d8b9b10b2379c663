package dev.bookpost.kafka.outbox;

import dev.bookpost.domain.outbox.RelayState;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.SendOutcome.Unreachable;
import dev.bookpost.domain.outbox.runtime.ThreadLoop;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates the topic and watches its offsets on a thread of its own, so that neither startup nor a database transaction
 * ever waits for Kafka.
 *
 * <p>If the publisher cannot read the offsets, it reports Kafka as unavailable, and publishes a waiting email again after 1,
 * 2, 4… hours.
 */
@NullMarked
final class TopicMonitor implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(TopicMonitor.class);
    private static final Duration INTERVAL = Duration.ofSeconds(5);
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);

    private static final int FAILURES_PER_CLIENT = 10;

    /** The clients have shorter limits of their own, but those depend on their threads. */
    private static final Duration LONGEST_WAIT = Duration.ofMinutes(2);

    /** Offsets, and when they were requested on the clock of {@link System#nanoTime}. */
    record Snapshot(UnreadOffsets unread, long takenAt) {}

    private final Properties config;
    private final NewTopic newTopic;
    private final CountDownLatch found = new CountDownLatch(1);
    private final Thread thread =
            Thread.ofPlatform().daemon().name("kafka-monitor").unstarted(this::run);
    private @Nullable Admin admin;
    private int failures;
    private volatile boolean closed;
    private volatile @Nullable TopicDescription description;
    private volatile @Nullable Snapshot snapshot;
    private volatile @Nullable String error;

    TopicMonitor(Properties config, NewTopic newTopic) {
        this.config = config;
        this.newTopic = newTopic;
        try {
            admin = Admin.create(config);
        } catch (KafkaException e) {
            // A name that does not resolve is an outage. Anything else is a mistake in the settings.
            if (!reason(e).contains("No resolvable bootstrap")) {
                throw new IllegalArgumentException("The Kafka client settings are invalid: " + reason(e));
            }
        }
        thread.start();
    }

    /** Returns the innermost message from Kafka itself. Deeper causes can quote part of a password. */
    static String reason(Throwable failure) {
        Throwable cause = failure.getCause();
        return cause instanceof KafkaException ? reason(cause) : String.valueOf(failure.getMessage());
    }

    private void run() {
        ThreadLoop.repeat(
                this::refreshAndWait, e -> log.warn("Could not watch the Kafka topic, and will keep trying", e));
        closeClient();
    }

    private boolean refreshAndWait() {
        try {
            if (!closed) {
                refresh();
                TimeUnit.MILLISECONDS.sleep((description == null ? RETRY_INTERVAL : INTERVAL).toMillis());
            }
        } catch (InterruptedException e) {
            // Closing interrupts this thread.
        }
        return !closed;
    }

    private void closeClient() {
        Admin client = admin;
        admin = null;
        if (client != null) {
            client.close(Duration.ofMillis(1)); // zero would wait for its thread without a limit
        }
    }

    private void refresh() throws InterruptedException {
        long start = System.nanoTime();
        try {
            if (admin == null) {
                admin = Admin.create(config);
            }
            TopicDescription topic = describeOrCreate(admin);
            description = topic;
            found.countDown();
            snapshot = new Snapshot(UnreadOffsets.fetch(admin, topic, config.getProperty("group.id", "")), start);
            if (error != null) {
                log.info("Kafka is available again");
            }
            error = null;
            failures = 0;
        } catch (ExecutionException | TimeoutException | RuntimeException e) {
            String message = "Kafka at " + config.get("bootstrap.servers") + ": " + reason(e);
            if (error == null) {
                log.warn("Could not read the topic or its offsets, and will keep trying. {}", message);
            }
            error = message;
            snapshot = null;
            if (failures++ % FAILURES_PER_CLIENT == 0) {
                closeClient(); // an error on its thread ends a client for good, and looks like an outage
            }
        }
    }

    private TopicDescription describeOrCreate(Admin client)
            throws ExecutionException, InterruptedException, TimeoutException {
        try {
            return describe(client);
        } catch (ExecutionException e) {
            if (!(e.getCause() instanceof UnknownTopicOrPartitionException)) {
                throw e;
            }
        }
        description = null;
        try {
            await(client.createTopics(List.of(newTopic)).all());
        } catch (ExecutionException e) {
            if (!(e.getCause() instanceof TopicExistsException)) {
                throw e;
            }
        }
        TimeUnit.MILLISECONDS.sleep(RETRY_INTERVAL.toMillis() / 2); // brokers learn of a new topic a moment later
        return describe(client);
    }

    private TopicDescription describe(Admin client) throws ExecutionException, InterruptedException, TimeoutException {
        return await(client.describeTopics(List.of(newTopic.name())).allTopicNames())
                .values()
                .iterator()
                .next();
    }

    static <T> T await(Future<T> result) throws ExecutionException, InterruptedException, TimeoutException {
        return result.get(LONGEST_WAIT.toSeconds(), TimeUnit.SECONDS);
    }

    /** Returns the topic if it is known to exist, waiting for it only after startup. */
    Optional<TopicDescription> awaitTopic(Duration timeout) throws InterruptedException {
        return found.await(timeout.toNanos(), TimeUnit.NANOSECONDS)
                ? Optional.ofNullable(description)
                : Optional.empty();
    }

    boolean topicExists() {
        return description != null;
    }

    Optional<Snapshot> snapshot() {
        return Optional.ofNullable(snapshot);
    }

    Optional<Unreachable> problem() {
        return Optional.ofNullable(error).map(TopicMonitor::unavailable);
    }

    static Unreachable unavailable(String message) {
        return new Unreachable(new Reply(0, message), RelayState.KAFKA_UNAVAILABLE);
    }

    @Override
    public void close() {
        closed = true;
        thread.interrupt();
    }
}
