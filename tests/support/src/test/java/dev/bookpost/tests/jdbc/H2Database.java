package dev.bookpost.tests.jdbc;

import java.util.UUID;

/** Names H2 databases for tests. */
public final class H2Database {

    private H2Database() {}

    /** Returns the URL of a new database that lasts until the JVM exits. Further settings can be appended. */
    public static String inMemory() {
        return "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1";
    }
}
