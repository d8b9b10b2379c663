package dev.bookpost.domain.studio.member;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;

/** A secret that a member shows to prove something. Only its digest is stored. */
public record Token(String text, Instant expiresAt) {

    public enum Purpose {
        SESSION(Duration.ofDays(30)),
        CONFIRM(Duration.ofDays(7)),
        RESET(Duration.ofHours(1)),
        UNSUBSCRIBE(Duration.ofDays(1_000)); // a booking can be two years ahead

        private final Duration lifetime;

        Purpose(Duration lifetime) {
            this.lifetime = lifetime;
        }
    }

    private static final SecureRandom RANDOM = new SecureRandom();

    public static Token of(Purpose purpose, Instant now) {
        return new Token(randomText(), now.plus(purpose.lifetime));
    }

    /** Returns 256 random bits that are safe to put in a URL. */
    public static String randomText() {
        byte[] secret = new byte[32];
        RANDOM.nextBytes(secret);
        return Base64.getUrlEncoder().withoutPadding().encodeToString(secret);
    }

    public static byte[] digest(String text) {
        try {
            return MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e); // every Java has it
        }
    }
}
