package dev.bookpost.tests.smtp;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.contents.TrackingCode;
import dev.bookpost.smtp.outbox.client.SmtpOptions;
import dev.bookpost.smtp.outbox.mime.DkimKey;
import dev.bookpost.tests.outbox.OutboxFixture;
import jakarta.mail.internet.MimeMessage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.MessageDigest;
import java.security.PublicKey;
import java.security.Signature;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class SenderIdentityTest extends OutboxFixture {

    @Test
    void envelope_reply_to_and_both_kinds_of_dkim_key_reach_the_server(@TempDir Path folder) throws Exception {
        KeyPair rsa = KeyPairGenerator.getInstance("RSA").generateKeyPair();
        KeyPair ed25519 = KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
        SmtpOptions options = SmtpOptions.DEFAULT
                .withFinalReplyTimeout(MINUTE)
                .withEnvelopeFrom(new EmailAddress("bounces@hangang.example"))
                .withReplyTo(new EmailAddress("desk@hangang.example"))
                .withDkimKeys(List.of(key(folder, rsa), key(folder, ed25519)));
        enqueue(1, "mail.example");
        start(gateway(relay(), options));
        awaitSentOnce(1);

        MockProvider.Accepted accepted = provider.accepted.getFirst();
        MimeMessage message =
                new MimeMessage(null, new ByteArrayInputStream(accepted.source().getBytes(UTF_8)));
        assertThat(accepted.sender()).isEqualTo("bounces@hangang.example");
        assertThat(message.getHeader("Reply-To")).containsExactly("desk@hangang.example");
        assertThat(message.getMessageID()).contains(message.getHeader(TrackingCode.HEADER));
        verify(message, message.getHeader("DKIM-Signature")[0], "Ed25519", ed25519.getPublic());
        verify(message, message.getHeader("DKIM-Signature")[1], "SHA256withRSA", rsa.getPublic());
    }

    private static DkimKey key(Path folder, KeyPair pair) throws IOException {
        String encoded =
                Base64.getMimeEncoder().encodeToString(pair.getPrivate().getEncoded());
        Path file = Files.writeString(
                folder.resolve("key.pem"), "-----BEGIN PRIVATE KEY-----\n" + encoded + "\n-----END PRIVATE KEY-----\n");
        return DkimKey.read(SENDER.domain(), pair.getPublic().getAlgorithm(), file);
    }

    /** Follows RFC 6376 and RFC 8463, for a body that is already canonical. */
    private static void verify(MimeMessage message, String header, String algorithm, PublicKey key) throws Exception {
        Map<String, String> tags = Stream.of(header.replaceAll("\\s", "").split(";"))
                .map(tag -> tag.split("=", 2))
                .collect(Collectors.toMap(tag -> tag[0], tag -> tag[1]));
        StringBuilder signed = new StringBuilder();
        for (String name : tags.get("h").split(":", -1)) {
            if (message.getHeader(name) != null) {
                signed.append(relaxed(name, message.getHeader(name, null))).append("\r\n");
            }
        }
        byte[] bytes =
                (signed + relaxed("DKIM-Signature", header.replaceFirst("(?s)(;\\s*b=).*", "$1"))).getBytes(UTF_8);
        MessageDigest sha256 = MessageDigest.getInstance("SHA-256");
        Signature signature = Signature.getInstance(algorithm);
        signature.initVerify(key);
        signature.update(algorithm.equals("Ed25519") ? sha256.digest(bytes) : bytes);
        assertThat(signature.verify(Base64.getDecoder().decode(tags.get("b"))))
                .as(algorithm)
                .isTrue();
        assertThat(sha256.digest(message.getRawInputStream().readAllBytes()))
                .asBase64Encoded()
                .isEqualTo(tags.get("bh"));
    }

    private static String relaxed(String name, String value) {
        return name.toLowerCase(Locale.ROOT) + ":"
                + value.replaceAll("\\s+", " ").strip();
    }
}
