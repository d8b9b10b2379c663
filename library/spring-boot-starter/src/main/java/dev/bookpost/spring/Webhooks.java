package dev.bookpost.spring;

import dev.bookpost.domain.outbox.providers.Provider;
import dev.bookpost.domain.outbox.providers.ProviderUrl;
import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.spring.internal.config.OutboxProperties;
import dev.bookpost.spring.internal.config.OutboxSetupException;
import dev.bookpost.spring.internal.config.Switch;
import dev.bookpost.spring.internal.web.MvcHandlers;
import dev.bookpost.spring.internal.web.WebhookFilter;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.SpringProperties;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;
import org.springframework.util.function.SingletonSupplier;

/**
 * Serves the providers' webhooks. Unless {@code bookpost.outbox.webhooks} decides, it serves those whose URL has a secret, where that
 * cannot take a request away from the application.
 */
@NullMarked
final class Webhooks {

    private static final String MVC = "org.springframework.web.servlet.DispatcherServlet";

    private Webhooks() {}

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
    @Conditional(MayServe.class)
    static class Servlet {

        /** Filters are created before other beans, so the outbox is looked up later. */
        @Bean
        WebhookFilter bookpostWebhookFilter(ObjectProvider<JdbcMailOutbox> outbox, ApplicationContext context) {
            if (Switch.WEBHOOKS.isOn(context.getEnvironment())) {
                return new WebhookFilter(outbox::getObject, (provider, request) -> true);
            }
            Supplier<List<Provider>> expected =
                    SingletonSupplier.of(() -> providersWithEvents(context.getEnvironment()));
            return new WebhookFilter(
                    outbox::getObject,
                    (provider, request) -> expected.get().contains(provider)
                            && servesByDefault(context)
                            && !MvcHandlers.haveOneFor(request, context));
        }
    }

    /** With Spring AOT, the URL is usually set only at run time, so the filter must exist in any case. */
    static final class MayServe implements Condition {
        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
            Environment environment = context.getEnvironment();
            return Switch.read(environment, Switch.WEBHOOKS.property())
                    .orElseGet(() -> ClassUtils.isPresent(MVC, context.getClassLoader())
                            && (SpringProperties.getFlag("spring.aot.processing")
                                    || environment.containsProperty("bookpost.outbox.url")
                                    || environment.containsProperty("bookpost.outbox.fallback-url")));
        }
    }

    private static boolean servesByDefault(ApplicationContext context) {
        return Switch.read(context.getEnvironment(), Switch.WEBHOOKS.property()).isEmpty()
                && ClassUtils.isPresent(MVC, context.getClassLoader())
                && MvcHandlers.getAllRequests(context);
    }

    private static List<Provider> providersWithEvents(Environment environment) {
        OutboxProperties properties = OutboxProperties.of(environment);
        return Stream.of(properties.url(), properties.fallbackUrl())
                .filter(StringUtils::hasText)
                .map(ProviderUrl::parse)
                .filter(url -> url.webhookSecret().or(url::topicArn).isPresent())
                .map(ProviderUrl::provider)
                .distinct()
                .toList();
    }

    /** Says at startup whose events are expected, and where. If that is wrong, nothing fails, and every lost email looks sent. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
    static class Report implements SmartInitializingSingleton {
        private final ApplicationContext context;

        Report(ApplicationContext context) {
            this.context = context;
        }

        @Override
        public void afterSingletonsInstantiated() {
            providersWithEvents(context.getEnvironment()).forEach(this::log);
        }

        private void log(Provider provider) {
            Logger log = LoggerFactory.getLogger(Webhooks.class);
            if (Switch.WEBHOOKS.isOn(context.getEnvironment())) {
                log.info("The events of {} are received at /webhooks/{}", provider.title(), provider.id());
            } else if (servesByDefault(context) && context.containsBean("bookpostWebhookFilter")) {
                log.info(
                        "The events of {} are received at /webhooks/{}, unless the application has its own handler there",
                        provider.title(),
                        provider.id());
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
