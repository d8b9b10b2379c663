package dev.bookpost.tests.compatibility;

import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.bootstrap.Cli;
import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.spring.MailOutboxAutoConfiguration;
import dev.bookpost.spring.MailOutboxCustomizer;
import dev.bookpost.tests.jdbc.Sql;
import dev.bookpost.tests.outbox.FakeGateway;
import dev.bookpost.tests.smtp.MockProvider;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.mail.javamail.JavaMailSender;

/** Records which properties the starter asks for, and what it does with them. */
@Tag("slow")
class SpringPropertiesTest {

    private final Sql database = Sql.emptyDatabase();
    private final Set<String> entries = ConcurrentHashMap.newKeySet();

    @AutoClose
    private final HikariDataSource pool = Cli.pool(database.url(), 3);

    @Test
    void released_properties_keep_their_names_and_effects() throws IOException, SQLException {
        addDefaults();
        addMailProperties();
        database.execute("drop schema bookpost cascade");
        addOutboxProperties();
        Released.assertKept("spring-properties.txt", entries);
    }

    private void addDefaults() {
        try (var context = start(List.of(), builder -> builder.gateway(new FakeGateway()))) {
            entries.add("by default: dispatch="
                    + context.getBean(JdbcMailOutbox.class).isRunning());
            entries.add("by default: mail-sender="
                    + !context.getBeansOfType(JavaMailSender.class).isEmpty());
        }
    }

    private void addOutboxProperties() throws SQLException {
        List<String> properties = List.of(
                "bookpost.outbox.dispatch=false",
                "bookpost.outbox.from=hello@shop.example",
                "bookpost.outbox.schema=mail",
                "bookpost.outbox.connections=2",
                "bookpost.outbox.max-attempts=2",
                "bookpost.outbox.retry-delay=90s",
                "bookpost.outbox.lease=2m",
                "bookpost.outbox.retention=7d");
        FakeGateway gateway = new FakeGateway();
        try (var context = start(properties, builder -> builder.gateway(gateway))) {
            ObservedOptions.of(database, context.getBean(JdbcMailOutbox.class), gateway, 2)
                    .forEach(option -> entries.add("when configured: " + option));
        }
    }

    /** The starter reads JavaMail's properties from a map, so only their effects show that it does. */
    private void addMailProperties() throws IOException, SQLException {
        String from = "bookpost.outbox.from=hello@shop.example";
        String smtp = "spring.mail.properties.mail.smtp.";
        addEffect(from);
        addEffect("spring.mail.username=login@shop.example");
        addEffect("spring.mail.properties.mail.from=sales@shop.example");
        addEffect(from, smtp + "from=bounces@shop.example");
        addEffect(from, smtp + "starttls.enable=true");
        addEffect(from, smtp + "starttls.required=true");
        addEffect(from, smtp + "ssl.enable=true");
        addEffect(from, "spring.mail.ssl.enabled=true");
    }

    private void addEffect(String... given) throws IOException, SQLException {
        try (MockProvider provider = new MockProvider()) {
            List<String> properties = new ArrayList<>(List.of(given));
            properties.addAll(List.of(
                    "bookpost.outbox.dispatch=false",
                    "spring.mail.host=127.0.0.1",
                    "spring.mail.port=" + provider.port()));
            try (var context = start(properties, builder -> builder.skipMigrations())) {
                JdbcMailOutbox outbox = context.getBean(JdbcMailOutbox.class);
                database.execute("delete from bookpost.email_outbox");
                ObservedOptions.enqueue(database, outbox);
                String effect = outbox.sendDue() == 0
                        ? "sends nothing to a server without encryption"
                        : "MAIL FROM " + provider.accepted.getFirst().sender();
                entries.add(given[given.length - 1] + ": " + effect);
            }
        }
    }

    private AnnotationConfigApplicationContext start(List<String> properties, MailOutboxCustomizer customizer) {
        Map<String, Object> values = new HashMap<>();
        properties.stream().map(line -> line.split("=", 2)).forEach(pair -> values.put(pair[0], pair[1]));
        var context = new AnnotationConfigApplicationContext();
        context.getEnvironment().getPropertySources().addFirst(new MapPropertySource("given", values));
        context.getEnvironment().getPropertySources().addFirst(new PropertySource<Object>("asked") {
            @Override
            public Object getProperty(String property) {
                if (property.matches("(bookpost\\.outbox|spring\\.mail)\\.[a-z.-]+")) {
                    entries.add(property);
                }
                return null;
            }
        });
        context.getBeanFactory().registerSingleton("dataSource", pool);
        context.registerBean(MailOutboxCustomizer.class, () -> customizer);
        context.register(MailOutboxAutoConfiguration.class);
        context.refresh();
        return context;
    }
}
