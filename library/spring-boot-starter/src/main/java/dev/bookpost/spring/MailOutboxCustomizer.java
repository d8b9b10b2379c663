package dev.bookpost.spring;

import dev.bookpost.outbox.MailOutboxBuilder;
import org.jspecify.annotations.NullMarked;

/** Declare a bean of this type for what properties do not cover, such as OAuth, bounces or Kafka. */
@FunctionalInterface
@NullMarked
public interface MailOutboxCustomizer {

    /** Changes the builder, after the properties have been applied. */
    void customize(MailOutboxBuilder builder);
}
