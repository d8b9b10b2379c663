package dev.bookpost.bench;

import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.tests.jdbc.LocalMysql;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jooq.CloseableDSLContext;
import org.jooq.SQLDialect;
import org.jooq.exception.DataAccessException;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;

/** A temporary MariaDB or MySQL server with its default settings, except for the given options. */
@NullMarked
final class MysqlInstallation implements AutoCloseable {

    final SQLDialect product;

    private final String name;
    private final LocalMysql server;
    private final List<HikariDataSource> pools = new ArrayList<>();

    MysqlInstallation(SQLDialect product, String... options) {
        this.product = product;
        name = product.name().toLowerCase(Locale.ROOT);
        String program = System.getProperty("bench." + name, name + "d");
        Path path = LocalMysql.find(program)
                .orElseThrow(() -> new IllegalStateException(
                        program + " is not installed. Install it, or add -Dbench." + name + "=PATH to JAVA_OPTS."));
        server = new LocalMysql(product, path, List.of(options));
    }

    /** Waits until the server accepts connections, and returns its version. */
    String awaitVersion() throws InterruptedException {
        long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(2);
        while (true) {
            server.requireAlive();
            try (CloseableDSLContext sql = DSL.using(url(""))) {
                return Objects.toString(sql.fetchValue("select version()"));
            } catch (DataAccessException e) {
                if (System.nanoTime() - deadline > 0) {
                    throw e;
                }
                TimeUnit.MILLISECONDS.sleep(100);
            }
        }
    }

    HikariDataSource createDatabase(String database) {
        try (CloseableDSLContext sql = DSL.using(url(""))) {
            sql.createDatabase(database).execute();
        }
        HikariDataSource pool = new HikariDataSource();
        pool.setJdbcUrl(url(database));
        pool.setMinimumIdle(0);
        pools.add(pool);
        return pool;
    }

    private String url(String database) {
        String noTls = name.equals("mariadb") ? "&sslMode=disable" : ""; // its driver requires TLS by default
        return "jdbc:%s://127.0.0.1:%d/%s?user=root%s".formatted(name, server.port(), database, noTls);
    }

    @Override
    public void close() {
        pools.forEach(HikariDataSource::close);
        server.close();
    }
}
