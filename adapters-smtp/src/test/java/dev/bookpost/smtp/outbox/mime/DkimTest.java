package dev.bookpost.smtp.outbox.mime;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MessageContent;
import dev.bookpost.smtp.outbox.client.SmtpOptions;
import dev.bookpost.smtp.outbox.client.Wire;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DkimTest {

    private static final String HEAD = "From: studio@hangang.example\r\nSubject: Hello\r\n\r\n";
    private static final String KOREAN = new String("예약 확인".getBytes(UTF_8), ISO_8859_1);

    /** Bodies and their relaxed form, as section 3.4.4 of RFC 6376 defines it. */
    private static final Map<String, String> BODIES = Map.of(
            "one\ntwo\n", "one\r\ntwo\r\n",
            "one\rtwo\r\r\n.\n..three", "one\r\ntwo\r\n\r\n.\r\n..three\r\n",
            "caf\u00e9\u00a0\u0085\r\n", "caf\u00e9\u00a0\u0085\r\n",
            "\r\n a \t b\t\r\n \r\n\r\n", "\r\n a b\r\n",
            "a\f\r\n", "a\f\r\n",
            " \r\n\r\n", "",
            "", "");

    private static final String VERIFIER = """
            import dkim, sys
            message = sys.stdin.buffer.read()
            for index, record in enumerate(sys.argv[1:]):
                print(dkim.DKIM(message).verify(index, lambda name, timeout=0: record.encode()))
            """;

    private static KeyPair rsa;
    private static KeyPair ed25519;
    private static SmtpOptions options;

    @BeforeAll
    static void createKeys(@TempDir Path folder) throws IOException, GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
        generator.initialize(2048);
        rsa = generator.generateKeyPair();
        ed25519 = KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
        options = SmtpOptions.DEFAULT
                .withFinalReplyTimeout(Duration.ZERO)
                .withDkimKeys(List.of(key(folder, rsa), key(folder, ed25519)));
    }

    @Test
    void the_body_hash_covers_the_bytes_that_the_server_receives() throws Exception {
        for (Map.Entry<String, String> body : BODIES.entrySet()) {
            String hash = base64(
                    MessageDigest.getInstance("SHA-256").digest(body.getValue().getBytes(ISO_8859_1)));

            assertThat(Wire.parse(send(Wire.prebuilt(HEAD + body.getKey()))).getHeader("DKIM-Signature"))
                    .as(body.getKey())
                    .hasSize(2)
                    .allMatch(header -> header.replaceAll("\\s", "").contains(";bh=" + hash));
        }
    }

    @Test
    void signing_changes_nothing_else() throws Exception {
        Mail mail = Wire.prebuilt("Date: Thu, 1 Jan 2026 00:00:00 +0000\n" + HEAD + KOREAN + "\n");

        assertThat(send(mail))
                .startsWith("DKIM-Signature: ")
                .endsWith(Wire.send(new ApplicationComposer(Wire.SENDER, null), SmtpOptions.DEFAULT, mail));
    }

    @Test
    @Tag("full")
    @Tag("servers")
    void dkimpy_verifies_both_signatures() throws Exception {
        List<Mail> emails = new ArrayList<>();
        BODIES.keySet().forEach(body -> emails.add(Wire.prebuilt(HEAD + body)));
        emails.add(Wire.prebuilt("Subject:  " + KOREAN + " \n\tfolded\nCc: a@b.example\nCC: c@d.example\nTo:\n\nx\n"));
        emails.add(Wire.prebuilt("Content-Type: multipart/mixed; boundary=b\n\n--b\nContent-Transfer-Encoding: 8bit\n\n"
                + KOREAN + "\n--b--\n"));
        for (String name : List.of("receipt.pdf", "영수증.pdf")) {
            List<MessageContent.Attachment> files =
                    List.of(new MessageContent.Attachment(name, "application/pdf", base64(new byte[100_000])));
            emails.add(Wire.mail(
                    new MessageContent(null, null, null, "예약 ".repeat(40), "a \n.\n", "<p>", List.of(), files, null)));
        }
        emails.add(Wire.mail(new MessageContent(null, null, null, "Hi", "예약 \n.\n", null, List.of(), List.of(), null)));

        for (Mail email : emails) {
            String source = send(email);
            assertThat(verify(source)).as(source).containsExactly("True", "True");
        }
        assertThat(verify(send(Wire.prebuilt(HEAD)).replace("Hello", "Hallo"))).containsExactly("False", "False");
    }

    @Test
    void a_pkcs1_key_signs_like_its_pkcs8_form(@TempDir Path folder) throws Exception {
        byte[] pkcs8 = rsa.getPrivate().getEncoded();
        String pem = "-----BEGIN RSA PRIVATE KEY-----\n" + base64(Arrays.copyOfRange(pkcs8, 26, pkcs8.length))
                + "\n-----END RSA PRIVATE KEY-----\n";
        DkimKey key = DkimKey.read(Wire.SENDER.domain(), "mail", Files.writeString(folder.resolve("key.pem"), pem));

        CanonicalMessage message = CanonicalMessage.of(Wire.parse(HEAD));
        assertThat(key.signatureFor(message))
                .isEqualTo(options.dkimKeys().getFirst().signatureFor(message));
    }

    @Test
    void the_error_for_an_encrypted_key_names_the_conversion(@TempDir Path folder) throws IOException {
        for (String start : List.of("ENCRYPTED PRIVATE KEY-----", "RSA PRIVATE KEY-----\nProc-Type: 4,ENCRYPTED")) {
            Path file = Files.writeString(folder.resolve("key.pem"), "-----BEGIN " + start + "\nAAAA\n-----END");
            assertThatIOException()
                    .isThrownBy(() -> DkimKey.read("shop.example", "mail", file))
                    .withMessageContaining("openssl pkey -in " + file);
        }
    }

    private static List<String> verify(String source) throws IOException {
        byte[] wrapped = ed25519.getPublic().getEncoded();
        Process python = new ProcessBuilder(
                        "/usr/bin/python3",
                        "-c",
                        VERIFIER,
                        "v=DKIM1; k=ed25519; p="
                                + base64(Arrays.copyOfRange(wrapped, wrapped.length - 32, wrapped.length)),
                        "v=DKIM1; k=rsa; p=" + base64(rsa.getPublic().getEncoded()))
                .redirectErrorStream(true)
                .start();
        try (OutputStream in = python.getOutputStream()) {
            in.write(source.getBytes(ISO_8859_1));
        }
        return new String(python.getInputStream().readAllBytes(), UTF_8).lines().toList();
    }

    private static String send(Mail mail) throws IOException {
        return Wire.send(new ApplicationComposer(Wire.SENDER, null), options, mail);
    }

    private static DkimKey key(Path folder, KeyPair pair) throws IOException {
        String pem = "-----BEGIN PRIVATE KEY-----\n" + base64(pair.getPrivate().getEncoded())
                + "\n-----END PRIVATE KEY-----\n";
        return DkimKey.read(Wire.SENDER.domain(), "mail", Files.writeString(folder.resolve("key.pem"), pem));
    }

    private static String base64(byte[] bytes) {
        return Base64.getEncoder().encodeToString(bytes);
    }
}
