package dev.bookpost.domain.outbox.origins;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The mark that a {@link SenderSetup} puts on its emails. It is stored, so its format must not change.
 *
 * <p>An example is {@code srrxdmoi5siem3lrxzxro8v6fg2tuwnsu}. Three letters give the kind of way out (server, topic or unknown), whether
 * it is local or remote, and whether it is a trial or real. Five hashes of six characters follow, for the application, the schema, the
 * server, the login and the sender. So the mark alone is enough to decide who may claim an email, even if its process was killed before
 * it could report anything.
 */
@NullMarked
public record Origin(String id) {

    /** The mark of an email from a process that does not send, from the SQL function, or from 0.12. */
    public static final Origin UNMARKED = new Origin("-");

    private static final int FLAGS = 3;
    private static final int HASH_LENGTH = 6;
    private static final int RADIX = 36;
    private static final String ANY = "_".repeat(HASH_LENGTH);

    private enum Part {
        APPLICATION,
        SCHEMA,
        SERVER,
        LOGIN,
        SENDER
    }

    static Origin of(SenderSetup setup) {
        WayOut way = setup.wayOut();
        String kind = switch (way.kind()) {
            case SERVER -> "s";
            case TOPIC -> "t";
            case UNKNOWN -> "u";
        };
        return new Origin(kind
                + (way.isLocal() ? "l" : "r")
                + (way.isTrial() ? "t" : "r")
                + hash(setup.application())
                + hash(setup.schema())
                + hash(way.server())
                + hash(way.login())
                + hash(way.sender()));
    }

    private static String hash(@Nullable String text) {
        if (text == null) {
            return ANY;
        }
        String digits = Long.toUnsignedString(
                UUID.nameUUIDFromBytes(text.getBytes(UTF_8)).getLeastSignificantBits(), RADIX);
        return digits.substring(digits.length() - HASH_LENGTH);
    }

    /** Whether this release can read the mark. It cannot read {@link #UNMARKED}, or one that somebody has edited. */
    boolean isReadable() {
        return id.length() == FLAGS + Part.values().length * HASH_LENGTH;
    }

    boolean isTopic() {
        return isReadable() && id.charAt(0) == 't';
    }

    /** Whether its emails go to the machine that it runs on. */
    public boolean isLocal() {
        return isReadable() && id.charAt(1) == 'l';
    }

    /** Whether it captures some or all emails. */
    public boolean isTrial() {
        return isReadable() && id.charAt(2) == 't';
    }

    boolean hasSameApplication(Origin other) {
        return Stream.of(Part.APPLICATION, Part.SCHEMA)
                .allMatch(part -> hasSame(part, other)
                        || get(part).equals(ANY)
                        || other.get(part).equals(ANY));
    }

    boolean hasSameServer(Origin other) {
        return hasSame(Part.SERVER, other);
    }

    /** Whether both are known to use one account of a mail server, or one topic. */
    boolean hasSameAccount(Origin other) {
        return id.charAt(0) != 'u' && other.id.charAt(0) != 'u' && hasSameServer(other) && hasSame(Part.LOGIN, other);
    }

    private boolean hasSame(Part part, Origin other) {
        return isReadable() && other.isReadable() && get(part).equals(other.get(part));
    }

    private String get(Part part) {
        int start = FLAGS + part.ordinal() * HASH_LENGTH;
        return id.substring(start, start + HASH_LENGTH);
    }
}
