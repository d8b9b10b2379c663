package dev.bookpost.bench;

import com.github.kagkarlsson.scheduler.serializer.Serializer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** What the service is compared with. Like the service, they run in a process apart from the mail server. */
@NullMarked
final class Peers implements AutoCloseable {

    static final String CREATE_TASKS = """
            create table scheduled_tasks (
                task_name text, task_instance text, task_data bytea, execution_time timestamptz, picked boolean,
                picked_by text, last_success timestamptz, last_failure timestamptz, consecutive_failures int,
                last_heartbeat timestamptz, version bigint, priority smallint, primary key (task_name, task_instance));
            create index on scheduled_tasks (execution_time);
            create index on scheduled_tasks (last_heartbeat)""";
    static final String ADD_TASKS = """
            insert into scheduled_tasks (task_name, task_instance, task_data, execution_time, picked, version)
            select 'mail', gen_random_uuid(), ?, now(), false, 1 from generate_series(1, ?)""";

    private final Installation site;
    private final Process process;

    Peers(Installation site) throws IOException {
        this.site = site;
        site.sql.execute(CREATE_TASKS);
        List<String> command = Installation.javaCommand();
        command.addAll(List.of(
                "-cp",
                System.getProperty("java.class.path"),
                PeerMain.class.getName(),
                site.pool.getJdbcUrl(),
                String.valueOf(site.sink.port())));
        process = new ProcessBuilder(command)
                .inheritIO()
                .redirectInput(ProcessBuilder.Redirect.PIPE)
                .start();
    }

    /** Returns emails per second. */
    double sendWithScheduler(int emails) throws IOException, InterruptedException {
        site.sql.execute(ADD_TASKS, Serializer.DEFAULT_JAVA_SERIALIZER.serialize(Sample.JSON), emails);
        site.sql.execute("vacuum analyze scheduled_tasks");
        site.sql.execute("checkpoint");
        tell(PeerMain.RUN_SCHEDULER);
        double rate = DrainBench.rate(site, "scheduled_tasks", emails);
        tell("stop");
        return rate;
    }

    /** Returns emails per second for our SMTP client with no database. */
    double sendDirectly(int emails) throws IOException, InterruptedException {
        tell(String.valueOf(emails));
        return DrainBench.rate(site, "scheduled_tasks", emails);
    }

    private void tell(String command) throws IOException {
        process.outputWriter(StandardCharsets.UTF_8)
                .append(command)
                .append('\n')
                .flush();
    }

    @Override
    public void close() {
        process.destroy();
        process.onExit().join();
    }
}
