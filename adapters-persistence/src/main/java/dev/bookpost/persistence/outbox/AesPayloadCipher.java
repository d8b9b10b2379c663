package dev.bookpost.persistence.outbox;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.bookpost.domain.outbox.PayloadCipher;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Encrypts secrets with AES-256-GCM. A stored secret is {@code enc:v1:} followed by the nonce and the ciphertext in
 * Base64. The rest of the payload stays readable, so previews need no key.
 */
@NullMarked
public final class AesPayloadCipher implements PayloadCipher {

    private static final String PREFIX = "enc:v1:";
    private static final Pattern SECRET = Pattern.compile("([tT]oken\": *\")([^\"\\\\]+)(?=\")");
    private static final int NONCE_BYTES = 12;
    private static final int TAG_BITS = 128;

    private final SecureRandom random = new SecureRandom();
    private final @Nullable SecretKeySpec key;

    /** Takes a long random text. Without one, nothing is encrypted and encrypted payloads cannot be read. */
    public AesPayloadCipher(@Nullable String secretKey) {
        key = secretKey == null ? null : derive(secretKey);
    }

    private static SecretKeySpec derive(String secretKey) {
        try {
            byte[] input = ("bookpost payload\n" + secretKey).getBytes(UTF_8);
            return new SecretKeySpec(MessageDigest.getInstance("SHA-256").digest(input), "AES");
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("SHA-256 is unavailable", e);
        }
    }

    @Override
    public String encrypt(String json) {
        return key == null ? json : replaceSecrets(json, this::encryptSecret);
    }

    @Override
    public Optional<String> decrypt(String json) {
        if (!json.contains(PREFIX)) {
            return Optional.of(json);
        }
        try {
            return Optional.of(replaceSecrets(json, this::decryptSecret));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private static String replaceSecrets(String json, UnaryOperator<String> change) {
        return SECRET.matcher(json)
                .replaceAll(match -> Matcher.quoteReplacement(match.group(1) + change.apply(match.group(2))));
    }

    private String encryptSecret(String secret) {
        byte[] nonce = new byte[NONCE_BYTES];
        random.nextBytes(nonce);
        byte[] encrypted = apply(Cipher.ENCRYPT_MODE, nonce, secret.getBytes(UTF_8));
        byte[] stored = Arrays.copyOf(nonce, NONCE_BYTES + encrypted.length);
        System.arraycopy(encrypted, 0, stored, NONCE_BYTES, encrypted.length);
        return PREFIX + Base64.getUrlEncoder().withoutPadding().encodeToString(stored);
    }

    private String decryptSecret(String secret) {
        if (!secret.startsWith(PREFIX)) {
            return secret;
        }
        byte[] stored = Base64.getUrlDecoder().decode(secret.substring(PREFIX.length()));
        byte[] encrypted = Arrays.copyOfRange(stored, NONCE_BYTES, stored.length);
        return new String(apply(Cipher.DECRYPT_MODE, Arrays.copyOf(stored, NONCE_BYTES), encrypted), UTF_8);
    }

    private byte[] apply(int mode, byte[] nonce, byte[] input) {
        if (key == null) {
            throw new IllegalArgumentException("No secret key is configured");
        }
        try {
            Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
            cipher.init(mode, key, new GCMParameterSpec(TAG_BITS, nonce));
            return cipher.doFinal(input);
        } catch (GeneralSecurityException e) {
            throw new IllegalArgumentException("The secret key does not match", e);
        }
    }
}
