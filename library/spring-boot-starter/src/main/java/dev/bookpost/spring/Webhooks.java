package dev.bookpost.spring;

import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.spring.internal.config.OutboxSetupException;
import dev.bookpost.spring.internal.config.Switch;
import dev.bookpost.spring.internal.web.WebhookFilter;
import org.jspecify.annotations.NullMarked;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Serves the providers' webhooks, if {@code bookpost.outbox.webhooks} is set. */
@NullMarked
final class Webhooks {

    private Webhooks() {}

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
    @ConditionalOnSwitch(Switch.WEBHOOKS)
    static class Servlet {
        /** Filters are created before other beans, so the outbox is looked up later. */
        @Bean
        WebhookFilter bookpostWebhookFilter(ObjectProvider<JdbcMailOutbox> outbox) {
            return new WebhookFilter(outbox::getObject);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.REACTIVE)
    @ConditionalOnSwitch(Switch.WEBHOOKS)
    static class Reactive {
        Reactive() {
            throw new OutboxSetupException(
                    Switch.WEBHOOKS.property() + " needs a servlet application.",
                    "Remove the property, and call JdbcMailOutbox.receiveWebhook from a handler of your own.");
        }
    }
}
