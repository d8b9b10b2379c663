package dev.bookpost.db;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.apache.commons.io.FileUtils;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.postgresql.ds.PGSimpleDataSource;

/**
 * A PostgreSQL server on a free loopback port, run from the bundled binaries. It serves embedded mode, code generation,
 * tests and benchmarks. Unlike the runner that comes with those binaries, it also works for root in a container, and
 * it reports why a server did not start.
 */
@NullMarked
public final class LocalPostgres implements AutoCloseable {

    private static final String LOG = "server.log";
    private static final String SYNC = "--sync-method=fsync";
    private static final List<String> DEFAULTS = List.of(
            "listen_addresses=127.0.0.1",
            "unix_socket_directories=",
            "timezone=UTC",
            "max_connections=300",
            // Ordinary errors quote personal data, and nothing rotates this log.
            "log_min_messages=fatal",
            "log_min_error_statement=panic");

    private final Path data;
    private final PostgresAccount account;
    private final Path programs;
    private final boolean temporary;
    private int port;

    private LocalPostgres(Path data, @Nullable Path binaryCache) throws IOException {
        this.data = Files.createDirectories(data).toRealPath();
        temporary = binaryCache == null;
        account = PostgresAccount.prepare(this.data);
        programs = PostgresBinaries.unpackInto(
                binaryCache == null || account.isOtherUser() ? PostgresBinaries.sharedCache() : binaryCache);
    }

    /** For another directory of the same server. */
    private LocalPostgres(LocalPostgres server, Path data) {
        this.data = data;
        temporary = server.temporary;
        account = server.account;
        programs = server.programs;
    }

    /**
     * Starts a server that needs no password and is deleted when it is closed or the JVM exits.
     *
     * @param settings PostgreSQL settings such as {@code fsync=on}; by default, commits are not flushed to disk
     */
    public static LocalPostgres temporary(String... settings) throws IOException {
        return temporaryIn(Path.of(System.getProperty("java.io.tmpdir")), settings);
    }

    static LocalPostgres temporaryIn(Path parent, String... settings) throws IOException {
        LocalPostgres server = new LocalPostgres(Files.createTempDirectory(parent, "bookpost-database"), null);
        Runtime.getRuntime().addShutdownHook(new Thread(server::close));
        server.initialize("--no-sync");
        server.start(Stream.concat(Stream.of("fsync=off", "synchronous_commit=off"), Stream.of(settings))
                .toList());
        return server;
    }

    /**
     * Starts a server that keeps its data, creating the data directory if necessary. The caller must close it.
     *
     * @param binaryCache an existing directory for the unpacked programs
     * @param password becomes the password of the user {@code postgres} before the server accepts connections
     */
    public static LocalPostgres durable(Path data, Path binaryCache, String password) throws IOException {
        LocalPostgres server = new LocalPostgres(data, binaryCache);
        server.removeDrafts();
        if (FileUtils.isEmptyDirectory(server.data.toFile())) {
            server.initializeAtomically();
        } else if (Files.exists(data.resolve("PG_VERSION"))) {
            server.checkVersion();
        }
        server.setPassword(password);
        Files.writeString(data.resolve("pg_hba.conf"), "host all all all scram-sha-256\n");
        server.start(List.of("fsync=on", "synchronous_commit=on", "full_page_writes=on"));
        return server;
    }

    public int port() {
        return port;
    }

    /** Returns the JDBC URL of a database for the user {@code postgres}, without a password. */
    public String url(String database) {
        return "jdbc:postgresql://localhost:%s/%s?user=postgres".formatted(port, database);
    }

    /** Returns unpooled connections to a database of a temporary server. */
    public DataSource dataSource(String database) {
        PGSimpleDataSource source = new PGSimpleDataSource();
        source.setUrl(url(database));
        return source;
    }

    /** Stops the server without a checkpoint, and returns when it has recovered on the same port. */
    public void crashAndRestart() throws IOException {
        run("pg_ctl", "restart", "--mode=immediate", "--log=" + LOG);
    }

    @Override
    public synchronized void close() {
        try {
            if (Files.exists(data.resolve("postmaster.pid"))) {
                run("pg_ctl", "stop", temporary ? "--mode=immediate" : "--mode=fast");
            }
            if (temporary) {
                FileUtils.deleteDirectory(data.toFile());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Runs initdb beside the data directory and then renames the result. A killed start therefore leaves only a draft,
     * which no server has ever used, and nothing in the data directory ever has to be deleted.
     */
    private void initializeAtomically() throws IOException {
        try {
            Path draft = Files.createTempDirectory(requireNonNull(data.getParent()), draftPrefix());
            Files.setOwner(draft, Files.getOwner(data));
            if (account.isOtherUser()) {
                Files.setAttribute(draft, "unix:gid", Files.getAttribute(data, "unix:gid"));
            }
            new LocalPostgres(this, draft).initialize(SYNC);
            Files.move(draft, data, StandardCopyOption.ATOMIC_MOVE); // Replaces only an empty directory.
            try (FileChannel parent = FileChannel.open(data.getParent())) {
                parent.force(true);
            }
        } catch (FileSystemException cannotReplace) { // a mount point, or a read-only parent
            initialize(SYNC);
        } finally {
            removeDrafts();
        }
    }

    private String draftPrefix() {
        return "." + data.getFileName() + ".initdb-";
    }

    /** What cannot be removed, because an orphaned initdb is still writing it, is removed at the next start. */
    private void removeDrafts() {
        File[] drafts = data.toFile().getParentFile().listFiles((parent, name) -> name.startsWith(draftPrefix()));
        Stream.ofNullable(drafts).flatMap(Stream::of).forEach(FileUtils::deleteQuietly);
    }

    private void setPassword(String password) throws IOException {
        try {
            runWithInput(
                    "alter user postgres password '" + password.replace("'", "''") + "'\n",
                    "postgres",
                    "--single",
                    "--exit_on_error=on",
                    "--log_min_error_statement=panic",
                    "postgres");
        } catch (IOException e) {
            if (Files.exists(data.resolve("postmaster.opts"))) { // Every server writes this file when it starts.
                throw e;
            }
            throw new IOException(
                    e.getMessage() + "\nThe directory is not empty, but no server seems to have run on it. If its first"
                            + " start was interrupted, move the directory away and start again.",
                    e);
        }
    }

    private void initialize(String syncOption) throws IOException {
        // The built-in locale behaves the same everywhere. The system's C.UTF-8 is missing on older macOS.
        run(
                "initdb",
                "--username=postgres",
                "--auth=trust",
                "--encoding=UTF8",
                "--locale=C",
                "--locale-provider=builtin",
                "--builtin-locale=C.UTF-8",
                syncOption);
    }

    private void checkVersion() throws IOException {
        String stored = Files.readString(data.resolve("PG_VERSION")).strip();
        String bundled = run("postgres", "--version").replaceFirst("(?s).*\\(PostgreSQL\\) (\\d+).*", "$1");
        if (!stored.equals(bundled)) {
            throw new IOException("""
                    The data in %1$s was written by PostgreSQL %2$s, but this version of Bookpost embeds \
                    PostgreSQL %3$s. The data was not changed. Start PostgreSQL %2$s on it and set BOOKPOST_DB_URL. \
                    You can then move it to a new data directory with the backup and restore commands.\
                    """.formatted(data, stored, bundled));
        }
    }

    private void start(List<String> settings) throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = socket.getLocalPort();
        }
        String options = Stream.concat(DEFAULTS.stream(), settings.stream())
                .collect(Collectors.joining(" -c ", "-p " + port + " -c ", ""));
        Path log = data.resolve(LOG);
        Files.deleteIfExists(log);
        try {
            run("pg_ctl", "start", "--log=" + LOG, "--options=" + options);
        } catch (IOException e) {
            throw Files.exists(log)
                    ? new IOException(
                            e.getMessage() + "\n" + Files.readString(log).strip(), e)
                    : e;
        }
    }

    private String run(String program, String... arguments) throws IOException {
        return runWithInput("", program, arguments);
    }

    private String runWithInput(String input, String program, String... arguments) throws IOException {
        ProcessBuilder command =
                account.command(programs.resolve(program).toString(), arguments).directory(data.toFile());
        Map<String, String> environment = command.environment();
        environment.keySet().removeIf(name -> name.startsWith("PG") || name.startsWith("BOOKPOST_"));
        environment.put("LC_ALL", "C");
        // Another user may be unable to enter the parent directories, such as /root, but inherits the working one.
        environment.put("PGDATA", account.isOtherUser() ? "/proc/self/cwd" : data.toString());
        Process process = command.start();
        // A PrintStream ignores a closed pipe: the program's own output explains an early exit better.
        try (var standardInput = new PrintStream(process.getOutputStream(), false, UTF_8)) {
            standardInput.print(input);
        }
        String output = new String(process.getInputStream().readAllBytes(), UTF_8).strip();
        if (process.onExit().join().exitValue() != 0) {
            throw new IOException("The embedded PostgreSQL in " + data + " failed:\n" + output);
        }
        return output;
    }
}
