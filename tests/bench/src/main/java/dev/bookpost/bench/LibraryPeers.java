package dev.bookpost.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.github.kagkarlsson.scheduler.serializer.Serializer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Two {@link LibraryPeer} processes that send the same emails, one with the library and one with db-scheduler. */
@NullMarked
final class LibraryPeers implements AutoCloseable {

    private final Installation site;
    private final String classPath;
    private final Process library;
    private final Process scheduler;

    LibraryPeers(Installation site, int smtpPort, List<String> jvmOptions) throws IOException {
        this(site, smtpPort, jvmOptions, LibraryBench.library());
    }

    LibraryPeers(Installation site, int smtpPort, List<String> jvmOptions, Path jar) throws IOException {
        classPath = LibraryBench.classPath("postgresql", jar);
        this.site = site;
        site.sql.execute("drop table if exists scheduled_tasks");
        site.sql.execute(Peers.CREATE_TASKS);
        library = start("library", smtpPort, jvmOptions);
        scheduler = start("scheduler", smtpPort, jvmOptions);
    }

    Drain sendWithLibrary(int emails) throws IOException, InterruptedException {
        site.sql.fetch(
                "select count(outbox_enqueue(?, ?, ?, ?)) from generate_series(1, ?)",
                LibraryPeer.TO,
                LibraryPeer.SUBJECT,
                LibraryPeer.TEXT,
                LibraryPeer.HTML,
                emails);
        return drain(library, "email_outbox", emails);
    }

    Drain sendWithScheduler(int emails) throws IOException, InterruptedException {
        String task = String.join("\f", LibraryPeer.SUBJECT, LibraryPeer.TEXT, LibraryPeer.HTML);
        site.sql.execute(Peers.ADD_TASKS, Serializer.DEFAULT_JAVA_SERIALIZER.serialize(task), emails);
        return drain(scheduler, "scheduled_tasks", emails);
    }

    private Drain drain(Process peer, String table, int emails) throws IOException, InterruptedException {
        site.sql.execute("vacuum analyze " + table);
        site.sql.execute("checkpoint");
        CpuTime before = CpuTime.read(peer.toHandle(), site.sql);
        peer.outputWriter(UTF_8).append("start\n").flush();
        double rate = DrainBench.rate(site, table, emails);
        CpuTime cpu = CpuTime.read(peer.toHandle(), site.sql).since(before, emails);
        peer.outputWriter(UTF_8).append("stop\n").flush();
        return new Drain(rate, cpu);
    }

    private Process start(String peer, int smtpPort, List<String> jvmOptions) throws IOException {
        List<String> command = new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/java"));
        command.addAll(jvmOptions);
        Optional.ofNullable(System.getProperty("bench.jvm")).ifPresent(command::add);
        command.addAll(List.of(
                "-cp", classPath, LibraryPeer.class.getName(), peer, site.pool.getJdbcUrl(), String.valueOf(smtpPort)));
        return new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
    }

    @Override
    public void close() {
        library.destroy();
        scheduler.destroy();
        library.onExit().join();
        scheduler.onExit().join();
    }
}
