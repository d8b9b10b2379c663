package dev.bookpost.tests.spring;

import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.spring.MailOutboxAutoConfiguration;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.library.HostApplication;
import dev.bookpost.tests.smtp.MockProvider;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.springframework.boot.Banner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.actuate.autoconfigure.mail.MailHealthContributorAutoConfiguration;
import org.springframework.boot.actuate.health.Health;
import org.springframework.boot.actuate.health.HealthIndicator;
import org.springframework.boot.actuate.health.Status;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.mail.MailSenderAutoConfiguration;
import org.springframework.boot.autoconfigure.mail.MailSenderValidatorAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.mail.SimpleMailMessage;
import org.springframework.mail.javamail.JavaMailSender;

/** Starts Spring Boot applications with Boot's own mail support and the starter. */
public abstract class SpringHost extends HostApplication {

    /** An application that has no beans of its own. */
    @ImportAutoConfiguration({
        MailSenderAutoConfiguration.class,
        MailSenderValidatorAutoConfiguration.class,
        MailHealthContributorAutoConfiguration.class,
        MailOutboxAutoConfiguration.class
    })
    public static class Application {}

    private final List<AutoCloseable> opened = new ArrayList<>();
    public ConfigurableApplicationContext context;
    public boolean usesMailProperties = true;

    @AfterEach
    void closeApplications() throws Exception {
        for (AutoCloseable each : opened.reversed()) {
            each.close();
        }
        opened.clear();
    }

    public <T extends AutoCloseable> T closeLater(T resource) {
        opened.add(resource);
        return resource;
    }

    public HikariDataSource pool(String url, int connections) {
        HikariDataSource dataSource = closeLater(new HikariDataSource());
        dataSource.setJdbcUrl(url);
        dataSource.setMaximumPoolSize(connections);
        dataSource.setConnectionTimeout(25_000);
        return dataSource;
    }

    public JavaMailSender start(String... properties) {
        start(pool, beans -> {}, properties);
        return context.getBean(JavaMailSender.class);
    }

    public void start(DataSource dataSource, Consumer<GenericApplicationContext> beans, String... properties) {
        SpringApplication application = new SpringApplication(Application.class);
        application.setWebApplicationType(WebApplicationType.NONE);
        application.setBannerMode(Banner.Mode.OFF);
        application.setLogStartupInfo(false);
        application.setRegisterShutdownHook(false);
        application.setListeners(List.of()); // they would reset the logging of other tests
        Map<String, Object> defaults = new HashMap<>(Map.of("bookpost.outbox.mail-sender", "true"));
        if (usesMailProperties) {
            defaults.put("spring.mail.host", "127.0.0.1");
            defaults.put("spring.mail.port", provider.port());
        }
        application.setDefaultProperties(defaults);
        application.addInitializers((GenericApplicationContext starting) -> {
            starting.getBeanFactory().registerSingleton("dataSource", dataSource);
            beans.accept(starting);
        });
        context = closeLater(application.run(
                Stream.of(properties).map(property -> "--" + property).toArray(String[]::new)));
    }

    /** Returns the outbox's health once its read has ended, which a slow machine may not manage within one check. */
    public static Health awaitHealth(ApplicationContext application) {
        HealthIndicator indicator = application.getBean("mailOutboxHealthIndicator", HealthIndicator.class);
        AtomicReference<Health> health = new AtomicReference<>();
        Eventually.until(() ->
                !health.updateAndGet(earlier -> indicator.health()).getStatus().equals(Status.UNKNOWN));
        return health.get();
    }

    public static SimpleMailMessage message(String... recipients) {
        SimpleMailMessage message = new SimpleMailMessage();
        message.setFrom("Shop <sales@shop.example>");
        message.setTo(recipients);
        message.setSubject("Welcome");
        message.setText("Hello");
        return message;
    }

    public List<MockProvider.Accepted> awaitAccepted(int emails) {
        Eventually.until(() -> provider.accepted.size() >= emails);
        return provider.accepted;
    }
}
