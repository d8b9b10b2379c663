package dev.bookpost.tests.resend;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.application.outbox.runtime.Running;
import dev.bookpost.bootstrap.Bookpost;
import dev.bookpost.bootstrap.Inbox;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.studio.text.Texts;
import dev.bookpost.outbox.EmailFilter;
import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.outbox.JdkConsoleHandler;
import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.outbox.MailServer;
import dev.bookpost.outbox.OutboxConsole;
import dev.bookpost.outbox.OutgoingEmail;
import dev.bookpost.smtp.outbox.client.Relay;
import dev.bookpost.tests.Chromium;
import dev.bookpost.tests.Client;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.Program;
import dev.bookpost.tests.TestDatabase;
import dev.bookpost.tests.bounces.Dovecot;
import dev.bookpost.tests.jdbc.Jdbc;
import dev.bookpost.tests.jdbc.MysqlServer;
import dev.bookpost.tests.jdbc.Sql;
import dev.bookpost.tests.smtp.Postfix;
import dev.bookpost.tests.store.StoreUnderTest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.simplejavamail.api.email.Email;
import org.simplejavamail.converter.EmailConverter;

/** An incident from start to end: Postfix bounces emails into a Dovecot mailbox, and an operator repairs the loss in a browser. */
@Tag("full")
@Tag("servers")
class ResendBrowserTest {
    private static final int EMAILS = 20;
    private static final String SENDER = "studio@hangang.example";

    private final Running running = new Running();
    private Postfix postfix;
    private Dovecot dovecot;
    private HikariDataSource pool;
    private JdbcMailOutbox outbox;

    @TempDir
    Path postfixFolder;

    @TempDir
    Path dovecotFolder;

    @AfterEach
    void stop() {
        running.close();
    }

    private void bounceEverythingWith(String reply) throws IOException {
        dovecot = running.add(new Dovecot(dovecotFolder));
        postfix = running.add(new Postfix(postfixFolder, "default_transport = error:" + reply));
        Files.createSymbolicLink(postfixFolder.resolve("mail/studio"), dovecotFolder.resolve("mail"));
    }

    private void fixTheCause() throws IOException {
        postfix.restartWith(
                "virtual_mailbox_domains = hangang.example, mail.example",
                "virtual_mailbox_maps = inline:{" + SENDER + "=studio/, @mail.example=customers/}");
    }

    private List<Email> arrived(int expected) {
        Eventually.until(() -> postfix.mailbox("customers").size() >= expected);
        return postfix.mailbox("customers").stream()
                .map(EmailConverter::emlToEmail)
                .toList();
    }

    /** Returns the URL of its console. */
    private String startShop(String databaseUrl) throws IOException {
        pool = running.add(new HikariDataSource());
        pool.setJdbcUrl(databaseUrl);
        outbox = running.add(MailOutbox.builder(pool)
                .from(SENDER)
                .smtp(MailServer.unencrypted("127.0.0.1", postfix.port))
                .bounceMailbox(MailServer.unencrypted("127.0.0.1", dovecot.port).login("studio", "secret"))
                .bouncePollInterval(Duration.ofSeconds(1))
                .secretKey("k".repeat(32))
                .keepSubjects(true)
                .keepContents(Duration.ofDays(7))
                .open());
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext(
                "/outbox",
                new JdkConsoleHandler(OutboxConsole.builder(outbox)
                        .password("operator", "correct-horse-battery")
                        .showContents(true)
                        .build()));
        server.start();
        running.add(() -> server.stop(0));
        return "http://operator:correct-horse-battery@127.0.0.1:"
                + server.getAddress().getPort() + "/outbox/";
    }

    private static byte[] invoice(int number) {
        byte[] file = new byte[30_000];
        new Random(number).nextBytes(file);
        return file;
    }

    /** Sends the receipts with these numbers, and waits until each has bounced or was skipped. */
    private void loseReceipts(int from, int to, String recipient) throws SQLException {
        List<UUID> ids = new ArrayList<>();
        try (Connection connection = pool.getConnection()) {
            connection.setAutoCommit(false);
            for (int number = from; number < to; number++) {
                ids.add(outbox.enqueue(
                        connection,
                        OutgoingEmail.to(recipient.formatted(number))
                                .subject("Receipt " + number)
                                .text("Thank you for order " + number)
                                .group(recipient.formatted(number))
                                .dedupKey("receipt-" + number)
                                .attach("invoice.pdf", "application/pdf", invoice(number))));
            }
            connection.commit();
        }
        Eventually.until(() -> ids.stream()
                .map(id -> outbox.status(id).orElseThrow())
                .allMatch(email -> email.bounced() || email.reason() == Reason.SUPPRESSED));
    }

    private void assertEachReceiptArrivesOnce(String recipient) throws IOException {
        List<Email> emails = arrived(EMAILS);
        assertThat(outbox.search(EmailFilter.all(), null, null, 200).items()).hasSize(2 * EMAILS);
        assertThat(emails).map(Email::getSubject).hasSize(EMAILS).doesNotHaveDuplicates();
        for (Email email : emails) {
            int number = Integer.parseInt(email.getSubject().substring("Receipt ".length()));
            assertThat(email.getRecipients().getFirst().getAddress()).isEqualTo(recipient.formatted(number));
            assertThat(email.getPlainText()).isEqualToIgnoringNewLines("Thank you for order " + number);
            assertThat(email.getAttachments().getFirst().readAllBytes()).isEqualTo(invoice(number));
        }
    }

    /** Starts at the list of undelivered emails. */
    private static void resendAll(Chromium browser, Texts texts, int listed, String picture) throws IOException {
        browser.save(picture + "-list");
        browser.press(texts.get("console.requeue.these", listed)).save(picture + "-question");
        browser.press(texts.get("check.requeue.button", EMAILS));
        Eventually.until(() -> browser.text().contains(texts.get("resend.done", EMAILS)));
        browser.save(picture + "-result");
    }

    @Test
    void bounced_receipts_arrive_after_the_fix() throws Exception {
        bounceEverythingWith("5.7.26 SPF failed");
        String home = startShop(TestDatabase.createEmpty("resend_browser"));
        loseReceipts(0, EMAILS, "customer%d@mail.example");
        fixTheCause();

        Chromium browser =
                new Chromium(1280, true).openUrl(home + "?language=en").press("20 emails have bounced");
        resendAll(browser, new Texts(Locale.ENGLISH), EMAILS, "resend-bounced");

        assertEachReceiptArrivesOnce("customer%d@mail.example");
        assertThat(browser.press("Go back").text()).contains("No matching emails");
        browser.openUrl(home + "mails")
                .press("Receipt 7")
                .press("View the original")
                .press("another address")
                .save("resend-original");
        assertThat(browser.openUrl(home).text()).doesNotContain("emails were lost");
    }

    /** Sends one email to each address, and waits until all have bounced. */
    private void lose(String subject, String... recipients) throws SQLException {
        List<UUID> ids = new ArrayList<>();
        try (Connection connection = Jdbc.begin(pool)) {
            for (String recipient : recipients) {
                ids.add(outbox.enqueue(
                        connection, OutgoingEmail.to(recipient).subject(subject).text("Hello")));
            }
            connection.commit();
        }
        Eventually.until(() ->
                ids.stream().allMatch(id -> outbox.status(id).orElseThrow().bounced()));
    }

    @ParameterizedTest
    @CsvSource({"en, 1280", "ko, 390"})
    void after_a_week_of_losses_each_customer_gets_exactly_what_she_should(String language, int width)
            throws Exception {
        Texts texts = new Texts(Locale.of(language));
        bounceEverythingWith("5.7.26 SPF failed");
        postfix.restartWith(
                "virtual_mailbox_domains = hangang.example, home.example",
                "virtual_mailbox_maps = inline:{" + SENDER + "=studio/, @home.example=customers/}",
                "virtual_alias_maps = inline:{{moved@home.example = moved@home.example moved@old-job.example}}",
                "transport_maps = inline:{{full.example = error:5.2.2 Over quota}, {old-job.example = error:5.1.1 Gone}}");
        String url = TestDatabase.createEmpty("week_of_losses_" + language);
        String home = startShop(url);
        StoreUnderTest database = running.add(new StoreUnderTest(url));
        lose("Newsletter", "ann@full.example", "bob@full.example");
        database.passTime(Duration.ofDays(2));
        lose("Your order has shipped", "moved@home.example");
        database.passTime(Duration.ofDays(2));
        lose("Your subscription has expired", "customer1@mail.example", "customer2@mail.example", "eve@mail.example");
        database.passTime(Duration.ofDays(2));
        loseReceipts(0, EMAILS, "customer%d@mail.example");
        fixTheCause();

        Chromium browser = new Chromium(width, true).openUrl(home + "?language=" + language);
        browser.save("week-overview-" + language);
        browser.press(language.equals("en") ? "Mailbox full" : "메일함이 가득 찼어요")
                .press("Newsletter")
                .save("week-full-" + language);
        assertThat(browser.text()).contains("Over quota", texts.get("advice.full"));
        browser.openUrl(home).press(texts.get("cause.FORWARD")).save("week-forward-" + language);
        assertThat(browser.text()).contains(texts.get("mail.mayHaveArrived"));

        browser.openUrl(home + "mails?state=UNDELIVERED").press("Receipt 7").press(texts.get("resend.elsewhere"));
        browser.type("address", "me@mail.example").save("week-test-" + language);
        browser.enter();
        arrived(2);
        browser.openUrl(home + "resend").save("week-everything-" + language);

        browser.openUrl(home + "mails?state=UNDELIVERED")
                .type("subject", "subscription")
                .enter();
        browser.press(texts.get("console.dismiss.these", 3)).save("week-dismiss-" + language);
        browser.press(texts.get("check.dismiss.button", 3));
        browser.openUrl(home)
                .press(texts.get("console.requeue.all") + ": "
                        + (language.equals("en") ? "Sender" : texts.get("bounce.cause.AUTHENTICATION")));
        browser.press(texts.get("check.requeue.button", EMAILS));

        List<String> expected =
                new ArrayList<>(List.of("moved@home.example: Your order has shipped", "me@mail.example: Receipt 7"));
        IntStream.range(0, EMAILS)
                .forEach(number -> expected.add("customer" + number + "@mail.example: Receipt " + number));
        arrived(expected.size());
        Eventually.until(() -> outbox.stats().pending() + outbox.stats().sending() == 0);
        assertThat(arrived(expected.size()))
                .map(email -> email.getHeaders().get("X-Original-To").iterator().next() + ": " + email.getSubject())
                .containsExactlyInAnyOrderElementsOf(expected);
        assertThat(browser.openUrl(home).text()).contains(texts.get("console.flows"));
        browser.save("week-green-" + language);
    }

    @Test
    void skipped_receipts_arrive_after_their_address_is_unblocked() throws Exception {
        Texts texts = new Texts(Locale.KOREAN);
        bounceEverythingWith("5.1.1 no such user");
        String home = startShop(
                running.add(new MysqlServer(MysqlServer.Product.MARIADB)).createDatabase());
        loseReceipts(0, 1, "orders@mail.example");
        loseReceipts(1, EMAILS, "orders@mail.example");
        fixTheCause();

        Chromium browser = new Chromium(390, true).openUrl(home + "resend?language=ko");
        browser.save("resend-blocked");
        browser.press("Receipt 7").save("resend-skipped-email");
        browser.press(texts.get("console.suppressions.one")).press(texts.get("console.suppressions.lift") + ": orders");
        Eventually.until(() -> outbox.suppressions(null, 1).items().isEmpty());
        resendAll(browser.openUrl(home + "mails?state=UNDELIVERED"), texts, EMAILS, "resend-skipped");

        assertEachReceiptArrivesOnce("orders@mail.example");
    }

    private Client startService(Sql database) {
        Bookpost service = running.add(Program.start(database.url(), running.add(new Inbox()), settings -> {
            settings.smtpPort = postfix.port;
            settings.smtpUser = null;
            settings.smtpPassword = null;
            settings.throttleFactor = 100;
            settings.adminEmail = new EmailAddress("owner@hangang.example");
            settings.adminPassword = "long enough";
            settings.delivery.bounceImapHost = "127.0.0.1";
            settings.delivery.bounceImapPort = dovecot.port;
            settings.delivery.bounceImapSecurity = Relay.Security.NONE;
            settings.delivery.bounceImapUser = "studio";
            settings.delivery.bounceImapPassword = "secret";
            settings.delivery.bouncePoll = Duration.ofSeconds(1);
        }));
        Client visitor = new Client("http://127.0.0.1:" + service.httpPort(), null);
        return new Client(
                visitor.url(),
                visitor.post("/api/sessions", "{'email': 'owner@hangang.example', 'password': 'long enough'}")
                        .text("token"));
    }

    @Test
    void the_services_confirmations_arrive_after_the_fix() throws IOException {
        bounceEverythingWith("5.7.26 SPF failed");
        Sql database = new Sql(TestDatabase.create("resend_service"));
        Client owner = startService(database);
        String room = owner.post("/api/resources", "{'name': 'Yoga', 'capacity': 30}")
                .expect(201)
                .text("id");
        List<String> bookings = IntStream.range(0, EMAILS + 2)
                .mapToObj(number -> {
                    String member = owner.post(
                                    "/api/members",
                                    "{'name': 'Member " + number + "', 'email': 'm" + number + "@mail.example'}")
                            .text("id");
                    return owner.post(
                                    "/api/bookings",
                                    Program.booking(room, Program.slot(9))
                                            .replace("}", ", 'memberId': '" + member + "'}"))
                            .expect(201)
                            .text("id");
                })
                .toList();
        for (String cancelled : bookings.subList(EMAILS, EMAILS + 2)) {
            owner.post("/api/bookings/" + cancelled + "/cancel", "").expect(200);
        }
        Eventually.until(() ->
                database.count("email_bounce join email on id = email_id where kind like 'booking-%'") == EMAILS + 4);
        fixTheCause();

        Chromium browser =
                new Chromium(1280, true).as(owner).open(owner, "/bookings/" + bookings.getLast() + "?language=en");
        browser.save("resend-call");
        browser.press("Send again");
        assertThat(arrived(1).getFirst().getSubject()).containsIgnoringCase("cancelled");
        // That email has settled its booking's confirmation. The other cancelled booking's is still listed.
        browser.open(owner, "/console/mails?state=UNDELIVERED&kind=booking-confirmed");
        resendAll(browser, new Texts(Locale.ENGLISH), EMAILS + 1, "resend-service");

        assertThat(browser.text()).contains("1 was skipped: The booking has changed");
        assertThat(arrived(EMAILS + 1))
                .hasSize(EMAILS + 1)
                .allMatch(email -> email.getCalendarText().contains("Yoga"))
                .map(email -> email.getRecipients().getFirst().getAddress())
                .doesNotHaveDuplicates();
        browser.open(owner, "/bookings/" + bookings.getFirst())
                .press("Email the current details")
                .save("resend-booking");
        assertThat(arrived(EMAILS + 2)).hasSize(EMAILS + 2);
        browser.open(owner, "/console/mails").press("Booking confirmed").save("resend-service-email");
    }
}
