package dev.bookpost.spring;

import dev.bookpost.domain.outbox.runtime.Causes;
import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.outbox.MailServerSource;
import dev.bookpost.spring.internal.config.OutboxSetupException;
import dev.bookpost.spring.internal.config.PropertyCheck;
import dev.bookpost.spring.internal.config.Switch;
import dev.bookpost.spring.internal.transaction.DataSources;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.slf4j.LoggerFactory;
import org.springframework.beans.BeansException;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.annotation.AnnotatedBeanDefinition;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;
import org.springframework.core.type.MethodMetadata;
import org.springframework.mail.javamail.JavaMailSender;
import org.springframework.util.ClassUtils;

/**
 * Keeps the jar alone from stopping an application. Unless the application configures or injects the outbox, it is
 * created last, and its beans are removed if that fails. Conditions could not do this: they cannot try the database,
 * and do not see the beans of later auto-configurations.
 */
@NullMarked
final class OutboxActivation implements BeanFactoryPostProcessor, SmartInitializingSingleton {

    static final String CONNECTIONS = "bookpostOutboxConnections";

    private static final String OUTBOX = "bookpostMailOutbox";
    private static final String DEFAULT_SENDER = "bookpostMailSender";
    private static final Set<String> FEATURES =
            Set.of("mailsender", "dispatch", "webhooks", "tracing", "consoleenabled", "asyncaftercommit");

    private final ConfigurableListableBeanFactory beans;
    private final Environment environment;
    private boolean isRequired;
    private boolean hasServer = true;

    OutboxActivation(ConfigurableListableBeanFactory beans, Environment environment) {
        this.beans = beans;
        this.environment = environment;
    }

    @Override
    public void postProcessBeanFactory(ConfigurableListableBeanFactory unused) {
        if (beans.containsBeanDefinition(DEFAULT_SENDER)
                && beans.getBeanNamesForType(JavaMailSender.class, true, false).length > 1) {
            remove(DEFAULT_SENDER);
        }
        Map<String, String> properties = Binder.get(environment)
                .bind("bookpost.outbox", Bindable.mapOf(String.class, String.class))
                .orElse(Map.of());
        PropertyCheck check = new PropertyCheck();
        properties.forEach(check::check);
        check.checkPrefixes(environment);
        PropertyCheck.checkConsole(environment);
        isRequired = properties.entrySet().stream().anyMatch(OutboxActivation::asksForOutbox) || hasOwnBeans();
        if (!ClassUtils.isPresent("org.springframework.jdbc.core.JdbcTemplate", beans.getBeanClassLoader())) {
            backOff(new OutboxSetupException(
                    "The application has no Spring JDBC.", "Add spring-boot-starter-jdbc or Spring Data JPA."));
        } else if (!isRequired) {
            starterBeans().forEach(name -> beans.getBeanDefinition(name).setLazyInit(true));
            try {
                if (!DataSources.hasUntypedFactory(beans)) {
                    DataSources.choose(beans, null, false);
                }
            } catch (OutboxSetupException e) {
                backOff(e);
            }
        }
    }

    /** Turning a feature off does not ask for the outbox. */
    private static boolean asksForOutbox(Map.Entry<String, String> property) {
        return Switch.parse(property.getValue()).orElse(true)
                || !FEATURES.contains(PropertyCheck.canonical(property.getKey()));
    }

    private boolean hasOwnBeans() {
        return Stream.of(
                        MailOutbox.class, TransactionalOutbox.class, MailOutboxCustomizer.class, MailServerSource.class)
                .flatMap(type -> Stream.of(beans.getBeanNamesForType(type, true, false)))
                .anyMatch(name -> !isStarterBean(name));
    }

    private List<String> starterBeans() {
        return Stream.of(beans.getBeanDefinitionNames())
                .filter(this::isStarterBean)
                .toList();
    }

    /** The static methods declare post-processors, which always stay. */
    private boolean isStarterBean(String name) {
        MethodMetadata method = beans.containsBeanDefinition(name)
                        && beans.getBeanDefinition(name) instanceof AnnotatedBeanDefinition annotated
                ? annotated.getFactoryMethodMetadata()
                : null;
        return method != null
                && !method.isStatic()
                && method.getDeclaringClassName().startsWith(getClass().getPackageName() + ".");
    }

    @Override
    public void afterSingletonsInstantiated() {
        isRequired |= beans.containsSingleton(OUTBOX);
        if (!isRequired && beans.containsBeanDefinition(OUTBOX)) {
            try {
                beans.getBean(OUTBOX);
            } catch (BeansException e) {
                backOff(e);
            }
        }
    }

    private void backOff(RuntimeException failure) {
        if (isRequired) {
            throw failure;
        }
        List<Throwable> causes = Causes.of(failure);
        Throwable reason = causes.stream()
                .dropWhile(BeansException.class::isInstance)
                .findFirst()
                .orElseGet(causes::getLast);
        LoggerFactory.getLogger(OutboxActivation.class)
                .warn(
                        "The outbox is off. {}",
                        String.valueOf(reason.getMessage()).replaceAll("\\s+", " "));
        // Removing a bean that exists would also destroy the beans that use it, such as the health endpoint.
        starterBeans().stream()
                .filter(name -> name.equals(CONNECTIONS) || !beans.containsSingleton(name))
                .forEach(this::remove);
    }

    private void remove(String name) {
        ((BeanDefinitionRegistry) beans).removeBeanDefinition(name);
    }

    void setHasServer(boolean hasServer) {
        this.hasServer = hasServer;
    }

    /** Whether the application should stop if the outbox cannot start sending. */
    boolean mustSend() {
        return isRequired && hasServer;
    }
}
