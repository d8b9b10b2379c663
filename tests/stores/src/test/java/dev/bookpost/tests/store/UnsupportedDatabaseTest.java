package dev.bookpost.tests.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.db.schema.DatabaseKind;
import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.outbox.MailOutboxBuilder;
import dev.bookpost.outbox.UnsupportedDatabaseException;
import dev.bookpost.tests.http.LogRecorder;
import dev.bookpost.tests.jdbc.Jdbc;
import dev.bookpost.tests.network.Ports;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.Optional;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aop.support.AopUtils;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

class UnsupportedDatabaseTest {

    @ParameterizedTest
    @CsvSource({
        "PostgreSQL, 15.4 (Debian 15.4-1), POSTGRESQL",
        "PostgreSQL, 19beta1, POSTGRESQL",
        "MySQL, 8.0.mysql_aurora.3.04.0, MYSQL",
        "MySQL, 5.5.5-10.11.6-MariaDB-log, MARIADB",
        "MySQL, 11.4.2-MariaDB, MARIADB",
        "MariaDB, 10.11.19-MariaDB-0+deb12u1, MARIADB",
        "H2, 2.2.224 (2023-09-17), H2",
        "PostgreSQL, 13.9,",
        "MySQL, 8.0.18,",
        "MySQL, 5.7.44-log,",
        "MySQL, 5.5.5-10.6.18-MariaDB,",
        "MariaDB, 10.6.18-MariaDB,",
        "H2, 2.1.214 (2022-06-13),",
        "Oracle, Oracle Database 19c,"
    })
    void the_database_is_recognised_by_what_its_driver_reports(String product, String version, DatabaseKind kind) {
        assertThat(DatabaseKind.of(product, version)).isEqualTo(Optional.ofNullable(kind));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void the_error_names_the_supported_databases(boolean migrate) {
        try (HikariDataSource h2 = Jdbc.pool("jdbc:h2:mem:", 1)) {
            MailOutboxBuilder builder = MailOutbox.builder(renamed(DataSource.class, h2));
            assertThatThrownBy((migrate ? builder : builder.skipMigrations())::open)
                    .isInstanceOf(UnsupportedDatabaseException.class)
                    .hasMessageStartingWith("The outbox cannot use SQLite 2.")
                    .hasMessageContaining("PostgreSQL 15, MySQL 8.0.19, MariaDB 10.11, H2 2.2");
        }
    }

    /** Makes a real database report another name. */
    private static <T> T renamed(Class<T> type, Object target) {
        InvocationHandler handler = (proxy, method, arguments) -> switch (method.getName()) {
            case "getConnection", "getMetaData" -> renamed(method.getReturnType(), method.invoke(target, arguments));
            case "getDatabaseProductName" -> "SQLite";
            default -> method.invoke(target, arguments);
        };
        return type.cast(
                Proxy.newProxyInstance(UnsupportedDatabaseTest.class.getClassLoader(), new Class<?>[] {type}, handler));
    }

    @Test
    void without_migrations_an_outbox_is_built_while_its_data_source_has_no_target() {
        DataSource withoutTarget = new DelegatingDataSource();

        try (JdbcMailOutbox outbox =
                MailOutbox.builder(withoutTarget).skipMigrations().build()) {
            assertThatThrownBy(outbox::stats).isInstanceOf(IllegalStateException.class);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"postgresql", "mariadb", "mysql"})
    void without_migrations_an_outbox_is_built_while_its_database_refuses_connections(String driver) {
        DataSource closed = new DriverManagerDataSource("jdbc:" + driver + "://127.0.0.1:" + Ports.next() + "/shop");

        try (JdbcMailOutbox outbox = MailOutbox.builder(closed).skipMigrations().build()) {
            assertThat(outbox.isRunning()).isFalse();
            assertThatThrownBy(outbox::stats).hasMessageContaining("Could not connect to the outbox's database");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "MySQL, 8.0.11, 8.4.3,", "MySQL, 5.5.30, 11.4.2-MariaDB,", "PostgreSQL, 17.2, PostgreSQL 17.2 on x86_64,",
        "MySQL, 8.4.0, 5.7.44, MySQL 5.7.44", "MySQL, 8.0.40-Vitess, 8.0.40, Vitess",
                "PostgreSQL, 18.0.0, CockroachDB CCL v26.3.0, CockroachDB"
    })
    void the_server_is_asked_and_an_unsupported_one_that_starts_is_named(
            String product, String announced, String actual, String warning) {
        try (HikariDataSource h2 = Jdbc.pool("jdbc:h2:mem:shop", 2);
                LogRecorder log = new LogRecorder("dev.bookpost.outbox")) {
            MailOutbox.builder(new Imitation(product, announced, actual).of(DataSource.class, h2))
                    .skipMigrations()
                    .build()
                    .close();

            assertThat(log.messages())
                    .hasSize(warning == null ? 0 : 1)
                    .allMatch(line -> line.contains("does not support " + warning));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "MySQL, 8.0.11-TiDB-v8.5.0, 8.0.11-TiDB-v8.5.0, TiDB",
        "PostgreSQL, 13.0.0, CockroachDB CCL v24.1.0, CockroachDB",
        "MySQL, 5.5.30, 5.7.44, MySQL 5.7.44"
    })
    void a_refusal_names_the_real_product(String product, String announced, String actual, String name) {
        try (HikariDataSource h2 = Jdbc.pool("jdbc:h2:mem:shop", 2)) {
            MailOutboxBuilder builder =
                    MailOutbox.builder(new Imitation(product, announced, actual).of(DataSource.class, h2));

            assertThatThrownBy(builder::build)
                    .isInstanceOf(UnsupportedDatabaseException.class)
                    .hasMessageStartingWith("The outbox cannot use " + name);
        }
    }

    /** Makes H2 announce one version to the driver, and answer a query with another. */
    private record Imitation(String product, String announced, String actual) {
        <T> T of(Class<T> type, Object target) {
            InvocationHandler handler = (proxy, method, arguments) -> switch (method.getName()) {
                case "getConnection", "getMetaData", "createStatement" ->
                    of(method.getReturnType(), method.invoke(target, arguments));
                case "getDatabaseProductName" -> product;
                case "getDatabaseProductVersion" -> announced;
                case "executeQuery" ->
                    method.invoke(target, arguments[0].toString().replace("version()", "'" + actual + "'"));
                case "execute" -> false; // session settings, which H2 does not have
                default -> AopUtils.invokeJoinpointUsingReflection(target, method, arguments);
            };
            return type.cast(Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {type}, handler));
        }
    }
}
