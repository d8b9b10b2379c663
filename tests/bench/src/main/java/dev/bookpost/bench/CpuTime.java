package dev.bookpost.bench;

import java.time.Duration;
import java.util.stream.Stream;
import org.jooq.DSLContext;
import org.jspecify.annotations.NullMarked;

/** CPU time in microseconds, of all that work on an email. The mail server runs in the benchmark's own process. */
@NullMarked
record CpuTime(double application, double database, double mailServer) {

    /** Reads what each has used since it started. PostgreSQL's time is that of its processes that are still running. */
    static CpuTime read(ProcessHandle application, DSLContext database) {
        long backend = database.fetchSingle("select pg_backend_pid()").get(0, long.class);
        ProcessHandle server =
                ProcessHandle.of(backend).flatMap(ProcessHandle::parent).orElseThrow();
        return new CpuTime(
                micros(Stream.of(application)), micros(server.children()), micros(Stream.of(ProcessHandle.current())));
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
