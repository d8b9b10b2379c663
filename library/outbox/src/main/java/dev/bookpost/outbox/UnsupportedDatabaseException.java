package dev.bookpost.outbox;

import org.jspecify.annotations.NullMarked;

/** The outbox has no store for this database, or for this version of it. */
@NullMarked
public final class UnsupportedDatabaseException extends IllegalStateException {

    UnsupportedDatabaseException(String product, String version) {
        super("The outbox cannot use " + product + " " + version
                + ". It supports PostgreSQL 15, MySQL 8.0.19, MariaDB 10.11, H2 2.2 and their newer versions.");
    }
}
