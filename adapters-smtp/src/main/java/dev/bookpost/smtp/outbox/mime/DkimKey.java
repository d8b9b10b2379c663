package dev.bookpost.smtp.outbox.mime;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import jakarta.mail.MessagingException;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.interfaces.RSAPrivateKey;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * A private key that signs outgoing messages with DKIM. It hashes a message as it is written. Hashing a decoded copy would
 * break the signature for bare line feeds and 8-bit text, and hold a large email in memory several times.
 */
@NullMarked
public final class DkimKey {

    private static final int MIN_RSA_BITS = 2048;
    private static final Base64.Encoder BASE64 = Base64.getMimeEncoder(72, new byte[] {'\r', '\n', '\t'});
    private static final Pattern SIGNED_HEADERS = Pattern.compile(
            "(resent-)?(from|sender|to|cc|date|message-id)|reply-to|subject|in-reply-to|references|mime-version"
                    + "|content-(type|transfer-encoding|id|description)"
                    + "|list-(id|help|post|owner|archive|subscribe|unsubscribe|unsubscribe-post)");

    private final String domain;
    private final String selector;
    private final PrivateKey key;

    private DkimKey(String domain, String selector, PrivateKey key) {
        this.domain = domain;
        this.selector = selector;
        this.key = key;
    }

    /** Reads an unencrypted RSA or Ed25519 key from a PEM file in PKCS #8 or PKCS #1 format. */
    public static DkimKey read(String domain, String selector, Path file) throws IOException {
        if (!selector.matches("[\\w.-]+") || !domain.matches("[\\w.-]+\\.[\\w-]+")) {
            throw new IOException("'" + selector + "._domainkey." + domain + "' is not a valid DNS name.");
        }
        try {
            PrivateKey key = decode(new PKCS8EncodedKeySpec(PemFile.readPrivateKey(file)));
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

    /** Returns the DKIM-Signature header for a message, without a line ending. */
    String signatureFor(CanonicalMessage message) throws MessagingException {
        List<String> names = new ArrayList<>();
        StringBuilder signed = new StringBuilder();
        for (String header : message.headers().reversed()) { // verifiers take repeated headers from the bottom up
            String name = header.substring(0, Math.max(0, header.indexOf(':')));
            if (SIGNED_HEADERS.matcher(name).matches()) {
                names.add(name);
                signed.append(header).append("\r\n");
            }
        }
        boolean isRsa = key instanceof RSAPrivateKey;
        String header = String.join(
                ";\r\n\t",
                "DKIM-Signature: v=1; a=" + (isRsa ? "rsa" : "ed25519") + "-sha256; c=relaxed/relaxed",
                "d=" + domain + "; s=" + selector,
                "h=" + String.join(":", names).replaceAll("(.{50,}?:)", "$1\r\n\t"),
                "bh=" + BASE64.encodeToString(message.bodyHash()),
                "b=");
        byte[] bytes = signed.append(CanonicalMessage.header(header)).toString().getBytes(ISO_8859_1);
        try {
            Signature signature = Signature.getInstance(isRsa ? "SHA256withRSA" : "Ed25519");
            signature.initSign(key);
            signature.update(isRsa ? bytes : CanonicalMessage.sha256().digest(bytes)); // RFC 8463 signs the hash
            return header + BASE64.encodeToString(signature.sign());
        } catch (GeneralSecurityException e) {
            throw new MessagingException("Could not sign with DKIM", e);
        }
    }
}
