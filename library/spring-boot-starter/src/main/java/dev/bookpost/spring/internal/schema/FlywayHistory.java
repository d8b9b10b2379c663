package dev.bookpost.spring.internal.schema;

import dev.bookpost.db.schema.PrefixedMigrations;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.configuration.Configuration;
import org.jspecify.annotations.NullMarked;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;

/**
 * Lets the application's Flyway treat a schema that has only the outbox's tables as empty. A test context without Flyway
 * leaves such a schema, and Flyway would refuse it, or baseline it and skip the first migration.
 */
@NullMarked
public record FlywayHistory(String prefix) implements BeanPostProcessor {

    @Override
    public Object postProcessBeforeInitialization(Object bean, String name) {
        if (bean instanceof Flyway flyway) {
            try {
                if (flyway.getConfiguration().getDataSource() != null
                        && hasOnlyOutboxTables(flyway.getConfiguration())) {
                    createEmptyHistory(flyway);
                }
            } catch (SQLException | RuntimeException e) { // Flyway reports it if it matters
                LoggerFactory.getLogger(FlywayHistory.class).debug("Could not prepare the history of {}", name, e);
            }
        }
        return bean;
    }

    private boolean hasOnlyOutboxTables(Configuration flyway) throws SQLException {
        try (Connection connection = flyway.getDataSource().getConnection()) {
            String catalog = connection.getCatalog();
            String schema = connection.getSchema();
            List<String> tables = new ArrayList<>();
            try (ResultSet found = connection.getMetaData().getTables(catalog, schema, "%", null)) {
                while (found.next()) {
                    tables.add(found.getString("TABLE_NAME").toLowerCase(Locale.ROOT));
                }
            }
            return tables.contains(prefix + "flyway")
                    && PrefixedMigrations.tableNames(prefix).containsAll(tables)
                    && !tables.contains(flyway.getTable().toLowerCase(Locale.ROOT))
                    && Stream.concat(Stream.ofNullable(flyway.getDefaultSchema()), Stream.of(flyway.getSchemas()))
                            .allMatch(named -> named.equals(schema == null ? catalog : schema));
        }
    }

    /** Only a baseline creates the table in a schema that is not empty. Its row would hide the migrations up to it. */
    private static void createEmptyHistory(Flyway flyway) throws SQLException {
        flyway.baseline();
        try (Connection connection = flyway.getConfiguration().getDataSource().getConnection();
                Statement statement = connection.createStatement()) {
            String quote = connection.getMetaData().getIdentifierQuoteString();
            statement.execute("delete from %1$s%2$s%1$s where %1$sinstalled_rank%1$s > 0"
                    .formatted(quote, flyway.getConfiguration().getTable()));
            if (!connection.getAutoCommit()) {
                connection.commit();
            }
        }
    }
}
