package dev.bookpost.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.jooq.DSLContext;
import org.jspecify.annotations.NullMarked;

/** CPU time in microseconds, of all that work on an email. The mail server runs in the benchmark's own process. */
@NullMarked
record CpuTime(double application, double database, double mailServer) {

    /** Reads what each has used since it started. */
    static CpuTime read(ProcessHandle application, DSLContext database) throws IOException {
        long backend = database.fetchSingle("select pg_backend_pid()").get(0, long.class);
        ProcessHandle server =
                ProcessHandle.of(backend).flatMap(ProcessHandle::parent).orElseThrow();
        return new CpuTime(
                micros(Stream.of(application)),
                micros(server.children()) + microsOfEndedChildren(server),
                micros(Stream.of(ProcessHandle.current())));
    }

    /** Counts processes such as autovacuum's workers. Only Linux reports their time, in hundredths of a second. */
    private static double microsOfEndedChildren(ProcessHandle parent) throws IOException {
        Path stat = Path.of("/proc", String.valueOf(parent.pid()), "stat");
        if (!Files.exists(stat)) {
            return 0;
        }
        String[] fields = Files.readString(stat).split(" ");
        return (Long.parseLong(fields[15]) + Long.parseLong(fields[16])) * 1e4;
    }

    private static double micros(Stream<ProcessHandle> processes) {
        return processes
                        .flatMap(process -> process.info().totalCpuDuration().stream())
                        .mapToLong(Duration::toNanos)
                        .sum()
                / 1e3;
    }

    /** Returns the time since an earlier reading, for each of that many emails. */
    CpuTime since(CpuTime before, int emails) {
        return new CpuTime(
                (application - before.application) / emails,
                (database - before.database) / emails,
                (mailServer - before.mailServer) / emails);
    }

    double total() {
        return application + database + mailServer;
    }
}
