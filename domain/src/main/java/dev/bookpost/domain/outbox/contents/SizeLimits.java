package dev.bookpost.domain.outbox.contents;

import org.jspecify.annotations.NullMarked;

/** How large an email may be in a process with this heap. Whatever a process accepts, one with the same heap can send. */
@NullMarked
public record SizeLimits(long heapBytes) {

    public static final int MIB = 1024 * 1024;

    /** Every heap allows a complete message of this size. */
    public static final int BASE_MESSAGE_BYTES = 8 * MIB;

    /** The same for the attachments of an email that the outbox composes. */
    public static final int BASE_ATTACHMENT_BYTES = 5 * MIB;

    private static final int MAX_BYTES = 25 * MIB;

    /** Encoding and encrypting an email briefly takes up to ten times its size, and the application needs the rest. */
    private static final int HEAP_DIVISOR = 20;

    /** More than an email within the base limits takes, even with all of its text escaped, and encrypted. */
    private static final int ALWAYS_LOADABLE = 28 * MIB;

    private static final int NEVER_LOADABLE = 256 * MIB;

    public static SizeLimits ofThisProcess() {
        return new SizeLimits(Runtime.getRuntime().maxMemory());
    }

    /** Returns the limit for a complete message, with its attachments encoded. */
    public int maxMessageBytes() {
        return Math.max(BASE_MESSAGE_BYTES, maxAttachmentBytes());
    }

    /** Returns the limit for all attachments of an email that the outbox composes. */
    public int maxAttachmentBytes() {
        return Math.clamp(heapBytes / HEAP_DIVISOR / MIB * MIB, BASE_ATTACHMENT_BYTES, MAX_BYTES);
    }

    /** Returns the size of the largest stored contents that a dispatcher loads. */
    public int maxStoredBytes() {
        return Math.clamp(heapBytes / 8, ALWAYS_LOADABLE, NEVER_LOADABLE);
    }

    /** Describes one of the limits and how to raise it, for the end of a sentence such as "A message must be". */
    public String describe(int limit) {
        String size = "at most " + limit / MIB + " MiB";
        return limit == MAX_BYTES
                ? size + ". Send a link to larger files instead"
                : "%s with a heap of %d MiB. Raise -Xmx by %d MiB for each further MiB. No heap allows more than %d MiB"
                        .formatted(size, heapBytes / MIB, HEAP_DIVISOR, MAX_BYTES / MIB);
    }
}
