package dev.bookpost.bench;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.NullMarked;

/** What it costs an application to queue an email through {@code JavaMailSender.send}, and through the SQL function. */
@NullMarked
final class InterfacesBench {

    private static final int ROUNDS = 5;
    private static final String FUNCTION = "select outbox_enqueue(?, ?, ?, ?)";
    private static final String PLAIN_INSERT = "insert into plain_email values (?, ?, ?, ?)";

    /** A size of emails, and how many of them a round has. */
    private record Size(String name, int characters, int emails, int warmUpRounds) {}

    private static final List<Size> SIZES = List.of(
            new Size("1 kB", 1_000, 1_000, 5), new Size("30 kB", 30_000, 500, 3), new Size("1 MB", 1_000_000, 20, 1));

    private InterfacesBench() {}

    static void run(BenchRun run) throws IOException, ExecutionException, InterruptedException, SQLException {
        List<SpringSide> sides = new ArrayList<>(List.of(SpringSide.withOutbox(run), SpringSide.direct(run)));
        try {
            String starter = System.getProperty("bench.baseline.starter");
            if (starter != null) {
                sides.add(SpringSide.withRelease(run, Path.of(System.getProperty("bench.baseline")), Path.of(starter)));
            }
            for (Size size : SIZES) {
                compareSenders(run, sides, size);
            }
        } finally {
            sides.forEach(SpringSide::close);
        }
        compareFunction(run);
    }

    private static void compareSenders(BenchRun run, List<SpringSide> sides, Size size)
            throws IOException, ExecutionException, InterruptedException {
        List<List<SpringSide.Call>> calls = run.inTurns(
                sides, size.warmUpRounds, ROUNDS, side -> side.send(run.size(size.emails), size.characters));
        List<SpringSide.Call> ours = calls.getFirst();
        run.heading("JavaMailSender.send with its commit, " + size.name);
        run.report("Microseconds", ours, SpringSide.Call::micros);
        run.report("CPU microseconds: JVM", ours, call -> call.cpu().application());
        run.report("  PostgreSQL", ours, call -> call.cpu().database());
        run.reportRatio(
                "Time / that of sending directly to a local server", ours, calls.get(1), SpringSide.Call::micros);
        if (calls.size() > 2) {
            run.reportRatio(
                    "CPU, with PostgreSQL's / the baseline's",
                    ours,
                    calls.getLast(),
                    call -> call.cpu().application() + call.cpu().database());
        }
    }

    private static void compareFunction(BenchRun run) throws IOException, SQLException {
        run.heading("The SQL function with its commit");
        try (Installation site = new Installation(run);
                Connection connection = site.pool.getConnection()) {
            site.sql.execute("create table plain_email (recipient text, subject text, plain text, html text)");
            for (Size size : SIZES) {
                List<VariedEmail> emails = VariedEmail.ofSize(size.characters);
                List<Double> function = new ArrayList<>();
                List<Double> plain = new ArrayList<>();
                for (int i = 0; i < run.size(size.emails); i++) {
                    function.add(micros(connection, FUNCTION, emails.get(i % emails.size())));
                    plain.add(micros(connection, PLAIN_INSERT, emails.get(i % emails.size())));
                }
                run.report("Microseconds, " + size.name, function);
                run.reportRatio("  relative to a plain INSERT", function, plain);
            }
        }
    }

    private static double micros(Connection connection, String sql, VariedEmail email) throws SQLException {
        long start = System.nanoTime();
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            statement.setString(1, email.to());
            statement.setString(2, email.subject());
            statement.setString(3, email.text());
            statement.setString(4, email.html());
            statement.execute();
        }
        return (System.nanoTime() - start) / 1e3;
    }
}
