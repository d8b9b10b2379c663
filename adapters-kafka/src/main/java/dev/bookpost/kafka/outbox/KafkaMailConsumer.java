package dev.bookpost.kafka.outbox;

import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailGateway;
import dev.bookpost.domain.outbox.SendOutcome.Unreachable;
import dev.bookpost.domain.outbox.providers.ForwardingGateway;
import dev.bookpost.domain.outbox.store.ClaimSource;
import dev.bookpost.domain.outbox.store.OutboxRepository;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.StreamSupport;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.KafkaException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends the mails whose records it reads. A record that was read before, or comes too late, matches no mail. */
public final class KafkaMailConsumer extends ForwardingGateway implements ClaimSource, AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(KafkaMailConsumer.class);

    private static final Duration RETRY_AFTER = Duration.ofSeconds(10);

    private final Topic topic;
    private KafkaConsumer<UUID, UUID> consumer;
    private Unreachable failure;
    private long failedAt;

    /** Emails that are still to be claimed, in the order of publication, each with the lease of its publisher. */
    private final Map<UUID, UUID> records = new LinkedHashMap<>();

    public KafkaMailConsumer(Topic topic, MailGateway relay) {
        super(relay);
        this.topic = topic;
    }

    /** @return null if no publisher can have written this */
    private static UUID read(String topic, byte[] bytes) {
        try {
            return UUID.fromString(new String(bytes, StandardCharsets.UTF_8));
        } catch (RuntimeException e) {
            return null;
        }
    }

    @Override
    public List<Mail> lockDue(OutboxRepository outbox, int limit) {
        boolean hadRecords = !records.isEmpty();
        if (hadRecords) {
            // Now it is certain whether the last claim was committed.
            records.keySet().retainAll(outbox.findPublished(records));
        }
        if (topic.monitor.topicExists() && !failedWithin(RETRY_AFTER)) {
            exchange(hadRecords && records.isEmpty(), limit);
        }
        // The store would choose by age, and put an old newsletter before the reset that was published ahead of it.
        List<UUID> ids = List.copyOf(records.keySet());
        int first = Math.min(limit, ids.size());
        List<Mail> locked = new ArrayList<>(lock(outbox, ids.subList(0, first), limit));
        locked.addAll(lock(outbox, ids.subList(first, ids.size()), limit - locked.size()));
        return locked.stream()
                .sorted(Comparator.comparingInt(mail -> ids.indexOf(mail.id())))
                .map(mail -> mail.with(mail.progress().waitingFor(Duration.ZERO))) // its publisher is done with it
                .toList();
    }

    @Override
    public Optional<Mail> lockAbandoned(OutboxRepository outbox) {
        return outbox.lockAbandoned();
    }

    private List<Mail> lock(OutboxRepository outbox, List<UUID> ids, int limit) {
        Map<UUID, UUID> leases = new LinkedHashMap<>();
        ids.forEach(id -> leases.put(id, records.get(id)));
        return ids.isEmpty() || limit == 0 ? List.of() : outbox.lockPublished(leases, limit);
    }

    /** A Kafka error is reported and retried later. Thrown on, it would look like a database outage. */
    private void exchange(boolean commit, int limit) {
        try {
            if (consumer == null) { // the constructor fails while the broker's name does not resolve
                consumer = new KafkaConsumer<>(topic.config, KafkaMailConsumer::read, KafkaMailConsumer::read);
                consumer.subscribe(List.of(topic.name));
            }
            if (commit) {
                consumer.commitAsync();
            }
            poll(limit);
        } catch (KafkaException e) {
            boolean isNew = !isFailing();
            failure = TopicMonitor.unavailable("Could not read from Kafka: " + TopicMonitor.reason(e));
            failedAt = System.nanoTime();
            if (isNew) {
                log.warn("{}", failure.reply().text());
            }
        } catch (RuntimeException | Error e) {
            // The client may be broken, or have lost records. A new one continues from the last commit.
            KafkaConsumer<UUID, UUID> broken = consumer;
            consumer = null;
            close(broken);
            throw e;
        }
    }

    private boolean failedWithin(Duration time) {
        return failure != null && System.nanoTime() - failedAt < time.toNanos();
    }

    /** Errors surface a few polls after a retry, so one quiet poll proves nothing. */
    private boolean isFailing() {
        return failedWithin(RETRY_AFTER.multipliedBy(3));
    }

    @Override
    public Optional<Unreachable> problem() {
        return isFailing() ? Optional.of(failure) : topic.monitor.problem().or(super::problem);
    }

    /** Also when enough records are here, or Kafka would give their partitions to another consumer. */
    private void poll(int limit) {
        if (records.size() < limit) {
            consumer.resume(consumer.paused());
        } else {
            consumer.pause(consumer.assignment());
        }
        ConsumerRecords<UUID, UUID> polled = consumer.poll(Duration.ZERO);
        StreamSupport.stream(polled.spliterator(), false)
                .sorted(Comparator.comparingLong(ConsumerRecord::timestamp)) // a poll lists one partition after another
                .forEach(record -> records.put(record.key(), record.value()));
        polled.forEach(record -> records.put(record.key(), record.value())); // the latest lease, even if clocks differ
        if (records.keySet().remove(null)) {
            log.warn("Skipped records in {} that do not refer to an email", consumer.subscription());
        }
    }

    @Override
    public void close() {
        close(consumer);
    }

    @SuppressWarnings({"deprecation", "removal"}) // host applications may have a 3.x client, which lacks CloseOptions
    private static void close(KafkaConsumer<UUID, UUID> client) {
        if (client != null) {
            client.close(Duration.ofSeconds(2));
        }
    }
}
