package dev.bookpost.smtp.outbox.client;

import static dev.bookpost.smtp.outbox.client.SmtpMailGatewayTest.gateway;
import static dev.bookpost.smtp.outbox.client.SmtpMailGatewayTest.mail;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.SendOutcome;
import dev.bookpost.domain.outbox.SendOutcome.Delivered;
import dev.bookpost.domain.outbox.SendOutcome.Unreachable;
import dev.bookpost.domain.outbox.providers.RelayCheck.Finding;
import dev.bookpost.smtp.outbox.client.Relay.Security;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.util.Base64;
import java.util.Locale;
import java.util.Map;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Mails and the password reach the relay, and nobody else. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("slow")
class RelaySecurityTest {

    private static final Duration AMPLE = Duration.ofMinutes(1);
    private static final String PASSWORD = "pässword 1+1%";
    private static final String LOGIN = "AUTH PLAIN " + base64("studio\0studio\0" + PASSWORD);

    private static Path certificate;
    private static SSLContext javasOwn;
    private static SSLContext withRelay; // has the relay's key, and trusts it

    @BeforeAll
    static void makeCertificate(@TempDir Path folder) throws Exception {
        Path file = folder.resolve("relay.p12");
        new ProcessBuilder(
                System.getProperty("java.home") + "/bin/keytool", "-genkeypair", "-keyalg", "EC", "-dname", "CN=relay",
                "-ext", "san=dns:relay.example,ip:127.0.0.1", "-keystore", file.toString(), "-storepass", "secret")
                .start()
                .waitFor();
        KeyStore store = KeyStore.getInstance(file.toFile(), "secret".toCharArray());
        certificate = Files.writeString(folder.resolve("ca.pem"), "-----BEGIN CERTIFICATE-----\n"
                + Base64.getMimeEncoder().encodeToString(store.getCertificate("mykey").getEncoded())
                + "\n-----END CERTIFICATE-----\n");
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(store, "secret".toCharArray());
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(store);
        javasOwn = SSLContext.getDefault();
        withRelay = SSLContext.getInstance("TLS");
        withRelay.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
    }

    @BeforeEach
    void trustRelay() {
        SSLContext.setDefault(withRelay);
    }

    @AfterEach
    void trustAsEver() {
        SSLContext.setDefault(javasOwn);
    }

    @ParameterizedTest
    @CsvSource({"STARTTLS, relay.example", "TLS, relay.example", "STARTTLS, 127.0.0.1", "TLS, 127.0.0.1"})
    void the_password_follows_encryption(Security security, String host) throws Exception {
        try (ScriptedRelay relay = relay(security, null, null)) {
            assertThat(send(relay, security, host)).isInstanceOf(Delivered.class);
            assertThat(relay.commands).contains("EHLO hangang.example", LOGIN);
            assertThat(relay.commands.contains("STARTTLS")).isEqualTo(security == Security.STARTTLS);
            relay.await("QUIT");
        }
    }

    @ParameterizedTest
    @CsvSource({"STARTTLS, relay.example, true", "TLS, relay.example, true", "STARTTLS, localhost, false"})
    void a_private_authority_is_trusted_and_the_name_is_still_checked(Security security, String host, boolean works)
            throws IOException {
        SSLContext.setDefault(javasOwn);
        SmtpOptions options = SmtpOptions.DEFAULT.withFinalReplyTimeout(AMPLE).withTls(TrustedCertificates.read(certificate));
        EmailAddress studio = new EmailAddress("studio@hangang.example");
        try (ScriptedRelay relay = relay(security, null, null)) {
            new SmtpRelayCheck(address(relay, security, host), studio, AMPLE, options).run(studio, Locale.ENGLISH);
            assertThat(relay.messages).hasValue(works ? 1 : 0);
        }
    }

    @Test
    void a_private_authority_can_be_trusted_beside_the_public_ones() throws IOException {
        SSLContext.setDefault(javasOwn);
        SmtpOptions options = SmtpOptions.DEFAULT.withTls(TrustedCertificates.readBesideDefaults(certificate));
        EmailAddress studio = new EmailAddress("studio@hangang.example");
        try (ScriptedRelay relay = relay(Security.TLS, null, null)) {
            new SmtpRelayCheck(address(relay, Security.TLS, "relay.example"), studio, AMPLE, options).run(studio, Locale.ENGLISH);
            assertThat(relay.messages).hasValue(1);
        }
    }

    /** Or a studio whose members use the same provider would never learn that the relay is well again. */
    @Test
    void a_relay_that_knows_the_sender_is_proved_by_mail_to_its_own_domain_too() throws IOException {
        try (ScriptedRelay relay = relay(Security.TLS, null, null);
                SmtpMailGateway gateway = gateway(address(relay, Security.TLS, "relay.example"), AMPLE)) {
            assertThat(gateway.send(mail("minji@hangang.example")))
                    .isInstanceOfSatisfying(Delivered.class, delivered -> assertThat(delivered.local()).isFalse());
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"STARTTLS", "TLS"})
    void an_encrypted_connection_that_the_relay_gave_up_is_replaced_at_once(Security security) throws IOException {
        try (ScriptedRelay relay = relay(security, "IDLE", ScriptedRelay.DROP);
                SmtpMailGateway gateway = gateway(address(relay, security, "relay.example"), AMPLE)) {
            assertThat(gateway.send(mail("minji@mail.example"))).isInstanceOf(Delivered.class);
            assertThat(gateway.send(mail("minji@mail.example"))).isInstanceOf(Delivered.class);
        }
    }

    @ParameterizedTest
    @CsvSource({
        // what the relay answers, and what operators read
        "STARTTLS, EHLO,     250 relay,                  EHLO: STARTTLS is required but host does not support STARTTLS",
        "STARTTLS, STARTTLS, 454 4.7.0 not now,          Cannot encrypt the connection to RELAY: 454 4.7.0 not now",
        "TLS,      EHLO,     250 relay,                  EHLO: the mail server does not offer AUTH",
        "STARTTLS, AUTH,     535 5.7.8 wrong password,   Cannot sign in to RELAY: 535 5.7.8 wrong password",
        "TLS,      AUTH,     454 4.7.0 ask again later,  Cannot sign in to RELAY: 454 4.7.0 ask again later",
        "TLS,      AUTH,     500 what is LOGIN?,         Cannot sign in to RELAY: 500 what is AUTH PLAIN ***?",
        "TLS,      AUTH,     what is LOGIN?,             Cannot sign in to RELAY: what is AUTH PLAIN ***?",
        "TLS,      AUTH,     drop the connection,        Cannot sign in to RELAY: the mail server closed the connection"
    })
    void without_encryption_and_password_nothing_is_sent(Security security, String step, String answer, String read)
            throws IOException {
        try (ScriptedRelay relay = relay(security, step, answer.replace("LOGIN", LOGIN))) {
            assertThat(send(relay, security, "relay.example")).isInstanceOfSatisfying(Unreachable.class, outcome ->
                    assertThat(outcome.reply().text())
                            .isEqualTo(read.replace("RELAY", "relay.example:" + relay.port())));
            assertThat(relay.commands).noneMatch(command -> command.startsWith("MAIL"));
        }
    }

    /** As Microsoft's relays want it. */
    @Test
    void a_password_in_a_line_of_its_own_is_not_repeated_to_operators() throws IOException {
        Map<String, String> answers = Map.of(
                "EHLO", "250-relay\r\n250 AUTH LOGIN", "AUTH", "334 user?", base64("studio"), "334 password?",
                base64(PASSWORD), "500 what is " + base64(PASSWORD) + "?");
        ScriptedRelay.Script script = (step, connection, mail) -> answers.get(step);
        try (ScriptedRelay relay = new ScriptedRelay(script, Security.TLS, withRelay)) {
            assertThat(send(relay, Security.TLS, "relay.example").reply().text()).endsWith(": 500 what is ***?");
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"STARTTLS", "TLS"})
    void a_certificate_must_be_for_the_name_of_the_relay(Security security) throws IOException {
        assertThat(whyNotEncrypted(security, "other.example", null))
                .isEqualTo("certificate not accepted: No subject alternative DNS name matching other.example found.");
    }

    @ParameterizedTest
    @EnumSource(names = {"STARTTLS", "TLS"})
    void a_certificate_must_be_one_that_java_trusts(Security security) throws IOException {
        SSLContext.setDefault(javasOwn);
        assertThat(whyNotEncrypted(security, "relay.example", null))
                .isEqualTo("certificate not accepted: unable to find valid certification path to requested target");
    }

    @ParameterizedTest
    @CsvSource({
        "STARTTLS, never answer", "STARTTLS, send one byte after the other",
        "TLS,      never answer", "TLS,      send one byte after the other"
    })
    void a_handshake_ends_at_the_deadline(Security security, String answer) throws IOException {
        assertThat(whyNotEncrypted(security, "relay.example", answer)).isEqualTo("timed out");
    }

    @ParameterizedTest
    @CsvSource({
        // how the relay speaks, how we do, to whom, what it answers, and what is wrong
        "TLS,      TLS,      relay.example,   NOOP, ,                       WORKS",
        "TLS,      STARTTLS, relay.example,   NOOP, ,                       PORT_WANTS_TLS",
        "STARTTLS, TLS,      relay.example,   NOOP, ,                       PORT_WANTS_STARTTLS",
        "STARTTLS, STARTTLS, other.example,   NOOP, ,                       NOT_ENCRYPTED",
        "TLS,      TLS,      other.example,   NOOP, ,                       NOT_ENCRYPTED",
        "TLS,      TLS,      unknown.example, NOOP, ,                       NAME_UNKNOWN",
        "TLS,      TLS,      relay.example,   AUTH, 535 wrong password,     PASSWORD_REFUSED",
        "STARTTLS, STARTTLS, relay.example,   MAIL, 553 5.7.1 not your own, SENDER_REFUSED",
        "STARTTLS, STARTTLS, relay.example,   RCPT, 554 5.7.1 no relaying,  RELAY_DENIED",
        "STARTTLS, STARTTLS, relay.example,   RCPT, 550 5.1.1 no such user, RECIPIENT_REFUSED",
        "STARTTLS, STARTTLS, relay.example,   EHLO, 421 too many,           DEFERRED",
        "STARTTLS, STARTTLS, relay.example,   DOT,  554 no,                 OTHER"
    })
    void a_test_mail_names_what_is_wrong(
            Security relays, Security ours, String host, String step, String answer, Finding finding) throws IOException {
        try (ScriptedRelay relay = relay(relays, step, answer)) {
            Duration deadline = finding == Finding.PORT_WANTS_TLS ? Duration.ofMillis(200) : AMPLE; // that port is silent
            assertThat(check(address(relay, ours, host), deadline)).isEqualTo(finding);
        }
    }

    @Test
    void a_test_mail_tells_that_nothing_listens() throws IOException {
        ScriptedRelay closed = ScriptedRelay.acceptingAll();
        closed.close();
        assertThat(check(address(closed, Security.TLS, "relay.example"), AMPLE)).isEqualTo(Finding.PORT_CLOSED);
    }

    private static Finding check(Relay relay, Duration deadline) {
        return new SmtpRelayCheck(relay, new EmailAddress("studio@hangang.example"), deadline, SmtpOptions.DEFAULT)
                .run(new EmailAddress("minji@mail.example"), Locale.ENGLISH)
                .finding();
    }

    private String whyNotEncrypted(Security security, String host, String answer) throws IOException {
        try (ScriptedRelay relay = relay(security, "TLS", answer)) {
            SendOutcome outcome = send(relay, security, host);
            assertThat(outcome).isInstanceOf(Unreachable.class);
            assertThat(relay.commands).doesNotContain(LOGIN);
            return outcome.reply().text().replaceFirst("Cannot .* to " + host + ":\\d+: ", "");
        }
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }

    private static ScriptedRelay relay(Security security, String step, String answer) throws IOException {
        return new ScriptedRelay(ScriptedRelay.script(step, answer), security, withRelay);
    }

    private SendOutcome send(ScriptedRelay relay, Security security, String host) {
        try (SmtpMailGateway gateway = gateway(relay, address(relay, security, host), true)) {
            return gateway.send(mail("minji@mail.example"));
        }
    }

    private static Relay address(ScriptedRelay relay, Security security, String host) {
        return new Relay(host, relay.port(), security, "studio", PASSWORD);
    }
}
