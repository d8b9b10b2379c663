package dev.bookpost.domain.outbox.contents;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Maps a free-form reference to the UUID under which it is indexed, exactly as the SQL function outbox_insert does. */
@NullMarked
public final class References {

    private static final Pattern IS_UUID = Pattern.compile("(?i)[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");

    private References() {}

    /** Returns a UUID as it is, and the MD5 hash of any other text. */
    public static UUID toId(String reference) {
        if (IS_UUID.matcher(reference).matches()) {
            return UUID.fromString(reference);
        }
        try {
            ByteBuffer hash = ByteBuffer.wrap(MessageDigest.getInstance("MD5").digest(reference.getBytes(UTF_8)));
            return new UUID(hash.getLong(), hash.getLong());
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("MD5 is unavailable", e);
        }
    }
}
