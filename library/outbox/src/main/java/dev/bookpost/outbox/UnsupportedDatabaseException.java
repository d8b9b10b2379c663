package dev.bookpost.outbox;

import org.jspecify.annotations.NullMarked;

/**
 * The outbox cannot use this database, or this version of it. It supports PostgreSQL 15, MySQL 8.0.19, MariaDB 10.11,
 * H2 2.2 and their newer versions.
 */
@NullMarked
public final class UnsupportedDatabaseException extends IllegalStateException {

    UnsupportedDatabaseException(String product, String version) {
        super("The outbox cannot use " + product + " " + version
                + ". It supports PostgreSQL 15, MySQL 8.0.19, MariaDB 10.11, H2 2.2 and their newer versions.");
    }
}
