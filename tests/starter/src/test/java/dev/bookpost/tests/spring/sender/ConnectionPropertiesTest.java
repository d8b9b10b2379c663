package dev.bookpost.tests.spring.sender;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.outbox.MailServerSource;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.http.LogRecorder;
import dev.bookpost.tests.smtp.MockProvider;
import dev.bookpost.tests.spring.RecordingServer;
import dev.bookpost.tests.spring.SpringHost;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each Jakarta Mail property that decides how to connect or sign in is honoured, or stops the start. */
@Tag("slow")
@NullMarked
class ConnectionPropertiesTest extends SpringHost {

    /** The loopback address in a spelling that the outbox takes for another machine. */
    private static final String REMOTE = "spring.mail.host=::ffff:127.0.0.1";

    private static final String SMTP = "spring.mail.properties.mail.smtp.";
    private static final String LOGIN = "spring.mail.username=shop spring.mail.password=secret";

    private static RecordingServer selfSigned;

    private final List<String> commands = new CopyOnWriteArrayList<>();

    @BeforeAll
    static void startServer(@TempDir Path folder) throws IOException, InterruptedException, GeneralSecurityException {
        selfSigned = new RecordingServer(folder);
    }

    @AfterAll
    static void stopServer() {
        selfSigned.close();
    }

    /** Takes properties that are separated by spaces, where {@code ~} stands for the usual prefix. Returns how many emails were sent. */
    private int send(String properties) {
        start(("bookpost.outbox.dispatch=false " + properties)
                        .replace("~", SMTP)
                        .split(" +", -1))
                .send(message(ANN));
        return context.getBean(MailOutbox.class).sendDue();
    }

    private int sendToSelfSigned(String properties) {
        selfSigned.deliveries.clear();
        return send(REMOTE + " spring.mail.port=" + selfSigned.port() + " " + properties);
    }

    @ParameterizedTest
    @CsvSource({
        LOGIN + ", true",
        LOGIN + " ~auth=true ~starttls.required=false, true",
        LOGIN + " ~starttls.enable=false, false",
        "~auth=false, false"
    })
    void a_login_is_encrypted_if_the_server_offers_that_and_nothing_is_set(String properties, boolean isEncrypted) {
        assertThat(sendToSelfSigned(properties)).isOne();

        assertThat(selfSigned.deliveries)
                .extracting(RecordingServer.Delivery::encrypted)
                .containsExactly(isEncrypted);
    }

    @Test
    void only_a_login_that_really_is_unencrypted_is_logged() {
        try (LogRecorder log = new LogRecorder("dev.bookpost")) {
            assertThat(sendToSelfSigned(LOGIN)).isOne();
            assertThat(log.messages()).noneMatch(line -> line.contains("unencrypted"));

            assertThat(send(REMOTE + " " + LOGIN)).isOne();
            assertThat(log.messages())
                    .filteredOn(line -> line.contains("unencrypted"))
                    .hasSize(1);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "~auth=false, 0",
        "~ssl.trust=other.example, 0",
        "~ssl.trust=*, 1",
        "~ssl.trust=::ffff:127.0.0.1, 1",
        "~ssl.trust=* ~ssl.protocols=TLSv1.3, 1",
        "~ssl.trust=* ~ssl.protocols=TLSv1.2 ~ssl.ciphersuites=TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256, 1",
        "~ssl.trust=* ~ssl.protocols=TLSv1.3 ~ssl.ciphersuites=TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256, 0",
        "~ssl.trust=* ~ssl.protocols=TLSv1.2 ~ssl.ciphersuites=TLS_AES_128_GCM_SHA256, 0"
    })
    void trust_protocols_and_cipher_suites_are_those_of_the_sender(String properties, int sent) {
        assertThat(sendToSelfSigned("~starttls.enable=true " + properties)).isEqualTo(sent);
    }

    /** Offers every mechanism, and asks for one more line after each AUTH. It accepts any login. */
    private void offerEverything() {
        commands.clear();
        byte[] ntlmChallenge = Arrays.copyOf("NTLMSSP\0\2".getBytes(UTF_8), 48);
        provider.script = (stage, argument) -> {
            commands.add(stage + " " + argument);
            return switch (stage) {
                case "EHLO" -> "250-mock\r\n250-SMTPUTF8\r\n250-PIPELINING\r\n250 AUTH LOGIN PLAIN NTLM CRAM-MD5";
                case "AUTH" -> "334 " + Base64.getEncoder().encodeToString(ntlmChallenge);
                case "GREETING", "HELO", "MAIL", "RCPT", "DATA", "DOT", "QUIT" -> null;
                default -> "235 2.7.0 Accepted";
            };
        };
    }

    @ParameterizedTest
    @CsvSource({
        "~auth=true, AUTH LOGIN",
        "~auth.mechanisms=NTLM ~auth.ntlm.domain=SHOP, AUTH TlRMTVNTUA",
        "~auth.login.disable=true ~auth.plain.disable=true, AUTH TlRMTVNTUA",
        "~sasl.enable=true ~sasl.mechanisms=CRAM-MD5, AUTH CRAM-MD5"
    })
    void the_mechanism_is_the_one_that_the_sender_chooses(String properties, String login) {
        offerEverything();

        assertThat(send(LOGIN + " " + properties)).isOne();
        assertThat(commands)
                .filteredOn(command -> command.startsWith("AUTH"))
                .singleElement()
                .asString()
                .startsWith(login);
    }

    @Test
    void a_fallback_signs_in_as_its_url_says() {
        provider.answer("GREETING", "554 No service");
        MockProvider fallback = closeLater(new MockProvider());

        start(
                        "spring.mail.username=shop",
                        "spring.mail.password=secret",
                        SMTP + "auth.mechanisms=NTLM",
                        "bookpost.outbox.fallback-url=smtp://shop:other@" + fallback.address() + "?security=none")
                .send(message(ANN));

        Eventually.until(() -> fallback.accepted.size() == 1);
    }

    @Test
    void without_ehlo_there_is_no_login_as_in_jakarta_mail() {
        offerEverything();

        assertThat(send(LOGIN + " ~ehlo=false")).isOne();
        assertThat(commands)
                .anyMatch(command -> command.startsWith("HELO"))
                .noneMatch(command -> command.matches("(EHLO|AUTH).*"));
    }

    @ParameterizedTest
    @CsvSource({"true, true, true", "true, false, false", "false, true, false"})
    void raw_utf8_is_announced_to_a_server_that_takes_it(boolean isAllowed, boolean isOffered, boolean isAnnounced) {
        if (isOffered) {
            offerEverything();
        }

        assertThat(send("spring.mail.properties.mail.mime.allowutf8=" + isAllowed))
                .isOne();
        // The mock keeps the last word of MAIL FROM.
        assertThat(provider.accepted.getFirst().sender()).isEqualTo(isAnnounced ? "SMTPUTF8" : "sales@shop.example");
    }

    @Test
    void connections_come_from_the_local_address() {
        assertThat(send("~localaddress=127.0.0.1")).isOne();

        assertThat(send("~localaddress=::1"))
                .as("which cannot reach the server's IPv4 address")
                .isZero();
    }

    @ParameterizedTest
    @CsvSource({
        "~proxy.host=127.0.0.1, proxy.host",
        "~socks.host=127.0.0.1, socks.host",
        "~proxy.host=127.0.0.1 spring.mail.host= bookpost.outbox.url=smtp://127.0.0.1, proxy.host",
        "~socks.host=127.0.0.1 spring.mail.host= bookpost.outbox.fallback-url=smtp://127.0.0.1, socks.host",
        "~localport=2525, localport",
        "~class=shop.OwnTransport, class",
        "~ssl.hostnameverifier.class=legacy, ssl.hostnameverifier.class"
    })
    void what_cannot_be_honoured_stops_the_start(String properties, String name) {
        assertThatThrownBy(() -> start(properties.replace("~", SMTP).split(" ", -1)))
                .hasStackTraceContaining("sets mail.smtp." + name + ",");
    }

    @Test
    void a_source_of_servers_does_not_bypass_a_proxy() {
        assertThatThrownBy(() -> start(
                        pool,
                        beans -> beans.registerBean(MailServerSource.class, () -> Optional::empty),
                        SMTP + "proxy.host=127.0.0.1"))
                .hasStackTraceContaining("sets mail.smtp.proxy.host,");
    }
}
