package dev.bookpost.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.github.kagkarlsson.scheduler.serializer.Serializer;
import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.outbox.ValidatedEmails;
import dev.bookpost.smtp.outbox.payload.Payloads;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import org.jooq.DSLContext;
import org.jooq.SQLDialect;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;

/** Gives a {@link MysqlPeer} a database of its own, fills that with a backlog, and times how the peer sends it. */
@NullMarked
final class MysqlSender implements AutoCloseable {

    private static final String CREATE_TASKS = """
            create table scheduled_tasks (
                task_name varchar(100), task_instance varchar(100), task_data blob, execution_time datetime(6) not null,
                picked boolean not null, picked_by varchar(50), last_success datetime(6), last_failure datetime(6),
                consecutive_failures int, last_heartbeat datetime(6), version bigint not null, priority smallint,
                primary key (task_name, task_instance), index (execution_time), index (last_heartbeat))""";
    private static final String ADD_TASK = """
            insert into scheduled_tasks (task_name, task_instance, task_data, execution_time, picked, version)
            values ('mail', ?, ?, utc_timestamp(6), false, 1)""";

    final MysqlPeer.Mode mode;
    final List<Double> rates = new ArrayList<>();

    private final Sink sink;
    private final HikariDataSource pool;
    private final DSLContext sql;
    private final String classPath;
    private final Process process;
    private int backlogNumber;

    MysqlSender(MysqlPeer.Mode mode, Path library, MysqlInstallation site, Sink sink) throws IOException {
        this.mode = mode;
        this.sink = sink;
        pool = site.createDatabase(mode.name().toLowerCase(Locale.ROOT));
        sql = DSL.using(pool, site.product);
        if (!mode.isLibrary()) {
            sql.execute(CREATE_TASKS);
        }
        classPath =
                LibraryBench.classPath(site.product == SQLDialect.MYSQL ? "mysql-connector" : "mariadb-java", library);
        process = start(MysqlPeer.class, mode.name(), pool.getJdbcUrl(), String.valueOf(sink.port()));
    }

    private Process start(Class<?> main, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(
                List.of(System.getProperty("java.home") + "/bin/java", "-cp", classPath, main.getName()));
        command.addAll(List.of(arguments));
        return new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
    }

    /** Returns emails per second. */
    double send(int emails) throws IOException, InterruptedException {
        double rate;
        if (mode.isLibrary()) {
            int status = start(MysqlBacklog.class, pool.getJdbcUrl(), String.valueOf(emails))
                    .waitFor();
            BenchRun.check(status == 0, mode.label + " could not enqueue");
            rate = drain(emails, "bookpost_email", "lane in ('URGENT', 'SENDING')");
        } else {
            sql.connection(connection -> addTasks(connection, emails));
            rate = drain(emails, "scheduled_tasks", "true");
        }
        BenchRun.check(sink.surplus() == 0, mode.label + " sent " + sink.surplus() + " duplicates");
        return rate;
    }

    /** The keys ascend like the outbox's, because random ones would scatter db-scheduler's reads and writes. */
    private void addTasks(Connection connection, int emails) throws SQLException {
        byte[] task = Serializer.DEFAULT_JAVA_SERIALIZER.serialize(
                Payloads.write(ValidatedEmails.of(MysqlPeer.email()).getFirst().content()));
        backlogNumber++;
        try (PreparedStatement insert = connection.prepareStatement(ADD_TASK)) {
            connection.setAutoCommit(false);
            for (int number = 0; number < emails; number++) {
                insert.setString(1, "%03d-%06d".formatted(backlogNumber, number));
                insert.setBytes(2, task);
                insert.executeUpdate();
            }
            connection.commit();
        }
    }

    private double drain(int emails, String table, String unfinished) throws IOException, InterruptedException {
        sql.fetch("analyze table " + table);
        process.outputWriter(UTF_8).append("start\n").flush();
        long deadline = sink.await(emails) + TimeUnit.MINUTES.toNanos(1);
        while (sql.fetchExists(DSL.table(table), DSL.condition(unfinished))) {
            BenchRun.check(System.nanoTime() - deadline < 0, mode.label + " did not record all that it sent");
            TimeUnit.MILLISECONDS.sleep(1);
        }
        double rate = emails * 1e9 / (System.nanoTime() - sink.firstAcceptedAt());
        process.outputWriter(UTF_8).append("stop\n").flush();
        BenchRun.check(MysqlPeer.STOPPED.equals(process.inputReader(UTF_8).readLine()), mode.label + " did not stop");
        return rate;
    }

    @Override
    public void close() {
        process.destroy();
        process.onExit().join();
    }
}
