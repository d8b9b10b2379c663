package dev.bookpost.smtp.outbox;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.mail.MessagingException;
import jakarta.mail.internet.MimeMessage;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.MessageDigest;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.interfaces.RSAPrivateKey;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.simplejavamail.utils.mail.dkim.Canonicalization;
import org.simplejavamail.utils.mail.dkim.DkimMessage;
import org.simplejavamail.utils.mail.dkim.DkimSigner;

/** A private key that signs outgoing messages with DKIM. */
@NullMarked
public final class DkimKey {

    private static final int MIN_RSA_BITS = 2048;
    private static final List<String> SIGNED_HEADERS = List.of(
            "From",
            "To",
            "Cc",
            "Reply-To",
            "Subject",
            "Date",
            "Message-ID",
            "MIME-Version",
            "Content-Type",
            "List-Unsubscribe",
            "List-Unsubscribe-Post");

    private final String domain;
    private final String selector;
    private final PrivateKey key;

    private DkimKey(String domain, String selector, PrivateKey key) {
        this.domain = domain;
        this.selector = selector;
        this.key = key;
    }

    /** Reads an unencrypted RSA or Ed25519 key from a PEM file in PKCS #8 format. */
    public static DkimKey read(String domain, String selector, Path file) throws IOException {
        if (!selector.matches("[\\w.-]+") || !domain.matches("[\\w.-]+\\.[\\w-]+")) {
            throw new IOException("'" + selector + "._domainkey." + domain + "' is not a valid DNS name.");
        }
        try {
            PrivateKey key = decode(
                    new PKCS8EncodedKeySpec(PemFile.read(file, "PRIVATE KEY").getFirst()));
            if (key instanceof RSAPrivateKey rsa && rsa.getModulus().bitLength() < MIN_RSA_BITS) {
                throw new IOException("The RSA key in " + file + " must have at least " + MIN_RSA_BITS + " bits.");
            }
            return new DkimKey(domain, selector, key);
        } catch (GeneralSecurityException e) {
            throw new IOException(file + " contains neither an RSA nor an Ed25519 key.", e);
        }
    }

    private static PrivateKey decode(PKCS8EncodedKeySpec encoded) throws GeneralSecurityException {
        try {
            return KeyFactory.getInstance("RSA").generatePrivate(encoded);
        } catch (InvalidKeySpecException notRsa) {
            return KeyFactory.getInstance("Ed25519").generatePrivate(encoded);
        }
    }

    /** Returns a signed copy whose bytes no longer change. */
    MimeMessage sign(MimeMessage message) throws IOException, MessagingException {
        ByteArrayOutputStream signed = new ByteArrayOutputStream();
        if (key instanceof RSAPrivateKey rsa) {
            DkimSigner signer = new DkimSigner(domain, selector, rsa);
            signer.setCheckDomainKey(false); // otherwise every send would depend on a DNS lookup
            signer.setHeaderCanonicalization(Canonicalization.RELAXED);
            signer.setBodyCanonicalization(Canonicalization.RELAXED);
            SIGNED_HEADERS.forEach(signer::addHeaderToSign);
            new DkimMessage(message, signer).writeTo(signed);
        } else {
            MimeMessage encoded = new MimeMessage(message);
            signed.writeBytes(ed25519Header(encoded).getBytes(UTF_8));
            encoded.writeTo(signed);
        }
        return new MimeMessage(message.getSession(), new ByteArrayInputStream(signed.toByteArray()));
    }

    /** The library's Ed25519 signer signs the headers themselves, but RFC 8463 requires signing their hash. */
    private String ed25519Header(MimeMessage message) throws IOException, MessagingException {
        Canonicalization relaxed = Canonicalization.RELAXED;
        StringBuilder headers = new StringBuilder();
        for (String name : SIGNED_HEADERS) {
            String[] values = message.getHeader(name);
            if (values != null) {
                headers.append(relaxed.canonicalizeHeader(name, values[values.length - 1]))
                        .append("\r\n");
            }
        }
        try (InputStream content = message.getRawInputStream()) {
            Base64.Encoder base64 = Base64.getEncoder();
            MessageDigest sha256 = MessageDigest.getInstance("SHA-256");
            String body = relaxed.canonicalizeBody(new String(content.readAllBytes(), UTF_8));
            String tags = "v=1; a=ed25519-sha256; c=relaxed/relaxed; d=%s; s=%s; h=%s; bh=%s; b="
                    .formatted(
                            domain,
                            selector,
                            String.join(":", SIGNED_HEADERS),
                            base64.encodeToString(sha256.digest(body.getBytes(UTF_8))));
            headers.append(relaxed.canonicalizeHeader("DKIM-Signature", tags));
            Signature signature = Signature.getInstance("Ed25519");
            signature.initSign(key);
            signature.update(sha256.digest(headers.toString().getBytes(UTF_8)));
            return "DKIM-Signature: " + tags + base64.encodeToString(signature.sign()) + "\r\n";
        } catch (GeneralSecurityException e) {
            throw new MessagingException("Could not sign with DKIM", e);
        }
    }
}
