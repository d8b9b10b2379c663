package dev.bookpost.outbox;

import dev.bookpost.db.schema.DatabaseKind;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.slf4j.LoggerFactory;

/**
 * What a database says about itself. A proxy such as ProxySQL announces its own version to the driver, and a product such as
 * CockroachDB announces the one that it imitates, so the server is asked too.
 *
 * @param product the name that the driver reports
 * @param announced the version that the driver reports
 * @param actual the version that a query returns
 */
@NullMarked
record DatabaseServer(String product, String announced, String actual) {
    private static final List<String> IMITATIONS = List.of("CockroachDB", "TiDB", "Vitess");

    static DatabaseServer of(Connection connection) throws SQLException {
        String product = connection.getMetaData().getDatabaseProductName();
        String announced = connection.getMetaData().getDatabaseProductVersion();
        if (!product.matches("PostgreSQL|MySQL|MariaDB")) {
            return new DatabaseServer(product, announced, announced);
        }
        // The second column keeps a proxy from recognising the query and answering it by itself.
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("select version(), 1")) {
            row.next();
            return new DatabaseServer(product, announced, row.getString(1).replaceFirst("^PostgreSQL (\\S+).*", "$1"));
        }
    }

    /** Returns how to use the server. An unsupported one that announces a supported version is used with a warning. */
    DatabaseKind requireKind() {
        Optional<String> imitation =
                IMITATIONS.stream().filter((announced + actual)::contains).findFirst();
        Optional<DatabaseKind> supported = imitation.isPresent() ? Optional.empty() : DatabaseKind.of(product, actual);
        if (supported.isPresent()) {
            return supported.get();
        }
        String name = imitation.orElse(product);
        String version = actual.replaceFirst("^CockroachDB ", "");
        DatabaseKind assumed =
                DatabaseKind.of(product, announced).orElseThrow(() -> new UnsupportedDatabaseException(name, version));
        LoggerFactory.getLogger(OutboxDatabase.class)
                .warn(
                        "The outbox does not support {} {}, and treats it as {} {}. Emails may be delayed or sent twice. See docs/databases.md",
                        name,
                        version,
                        product,
                        announced);
        return assumed;
    }
}
