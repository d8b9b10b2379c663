package dev.bookpost.spring;

import dev.bookpost.domain.outbox.providers.Provider;
import dev.bookpost.domain.outbox.providers.ProviderUrl;
import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.spring.internal.config.OutboxProperties;
import dev.bookpost.spring.internal.config.OutboxSetupException;
import dev.bookpost.spring.internal.config.Switch;
import dev.bookpost.spring.internal.web.WebhookFilter;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;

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

    /** Says at startup whose events are expected, and where. If that is wrong, nothing fails, and every lost email looks sent. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
    static class Report implements SmartInitializingSingleton {
        private final Environment environment;

        Report(Environment environment) {
            this.environment = environment;
        }

        @Override
        public void afterSingletonsInstantiated() {
            OutboxProperties properties = OutboxProperties.of(environment);
            Stream.of(properties.url(), properties.fallbackUrl())
                    .filter(StringUtils::hasText)
                    .map(ProviderUrl::parse)
                    .filter(url -> url.webhookSecret().or(url::topicArn).isPresent())
                    .map(ProviderUrl::provider)
                    .distinct()
                    .forEach(this::log);
        }

        private void log(Provider provider) {
            Logger log = LoggerFactory.getLogger(Webhooks.class);
            if (Switch.WEBHOOKS.isOn(environment)) {
                log.info("The events of {} are received at /webhooks/{}", provider.title(), provider.id());
            } else {
                log.warn(
                        "This application does not serve /webhooks/{}, so the bounces that {} reports are lost. Set {}=true,"
                                + " unless another process or your own call of receiveWebhook takes them",
                        provider.id(),
                        provider.title(),
                        Switch.WEBHOOKS.property());
            }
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
