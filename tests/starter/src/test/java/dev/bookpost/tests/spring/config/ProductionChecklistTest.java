package dev.bookpost.tests.spring.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.http.MockEndpoint;
import dev.bookpost.tests.install.Shell;
import dev.bookpost.tests.spring.RecordingServer;
import dev.bookpost.tests.spring.SpringHost;
import dev.bookpost.tests.spring.job.AsyncSignUps;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.util.Throwables;
import org.jooq.impl.DSL;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.mail.SimpleMailMessage;
import org.springframework.mail.javamail.JavaMailSender;
import org.springframework.mail.javamail.MimeMailMessage;

/** Runs the blocks of properties in the production checklist, alone and with the options that need a decision. */
@Tag("slow")
class ProductionChecklistTest extends SpringHost {
    private static final String FULL = "full@mail.example";
    static final String KEY = "BOOKPOST_SECRET_KEY=" + "5f".repeat(32);
    private static final String ORDERS = "orders@shop.example";

    @Test
    void the_block_alone_sets_no_limit_and_no_expiry() throws IOException {
        MockEndpoint webhook = closeLater(new MockEndpoint(number -> "ok"));
        provider.script = (stage, address) -> stage.equals("RCPT") && address.equals(FULL) ? "552 5.2.2 Full" : null;
        JavaMailSender sender = start(Stream.concat(block(0), Stream.of(KEY, "ALERT_WEBHOOK_URL=" + webhook.url()))
                .toArray(String[]::new));

        sender.send(message(FULL));
        IntStream.rangeClosed(0, 100).forEach(i -> sender.send(message(ANN)));

        awaitAccepted(101);
        assertThat(db.fetchValues(
                        "select concat_ws('|', state, expires_at) from bookpost.email_outbox where recipient = ?",
                        FULL))
                .isEqualTo(List.of("PENDING"));
        assertThat(block(0))
                .contains("bookpost.outbox.mail-sender=true"); // SpringHost sets it too, and would hide its absence
    }

    @Test
    void kept_emails_are_encrypted_and_a_marked_simple_message_is_not_kept() throws IOException {
        JavaMailSender sender = start(Stream.concat(block(0), Stream.of(KEY)).toArray(String[]::new));
        SimpleMailMessage receipt = message(ORDERS);
        SimpleMailMessage message = message(ANN);

        sender.send(receipt);
        sender.send(mime -> {
            message.copyTo(new MimeMailMessage(mime));
            mime.setHeader("X-Bookpost-Sensitive", "true");
        });

        Eventually.until(() -> db.fetchCount(DSL.table("bookpost.email_history")) == 2);
        assertThat(provider.recipients()).containsExactlyInAnyOrder(ANN, ORDERS);
        assertThat(db.fetchValues("select payload::text from bookpost.email_kept where payload is not null"))
                .singleElement()
                .asString()
                .contains("enc:v1:");
    }

    @Test
    void it_does_not_start_without_the_key() {
        assertThatThrownBy(() -> start(block(0).toArray(String[]::new)))
                .hasStackTraceContaining("bookpost.outbox.secret-key is invalid")
                .hasStackTraceContaining("32 characters")
                .hasStackTraceContaining("unresolved ${...} placeholder");
    }

    @ParameterizedTest
    @ValueSource(strings = {"\"https://chat.example/hooks/t0ken\"", "chat.example/hooks/t0ken"})
    void a_mistyped_webhook_is_refused_without_showing_its_token(String url) {
        assertThatThrownBy(() -> start(Stream.concat(block(0), Stream.of(KEY, "ALERT_WEBHOOK_URL=" + url))
                        .toArray(String[]::new)))
                .hasStackTraceContaining("bookpost.outbox.alert-webhook-url is invalid")
                .satisfies(
                        failure -> assertThat(Throwables.getStackTrace(failure)).doesNotContain("t0ken"));
    }

    @Test
    void it_retries_alerts_limits_keeps_subjects_and_sets_an_expiry() throws IOException {
        MockEndpoint webhook = closeLater(new MockEndpoint(number -> "ok"));
        provider.script = (stage, address) -> stage.equals("RCPT") && address.equals(FULL) ? "552 5.2.2 Full" : null;
        Stream<String> chosen = Stream.of(
                "bookpost.outbox.max-per-recipient=100",
                "bookpost.outbox.unlimited-recipients=" + ORDERS,
                "bookpost.outbox.expire-after=4d",
                KEY,
                "ALERT_WEBHOOK_URL=" + webhook.url());
        JavaMailSender sender = start(Stream.concat(block(0), chosen).toArray(String[]::new));

        sender.send(message(FULL));
        IntStream.rangeClosed(0, 100).forEach(i -> sender.send(message(ANN, ORDERS)));
        awaitAccepted(201);
        Eventually.until(() -> webhook.requests.stream().anyMatch(alert -> alert.contains("1 email is dead")));

        assertThat(provider.recipients()).filteredOn(ANN::equals).hasSize(100);
        assertThat(db.fetchValues(
                        "select concat_ws('|', state, attempt_count, round(extract(epoch from expires_at - due_at) / 3600), subject is not null) from bookpost.email_outbox where recipient = ?",
                        FULL))
                .isEqualTo(List.of("PENDING|0|96|t"));
    }

    @Test
    void with_gmails_settings_an_async_method_sends_only_after_a_commit(@TempDir Path folder) throws Exception {
        RecordingServer server = closeLater(new RecordingServer(folder));
        Stream<String> local = Stream.of(
                "spring.mail.host=localhost",
                "spring.mail.port=" + server.port(),
                "spring.mail.properties.mail.smtp.ssl.trust=localhost",
                "bookpost.outbox.dispatch=false",
                KEY,
                "GMAIL_APP_PASSWORD=abcd efgh ijkl mnop",
                "ALERT_WEBHOOK_URL="
                        + closeLater(new MockEndpoint(number -> "ok")).url());
        Stream<String> documented = Stream.concat(block(0), block(1))
                .filter(line -> !line.startsWith("spring.mail.host") && !line.startsWith("spring.mail.port"));
        start(
                pool,
                beans -> {
                    beans.registerBean(
                            DataSourceTransactionManager.class, () -> new DataSourceTransactionManager(pool));
                    beans.registerBean(AsyncSignUps.class);
                },
                Stream.concat(documented, local).toArray(String[]::new));

        AsyncSignUps.signUpWithEach(context);
        context.getBean(MailOutbox.class).sendDue();

        assertThat(server.deliveries)
                .allMatch(email -> email.encrypted() && email.login().equals("your.shop@gmail.com"))
                .extracting(RecordingServer.Delivery::recipient)
                .containsExactlyInAnyOrderElementsOf(AsyncSignUps.committedRecipients());
    }

    static Stream<String> block(int index) throws IOException {
        return Files.readString(Shell.PROJECT.resolve("docs/using/production.md"))
                .split("```properties\n", -1)[index + 1]
                .split("```", -1)[0]
                .lines();
    }
}
