package dev.bookpost.tests.jdbc;

/** The databases that the library supports. {@link OnDatabases} runs a test class on several of them. */
public enum Dbms {
    POSTGRESQL,
    H2,
    MARIADB,
    MYSQL;

    /** Returns the URL of a new, empty database. */
    public String createDatabase() {
        return switch (this) {
            case POSTGRESQL -> Sql.emptyDatabase().url();
            case H2 -> H2Database.inMemory();
            case MARIADB, MYSQL -> server().createDatabase();
        };
    }

    /** The same for a test that is not about migrations. PostgreSQL copies a database that already has the library's tables. */
    public String createLibraryDatabase() {
        return this == POSTGRESQL ? Sql.libraryDatabase().url() : createDatabase();
    }

    /** Returns the shared server of MariaDB or MySQL. */
    public MysqlServer server() {
        return MysqlServer.shared(product());
    }

    /** Only for MariaDB and MySQL. */
    public MysqlServer.Product product() {
        return MysqlServer.Product.valueOf(name());
    }
}
