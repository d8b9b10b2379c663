package dev.bookpost.tests.jdbc;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import dev.bookpost.db.ScratchPostgres;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.util.Locale;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import org.jooq.impl.DSL;
import org.slf4j.LoggerFactory;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.postgresql.PostgreSQLContainer;

/**
 * The PostgreSQL server that the tests use. It stops when the JVM exits, unless it was given as a URL.
 *
 * <p>Code generation, and tests that crash or restart PostgreSQL, start their own server regardless of the property
 * {@code test.database}.
 *
 * @param url connects as a superuser
 */
public record DatabaseServer(Kind kind, String url) {

    private static final String IMAGE = System.getProperty("test.database.image", "postgres:17-alpine");
    private static final Pattern URL = Pattern.compile("(jdbc:postgresql://[^/]+/)[^?]*(.*)");

    /** Where the server comes from. */
    public enum Kind {
        TESTCONTAINERS,
        EMBEDDED,
        EXTERNAL
    }

    /** Starts the server that the property {@code test.database} selects, and prints which one it is. */
    public static DatabaseServer start() {
        String choice = System.getProperty("test.database", "auto");
        Kind kind = choose(choice, DatabaseServer::isDockerAvailable);
        String url = switch (kind) {
            case TESTCONTAINERS -> startContainer();
            case EMBEDDED -> startEmbedded();
            case EXTERNAL -> choice;
        };
        try (var sql = DSL.using(url)) {
            System.out.printf(
                    "Test database: %s, PostgreSQL %s%n",
                    kind.name().toLowerCase(Locale.ROOT), sql.fetchValue("show server_version"));
        }
        return new DatabaseServer(kind, url);
    }

    static Kind choose(String choice, BooleanSupplier dockerAvailable) {
        if (URL.matcher(choice).matches()) {
            return Kind.EXTERNAL;
        }
        return switch (choice) {
            case "auto" -> dockerAvailable.getAsBoolean() ? Kind.TESTCONTAINERS : Kind.EMBEDDED;
            case "testcontainers" -> Kind.TESTCONTAINERS;
            case "embedded" -> Kind.EMBEDDED;
            default ->
                throw new IllegalArgumentException(
                        "test.database must be auto, testcontainers, embedded or jdbc:postgresql://HOST/DB?user=NAME");
        };
    }

    /** Creates an empty database and returns its URL. */
    public String createDatabase(String name) {
        return create(name, "template1");
    }

    /** Copies the database with this URL, which must have no open connections, and returns the copy's URL. */
    public String copyDatabase(String templateUrl, String name) {
        return create(name, templateUrl.replaceFirst("jdbc:postgresql://[^/]+/([^?]*).*", "$1"));
    }

    private String create(String name, String template) {
        // An external server is shared with other test processes, and outlives them.
        String unique = kind == Kind.EXTERNAL
                ? name + "_" + UUID.randomUUID().toString().substring(0, 8)
                : name;
        execute("create database {0} template " + DSL.name(template), unique);
        if (kind == Kind.EXTERNAL) {
            Runtime.getRuntime()
                    .addShutdownHook(new Thread(() -> execute("drop database if exists {0} with (force)", unique)));
        }
        return URL.matcher(url).replaceFirst("$1" + unique + "$2");
    }

    private void execute(String statement, String database) {
        try (var sql = DSL.using(url)) {
            sql.execute(statement, DSL.name(database));
        }
    }

    public static boolean isDockerAvailable() {
        // Testcontainers logs the absence of Docker as an error.
        ((Logger) LoggerFactory.getLogger("org.testcontainers.dockerclient")).setLevel(Level.OFF);
        return DockerClientFactory.instance().isDockerAvailable();
    }

    private static String startContainer() {
        PostgreSQLContainer container = new PostgreSQLContainer(IMAGE)
                .withUsername("postgres")
                .withPassword(UUID.randomUUID().toString())
                .withCommand("postgres", "-c", "fsync=off", "-c", "max_connections=300");
        container.start();
        return "jdbc:postgresql://%s:%d/postgres?user=postgres&password=%s"
                .formatted(container.getHost(), container.getFirstMappedPort(), container.getPassword());
    }

    private static String startEmbedded() {
        try {
            return ScratchPostgres.start().url("postgres");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
