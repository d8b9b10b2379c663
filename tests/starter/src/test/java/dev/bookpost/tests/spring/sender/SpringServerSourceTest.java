package dev.bookpost.tests.spring.sender;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.replies.NoServer;
import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.outbox.MailServer;
import dev.bookpost.outbox.MailServerSource;
import dev.bookpost.spring.TransactionalOutbox;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.network.Ports;
import dev.bookpost.tests.smtp.MockProvider;
import dev.bookpost.tests.spring.SpringHost;
import jakarta.mail.internet.MimeMessage;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Id;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.net.ssl.SSLSocketFactory;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.CommandLineRunner;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.mail.javamail.JavaMailSender;
import org.springframework.mail.javamail.JavaMailSenderImpl;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;

/** An application whose administrator saves the mail server, which it reads through JPA on a pool of two. */
@Tag("slow")
class SpringServerSourceTest extends SpringHost {
    /** The application's only row of settings. */
    @Entity(name = "saved_server")
    public static class SavedServer {
        @Id
        int id;

        int port;
        String password;
    }

    private final AtomicInteger lookups = new AtomicInteger();

    private JavaMailSender startApplication(String... properties) {
        db.execute(
                "drop table if exists saved_server; create table saved_server (id int primary key, port int, password text)");
        DataSource small = pool(DATABASE_URL, 2);
        LocalContainerEntityManagerFactoryBean jpa = new LocalContainerEntityManagerFactoryBean();
        jpa.setDataSource(small);
        jpa.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
        jpa.setManagedTypes(PersistenceManagedTypes.of(SavedServer.class.getName()));
        jpa.afterPropertiesSet();
        EntityManagerFactory entities = closeLater(jpa.getObject());
        start(
                small,
                beans -> beans.registerBean(MailServerSource.class, () -> {
                    beans.getBean(TransactionalOutbox.class); // a service for settings may send emails too
                    return () -> read(entities);
                }),
                properties);
        return context.getBean(JavaMailSender.class);
    }

    /** Each answer has a new TLS object, which must not count as a change. */
    private Optional<MailServer> read(EntityManagerFactory entities) {
        lookups.incrementAndGet();
        try (EntityManager manager = entities.createEntityManager()) {
            return Optional.ofNullable(manager.find(SavedServer.class, 1))
                    .map(row -> MailServer.unencrypted("127.0.0.1", row.port)
                            .login("shop", row.password)
                            .socketFactory((SSLSocketFactory) SSLSocketFactory.getDefault()));
        }
    }

    private void save(MockProvider server, String password) {
        db.execute(
                "insert into saved_server values (1, ?, ?) on conflict (id) do update set port = excluded.port, password = excluded.password",
                server.port(),
                password);
    }

    @Test
    void the_right_password_ends_the_pause_that_a_wrong_one_caused() {
        AtomicInteger refusals = new AtomicInteger();
        provider.script = (stage, login) ->
                stage.equals("AUTH") && !new String(Base64.getDecoder().decode(login), UTF_8).endsWith("right")
                        ? "535 5.7.8 Wrong password " + refusals.incrementAndGet()
                        : null;
        lookups.set(0);
        JavaMailSender sender = startApplication("bookpost.outbox.poll-interval=1h");
        assertThat(lookups).hasValue(0);
        IntStream.range(0, 20).forEach(number -> sender.send(message(number + "@mail.example")));
        Eventually.until(() -> NoServer.isReportedBy(outbox.stats().relay()));

        save(provider, "wrong");
        Eventually.until(() -> refusals.get() >= 2); // the second refusal pauses sending for 200 seconds
        int asked = lookups.get();
        Eventually.until(() -> lookups.get() >= asked + 2);
        assertThat(refusals).hasValue(2);

        save(provider, "right");
        Eventually.until(
                () -> outbox.list(Set.of(MailState.SENT), null, 20).items().size() == 20);
        assertThat(outbox.list(Set.of(MailState.SENT), null, 20).items()).allMatch(email -> email.attempts() == 0);
        assertThat(provider.accepted).hasSize(20);
    }

    @Test
    void changing_between_healthy_servers_loses_repeats_and_leaks_nothing() {
        MockProvider other = closeLater(new MockProvider());
        Set<Thread> before = Thread.getAllStackTraces().keySet();
        JavaMailSender sender = startApplication();
        List<String> recipients = new ArrayList<>();
        for (MockProvider server : List.of(provider, other, provider, other)) {
            save(server, "secret");
            int goal = server.accepted.size() + 250;
            Eventually.repeat(Eventually.LONGEST, () -> {
                recipients.add(recipients.size() + "@mail.example");
                sender.send(message(recipients.getLast()));
                return server.accepted.size() >= goal;
            });
        }
        Eventually.until(() -> provider.openConnections() == 0
                && provider.accepted.size() + other.accepted.size() >= recipients.size());
        context.close();

        assertThat(Stream.concat(provider.recipients().stream(), other.recipients().stream()))
                .containsExactlyInAnyOrderElementsOf(recipients);
        Eventually.until(() -> other.openConnections() == 0
                && Thread.getAllStackTraces().keySet().stream()
                        .filter(thread -> !before.contains(thread))
                        .noneMatch(thread -> thread.getName().matches("(outbox|relay|Simple Java Mail).*")));
    }

    @Test
    void the_setters_of_the_sender_are_refused_without_a_source_and_ignored_with_one() {
        JavaMailSenderImpl fixed = (JavaMailSenderImpl) start();
        fixed.setPort(Ports.next());
        assertThatThrownBy(() -> fixed.send(message(ANN))).hasMessageContaining("declare a MailServerSource bean");
        context.close();

        JavaMailSenderImpl following = (JavaMailSenderImpl) startApplication();
        following.setPort(Ports.next());
        save(provider, "secret");
        following.send(message(ANN));
        assertThat(awaitAccepted(1)).hasSize(1);
    }

    @Test
    void a_sender_that_finds_its_own_server_needs_a_source_to_start() {
        Consumer<GenericApplicationContext> sender =
                beans -> beans.registerBean(JavaMailSender.class, () -> new JavaMailSenderImpl() {
                    @Override
                    protected void doSend(MimeMessage[] messages, Object[] originals) {
                        throw new AssertionError("The email bypassed the outbox");
                    }
                });
        assertThatThrownBy(() -> start(pool, sender)).hasStackTraceContaining("declare a MailServerSource bean");

        MailServerSource source = () -> Optional.of(MailServer.unencrypted("127.0.0.1", provider.port()));
        start(pool, sender.andThen(beans -> beans.registerBean(MailServerSource.class, () -> source)));
        context.getBean(JavaMailSender.class).send(message(ANN));
        assertThat(awaitAccepted(1)).hasSize(1);
    }

    @Test
    void emails_from_an_earlier_run_wait_until_the_application_has_started() {
        commit(welcome(ANN).from("hello@shop.example"));
        MailServerSource source = () -> Optional.of(MailServer.unencrypted("127.0.0.1", provider.port()));
        List<Boolean> wasSending = new ArrayList<>();
        start(pool, beans -> {
            beans.registerBean(MailServerSource.class, () -> source);
            beans.addApplicationListener(event -> {
                if (event instanceof ContextRefreshedEvent) {
                    wasSending.add(beans.getBean(JdbcMailOutbox.class).isRunning());
                }
            });
            beans.registerBean(CommandLineRunner.class, () -> arguments -> awaitAccepted(1));
        });
        assertThat(wasSending).containsExactly(false);

        context.stop();
        assertThat(context.getBean(JdbcMailOutbox.class).isRunning()).isFalse();
        context.start();
        assertThat(context.getBean(JdbcMailOutbox.class).isRunning()).isTrue();
    }

    @Test
    void a_provider_url_is_refused_beside_the_source_unless_it_captures() {
        assertThatThrownBy(() -> startApplication("bookpost.outbox.url=smtp://" + provider.address()))
                .hasStackTraceContaining("also a MailServerSource bean");

        startApplication("bookpost.outbox.url=capture://default").send(message(ANN));
        Eventually.until(() -> !outbox.listCaptured(null, 1).items().isEmpty());
    }
}
