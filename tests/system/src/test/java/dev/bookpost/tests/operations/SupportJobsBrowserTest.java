package dev.bookpost.tests.operations;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.application.outbox.runtime.Running;
import dev.bookpost.domain.studio.text.Texts;
import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.outbox.JdkConsoleHandler;
import dev.bookpost.outbox.OutboxConsole;
import dev.bookpost.spring.MailOutboxAutoConfiguration;
import dev.bookpost.tests.Chromium;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.http.LogRecorder;
import dev.bookpost.tests.jdbc.MysqlServer;
import dev.bookpost.tests.smtp.MockProvider;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.mail.MailSenderAutoConfiguration;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.mail.SimpleMailMessage;
import org.springframework.mail.javamail.JavaMailSender;

/** Support and on-call jobs in a real browser, for an application on MariaDB that sends plain SimpleMailMessages. */
@Tag("full")
@Tag("studio")
class SupportJobsBrowserTest {
    private static final String ANN = "ann@corp.example";
    private static final ZoneId ZONE = ZoneId.of("Asia/Seoul");

    private final Running running = new Running();
    private final MockProvider provider = running.add(new MockProvider());
    private final AnnotationConfigApplicationContext application = new AnnotationConfigApplicationContext();
    private final HikariDataSource pool = new HikariDataSource();
    private JdbcMailOutbox outbox;
    private String home;

    @BeforeEach
    void start() throws IOException {
        pool.setJdbcUrl(
                running.add(new MysqlServer(MysqlServer.Product.MARIADB)).createDatabase());
        application.getBeanFactory().registerSingleton("dataSource", running.add(pool));
        application
                .getEnvironment()
                .getPropertySources()
                .addFirst(new MapPropertySource(
                        "given",
                        Map.of(
                                "spring.mail.host",
                                "127.0.0.1",
                                "spring.mail.port",
                                provider.port(),
                                "bookpost.outbox.mail-sender",
                                "true",
                                "bookpost.outbox.dispatch",
                                "false",
                                "bookpost.outbox.secret-key",
                                "k".repeat(32),
                                "bookpost.outbox.keep-subjects",
                                "true")));
        application.register(MailSenderAutoConfiguration.class, MailOutboxAutoConfiguration.class);
        running.add(application).refresh();
        outbox = application.getBean(JdbcMailOutbox.class);
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext(
                "/outbox",
                new JdkConsoleHandler(OutboxConsole.builder(outbox)
                        .password("operator", "correct-horse-battery")
                        .namingSpringProperties()
                        .timeZone(ZONE)
                        .build()));
        server.start();
        running.add(() -> server.stop(0));
        home = "http://operator:correct-horse-battery@127.0.0.1:"
                + server.getAddress().getPort() + "/outbox/";
    }

    @AfterEach
    void stop() {
        running.close();
    }

    private void send(int copies, String recipient, String subject) {
        application
                .getBean(JavaMailSender.class)
                .send(IntStream.range(0, copies)
                        .mapToObj(number -> {
                            SimpleMailMessage message = new SimpleMailMessage();
                            message.setFrom("hello@shop.example");
                            message.setTo(recipient.formatted(number));
                            message.setSubject(subject);
                            message.setText("Hello");
                            return message;
                        })
                        .toArray(SimpleMailMessage[]::new));
    }

    @ParameterizedTest
    @ValueSource(strings = {"en", "ko"})
    void support_picks_an_invoice_and_finds_an_email_from_the_log(String language) throws IOException {
        Texts texts = new Texts(Locale.of(language));
        List.of(
                        "Welcome",
                        "Confirm your address",
                        "Order 1042 received",
                        "Invoice 1042",
                        "Order 1042 shipped",
                        "How did we do?")
                .forEach(subject -> send(1, ANN, subject));
        outbox.sendDue();
        provider.answer("RCPT", "550 5.1.1 Unknown user " + "x".repeat(150));
        send(1, "bob@corp.example", "Reset your password");
        LogRecorder log = running.add(new LogRecorder("dev.bookpost.application.outbox.runtime.GivenUpLog"));
        outbox.sendDue();

        Chromium browser = new Chromium(390, true).openUrl(home + "?language=" + language);
        browser.save("support-overview-" + language);
        browser.pressInNavigation(texts.get("console.mails"))
                .type("q", "Ann Lee <" + ANN + ">")
                .enter()
                .save("support-six-" + language);
        browser.press("Invoice 1042").save("support-invoice-" + language);
        assertThat(browser.press(texts.get("console.mails")).value("q")).contains(ANN);
        browser.type("q", log.messages().getFirst()).enter().save("support-log-" + language);
        assertThat(browser.press("Reset your password").text()).contains("550 5.1.1 Unknown user");
    }

    @Test
    void the_5000_emails_of_the_last_ten_minutes_are_discarded_and_ten_older_ones_are_sent() throws IOException {
        send(10, "customer%d@mail.example", "Your receipt");
        new JdbcTemplate(pool).execute("update bookpost_email set enqueued_at = enqueued_at - 1800000000");
        send(5_000, "member%d@mail.example", "Your account is overdue");

        Chromium browser =
                new Chromium(1280, true).openUrl(home + "?language=en").press("Pause");
        outbox.start();
        browser.pressInNavigation("Emails")
                .press("More filters")
                .set(
                        "since",
                        LocalDateTime.now(ZONE)
                                .minusMinutes(10)
                                .truncatedTo(ChronoUnit.MINUTES)
                                .toString())
                .press("Search")
                .enter()
                .pressInNavigation("Waiting")
                .save("runaway-list");
        browser.press("Discard all 5,000").save("runaway-confirm");
        assertThat(browser.press("Discard 5,000 emails").text()).contains("5,000 emails were discarded");
        browser.pressInNavigation("Overview").press("Resume");

        Eventually.until(() -> outbox.stats().pending() + outbox.stats().sending() == 0);
        assertThat(provider.accepted).hasSize(10);
        browser.openUrl(home).save("runaway-done");
    }

    @ParameterizedTest
    @ValueSource(strings = {"en", "ko"})
    void a_bugs_1000_emails_are_discarded_by_subject_and_ten_resets_are_sent(String language) throws IOException {
        Texts texts = new Texts(Locale.of(language));
        for (int round = 0; round < 10; round++) {
            send(100, "member" + round + "-%d@mail.example", "Your subscription has expired");
            send(1, "customer" + round + "@mail.example", "Reset your password");
        }
        Chromium browser =
                new Chromium(390, true).openUrl(home + "?language=" + language).press(texts.get("console.pause"));
        outbox.start();

        browser.pressInNavigation(texts.get("console.mails"))
                .type("q", "SUBSCRIPTION")
                .enter()
                .save("subject-offer-" + language);
        browser.press(texts.get("console.subject.offer"))
                .pressInNavigation(texts.get("group.WAITING"))
                .save("subject-list-" + language);
        browser.press(texts.get("console.discard.these", "1,000")).save("subject-confirm-" + language);
        assertThat(browser.press(texts.get("check.discard.button", 1_000)).text())
                .contains(texts.get("console.discarded", 1_000));
        browser.press(texts.get("console.filters")).save("subject-filters-" + language);
        browser.pressInNavigation(texts.get("console.overview")).press(texts.get("console.resume"));

        Eventually.until(() -> outbox.stats().pending() + outbox.stats().sending() == 0);
        assertThat(provider.accepted).hasSize(10);
        assertThat(new JdbcTemplate(pool)
                        .queryForList("select recipient from bookpost_email where state = 'SENT'", String.class))
                .hasSize(10)
                .allMatch(recipient -> recipient.startsWith("customer"));
    }
}
