package dev.bookpost.domain.outbox.contents;

import org.jspecify.annotations.NullMarked;

/** The contents of an email that earlier releases cannot compose, so their dispatchers must leave it alone. */
@NullMarked
public interface VersionedContents {
    /** The version of all other contents. */
    int BASE_VERSION = 2;

    int version();
}
