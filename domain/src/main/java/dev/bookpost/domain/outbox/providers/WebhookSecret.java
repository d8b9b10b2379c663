package dev.bookpost.domain.outbox.providers;

import static dev.bookpost.domain.outbox.providers.UrlParts.require;

import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PublicKey;
import java.security.spec.X509EncodedKeySpec;
import java.util.Base64;
import org.jspecify.annotations.NullMarked;

/** What a provider URL's {@code webhookSecret} can be. No message quotes one. */
@NullMarked
public enum WebhookSecret {
    /** The Basic password in the webhook's URL, which the user chooses. */
    PASSWORD,
    /** A text that the provider signs with. */
    SIGNING_KEY,
    /** A key in Base64, as Standard Webhooks specifies. */
    STANDARD_WEBHOOKS,
    /** An elliptic-curve public key, as X.509 in Base64. */
    PUBLIC_KEY;

    static final String STANDARD_PREFIX = "whsec_";

    /** Throws {@link IllegalArgumentException} unless the text can be such a secret. */
    void check(String secret) {
        switch (this) {
            case PASSWORD -> {}
            case SIGNING_KEY ->
                require(
                        secret.matches("[\\w-]{16,}"),
                        "The provider URL's webhookSecret must be Mailgun's HTTP webhook signing key, which has at least 16"
                                + " letters, digits or hyphens.");
            case STANDARD_WEBHOOKS -> standardKeyOf(secret);
            case PUBLIC_KEY -> publicKeyOf(secret);
        }
    }

    /** Reads a {@link #STANDARD_WEBHOOKS} secret. */
    public static byte[] standardKeyOf(String secret) {
        String encoded = secret.replaceFirst("^" + STANDARD_PREFIX, "");
        require(
                encoded.matches("([A-Za-z0-9+/]{4})+([A-Za-z0-9+/]{2}(==)?|[A-Za-z0-9+/]{3}=?)?"),
                "The provider URL's webhookSecret must be Resend's signing secret: whsec_ followed by Base64.");
        return Base64.getDecoder().decode(encoded);
    }

    /** Reads a {@link #PUBLIC_KEY}. */
    public static PublicKey publicKeyOf(String secret) {
        try {
            return KeyFactory.getInstance("EC")
                    .generatePublic(new X509EncodedKeySpec(Base64.getDecoder().decode(secret)));
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            // Without the cause, which can quote the text.
            throw new IllegalArgumentException(
                    "The provider URL's webhookSecret must be the verification key of SendGrid's signed Event Webhook,"
                            + " which starts with MFkw. It is not an API key.");
        }
    }
}
