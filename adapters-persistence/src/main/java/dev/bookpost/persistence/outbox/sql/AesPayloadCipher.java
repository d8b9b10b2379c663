package dev.bookpost.persistence.outbox.sql;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.bookpost.domain.outbox.contents.PayloadCipher;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;
import java.util.StringJoiner;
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
 * Base64. The rest of the payload stays readable, so previews need no key. An application's message is encrypted as a whole
 * instead, in pieces that are separated by spaces, so that a large one needs little extra memory.
 */
@NullMarked
public final class AesPayloadCipher implements PayloadCipher {

    private static final String PREFIX = "enc:v1:";
    private static final Pattern SECRET = Pattern.compile("([tT]oken\": *\")([^\"\\\\]+)(?=\")");
    private static final String MESSAGE_START = "{\"message\":";
    private static final Pattern ENCRYPTED_MESSAGE = Pattern.compile("\\{\"message\": ?\"(?=" + PREFIX + ")");
    private static final int PIECE_LENGTH = 64 * 1024;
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

    /** Takes a payload whose only member is the message, and returns it with the message encrypted. */
    public String encryptMessage(String payload) {
        String ascii = StoredJson.toAscii(payload.getBytes(UTF_8)); // so that no piece ends inside a character
        int end = ascii.length() - 1;
        StringJoiner pieces = new StringJoiner(" ", MESSAGE_START + '"', "\"}");
        for (int start = MESSAGE_START.length(); start < end; start += PIECE_LENGTH) {
            pieces.add(encryptSecret(ascii.substring(start, Math.min(start + PIECE_LENGTH, end))));
        }
        return pieces.toString();
    }

    @Override
    public String editMessage(String json, UnaryOperator<String> edit) {
        Matcher message = ENCRYPTED_MESSAGE.matcher(json);
        if (!message.lookingAt()) {
            return edit.apply(json);
        }
        int end = json.indexOf('"', message.end()) + 1;
        String plain = decryptMessage(json.substring(0, end) + "}", message.end());
        String edited = edit.apply(plain);
        if (edited.equals(plain)) {
            return json;
        }
        String encrypted = encryptMessage(edited);
        return encrypted.substring(0, encrypted.length() - 1) + json.substring(end);
    }

    private String decryptMessage(String json, int firstPiece) {
        int end = json.indexOf('"', firstPiece);
        StringJoiner plain = new StringJoiner("", MESSAGE_START, json.substring(end + 1));
        int start = firstPiece;
        while (start < end) {
            int space = json.indexOf(' ', start, end);
            int pieceEnd = space < 0 ? end : space;
            plain.add(decryptSecret(json.substring(start, pieceEnd)));
            start = pieceEnd + 1;
        }
        return plain.toString();
    }

    @Override
    public Optional<String> decrypt(String json) {
        if (!json.contains(PREFIX)) {
            return Optional.of(json);
        }
        try {
            Matcher message = ENCRYPTED_MESSAGE.matcher(json);
            return Optional.of(
                    message.lookingAt()
                            ? decryptMessage(json, message.end())
                            : replaceSecrets(json, this::decryptSecret));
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
