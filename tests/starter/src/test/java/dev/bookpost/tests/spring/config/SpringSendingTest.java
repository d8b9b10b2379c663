package dev.bookpost.tests.spring.config;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.icegreen.greenmail.imap.AuthorizationException;
import com.icegreen.greenmail.store.FolderException;
import com.icegreen.greenmail.util.GreenMail;
import com.icegreen.greenmail.util.GreenMailUtil;
import com.icegreen.greenmail.util.ServerSetupTest;
import dev.bookpost.domain.outbox.CaptureMode;
import dev.bookpost.domain.outbox.CapturedEmail;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.bounces.Reports;
import dev.bookpost.tests.http.MockEndpoint;
import dev.bookpost.tests.kafka.TestKafka;
import dev.bookpost.tests.smtp.MockProvider;
import dev.bookpost.tests.spring.RecordingServer;
import dev.bookpost.tests.spring.SpringHost;
import jakarta.mail.Flags;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.actuate.health.HealthIndicator;
import org.springframework.mail.SimpleMailMessage;
import org.springframework.mail.javamail.JavaMailSender;

/** Sending is configured by properties alone. */
class SpringSendingTest extends SpringHost {

    private static final String BOB = "bob@other.example";

    private void startWith(String... properties) {
        start(
                pool,
                beans -> {},
                Stream.of(properties)
                        .map(property -> property.startsWith("spring.") ? property : "bookpost.outbox." + property)
                        .toArray(String[]::new));
    }

    private void send(SimpleMailMessage message) {
        context.getBean(JavaMailSender.class).send(message);
    }

    private JdbcMailOutbox started() {
        return context.getBean(JdbcMailOutbox.class);
    }

    @Test
    void oauth_client_credentials_log_in_to_the_mail_server() throws IOException {
        MockEndpoint tokens = closeLater(new MockEndpoint(number -> "{\"access_token\": \"access\"}"));
        List<String> logins = new CopyOnWriteArrayList<>();
        provider.script = (stage, argument) -> {
            if (stage.equals("AUTH")) {
                logins.add(new String(Base64.getDecoder().decode(argument), UTF_8));
            }
            return null;
        };
        startWith(
                "spring.mail.username=hello@shop.example",
                "spring.mail.properties.mail.smtp.auth.mechanisms=XOAUTH2",
                "oauth.token-url=" + tokens.url(),
                "oauth.client-id=shop",
                "oauth.client-secret=s3cret");

        send(message(ANN));

        awaitAccepted(1);
        assertThat(logins).containsExactly("user=hello@shop.example\1auth=Bearer access\1\1");
        assertThat(tokens.requests)
                .singleElement()
                .asString()
                .contains(
                        "grant_type=client_credentials",
                        "client_id=shop",
                        "client_secret=s3cret",
                        "outlook.office365.com");
    }

    @Test
    void emails_are_signed_and_their_bounces_are_read(@TempDir Path folder)
            throws IOException, GeneralSecurityException {
        byte[] key = KeyPairGenerator.getInstance("Ed25519")
                .generateKeyPair()
                .getPrivate()
                .getEncoded();
        Path pem = Files.writeString(
                folder.resolve("dkim.pem"),
                "-----BEGIN PRIVATE KEY-----\n" + Base64.getEncoder().encodeToString(key)
                        + "\n-----END PRIVATE KEY-----\n");
        GreenMail imap = new GreenMail(ServerSetupTest.IMAP.dynamicPort());
        imap.start();
        this.<AutoCloseable>closeLater(imap::stop);
        var mailbox = imap.setUser("bounces@shop.example", "bounces", "password");
        startWith(
                "from=hello@shop.example",
                "from-name=Shop",
                "reply-to=help@shop.example",
                "envelope-from=bounces@shop.example",
                "dkim.selector=mail",
                "dkim.key=" + pem,
                "bounce-mailbox.host=127.0.0.1",
                "bounce-mailbox.port=" + imap.getImap().getPort(),
                "bounce-mailbox.security=none",
                "bounce-mailbox.username=bounces",
                "bounce-mailbox.password=password",
                "bounce-mailbox.poll-interval=100ms");

        UUID id = commit(welcome(ANN).from("hello@shop.example"));

        MockProvider.Accepted sent = awaitAccepted(1).getFirst();
        assertThat(sent.sender()).isEqualTo("bounces@shop.example");
        assertThat(sent.source()).contains("DKIM-Signature:", "d=shop.example; s=mail", "Reply-To: help@shop.example");

        mailbox.deliver(GreenMailUtil.newMimeMessage(Reports.bounce(ANN, "failed", "5.1.1", sent.source())));
        Eventually.until(() -> outbox.status(id).orElseThrow().bounced());
    }

    @Test
    void a_refresh_token_opens_the_chosen_folder_of_the_bounce_mailbox()
            throws IOException, FolderException, AuthorizationException {
        MockEndpoint tokens = closeLater(new MockEndpoint(number -> "{\"access_token\": \"access\"}"));
        GreenMail imap = new GreenMail(ServerSetupTest.IMAP.dynamicPort());
        imap.start();
        this.<AutoCloseable>closeLater(imap::stop);
        var user = imap.setUser("bounces@shop.example", "bounces", "access"); // it compares the token with the password
        var folder = imap.getManagers().getImapHostManager().createMailbox(user, "Bounces");
        startWith(
                "spring.mail.username=hello@shop.example",
                "oauth.token-url=" + tokens.url(),
                "oauth.client-id=shop",
                "oauth.client-secret=s3cret",
                "oauth.refresh-token=refresh",
                "bounce-mailbox.host=127.0.0.1",
                "bounce-mailbox.port=" + imap.getImap().getPort(),
                "bounce-mailbox.security=none",
                "bounce-mailbox.username=bounces",
                "bounce-mailbox.folder=Bounces",
                "bounce-mailbox.poll-interval=100ms");
        UUID id = commit(welcome(ANN).from("hello@shop.example"));
        String sent = awaitAccepted(1).getFirst().source();

        folder.appendMessage(
                GreenMailUtil.newMimeMessage(Reports.bounce(ANN, "failed", "5.1.1", sent)),
                new Flags(),
                Date.from(Instant.now()));

        Eventually.until(() -> outbox.status(id).orElseThrow().bounced());
        assertThat(tokens.requests.getFirst()).contains("grant_type=refresh_token", "refresh_token=refresh");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "spring.mail.port=PORT spring.mail.properties.mail.smtp.starttls.enable=true",
                "spring.mail.host= url=smtp://127.0.0.1:PORT",
                "spring.mail.properties.mail.smtp.starttls.enable=true fallback-url=smtp://127.0.0.1:PORT"
            })
    @Tag("full")
    @Tag("servers")
    void trusted_certificates_apply_to_the_mail_server_the_url_and_the_fallback(String properties, @TempDir Path folder)
            throws IOException, InterruptedException, GeneralSecurityException {
        RecordingServer server = closeLater(new RecordingServer(folder));
        Path pem = Files.writeString(folder.resolve("ca.pem"), server.certificate());
        startWith(Stream.concat(
                        Stream.of(properties
                                .replace("PORT", String.valueOf(server.port()))
                                .split(" ")),
                        Stream.of("trusted-certificates=" + pem))
                .toArray(String[]::new));

        UUID id = commit(welcome(ANN).from("hello@shop.example"));

        Eventually.until(() -> state(id) == MailState.SENT);
        assertThat(provider.accepted).isEmpty();
    }

    @Test
    void the_capture_url_takes_precedence_over_the_mail_server_and_shows_in_the_health() {
        startWith("url=capture://default", "dispatch=false");

        send(message(BOB));
        started().sendDue();

        assertThat(provider.accepted).isEmpty();
        assertThat(started().listCaptured(null, 1).items())
                .map(CapturedEmail::recipient)
                .containsExactly(BOB);
        assertThat(context.getBean("mailOutboxHealthIndicator", HealthIndicator.class)
                        .health()
                        .getDetails())
                .containsEntry("capture", CaptureMode.ALL);
    }

    @Test
    void the_allow_list_captures_other_recipients() {
        startWith("allowed-recipients=carol@other.example, *@mail.example", "dispatch=false");

        send(message(ANN, BOB));
        started().sendDue();

        assertThat(provider.recipients()).containsExactly(ANN);
        assertThat(started().listCaptured(null, 1).items())
                .map(CapturedEmail::recipient)
                .containsExactly(BOB);
    }

    @ParameterizedTest
    @ValueSource(strings = {"url=capture://default", "allowed-recipients=*@mail.example"})
    void capture_that_the_applications_own_outbox_would_ignore_stops_the_start(String property) {
        assertThatThrownBy(() -> start(
                        pool,
                        beans -> beans.registerBean(
                                JdbcMailOutbox.class,
                                () -> MailOutbox.builder(pool).build()),
                        "bookpost.outbox.dispatch=false",
                        "bookpost.outbox." + property))
                .hasStackTraceContaining("would send emails that should be captured");
    }

    @Test
    @Tag("full")
    @Tag("servers")
    void emails_pass_through_kafka(@TempDir Path folder) throws IOException {
        TestKafka broker = closeLater(TestKafka.start(folder));
        startWith(
                "kafka.bootstrap-servers=" + broker.address(), "kafka.mode=publish", "kafka.properties.client.id=shop");
        UUID id = commit(welcome(ANN).from("hello@shop.example"));
        Eventually.within(Duration.ofMinutes(2), () -> state(id) == MailState.PUBLISHED);

        startWith("kafka.bootstrap-servers=" + broker.address(), "kafka.mode=consume");

        Eventually.within(Duration.ofMinutes(2), () -> state(id) == MailState.SENT);
        assertThat(provider.recipients()).containsExactly(ANN);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            allowed-recipients=                           | allowed recipients is empty
            fallback-url=capture://default                | cannot be the fallback
            oauth.client-id=shop                          | token-url, client-id and client-secret
            oauth.token-url=http://127.0.0.1/ oauth.client-id=a oauth.client-secret=b | spring.mail.username
            dkim.selector=mail                            | one file for each
            bounce-mailbox.host=127.0.0.1 bounce-mailbox.username=bounces | bounce-mailbox.password
            """)
    void properties_that_cannot_work_stop_the_start(String properties, String advice) {
        assertThatThrownBy(() -> startWith(properties.split(" "))).hasStackTraceContaining(advice);
    }
}
