package dev.bookpost.tests.jdbc;

import dev.bookpost.db.ScratchPostgres;
import dev.bookpost.tests.Eventually;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jooq.SQLDialect;
import org.testcontainers.containers.GenericContainer;

/**
 * A MariaDB or MySQL server for tests, with a latin1 default character set and a zone other than UTC unless it was given
 * as a URL. The property {@code test.mariadb} or {@code test.mysql} chooses it, as tests/README.md explains.
 */
public final class MysqlServer implements AutoCloseable {

    /** The two servers, each used through its own driver. */
    public enum Product {
        MARIADB("mariadb:10.11"),
        MYSQL("mysql:8.0");

        private final String image;

        Product(String image) {
            this.image = image;
        }

        String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private static final Pattern URL = Pattern.compile("(jdbc:(?:mysql|mariadb)://[^/]+/)[^?]*(.*)");
    private static final List<String> OPTIONS = List.of(
            "--character-set-server=latin1",
            "--default-time-zone=+09:00",
            "--max-connections=300",
            "--log-bin=binlog",
            "--server-id=1");
    private static final Duration STARTUP = Duration.ofMinutes(2);
    private static final Map<Product, MysqlServer> SHARED = new EnumMap<>(Product.class);

    private final List<String> databases = new ArrayList<>();
    private final String url;
    private LocalMysql local;
    private GenericContainer<?> container;

    /** Returns the one server that the tests of this JVM share. It stops when the JVM exits. */
    public static synchronized MysqlServer shared(Product product) {
        return SHARED.computeIfAbsent(product, _ -> {
            MysqlServer server = new MysqlServer(product);
            Runtime.getRuntime().addShutdownHook(new Thread(server::close));
            return server;
        });
    }

    /** Starts another server, for a test that crashes it. */
    public MysqlServer(Product product) {
        String property = "test." + product.label();
        String choice = System.getProperty(property, "auto");
        if (choice.equals("auto")) {
            choice = DatabaseServer.isDockerAvailable() ? "testcontainers" : product.label() + "d";
        }
        if (URL.matcher(choice).matches()) {
            url = choice;
        } else if (choice.equals("testcontainers")) {
            container = new GenericContainer<>(System.getProperty(property + ".image", product.image))
                    .withEnv("MYSQL_ALLOW_EMPTY_PASSWORD", "yes")
                    .withCommand(OPTIONS.toArray(String[]::new))
                    .withExposedPorts(3306)
                    .withStartupTimeout(STARTUP);
            container.start();
            url = rootUrl(product, container.getHost(), container.getFirstMappedPort());
        } else {
            local = new LocalMysql(
                    SQLDialect.valueOf(product.name()),
                    program(choice, property),
                    OPTIONS,
                    ScratchPostgres.parentFolder());
            url = rootUrl(product, "127.0.0.1", local.port());
        }
        awaitConnection();
        System.out.printf(
                "Test database: %s %s%n",
                product.label(), query("select version()").getFirst());
    }

    private static Path program(String name, String property) {
        return LocalMysql.find(name)
                .orElseThrow(
                        () -> new IllegalStateException(name + " is not installed. Install it, start Docker, or set -D"
                                + property + " to its path or to a JDBC URL. See tests/README.md"));
    }

    private static String rootUrl(Product product, String host, int port) {
        return "jdbc:%s://%s:%d/?user=root&sslMode=%s&allowPublicKeyRetrieval=true"
                .formatted(product.label(), host, port, product == Product.MYSQL ? "DISABLED" : "disable");
    }

    /** Returns the URL with another user, who has no password. It keeps the other options, such as those for TLS. */
    public static String urlForUser(String url, String user) {
        return url.replaceAll("\\b(user|password)=[^&]*&?", "").replace("?", "?user=" + user + "&");
    }

    private void awaitConnection() {
        Eventually.within(STARTUP, () -> {
            if (local != null) {
                local.requireAlive();
            }
            try (Connection connection = DriverManager.getConnection(url)) {
                return !connection.isClosed();
            } catch (SQLException notYet) {
                return false;
            }
        });
    }

    /** Creates an empty latin1 database and returns its URL. */
    public synchronized String createDatabase() {
        String name = "test_" + UUID.randomUUID().toString().substring(0, 8);
        query("create database " + name + " character set latin1");
        databases.add(name);
        return URL.matcher(url).replaceFirst("$1" + name + "$2");
    }

    /** Runs a statement as the administrator, and returns the first column of its result, if it has one. */
    public List<String> query(String sql) {
        try (Connection connection = DriverManager.getConnection(url)) {
            return Jdbc.query(connection, sql);
        } catch (SQLException e) {
            throw new IllegalStateException(sql, e);
        }
    }

    /**
     * Kills the server and starts it again. That is impossible with a container or a URL, so there it only kills the
     * connections to our databases, and says so.
     */
    public void crash() {
        if (local != null) {
            local.killAndRestart();
            awaitConnection();
            return;
        }
        System.out.println("This server cannot be restarted. Killing its connections instead");
        for (String database : databases) {
            for (String id : query("select id from information_schema.processlist where db = '" + database + "'")) {
                try {
                    query("kill " + id);
                } catch (IllegalStateException e) {
                    System.out.println("Connection " + id + " had already ended");
                }
            }
        }
    }

    @Override
    public void close() {
        if (local != null) {
            local.close();
        } else if (container != null) {
            container.stop();
        } else {
            databases.forEach(name -> query("drop database " + name));
        }
    }
}
