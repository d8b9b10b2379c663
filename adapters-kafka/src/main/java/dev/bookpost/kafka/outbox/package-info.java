/**
 * The optional Kafka transport. Applications need only {@link TopicLayout}, which they pass to {@code KafkaTransport}.
 */
package dev.bookpost.kafka.outbox;
