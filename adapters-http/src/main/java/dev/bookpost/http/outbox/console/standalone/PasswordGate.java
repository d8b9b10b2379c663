package dev.bookpost.http.outbox.console.standalone;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.bookpost.domain.outbox.CaptureMode;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.Base64;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/**
 * Checks HTTP Basic credentials. It never uses the peer's address, because behind a proxy everyone has the same.
 *
 * <p>The right password is never locked out. A wrong one is answered after a second, but only four requests are delayed at
 * once, so the password must withstand guessing.
 */
public final class PasswordGate {

    /** Guessing is only slowed down, so the password itself has to withstand it. */
    public static final int MIN_LENGTH = 16;

    private static final String SAMPLE_PASSWORD = "only-for-development";
    private static final int MAX_WAITING = 4;
    private static final String SCHEME = "Basic ";

    /** Waits before a wrong password is refused. */
    interface Delay {
        void run() throws InterruptedException;
    }

    private final String user;
    private final byte[] expected;
    private final boolean hasSamplePassword;
    private final Delay delay;
    private final Semaphore waiting = new Semaphore(MAX_WAITING);

    /** Throws {@link IllegalArgumentException} for a missing or short password, or a user that Basic cannot carry. */
    public PasswordGate(String user, String password) {
        this(user, password, () -> Thread.sleep(Duration.ofSeconds(1)));
    }

    PasswordGate(String user, String password, Delay delay) {
        if (password == null || password.strip().length() < MIN_LENGTH) {
            throw new IllegalArgumentException(
                    "The console's password must be set, and have at least " + MIN_LENGTH + " characters");
        }
        if (user == null || user.isBlank() || user.contains(":")) {
            throw new IllegalArgumentException("The console's user must not be blank or contain a colon");
        }
        this.user = user;
        this.delay = delay;
        hasSamplePassword = password.strip().equals(SAMPLE_PASSWORD);
        expected = (user + ":" + password).getBytes(UTF_8);
    }

    /** Whether nobody may pass. Everyone knows the manual's sample password, so it protects only an outbox that sends nothing. */
    boolean isLocked(CaptureMode captureMode) {
        return hasSamplePassword && captureMode != CaptureMode.ALL;
    }

    /**
     * Returns the user if the Authorization header is right, at once and whatever others have tried. Only a few wrong ones
     * wait at a time, so that they cannot use up the host's threads.
     */
    Optional<String> admit(@Nullable String authorization) {
        if (authorization == null || !authorization.regionMatches(true, 0, SCHEME, 0, SCHEME.length())) {
            return Optional.empty();
        }
        if (isRight(authorization.substring(SCHEME.length()).strip())) {
            return Optional.of(user);
        }
        if (waiting.tryAcquire()) {
            try {
                delay.run();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } finally {
                waiting.release();
            }
        }
        return Optional.empty();
    }

    private boolean isRight(String encoded) {
        try {
            return MessageDigest.isEqual(
                    Base64.getDecoder().decode(encoded), expected); // its time depends on the first only
        } catch (IllegalArgumentException e) {
            return false;
        }
    }
}
