package dev.bookpost.application.studio.forms;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The form that a member has sent last.
 *
 * @param turn identifies the handling whose answer is still the latest
 * @param salt changes whenever she undoes something
 */
@NullMarked
public record LastForm(UUID turn, UUID salt) {
    /** The salt of a visitor's forms, and of a member who has undone nothing. */
    public static final UUID NO_SALT = new UUID(0, 0);

    byte[] toBytes() {
        return (turn + " " + salt).getBytes(UTF_8);
    }

    static LastForm of(byte[] stored) {
        List<UUID> parts = Stream.of(new String(stored, UTF_8).split(" "))
                .map(UUID::fromString)
                .toList();
        return new LastForm(parts.get(0), parts.get(1));
    }
}
