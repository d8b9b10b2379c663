package dev.bookpost.tests.spring.config;

import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.spring.MailOutboxAutoConfiguration;
import java.util.Map;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.jdbc.DataSourceAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;

/** Prints whether its outbox sends. */
@Configuration(proxyBeanMethods = false)
@ImportAutoConfiguration({DataSourceAutoConfiguration.class, MailOutboxAutoConfiguration.class})
public class AotShop {
    public static void main(String[] arguments) {
        SpringApplication application = new SpringApplication(AotShop.class);
        application.setWebApplicationType(WebApplicationType.NONE);
        application.setDefaultProperties(Map.of("bookpost.outbox.url", "capture://default"));
        try (ConfigurableApplicationContext context = application.run(arguments)) {
            System.out.println("sends="
                    + context.getBeanProvider(JdbcMailOutbox.class).stream().anyMatch(JdbcMailOutbox::isRunning));
        }
    }
}
