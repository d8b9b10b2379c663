package dev.bookpost.tests.spring.sender;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.icegreen.greenmail.util.GreenMail;
import com.icegreen.greenmail.util.ServerSetup;
import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.outbox.MailServer;
import dev.bookpost.spring.MailOutboxCustomizer;
import dev.bookpost.spring.TransactionalOutbox;
import dev.bookpost.testkit.RecordingGateway;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.http.LogRecorder;
import dev.bookpost.tests.jdbc.Jdbc;
import dev.bookpost.tests.smtp.MockProvider;
import dev.bookpost.tests.spring.SpringHost;
import dev.bookpost.tests.store.StoreFixture;
import jakarta.mail.Session;
import jakarta.mail.internet.MimeMessage;
import java.io.InputStream;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jooq.impl.DSL;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.mockito.Mockito;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.support.BeanDefinitionRegistryPostProcessor;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.actuate.health.HealthIndicator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.mail.MailSendException;
import org.springframework.mail.SimpleMailMessage;
import org.springframework.mail.javamail.JavaMailSender;
import org.springframework.mail.javamail.JavaMailSenderImpl;
import org.springframework.mail.javamail.MimeMailMessage;
import org.springframework.transaction.support.TransactionTemplate;

/** The outbox takes the place of the application's own sender, with its settings, or says at startup why it cannot. */
@Tag("slow")
public class SpringSendersTest extends SpringHost {

    private static JavaMailSenderImpl sender(MockProvider server, String... properties) {
        JavaMailSenderImpl sender = new JavaMailSenderImpl();
        sender.setHost("127.0.0.1");
        sender.setPort(server.port());
        Stream.of(properties)
                .map(property -> property.split("=", 2))
                .forEach(pair -> sender.getJavaMailProperties().put(pair[0], pair[1]));
        return sender;
    }

    private static Consumer<GenericApplicationContext> bean(String name, JavaMailSender sender) {
        return beans -> beans.registerBean(name, JavaMailSender.class, () -> sender);
    }

    /** Returns what Spring Boot prints for a failed start. */
    private String failure(Consumer<GenericApplicationContext> beans, String... properties) {
        try (LogRecorder log = new LogRecorder("ROOT")) {
            assertThatThrownBy(() -> start(pool, beans, properties)).isInstanceOf(RuntimeException.class);
            return log.messages().stream()
                    .filter(line -> line.contains("APPLICATION FAILED TO START"))
                    .findAny()
                    .orElseThrow();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "true, mail.smtp.starttls.required=true",
        "false, mail.smtp.starttls.required=true",
        "true, mail.smtp.ssl.enable=true",
        "true, mail.smtp.socketFactory.class=javax.net.ssl.SSLSocketFactory",
        "true, mail.transport.protocol=smtps"
    })
    void encryption_that_is_required_in_code_protects_the_password(boolean replacesSender, String property) {
        List<String> stages = new CopyOnWriteArrayList<>();
        provider.script = (stage, argument) -> {
            stages.add(stage);
            return null;
        };
        JavaMailSenderImpl own = sender(provider, property);
        own.setUsername("login@shop.example");
        own.setPassword("secret");
        start(
                pool,
                bean("own", own),
                "spring.mail.username=login@shop.example",
                "spring.mail.password=secret",
                "bookpost.outbox.dispatch=false",
                "bookpost.outbox.mail-sender=" + replacesSender);
        commit(welcome(ANN));

        assertThat(context.getBean(MailOutbox.class).sendDue()).isZero();
        assertThat(stages).contains("GREETING").doesNotContain("AUTH", "MAIL");
    }

    @Test
    void the_applications_sender_keeps_its_name_type_and_server() {
        MockProvider other = closeLater(new MockProvider());
        start(pool, bean("own", sender(other)));
        JavaMailSenderImpl own = context.getBean("own", JavaMailSenderImpl.class);

        new TransactionTemplate(new DataSourceTransactionManager(pool)).executeWithoutResult(status -> {
            own.send(message("rolled-back@mail.example"));
            status.setRollbackOnly();
        });
        own.send(mime -> message(ANN).copyTo(new MimeMailMessage(mime)));

        Eventually.until(() -> !other.accepted.isEmpty());
        assertThat(other.recipients()).containsExactly(ANN);
        assertThat(provider.accepted).isEmpty();
    }

    @Test
    void of_two_senders_one_must_be_named_and_the_other_keeps_its_server() {
        MockProvider other = closeLater(new MockProvider());
        Supplier<Consumer<GenericApplicationContext>> both =
                () -> bean("orders", sender(provider)).andThen(bean("news", sender(other)));
        assertThat(failure(both.get())).contains("orders", "news", "bookpost.outbox.mail-sender-bean");
        assertThat(failure(both.get(), "bookpost.outbox.mail-sender-bean=typo")).contains("typo", "orders");

        start(pool, both.get(), "bookpost.outbox.mail-sender-bean=orders");
        context.getBean("news", JavaMailSender.class).send(message("news@mail.example"));
        context.getBean("orders", JavaMailSender.class).send(message(ANN));

        assertThat(other.recipients()).containsExactly("news@mail.example");
        assertThat(awaitAccepted(1))
                .extracting(MockProvider.Accepted::recipient)
                .containsExactly(ANN);
        assertThat(db.fetchCount(DSL.table("bookpost.email"))).isOne();
    }

    @Test
    void a_sender_whose_behaviour_cannot_be_reproduced_stops_the_start() {
        JavaMailSenderImpl subclass = new JavaMailSenderImpl() {
            @Override
            protected void doSend(MimeMessage[] messages, Object[] originals) {}
        };
        JavaMailSender foreign = (JavaMailSender) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {JavaMailSender.class},
                (proxy, method, arguments) -> method.invoke(subclass, arguments));

        assertThat(failure(bean("own", subclass))).contains("'own'", "doSend");
        assertThat(failure(bean("own", foreign))).contains("'own'", "JavaMailSenderImpl");
        assertThat(failure(bean("own", sender(provider, "mail.smtp.proxy.host=127.0.0.1"))))
                .contains("mail.smtp.proxy.host", "MailOutboxCustomizer");
    }

    /** Like a sender for a provider's API. */
    public static class ApiSender implements JavaMailSender {
        @Override
        public MimeMessage createMimeMessage() {
            return new MimeMessage((Session) null);
        }

        @Override
        public MimeMessage createMimeMessage(InputStream content) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void send(MimeMessage... messages) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void send(SimpleMailMessage... messages) {
            throw new UnsupportedOperationException();
        }
    }

    static final class FinalSender extends ApiSender {}

    static class FinalMethod extends ApiSender {
        @Override
        public final void send(SimpleMailMessage message) {
            throw new UnsupportedOperationException();
        }
    }

    private static JavaMailSender decorate(Object sender, List<String> calls) {
        return (JavaMailSender) Proxy.newProxyInstance(
                SpringSendersTest.class.getClassLoader(),
                new Class<?>[] {JavaMailSender.class},
                (proxy, method, arguments) -> {
                    calls.add(method.getName());
                    return method.invoke(sender, arguments);
                });
    }

    @Test
    void with_a_url_any_sender_is_replaced() {
        JavaMailSenderImpl subclass = new JavaMailSenderImpl() {
            @Override
            protected void doSend(MimeMessage[] messages, Object[] originals) {}
        };
        List<Consumer<GenericApplicationContext>> applications = List.of(
                bean("own", new ApiSender()),
                bean("own", new FinalSender()),
                bean("own", new FinalMethod()),
                bean("own", subclass),
                bean("own", decorate(new ApiSender(), new ArrayList<>())),
                bean("own", sender(provider, "mail.smtp.ssl.hostnameverifier.class=legacy")),
                beans -> beans.registerBean(MailConfiguration.class),
                beans -> beans.registerBean(
                        "own", JavaMailSender.class, ApiSender::new, bean -> bean.setScope("prototype")),
                // As from an auto-configuration that runs after the starter's.
                beans -> beans.registerBean(
                        BeanDefinitionRegistryPostProcessor.class,
                        () -> registry ->
                                registry.registerBeanDefinition("own", new RootBeanDefinition(ApiSender.class))));
        for (Consumer<GenericApplicationContext> beans : applications) {
            usesMailProperties = false;
            try {
                start(
                        pool,
                        beans,
                        "bookpost.outbox.dispatch=false",
                        "bookpost.outbox.url=smtp://127.0.0.1:" + provider.port() + "?security=none");
            } finally {
                usesMailProperties = true;
            }

            context.getBean(JavaMailSender.class).send(message(ANN));

            assertThat(context.getBean(MailOutbox.class).sendDue()).isOne();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_post_processor_still_wraps_and_configures_the_sender(boolean hasUrl) {
        List<String> calls = new ArrayList<>();
        BeanPostProcessor wrapper = new BeanPostProcessor() {
            @Override
            public Object postProcessAfterInitialization(Object bean, String name) {
                if (!(bean instanceof JavaMailSenderImpl sender)) {
                    return bean;
                }
                sender.setPort(provider.port());
                return decorate(bean, calls);
            }
        };
        JavaMailSenderImpl own = new JavaMailSenderImpl();
        own.setHost("127.0.0.1");
        String url = "smtp://127.0.0.1:" + provider.port() + "?security=none";
        start(
                pool,
                bean("own", own).andThen(beans -> beans.registerBean(BeanPostProcessor.class, () -> wrapper)),
                "spring.mail.host=",
                "bookpost.outbox.dispatch=false",
                "bookpost.outbox.url=" + (hasUrl ? url : ""));

        context.getBean(JavaMailSender.class).send(message(ANN));

        assertThat(calls).contains("send");
        assertThat(context.getBean(MailOutbox.class).sendDue()).isOne();
    }

    @ParameterizedTest
    @CsvSource({"localhost, 1", "*, 1", "smtp.example, 0"})
    void a_self_signed_server_on_this_machine_is_trusted_if_the_sender_says_so(String trust, int sent) {
        GreenMail server = new GreenMail(new ServerSetup(0, "127.0.0.1", ServerSetup.PROTOCOL_SMTPS).dynamicPort());
        server.start();
        this.<AutoCloseable>closeLater(server::stop);
        start(
                        "bookpost.outbox.dispatch=false",
                        "spring.mail.host=localhost",
                        "spring.mail.port=" + server.getSmtps().getPort(),
                        "spring.mail.properties.mail.smtp.ssl.enable=true",
                        "spring.mail.properties.mail.smtp.ssl.trust=" + trust)
                .send(message(ANN));

        assertThat(context.getBean(MailOutbox.class).sendDue()).isEqualTo(sent);
    }

    @Test
    void settings_that_change_after_the_start_are_not_silently_ignored() {
        JavaMailSenderImpl sender = (JavaMailSenderImpl) start();
        sender.setPort(closeLater(new MockProvider()).port());

        assertThatThrownBy(() -> sender.send(message(ANN)))
                .isInstanceOf(MailSendException.class)
                .hasMessageContaining("changed");
    }

    @Test
    void an_unencrypted_login_to_another_host_is_warned_about() {
        try (LogRecorder log = new LogRecorder("ROOT")) {
            for (String host : List.of("127.0.0.1", "smtp.example")) {
                builder()
                        .smtp(MailServer.unencrypted(host, 25).login("user", "secret"))
                        .build()
                        .close();
            }

            assertThat(log.messages())
                    .filteredOn(line -> line.contains("unencrypted"))
                    .singleElement()
                    .asString()
                    .contains("smtp.example");
        }
    }

    @Test
    void the_connection_test_and_the_mail_health_indicator_remain() {
        start();
        provider.answer("GREETING", "554 No service");

        assertThat(context.getBean("mailHealthIndicator", HealthIndicator.class)
                        .health()
                        .getStatus()
                        .getCode())
                .isEqualTo("UP");
        assertThatThrownBy(() -> start("spring.mail.test-connection=true"))
                .hasStackTraceContaining("Mail server is not available");
    }

    record Service(TransactionalOutbox outbox) {}

    record Mailer(JavaMailSender sender) {}

    @Test
    void a_disabled_outbox_that_was_to_supply_the_sender_names_capture() {
        usesMailProperties = false;
        try {
            assertThat(failure(
                            beans -> beans.registerBean(Mailer.class),
                            "bookpost.outbox.enabled=false",
                            "bookpost.outbox.url=resend://re_secret@default"))
                    .contains("bookpost.outbox.url=capture://default")
                    .doesNotContain("re_secret");
        } finally {
            usesMailProperties = true;
        }
    }

    @Test
    void injecting_a_disabled_outbox_names_the_property() {
        assertThat(failure(beans -> beans.registerBean(Service.class), "bookpost.outbox.enabled=false"))
                .contains("bookpost.outbox.enabled", "RecordEmails");
    }

    /** The sender's factory needs the outbox, which needs the sender. */
    record MailConfiguration(TransactionalOutbox outbox) {
        @Bean
        JavaMailSender own() {
            return new JavaMailSenderImpl();
        }
    }

    @Test
    void a_sender_that_cannot_be_asked_for_its_settings_stops_the_start() {
        assertThat(failure(beans -> beans.registerBean(MailConfiguration.class)))
                .contains("'own'", "depends on the outbox");
        assertThat(failure(beans -> beans.registerBean(
                        "tenant", JavaMailSender.class, () -> sender(provider), bean -> bean.setScope("prototype"))))
                .contains("'tenant'", "singleton");
    }

    @Test
    void several_senders_do_not_matter_if_the_outbox_has_its_own_server_and_replaces_none() {
        MailOutboxCustomizer ownServer = builder -> builder.gateway(new RecordingGateway());
        start(
                pool,
                bean("a", sender(provider))
                        .andThen(bean("b", sender(provider)))
                        .andThen(beans -> beans.registerBean(MailOutboxCustomizer.class, () -> ownServer)),
                "bookpost.outbox.mail-sender=false");

        assertThat(context.getBean(JdbcMailOutbox.class).isRunning()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"mail-sender=true", "mail-sender=false", "mail-sender-bean=own"})
    void a_mocked_sender_is_left_alone(String property) {
        JavaMailSenderImpl likeAMock = new JavaMailSenderImpl() {
            @Override
            public synchronized Session getSession() {
                return null;
            }
        };

        start(pool, bean("own", likeAMock), "bookpost.outbox." + property);

        assertThat(context.getBean("own")).isSameAs(likeAMock);
    }

    /** Unlike a mock, Mockito's spy has the class and the settings of the real sender. */
    @ParameterizedTest
    @ValueSource(strings = {"mail-sender=true", "mail-sender-bean=own"})
    void a_spied_sender_is_left_alone(String property) {
        JavaMailSenderImpl spy = Mockito.spy(sender(provider));
        start(pool, bean("own", spy), "bookpost.outbox." + property);
        JavaMailSender bean = context.getBean("own", JavaMailSender.class);
        Mockito.verify(bean, Mockito.never()).send(message(ANN));
        Mockito.verifyNoMoreInteractions(bean);

        bean.send(message(ANN));

        Mockito.verify(bean).send(message(ANN));
        assertThat(provider.recipients()).containsExactly(ANN);
    }

    @Test
    void a_spied_sender_that_is_not_to_be_replaced_still_gives_the_outbox_its_server() throws SQLException {
        usesMailProperties = false;
        JavaMailSenderImpl spy = Mockito.spy(sender(provider));
        start(pool, bean("own", spy), "bookpost.outbox.mail-sender=false");

        try (Connection connection = Jdbc.begin(pool)) {
            context.getBean(MailOutbox.class)
                    .enqueue(connection, StoreFixture.welcome(ANN).from("hello@shop.example"));
            connection.commit();
        }

        awaitAccepted(1);
        assertThat(context.getBean("own")).isSameAs(spy);
    }

    @Test
    void a_test_that_mocks_the_only_sender_needs_no_mail_server() {
        usesMailProperties = false;
        try {
            a_mocked_sender_is_left_alone("mail-sender=true");
        } finally {
            usesMailProperties = true;
        }
    }

    @Test
    void without_migrations_a_schema_that_is_not_ready_stops_the_start() {
        assertThat(failure(beans -> {}, "bookpost.outbox.migrate=false", "bookpost.outbox.schema=missing"))
                .contains("bookpost migrate --outbox-schema missing", "grants");

        start("bookpost.outbox.migrate=false").send(message(ANN));

        assertThat(awaitAccepted(1)).hasSize(1);
    }

    record Farewell(JavaMailSender sender) implements AutoCloseable {
        @Override
        public void close() {
            sender.send(message(ANN));
        }
    }

    @Test
    void an_email_that_a_bean_sends_while_it_is_destroyed_is_stored() {
        start(pool, beans -> beans.registerBean(Farewell.class));

        context.close();

        assertThat(outbox.sendDue()).isOne();
    }
}
