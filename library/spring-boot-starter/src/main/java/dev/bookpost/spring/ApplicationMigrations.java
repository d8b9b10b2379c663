package dev.bookpost.spring;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;
import org.springframework.context.ApplicationContext;
import org.springframework.util.ClassUtils;

/**
 * Lets the application's Flyway run before the outbox creates its tables beside the application's. Flyway refuses a
 * database that has tables but no history of its own. On PostgreSQL the outbox has its own schema, so the order is free.
 */
@NullMarked
final class ApplicationMigrations {

    /** The last one covers a bean that migrates in its init method. */
    private static final List<String> TYPES = List.of(
            "org.springframework.boot.autoconfigure.flyway.FlywayMigrationInitializer",
            "org.springframework.boot.flyway.autoconfigure.FlywayMigrationInitializer",
            "org.flywaydb.core.Flyway");

    private ApplicationMigrations() {}

    static void runFirst(ApplicationContext context, DataSource database) throws SQLException {
        ClassLoader loader = context.getClassLoader();
        List<String> beans = TYPES.stream()
                .filter(type -> ClassUtils.isPresent(type, loader))
                .flatMap(type ->
                        Stream.of(context.getBeanNamesForType(ClassUtils.resolveClassName(type, loader), false, false)))
                .toList();
        if (!beans.isEmpty() && !isPostgres(database)) {
            beans.forEach(context::getBean);
        }
    }

    static boolean isPostgres(DataSource database) throws SQLException {
        try (Connection connection = database.getConnection()) {
            return new SessionProbe(connection).isPostgres();
        }
    }
}
