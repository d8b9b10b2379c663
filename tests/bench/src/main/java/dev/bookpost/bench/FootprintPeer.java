package dev.bookpost.bench;

import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.outbox.MailServer;
import dev.bookpost.outbox.OutgoingEmail;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * An application that opens the packaged library and enqueues one email. At a line of input it prints what that has cost,
 * and it then stays idle until its input ends.
 */
@NullMarked
final class FootprintPeer {

    /** What it prints, in this order. */
    static final List<String> MEASURES = List.of(
            "Milliseconds for open()",
            "Milliseconds from open() to the first accepted email",
            "Milliseconds of CPU time until then",
            "Megabytes of resident memory, on Linux",
            "Classes loaded",
            "Megabytes of heap after a collection",
            "Megabytes outside the heap",
            "Threads");

    private FootprintPeer() {}

    /** Takes the database URL and the SMTP port. */
    public static void main(String[] arguments) throws Exception {
        try (HikariDataSource pool = new HikariDataSource()) {
            pool.setJdbcUrl(arguments[0]);
            pool.getConnection().close();
            double[] before = usage();
            long start = System.nanoTime();
            try (JdbcMailOutbox outbox = MailOutbox.builder(pool)
                    .smtp(MailServer.unencrypted("localhost", Integer.parseInt(arguments[1])))
                    .from(LibraryPeer.FROM)
                    .open()) {
                long opened = System.nanoTime();
                try (Connection connection = pool.getConnection()) {
                    connection.setAutoCommit(false);
                    outbox.enqueue(
                            connection,
                            OutgoingEmail.to(LibraryPeer.TO)
                                    .subject(LibraryPeer.SUBJECT)
                                    .text(LibraryPeer.TEXT)
                                    .html(LibraryPeer.HTML));
                    connection.commit();
                }
                outbox.wakeUp();
                BenchRun.check(System.in.read() >= 0, "The benchmark has ended");
                long accepted = System.nanoTime();
                double[] after = usage();
                System.out.println((opened - start) / 1e6 + " " + (accepted - start) / 1e6 + " "
                        + IntStream.range(0, after.length)
                                .mapToObj(i -> String.valueOf(after[i] - before[i]))
                                .collect(Collectors.joining(" ")));
                System.in.readAllBytes();
            }
        }
    }

    private static double residentMegabytes() throws IOException {
        Path status = Path.of("/proc/self/status");
        return !Files.exists(status)
                ? Double.NaN
                : Files.readAllLines(status).stream()
                        .filter(line -> line.startsWith("VmRSS:"))
                        .mapToDouble(line -> Long.parseLong(line.replaceAll("\\D", "")) * 1024 / 1e6)
                        .sum();
    }

    private static double[] usage() throws IOException {
        System.gc();
        return new double[] {
            (double) ProcessHandle.current()
                    .info()
                    .totalCpuDuration()
                    .orElseThrow()
                    .toMillis(),
            residentMegabytes(),
            ManagementFactory.getClassLoadingMXBean().getLoadedClassCount(),
            ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed() / 1e6,
            ManagementFactory.getMemoryMXBean().getNonHeapMemoryUsage().getUsed() / 1e6,
            ManagementFactory.getThreadMXBean().getThreadCount()
        };
    }
}
