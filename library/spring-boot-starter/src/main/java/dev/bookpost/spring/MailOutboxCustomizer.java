package dev.bookpost.spring;

import dev.bookpost.outbox.MailOutboxBuilder;
import org.jspecify.annotations.NullMarked;

/**
 * Sets the options that no property covers, such as a gateway, an alert channel or a complaint listener. Declare any
 * number of beans of this type; they run in their {@code @Order}. They do not apply to a {@code MailOutbox} bean of
 * your own.
 *
 * {@snippet :
 * @Bean
 * MailOutboxCustomizer alerts(Pager pager) {
 *     return builder -> builder.alerts(pager::send);
 * }
 * }
 */
@FunctionalInterface
@NullMarked
public interface MailOutboxCustomizer {

    /**
     * Changes the builder at startup, after the {@code bookpost.outbox} properties have been applied. A mail server,
     * URL or gateway that you set takes precedence over {@code spring.mail}.
     */
    void customize(MailOutboxBuilder builder);
}
