package dev.bookpost.tests.restore;

import dev.bookpost.tests.install.Shell;
import dev.bookpost.tests.jdbc.Jdbc;
import dev.bookpost.tests.jdbc.MysqlServer;
import dev.bookpost.tests.upgrade.ReleasedTables;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** With mariadb-dump on MariaDB, and mysqldump on MySQL. */
@Tag("full")
@Tag("crashes")
class MysqlDumpTest {

    @Nested
    class OnMariaDb extends WithTools {
        OnMariaDb() {
            super(MysqlServer.Product.MARIADB, "mariadb-dump", "mariadb");
        }
    }

    @Nested
    class OnMySql extends WithTools {
        OnMySql() {
            super(MysqlServer.Product.MYSQL, "mysqldump --set-gtid-purged=OFF", "mysql");
        }
    }

    abstract static class WithTools extends DumpContract {

        private final MysqlServer.Product product;
        private final String dump;
        private final String client;
        private Shell shell;

        WithTools(MysqlServer.Product product, String dump, String client) {
            this.product = product;
            this.dump = dump;
            this.client = client;
        }

        /** On Debian, the mysqldump on the path is MariaDB's, so the one beside MySQL's server comes first. */
        @BeforeEach
        void findTools(@TempDir Path directory) {
            String besideServer = System.getProperty("test.mysql", "").replaceFirst("/mysqld$", "");
            boolean usesThose = product == MysqlServer.Product.MYSQL && besideServer.startsWith("/");
            shell = new Shell(
                    directory, usesThose ? Map.of("PATH", besideServer + ":" + System.getenv("PATH")) : Map.of());
        }

        @Override
        String createDatabase() {
            return MysqlServer.shared(product).createDatabase();
        }

        @Override
        String dumpAndLoad(String url) throws IOException, InterruptedException {
            String copy = createDatabase();
            String command = "%s --single-transaction %s | %s %s"
                    .formatted(withLogin(dump, url), nameOf(url), withLogin(client, copy), nameOf(copy));
            shell.run("bash", "-o", "pipefail", "-c", command).expect(0);
            return copy;
        }

        private static String withLogin(String program, String url) {
            URI server = URI.create(url.substring("jdbc:".length()));
            String login = Stream.of(server.getQuery().split("&"))
                    .filter(parameter -> parameter.matches("(user|password)=.*"))
                    .collect(Collectors.joining("' '--", "'--", "'"));
            return program.replaceFirst("^\\S+", "$0 --no-defaults")
                    + " --protocol=tcp --host=%s --port=%d %s".formatted(server.getHost(), server.getPort(), login);
        }

        private static String nameOf(String url) {
            return URI.create(url.substring("jdbc:".length())).getPath().substring(1);
        }

        @Override
        Stream<Named<Event>> ownFalseAlarms() {
            return Stream.of(
                    Named.of(
                            "OPTIMIZE TABLE",
                            running(shop -> shop.tables.run("optimize table bookpost_dispatcher, bookpost_email"))),
                    Named.of("a kill, and then OPTIMIZE TABLE", shop -> {
                        shop.kill();
                        shop.tables.run("optimize table bookpost_dispatcher, bookpost_email");
                        return shop.url;
                    }),
                    Named.of("an outage of over five minutes", running(shop -> {
                        shop.tables.moveBack(shop.tables.heartbeats(), Duration.ofMinutes(6), "seen_at", "written_at");
                        MysqlServer.shared(product).crash();
                    })));
        }

        @Override
        Stream<Named<Callable<String>>> olderFormats() {
            return IntStream.rangeClosed(4, 12)
                    .mapToObj(format -> Named.of("format " + format, () -> withoutEarlierRestore(format)));
        }

        private String withoutEarlierRestore(int format) throws SQLException {
            String url = ReleasedTables.loadMariaDbDump(format, createDatabase());
            if (format == 11) { // It was restored once before it was dumped.
                try (Connection connection = DriverManager.getConnection(url)) {
                    Jdbc.query(connection, "update bookpost_control set restored_at = null");
                }
            }
            return url;
        }
    }
}
