package dev.bookpost.kafka.outbox;

import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailGateway;
import dev.bookpost.domain.outbox.Publication;
import dev.bookpost.domain.outbox.SendOutcome;
import dev.bookpost.domain.outbox.SendOutcome.Published;
import dev.bookpost.domain.outbox.SendOutcome.Unreachable;
import dev.bookpost.domain.outbox.runtime.EmailNames;
import dev.bookpost.domain.outbox.store.ClaimSource;
import dev.bookpost.domain.outbox.store.OutboxRepository;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.serialization.UUIDSerializer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Leaves mails to consumers. A record is the id of a mail and the lease of its publisher. */
public final class KafkaMailPublisher implements MailGateway, ClaimSource, AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(KafkaMailPublisher.class);
    private static final int MAX_BATCHES_PER_CLAIM = 50;

    private final Topic topic;
    private final Duration checkAgainAfter;
    private KafkaProducer<UUID, UUID> producer;

    /** @param checkAgainAfter how often to check that the record of a waiting email can still be consumed */
    public KafkaMailPublisher(Topic topic, Duration checkAgainAfter) {
        this.topic = topic;
        this.checkAgainAfter = checkAgainAfter;
    }

    @Override
    public SendOutcome send(Mail mail) {
        try {
            // Writing to a missing topic would make the broker create it with its own number of partitions.
            TopicDescription existing = topic.monitor.awaitTopic(topic.timeout).orElse(null);
            if (existing == null) {
                return problem().orElse(TopicMonitor.unavailable("Kafka has not answered yet."));
            }
            return new Published(UnreadOffsets.positionOf(existing, write(mail)));
        } catch (ExecutionException | InterruptedException | KafkaException e) {
            return TopicMonitor.unavailable("Kafka did not accept the email: " + TopicMonitor.reason(e));
        } catch (TimeoutException | IllegalStateException e) {
            return TopicMonitor.unavailable("The Kafka client had stopped, and has been replaced.");
        }
    }

    /** A client whose thread has died looks like an outage, or never answers. So one that fails is replaced. */
    private RecordMetadata write(Mail mail) throws ExecutionException, InterruptedException, TimeoutException {
        KafkaProducer<UUID, UUID> client = producer();
        try {
            return client.send(new ProducerRecord<>(topic.name, mail.id(), mail.progress().lease()))
                    .get(topic.timeout.multipliedBy(2).toNanos(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException | TimeoutException | IllegalStateException e) {
            discard(client);
            throw e;
        }
    }

    private synchronized void discard(KafkaProducer<UUID, UUID> client) {
        if (producer == client) {
            producer = null;
            client.close(Duration.ZERO);
        }
    }

    /** Created on first use, because the constructor fails while the broker's name does not resolve. */
    private synchronized KafkaProducer<UUID, UUID> producer() {
        if (producer == null) {
            producer = new KafkaProducer<>(topic.config, new UUIDSerializer(), new UUIDSerializer());
        }
        return producer;
    }

    /** Leaves out published emails whose record can still be consumed, so that lag alone never republishes. */
    @Override
    public List<Mail> lockDue(OutboxRepository outbox, int limit) {
        for (int batch = 1; ; batch++) {
            Map<Boolean, List<Mail>> due =
                    outbox.lockDue(limit).stream().collect(Collectors.partitioningBy(this::staysPublished));
            List<Mail> staying = due.get(true);
            if (!staying.isEmpty()) {
                outbox.keepPublished(staying, checkAgainAfter);
            }
            if (staying.isEmpty() || batch == MAX_BATCHES_PER_CLAIM) {
                return due.get(false);
            }
        }
    }

    private boolean staysPublished(Mail mail) {
        Publication publication = mail.publication();
        if (publication == null || mail.isExpired()) {
            return false;
        }
        long age = Duration.between(publication.at(), mail.readAt()).toNanos();
        Optional<TopicMonitor.Snapshot> offsets =
                topic.monitor.snapshot().filter(snapshot -> System.nanoTime() - snapshot.takenAt() < age);
        if (offsets.isPresent() && publication.position() != null) {
            return offsets.get().unread().contains(publication.position());
        }
        boolean overdue = Republishing.isOverdue(publication, mail.readAt());
        if (overdue) {
            log.warn("Publishing email {} again, because its Kafka offset is unknown", EmailNames.of(mail));
        }
        return !overdue;
    }

    @Override
    public Optional<Unreachable> problem() {
        return topic.monitor.problem();
    }

    /** Consumers take lost mails one at a time: together, one that kills its consumer would harm the others. */
    @Override
    public Optional<Mail> lockAbandoned(OutboxRepository outbox) {
        return Optional.empty();
    }

    @Override
    public synchronized void close() {
        if (producer != null) {
            producer.close(Duration.ZERO);
        }
    }
}
