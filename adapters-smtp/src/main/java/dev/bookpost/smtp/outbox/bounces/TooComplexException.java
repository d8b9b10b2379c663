package dev.bookpost.smtp.outbox.bounces;

import org.jspecify.annotations.NullMarked;

/** A message has too many headers, parts or levels to be read. */
@NullMarked
final class TooComplexException extends Exception {

    TooComplexException(String message) {
        super(message);
    }
}
