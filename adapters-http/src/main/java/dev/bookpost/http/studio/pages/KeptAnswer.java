package dev.bookpost.http.studio.pages;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.bookpost.http.server.Json;
import io.javalin.http.Context;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The answer to a form, as it is kept for a repeat. It can have a session cookie or a new token, so it is stored encrypted.
 *
 * @param sessionBefore the one that the form was sent with; may be empty
 * @param sessionAfter the one that the browser has after this answer; may be empty
 * @param member who was signed in after it, if anyone
 */
@NullMarked
record KeptAnswer(
        String sessionBefore,
        String sessionAfter,
        @Nullable UUID member,
        int status,
        Map<String, List<String>> headers,
        String body) {
    private static final String COOKIES = "Set-Cookie";
    private static final List<String> HEADERS = List.of("Content-Type", "Location", COOKIES);
    private static final SecureRandom RANDOM = new SecureRandom();
    private static final int IV_BYTES = 12;
    private static final int TAG_BITS = 128;

    static KeptAnswer of(Context ctx, String sessionBefore, String sessionAfter, @Nullable UUID member)
            throws IOException {
        InputStream result = ctx.resultInputStream();
        byte[] body = result == null ? new byte[0] : result.readAllBytes();
        ctx.result(body);
        Map<String, List<String>> headers = HEADERS.stream()
                .collect(Collectors.toMap(
                        name -> name, name -> List.copyOf(ctx.res().getHeaders(name))));
        return new KeptAnswer(sessionBefore, sessionAfter, member, ctx.statusCode(), headers, new String(body, UTF_8));
    }

    /**
     * Returns the answer as a repeat with this session may get it. There is none for someone else, or if the answer's session has ended.
     *
     * @param members finds who is signed in with a session
     */
    Optional<KeptAnswer> forSession(String session, Function<String, Optional<UUID>> members) {
        boolean isSameBrowser = session.equals(sessionBefore) || session.equals(sessionAfter);
        if (member == null) {
            return isSameBrowser ? Optional.of(this) : Optional.empty();
        }
        return members.apply(isSameBrowser ? sessionAfter : session)
                .filter(member::equals)
                .map(same -> isSameBrowser ? this : withoutCookies());
    }

    /** The member has signed in again, and must keep that session. */
    private KeptAnswer withoutCookies() {
        Map<String, List<String>> others = new HashMap<>(headers);
        others.remove(COOKIES);
        return new KeptAnswer(sessionBefore, sessionAfter, member, status, others, body);
    }

    void sendTo(Context ctx) {
        ctx.status(status).result(body.getBytes(UTF_8));
        headers.forEach((name, values) -> values.forEach(value -> {
            if (name.equals(COOKIES)) {
                ctx.res().addHeader(name, value);
            } else {
                ctx.header(name, value);
            }
        }));
    }

    byte[] encrypt(byte[] key) throws IOException, GeneralSecurityException {
        byte[] iv = new byte[IV_BYTES];
        RANDOM.nextBytes(iv);
        byte[] encrypted = cipher(Cipher.ENCRYPT_MODE, key, iv).doFinal(Json.MAPPER.writeValueAsBytes(this));
        return ByteBuffer.allocate(IV_BYTES + encrypted.length)
                .put(iv)
                .put(encrypted)
                .array();
    }

    static KeptAnswer decrypt(byte[] stored, byte[] key) throws IOException, GeneralSecurityException {
        byte[] json = cipher(Cipher.DECRYPT_MODE, key, stored).doFinal(stored, IV_BYTES, stored.length - IV_BYTES);
        return Json.MAPPER.readValue(json, KeptAnswer.class);
    }

    private static Cipher cipher(int mode, byte[] key, byte[] startsWithIv) throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(mode, new SecretKeySpec(key, "AES"), new GCMParameterSpec(TAG_BITS, startsWithIv, 0, IV_BYTES));
        return cipher;
    }
}
