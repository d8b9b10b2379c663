package dev.bookpost.spring;

import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.spring.internal.config.ConsoleProperties;
import dev.bookpost.spring.internal.config.OutboxSetupException;
import dev.bookpost.spring.internal.config.Switch;
import dev.bookpost.spring.internal.web.ConsoleAccess;
import dev.bookpost.spring.internal.web.ConsoleFilter;
import org.jspecify.annotations.NullMarked;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;

/**
 * Serves the console, if it is enabled. Otherwise none of the console's classes are loaded.
 *
 * <p>A test or job that runs without a web server, or with the test kit's outbox, logs a warning and has no console.
 * If the Servlet API is not on the class path, startup fails instead.
 */
@Configuration(proxyBeanMethods = false)
@ConditionalOnSwitch(Switch.CONSOLE)
@NullMarked
final class ConsoleMount {

    private static final String FILTER = "bookpostConsoleFilter";

    private ConsoleMount() {}

    /** A post-processor, so that it refuses before the application connects to its database. */
    @Bean
    static BeanFactoryPostProcessor bookpostConsoleCheck(Environment environment) {
        return beans -> {
            if (beans.containsBeanDefinition(FILTER)) {
                ConsoleProperties.of(environment).requireProtection(beans.containsBean("springSecurityFilterChain"));
            } else if (ClassUtils.isPresent("jakarta.servlet.Filter", beans.getBeanClassLoader())) {
                // Tests and batch jobs share the web application's properties.
                LoggerFactory.getLogger(ConsoleMount.class)
                        .warn("The console is off, because this process does not run as a servlet application.");
            } else {
                throw new OutboxSetupException(
                        "The console needs a servlet application.",
                        "Add spring-boot-starter-web, or set " + Switch.CONSOLE.property()
                                + "=false for this process.");
            }
        };
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
    static class Servlet {

        @Bean(FILTER)
        ConsoleFilter bookpostConsoleFilter(
                ObjectProvider<JdbcMailOutbox> outbox, Environment environment, BeanFactory beans) {
            ConsoleProperties properties = ConsoleProperties.of(environment);
            return new ConsoleFilter(properties, outbox::getIfAvailable, new ConsoleAccess(properties, beans));
        }
    }
}
