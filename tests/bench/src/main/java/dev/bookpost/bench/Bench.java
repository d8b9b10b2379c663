package dev.bookpost.bench;

import dev.bookpost.db.LocalPostgres;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jooq.SQLDialect;

/** Runs the benchmarks that are named on the command line, or all on PostgreSQL. Each compares two things within one run. */
public final class Bench {

    private interface Scenario {
        void run(BenchRun run) throws Exception;
    }

    private Bench() {}

    private static Map<String, Scenario> scenarios() {
        Map<String, Scenario> scenarios = new LinkedHashMap<>();
        scenarios.put("rush", run -> {
            BookingBench.rush(run);
            StudioBench.local(run);
            StudioBench.distant(run);
            StudioBench.waitlists(run);
        });
        scenarios.put("rush-rooms", BookingBench::rush);
        scenarios.put("rush-local", StudioBench::local);
        scenarios.put("rush-distant", StudioBench::distant);
        scenarios.put("rush-waitlists", StudioBench::waitlists);
        scenarios.put("overload", BookingBench::overload);
        scenarios.put("drain", DrainBench::drain);
        scenarios.put("snapshot", DrainBench::snapshot);
        scenarios.put("scale", DrainBench::scale);
        scenarios.put("data", DataSizeBench::run);
        scenarios.put("import", ImportBench::run);
        scenarios.put("events", EventsBench::run);
        scenarios.put("webhook", WebhookBench::run);
        scenarios.put("latency", OutboxBench::latency);
        scenarios.put("claims", OutboxBench::claims);
        scenarios.put("enqueue", OutboxBench::enqueue);
        scenarios.put("library", LibraryBench::run);
        scenarios.put("interfaces", InterfacesBench::run);
        scenarios.put("groups", GroupsBench::run);
        scenarios.put("keeping", KeepingBench::run);
        scenarios.put("distance", DistanceBench::run);
        scenarios.put("footprint", FootprintBench::run);
        scenarios.put("console", run -> {
            ConsoleBench.onPostgres(run);
            ConsoleBench.onMariaDb(run);
        });
        scenarios.put("console-postgres", ConsoleBench::onPostgres);
        scenarios.put("console-mariadb", ConsoleBench::onMariaDb);
        scenarios.put("mariadb", run -> MysqlBench.run(run, SQLDialect.MARIADB));
        scenarios.put("mysql", run -> MysqlBench.run(run, SQLDialect.MYSQL));
        return scenarios;
    }

    /** @param arguments scenarios, and {@code --quick}: too little for a verdict, enough to see that all of it runs */
    public static void main(String[] arguments) throws Exception {
        Map<String, Scenario> scenarios = scenarios();
        List<String> names = new ArrayList<>(List.of(arguments));
        boolean quick = names.remove("--quick");
        if (!scenarios.keySet().containsAll(names)) {
            System.err.println("Usage: ./bookpost bench [--quick] [" + String.join(" ", scenarios.keySet()) + "]");
            System.exit(2);
        }
        if (names.isEmpty()) {
            names.addAll(scenarios.keySet());
            names.removeIf(name -> name.startsWith("rush-")); // They are the parts of rush.
            // These need a server that is not bundled.
            names.removeAll(List.of("mariadb", "mysql"));
            names.removeIf(name -> name.startsWith("console"));
        }
        System.out.printf(
                "Java %s, %s, %d cores%n",
                Runtime.version(), System.getProperty("os.name"), Runtime.getRuntime().availableProcessors());
        if (quick) {
            System.out.println("A quick run only shows that the scenarios work. Do not rely on its figures.");
        }
        try (LocalPostgres server =
                LocalPostgres.temporary("fsync=on", "synchronous_commit=on", "full_page_writes=on")) {
            for (String name : names) {
                System.out.println(name);
                scenarios.get(name).run(new BenchRun(server, quick));
            }
        }
    }
}
