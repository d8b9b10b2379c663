package dev.bookpost.providers.outbox.events;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import dev.bookpost.domain.outbox.providers.EventParser.NotAuthenticException;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Clock;
import java.time.Duration;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The checks that several providers' webhooks share. Each throws unless the request passes. */
@NullMarked
final class WebhookProofs {

    private static final Pattern BASIC = Pattern.compile("(?i)Basic +(\\S+) *");
    private static final String HMAC = "HmacSHA256";

    private WebhookProofs() {}

    /** Takes the request's Authorization header. Any user name will do. */
    static void requirePassword(@Nullable String authorization, String secret) throws NotAuthenticException {
        // The time this takes depends only on the length of its first argument.
        if (!MessageDigest.isEqual(passwordIn(authorization), secret.getBytes(UTF_8))) {
            throw new NotAuthenticException("The Basic password is missing or does not match webhookSecret.");
        }
    }

    private static byte[] passwordIn(@Nullable String authorization) {
        Matcher basic = BASIC.matcher(requireNonNullElse(authorization, ""));
        try {
            String login = basic.matches() ? new String(Base64.getDecoder().decode(basic.group(1)), UTF_8) : "";
            return login.contains(":") ? login.substring(login.indexOf(':') + 1).getBytes(UTF_8) : new byte[0];
        } catch (IllegalArgumentException notBase64) {
            return new byte[0];
        }
    }

    /** Takes a signed timestamp in seconds, and says how far it may be from this machine's clock, also in words. */
    static void requireRecent(String timestamp, Clock clock, Duration tolerance, String inWords)
            throws NotAuthenticException {
        if (!timestamp.matches("\\d{1,12}")
                || Math.abs(clock.instant().getEpochSecond() - Long.parseLong(timestamp)) > tolerance.toSeconds()) {
            throw new NotAuthenticException("The timestamp is more than " + inWords + " from this machine's clock.");
        }
    }

    /** Returns the HMAC-SHA256 of the parts, one after another. */
    static byte[] hmac(byte[] key, byte[]... parts) {
        try {
            Mac mac = Mac.getInstance(HMAC);
            mac.init(new SecretKeySpec(key, HMAC));
            Stream.of(parts).forEach(mac::update);
            return mac.doFinal();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("Every JDK has " + HMAC, e);
        }
    }
}
