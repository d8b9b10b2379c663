package dev.bookpost.domain.outbox;

import java.time.Instant;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The Kafka record that stands for a published email.
 *
 * @param position where the record is, in the publisher's own notation; absent if an earlier release published it
 * @param republishCount how many times in a row the email was published again without being consumed
 */
@NullMarked
public record Publication(Instant at, @Nullable String position, int republishCount) {}
