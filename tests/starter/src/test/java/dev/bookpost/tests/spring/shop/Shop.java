package dev.bookpost.tests.spring.shop;

import com.zaxxer.hikari.HikariDataSource;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationHandler;
import io.micrometer.observation.transport.ReceiverContext;
import java.util.Map;
import javax.sql.DataSource;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.mail.javamail.JavaMailSender;
import org.springframework.mail.javamail.JavaMailSenderImpl;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/** An ordinary web application that sends email, and knows nothing of Bookpost. */
@SpringBootApplication
@EnableAsync(proxyTargetClass = true)
public class Shop {

    /** Where the email is sent from. */
    public enum Place {
        TRANSACTION,
        OPEN_IN_VIEW,
        READ_ONLY,
        ASYNC,
        EVENT_LISTENER
    }

    public static void main(String[] arguments) {
        SpringApplication.run(Shop.class, arguments);
    }

    @RestController
    record Controller(Customers customers, JavaMailSender sender, ApplicationEventPublisher events) {

        @PostMapping("/send/{place}/{message}")
        void send(@PathVariable("place") Place place, @PathVariable("message") Messages message) {
            Runnable send = () -> message.send(sender, place + " " + message);
            switch (place) {
                case TRANSACTION -> customers.signUp(send);
                case OPEN_IN_VIEW -> {
                    customers.signUp(() -> {}).name = "must not be flushed";
                    send.run();
                }
                case READ_ONLY -> customers.read(send);
                case ASYNC -> customers.later(send);
                case EVENT_LISTENER -> customers.signUp(() -> events.publishEvent(new Customers.SignedUp(send)));
            }
        }
    }

    @Bean
    ObservationHandler<Observation.Context> printSpans() {
        return new ObservationHandler<>() {
            @Override
            public boolean supportsContext(Observation.Context context) {
                return context instanceof ReceiverContext && "bookpost.email.send".equals(context.getName());
            }

            @Override
            public void onStop(Observation.Context context) {
                System.out.println("SPAN " + context);
            }
        };
    }

    /** Requires STARTTLS in code, and routes read-only transactions to a replica. */
    @Configuration
    @ConditionalOnProperty("shop.own-beans")
    static class OwnBeans {

        @Bean
        JavaMailSenderImpl shopSender(Environment environment) {
            JavaMailSenderImpl sender = new JavaMailSenderImpl();
            sender.setHost(environment.getProperty("spring.mail.host"));
            sender.setPort(environment.getRequiredProperty("spring.mail.port", Integer.class));
            sender.setUsername("own-login@shop.example");
            sender.setPassword("secret");
            sender.setDefaultEncoding("UTF-8");
            sender.getJavaMailProperties().put("mail.smtp.starttls.enable", true);
            sender.getJavaMailProperties().put("mail.smtp.starttls.required", "true");
            return sender;
        }

        @Bean
        DataSource dataSource(Environment environment) {
            HikariDataSource primary = new HikariDataSource();
            primary.setJdbcUrl(environment.getProperty("spring.datasource.url"));
            HikariDataSource replica = new HikariDataSource();
            replica.setJdbcUrl(primary.getJdbcUrl());
            replica.setConnectionInitSql("set default_transaction_read_only = on");
            AbstractRoutingDataSource routing = new AbstractRoutingDataSource() {
                @Override
                protected Object determineCurrentLookupKey() {
                    return TransactionSynchronizationManager.isCurrentTransactionReadOnly();
                }
            };
            routing.setTargetDataSources(Map.of(false, primary, true, replica));
            routing.afterPropertiesSet();
            return new LazyConnectionDataSourceProxy(routing);
        }
    }
}
