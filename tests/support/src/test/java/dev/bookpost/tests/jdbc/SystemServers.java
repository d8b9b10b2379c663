package dev.bookpost.tests.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.network.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Runs PostgreSQL and PgBouncer from Debian's packages on loopback, with their data in a temporary directory. */
public final class SystemServers implements AutoCloseable {

    private static final String MISSING = "These tests need: apt-get install postgresql pgbouncer";

    private final Path directory;
    private final Path binaries;
    private final Map<Integer, Process> servers = new HashMap<>();
    private final boolean root = "root".equals(System.getProperty("user.name"));

    public SystemServers(Path directory) throws IOException {
        this.directory = directory;
        Path versions = Path.of("/usr/lib/postgresql");
        assertThat(versions).as(MISSING).exists();
        try (Stream<Path> installed = Files.list(versions)) {
            binaries = installed
                    .map(version -> version.resolve("bin"))
                    .filter(bin -> Files.exists(bin.resolve("initdb")))
                    .max(Comparator.naturalOrder())
                    .orElseThrow(() -> new AssertionError(MISSING));
        }
        if (root) {
            Files.setOwner(
                    directory,
                    directory.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName("nobody"));
        }
    }

    /** Returns the URL of a database whose owner is not a superuser, as with a managed service. */
    public static String url(int... ports) {
        return IntStream.of(ports)
                .mapToObj(port -> "127.0.0.1:" + port)
                .collect(Collectors.joining(",", "jdbc:postgresql://", "/studio?user=studio"));
    }

    public int startPrimary() throws IOException {
        int port = Ports.next();
        run("initdb", "-D", "data" + port, "-U", "postgres", "-A", "trust", "-E", "UTF8", "--no-locale", "--no-sync");
        start(port);
        superuser(port).execute("create role studio login");
        superuser(port).execute("create database studio owner studio");
        return port;
    }

    public int startStandbyOf(int primary) throws IOException {
        return startStandbyOf(primary, Ports.next());
    }

    /** Loads a dump of the database at this URL into a new database on the same server, and returns the URL of that. */
    public String dumpAndLoad(int port, String url) throws IOException {
        String copy = "copy" + superuser(port).count("pg_database");
        String source = url.replaceFirst(".*/(\\w+)\\?.*", "$1");
        superuser(port).execute("create database " + copy + " owner studio");
        run("pg_dump", "-Fc", "-f", copy, "-d", connectionInfo(port) + " dbname=" + source);
        run("pg_restore", "--exit-on-error", "-d", connectionInfo(port) + " dbname=" + copy, copy);
        return url(port).replace("/studio", "/" + copy);
    }

    public int startStandbyOf(int primary, int port) throws IOException {
        run("pg_basebackup", "-D", "data" + port, "-d", connectionInfo(primary), "-R", "-c", "fast", "--no-sync");
        start(port);
        return port;
    }

    public void promote(int standby) {
        assertThat(superuser(standby).value("select pg_promote()")).isEqualTo("t");
    }

    public void stop(int port) throws IOException {
        run("pg_ctl", "-D", "data" + port, "-m", "fast", "stop");
        servers.remove(port).onExit().join();
    }

    void restartAsStandby(int port, int primary) throws IOException {
        Path data = directory.resolve("data" + port);
        Files.setOwner(Files.createFile(data.resolve("standby.signal")), Files.getOwner(data));
        Files.writeString(data.resolve("postgresql.auto.conf"), "primary_conninfo = '" + connectionInfo(primary) + "'");
        start(port);
    }

    int startPgBouncer(int server) throws IOException {
        assertThat(Path.of("/usr/sbin/pgbouncer")).as(MISSING).exists();
        int port = Ports.next();
        Path config = Files.writeString(directory.resolve("pgbouncer.ini"), """
                [databases]
                * = host=127.0.0.1 port=%d user=studio
                [pgbouncer]
                listen_addr = 127.0.0.1
                listen_port = %d
                unix_socket_dir =
                auth_type = any
                pool_mode = transaction
                default_pool_size = 3
                server_round_robin = 1
                """.formatted(server, port));
        Files.setOwner(config, Files.getOwner(directory));
        await(port, spawn("/usr/sbin/pgbouncer", config.toString()));
        return port;
    }

    public void start(int port) throws IOException {
        await(
                port,
                spawn("postgres", "-D", "data" + port, "-p", String.valueOf(port), "-h", "127.0.0.1", "-k", "", "-F"));
    }

    private void await(int port, Process server) {
        servers.put(port, server);
        Eventually.until(() -> {
            try {
                return superuser(port).count("pg_database") > 0;
            } catch (IllegalStateException e) {
                return false; // Still starting.
            }
        });
    }

    private static Sql superuser(int port) {
        return new Sql(url(port).replace("studio", "postgres"));
    }

    private static String connectionInfo(int port) {
        return "host=127.0.0.1 user=postgres port=" + port;
    }

    private void run(String program, String... arguments) throws IOException {
        int code = spawn(program, arguments).onExit().join().exitValue();
        assertThat(code).as(Files.readString(directory.resolve("log"))).isZero();
    }

    private Process spawn(String program, String... arguments) throws IOException {
        List<String> command = new ArrayList<>();
        if (root) { // Both servers refuse to run as root.
            command.addAll(List.of("setpriv", "--reuid=nobody", "--regid=nogroup", "--clear-groups"));
        }
        command.add(binaries.resolve(program).toString());
        command.addAll(List.of(arguments));
        return new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(
                        directory.resolve("log").toFile()))
                .start();
    }

    @Override
    public void close() {
        servers.values().forEach(Process::destroy);
        servers.values()
                .forEach(
                        server -> server.onExit().orTimeout(1, TimeUnit.MINUTES).join());
    }
}
