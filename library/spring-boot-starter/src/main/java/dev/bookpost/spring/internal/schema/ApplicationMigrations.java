package dev.bookpost.spring.internal.schema;

import dev.bookpost.persistence.jdbc.SessionProbe;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;
import org.springframework.beans.BeanWrapperImpl;
import org.springframework.beans.factory.BeanCreationException;
import org.springframework.beans.factory.BeanCurrentlyInCreationException;
import org.springframework.context.ApplicationContext;
import org.springframework.util.ClassUtils;

/** The application's Flyway, Liquibase and SQL scripts. */
@NullMarked
public record ApplicationMigrations(ApplicationContext context, DataSource database) {

    public static final String FLYWAY = "org.flywaydb.core.Flyway";

    private static final String LIQUIBASE = "liquibase.integration.spring.SpringLiquibase";
    private static final List<String> INITIALIZERS = List.of(
            "org.springframework.boot.autoconfigure.flyway.FlywayMigrationInitializer",
            "org.springframework.boot.flyway.autoconfigure.FlywayMigrationInitializer",
            FLYWAY, // it may migrate in its init method
            LIQUIBASE,
            "org.springframework.boot.jdbc.init.DataSourceScriptDatabaseInitializer",
            "org.springframework.jdbc.datasource.init.DataSourceInitializer");

    /**
     * Runs them before the outbox creates its tables beside the application's, because they may drop every table. On
     * PostgreSQL the outbox has its own schema, so the order is free.
     */
    public void runBeforeMigrating() throws SQLException {
        if (!isPostgres()) {
            run();
        }
    }

    /** Runs them now, unless they have run. */
    public void run() {
        INITIALIZERS.forEach(this::beansOf);
    }

    /** Returns a data source of Flyway or Liquibase that reaches the outbox's database as another user. */
    public Optional<DataSource> otherUser() {
        for (var tool : List.of(Map.entry(FLYWAY, "configuration.dataSource"), Map.entry(LIQUIBASE, "dataSource"))) {
            for (Object bean : beansOf(tool.getKey())) {
                try {
                    if (new BeanWrapperImpl(bean).getPropertyValue(tool.getValue()) instanceof DataSource other
                            && Login.of(other).isOtherUserOf(Login.of(database))) {
                        return Optional.of(other);
                    }
                } catch (SQLException | RuntimeException unusable) {
                    // It is a test's mock, is closed after migrating, or is for a database that the outbox does not
                    // support.
                }
            }
        }
        return Optional.empty();
    }

    private record Login(String database, String user) {

        static Login of(DataSource source) throws SQLException {
            try (Connection connection = source.getConnection()) {
                return new Login(
                        new SessionProbe(connection).identity(),
                        String.valueOf(connection.getMetaData().getUserName()));
            }
        }

        boolean isOtherUserOf(Login other) {
            return database.equals(other.database) && !user.equals(other.user);
        }
    }

    private List<Object> beansOf(String type) {
        ClassLoader loader = context.getClassLoader();
        return !ClassUtils.isPresent(type, loader)
                ? List.of()
                : Stream.of(context.getBeanNamesForType(ClassUtils.resolveClassName(type, loader), false, false))
                        .flatMap(this::unlessItNeedsTheOutbox)
                        .toList();
    }

    private Stream<Object> unlessItNeedsTheOutbox(String name) {
        try {
            return Stream.of(context.getBean(name));
        } catch (BeanCreationException e) {
            if (!e.contains(BeanCurrentlyInCreationException.class)) {
                throw e;
            }
            return Stream.empty();
        }
    }

    public boolean isPostgres() throws SQLException {
        try (Connection connection = database.getConnection()) {
            return new SessionProbe(connection).isPostgres();
        }
    }
}
