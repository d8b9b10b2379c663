package dev.bookpost.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.application.outbox.dispatch.DispatcherSettings;
import dev.bookpost.bootstrap.Main;
import dev.bookpost.db.Migrations;
import dev.bookpost.domain.outbox.MailGateway;
import dev.bookpost.smtp.outbox.client.Relay;
import dev.bookpost.smtp.outbox.client.SmtpMailGateway;
import dev.bookpost.smtp.outbox.client.SmtpOptions;
import dev.bookpost.smtp.outbox.client.SmtpProvider;
import dev.bookpost.smtp.outbox.mime.Composer;
import dev.bookpost.smtp.studio.BookpostComposer;
import java.io.BufferedReader;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.jooq.DSLContext;
import org.jooq.SQLDialect;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A database, a mail server and any number of real {@code serve} processes, with default settings and a 256 MB heap. */
@NullMarked
final class Installation implements AutoCloseable {

    private static final String ADD_MAILS = """
            insert into email_outbox
                (kind, version, reference, group_key, recipient, locale, payload, next_attempt_at, dead, reason)
            select 'booking-confirmed', 1, id, coalesce(?, cast(id as text)), 'minji@mail.example', 'ko', cast(? as jsonb),
                   now() + cast(? as interval), reason is not null, reason
            from (select gen_random_uuid() as id, cast(? as text) as reason from generate_series(1, ?)) as mail""";

    final HikariDataSource pool = new HikariDataSource();
    final DSLContext sql = DSL.using(pool, SQLDialect.POSTGRES);
    final Sink sink;
    private final String classPath;
    private final List<Process> processes = new CopyOnWriteArrayList<>();

    Installation(BenchRun run) throws IOException {
        this(run, System.getProperty("bench.classpath", System.getProperty("java.class.path")));
    }

    /** Runs the service from this class path, on the current schema. */
    Installation(BenchRun run, String classPath) throws IOException {
        this(createDatabase(run), classPath);
        Migrations.migrate(pool);
    }

    private Installation(String databaseUrl, String classPath) throws IOException {
        this.classPath = classPath;
        pool.setJdbcUrl(databaseUrl);
        sink = new Sink();
        Runtime.getRuntime().addShutdownHook(new Thread(this::stopProcesses));
    }

    /** Runs the service from this class path, on the schema that it creates itself. */
    static Installation withOwnSchema(BenchRun run, String classPath) throws IOException {
        Installation site = new Installation(createDatabase(run), classPath);
        site.serve();
        site.stopProcesses();
        return site;
    }

    static String createDatabase(BenchRun run) {
        String name = "bench" + System.nanoTime();
        DSL.using(run.server().dataSource("postgres"), SQLDialect.POSTGRES)
                .createDatabase(name)
                .execute();
        return run.server().url(name);
    }

    /** Starts a process and returns its HTTP port once it is ready. {@code -Dbench.jvm} adds a JVM option, such as a
     * profiler, and {@code -Dbench.classpath} runs another build. */
    int serve(String... options) throws IOException {
        return serveAt(pool.getJdbcUrl(), options);
    }

    /** Like {@link #serve}, but reaches the database at another address, such as a proxy's. */
    int serveAt(String databaseUrl, String... options) throws IOException {
        int port;
        try (ServerSocket free = new ServerSocket(0)) {
            port = free.getLocalPort();
        }
        List<String> command = javaCommand();
        Optional.ofNullable(System.getProperty("bench.jvm")).ifPresent(command::add);
        command.addAll(List.of(
                "-cp",
                classPath,
                Main.class.getName(),
                "serve",
                "--db-url=" + databaseUrl,
                "--http-port=" + port,
                "--public-url=http://localhost:" + port,
                "--mail-from=" + Sample.SENDER.value(),
                "--throttle-factor=10000"));
        if (Stream.of(options).noneMatch(option -> option.startsWith("--mail-url="))) {
            command.addAll(List.of("--smtp-host=localhost", "--smtp-security=none", "--smtp-port=" + sink.port()));
        }
        command.addAll(List.of(options));
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().keySet().removeIf(name -> name.startsWith("BOOKPOST_"));
        builder.environment().put("BOOKPOST_SECRET_KEY", "a-key-that-is-only-used-for-benchmarks");
        Process process = builder.start();
        processes.add(process);
        StringBuilder output = new StringBuilder();
        BufferedReader lines = process.inputReader(UTF_8);
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            if (line.matches("Bookpost +at .*")) {
                Thread.ofPlatform()
                        .daemon()
                        .start(() -> lines.lines()
                                .filter(text -> text.contains("ERROR"))
                                .forEach(System.err::println));
                return port;
            }
            output.append(line).append('\n');
        }
        throw new IOException("serve did not start:\n" + output);
    }

    /** Returns the start of a command line, with the launcher's JVM options. The service and its peers all use it. */
    static List<String> javaCommand() {
        List<String> command = new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/java", "-Xmx256m"));
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .filter(option -> option.startsWith("-XX:"))
                .forEach(command::add);
        return command;
    }

    MailGateway bookingGateway() {
        return bookingGateway(sink.port());
    }

    static MailGateway bookingGateway(int smtpPort) {
        Relay relay = new Relay("localhost", smtpPort, Relay.Security.NONE, null, null);
        Composer composer = new BookpostComposer(
                Sample.SENDER, Sample.SENDER.domain(), "https://hangang.example", () -> null, null);
        return new SmtpMailGateway(
                relay,
                Sample.SENDER,
                composer,
                DispatcherSettings.DEFAULT.sendDeadline(),
                SmtpOptions.DEFAULT.withFinalReplyTimeout(Duration.ZERO),
                SmtpProvider.of(relay));
    }

    void enqueue(int emails) {
        enqueue(sql, emails, null);
    }

    /** Without a group, each email has its own. */
    static void enqueue(DSLContext transaction, int emails, @Nullable String group) {
        transaction.execute(ADD_MAILS, group, Sample.JSON, "0", null, emails);
    }

    void addLaterAndDeadEmails(int each) {
        sql.execute(ADD_MAILS, null, "{}", "1 year", null, each);
        sql.execute(ADD_MAILS, null, "{}", "0", "REFUSED", each);
    }

    /** Adds members whose session tokens are their numbers. Number 0 is an operator. */
    void addMembers(int count) {
        sql.execute("""
                insert into member (id, email, name, locale, time_zone, email_confirmed, role)
                select md5('member' || i)::uuid, i || '@mail.example', 'Member ' || i, 'en', 'UTC', true,
                       case i when 0 then 'OPERATOR' else 'MEMBER' end
                from generate_series(0, ?) i""", count);
        sql.execute("""
                insert into member_token (digest, member_id, purpose, about, expires_at)
                select sha256(i::text::bytea), md5('member' || i)::uuid, 'SESSION', 'bench', now() + interval '1 day'
                from generate_series(0, ?) i""", count);
    }

    /** Adds a resource that can be booked at every full hour. */
    UUID addResource(int capacity) {
        return sql.fetchSingle("""
                insert into resource (names, time_zone, capacity, lengths, every_minutes)
                values ('{"en": "Room"}', 'UTC', ?, '{50}', 60) returning id""", capacity).get(0, UUID.class);
    }

    void stopProcesses() {
        processes.forEach(process -> process.toHandle().destroy());
        processes.forEach(process -> process.onExit().join());
        processes.clear();
    }

    @Override
    public void close() {
        stopProcesses();
        pool.close();
    }
}
