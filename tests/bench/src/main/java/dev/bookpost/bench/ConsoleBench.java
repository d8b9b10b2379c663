package dev.bookpost.bench;

import dev.bookpost.bench.ConsoleSite.Cost;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jooq.SQLDialect;
import org.jspecify.annotations.NullMarked;

/** What the console's pages cost among a million finished emails: without losses, with 10,000 open, and once those are resent. */
@NullMarked
final class ConsoleBench {
    private static final int EMAILS = 1_000_000;
    private static final int LOSSES = 10_000;

    /** A round repeats each page for this long, so that quick pages get many samples and slow ones only one. */
    private static final int MILLIS_PER_PAGE = 250;

    /** Otherwise the JVM would still be compiling the pages without losses, and flatter the later ratios. */
    private static final int FIRST_WARM_UP_ROUNDS = 3;

    private static final double TWICE = 2;
    private static final double A_THIRD = 1.0 / 3;
    private static final double THREE_TENTHS = 0.3;
    private static final double NO_TARGET = Double.POSITIVE_INFINITY;

    /** A page, with its highest allowed ratios while losses are open: to its cost without losses, and to the baseline's time. */
    private record Page(String name, String path, double toNone, double toBaseline) {}

    private static final List<Page> PAGES = List.of(
            new Page("Overview", "/", NO_TARGET, THREE_TENTHS),
            new Page("All", "/mails", TWICE, NO_TARGET),
            new Page("Waiting", "/mails?state=WAITING", TWICE, NO_TARGET),
            new Page("Sent", "/mails?state=SENT", TWICE, NO_TARGET),
            new Page("Dead", "/mails?state=DEAD", TWICE, NO_TARGET),
            new Page("Expired", "/mails?state=EXPIRED", TWICE, NO_TARGET),
            new Page("Undelivered", "/mails?state=UNDELIVERED", NO_TARGET, THREE_TENTHS),
            new Page("Search", "/mails?q=customer7%40mail.example", TWICE, NO_TARGET),
            new Page("Confirmation", ConsoleSite.CONFIRMATION, NO_TARGET, A_THIRD));

    private ConsoleBench() {}

    static void onPostgres(BenchRun run) throws IOException, ExecutionException, InterruptedException {
        System.out.println("  PostgreSQL");
        run(run, () -> Installation.createDatabase(run));
    }

    static void onMariaDb(BenchRun run) throws IOException, ExecutionException, InterruptedException {
        // With the defaults, filling the tables takes longer than all the rest.
        try (MysqlInstallation server = new MysqlInstallation(
                SQLDialect.MARIADB, "--innodb-buffer-pool-size=2G", "--innodb-log-file-size=1G")) {
            System.out.println("  " + server.awaitVersion());
            run(run, () -> server.createDatabase("console" + System.nanoTime()).getJdbcUrl());
        }
    }

    private static void run(BenchRun run, Supplier<String> newDatabase)
            throws IOException, ExecutionException, InterruptedException {
        String jar = System.getProperty("bench.baseline");
        try (ConsoleSite ours = new ConsoleSite(newDatabase.get(), LibraryBench.library());
                ConsoleSite baseline = jar == null ? null : new ConsoleSite(newDatabase.get(), Path.of(jar))) {
            compare(run, baseline == null ? List.of(ours) : List.of(ours, baseline));
        }
    }

    private static void compare(BenchRun run, List<ConsoleSite> sites)
            throws IOException, ExecutionException, InterruptedException {
        ConsoleSite ours = sites.getFirst();
        int many = run.size(LOSSES);
        int few = many / 10;
        run.progress("filling the outbox");
        sites.parallelStream().forEach(site -> {
            site.database.fill(run.size(EMAILS), many + few);
            site.database.analyze();
        });
        List<List<Cost>> none = measure(run, sites, run.quick() ? 0 : FIRST_WARM_UP_ROUNDS);

        run.progress("resending " + few);
        ours.database.bounce(many, few);
        Cost ofFew = ours.resendAll(few);
        for (ConsoleSite baseline : sites.subList(1, sites.size())) { // its pages must have the same copies to read
            baseline.database.bounce(many, few);
            baseline.resendAll(few);
        }

        sites.forEach(site -> site.database.bounce(0, many));
        List<List<Cost>> open = measure(run, sites, 1);

        run.progress("resending " + many);
        Cost ofMany = ours.resendAll(many);
        List<Cost> settled = measure(run, List.of(ours), 1).getFirst();

        for (int i = 0; i < PAGES.size(); i++) {
            Page page = PAGES.get(i);
            Cost withNone = none.getFirst().get(i);
            Cost withOpen = open.getFirst().get(i);
            System.out.println("  " + page.name());
            print("no losses", withNone, "");
            print(many + " open", withOpen, ratios(withOpen, withNone, page.toNone()));
            print("settled", settled.get(i), ratios(settled.get(i), withNone, TWICE));
            if (sites.size() > 1) {
                printBaseline("no losses", none.getLast().get(i), withNone, NO_TARGET);
                printBaseline(many + " open", open.getLast().get(i), withOpen, page.toBaseline());
            }
        }
        System.out.println("  Resend all");
        double small = ofFew.rows() / few;
        double large = ofMany.rows() / many;
        print(few + " emails", ofFew, "%.1f rows each".formatted(small));
        print(
                many + " emails",
                ofMany,
                "%.1f rows each; higher / lower: %s"
                        .formatted(large, ratio(Math.max(small, large) / Math.min(small, large), TWICE)));
    }

    /** Returns, for each site, the median cost of each page. */
    private static List<List<Cost>> measure(BenchRun run, List<ConsoleSite> sites, int warmUpRounds)
            throws IOException, ExecutionException, InterruptedException {
        return run.inTurns(sites, warmUpRounds, run.rounds(), ConsoleBench::loadPages).stream()
                .map(ConsoleBench::medians)
                .toList();
    }

    private static List<Cost> loadPages(ConsoleSite site) throws IOException, InterruptedException {
        List<Cost> costs = new ArrayList<>();
        for (Page page : PAGES) {
            List<Cost> loads = new ArrayList<>();
            while (loads.stream().mapToDouble(Cost::millis).sum() < MILLIS_PER_PAGE) {
                loads.add(site.load(page.path()));
            }
            costs.add(median(loads));
        }
        return costs;
    }

    private static List<Cost> medians(List<List<Cost>> rounds) {
        return IntStream.range(0, PAGES.size())
                .mapToObj(page -> rounds.stream().map(round -> round.get(page)).toList())
                .map(ConsoleBench::median)
                .toList();
    }

    private static Cost median(List<Cost> costs) {
        return new Cost(
                BenchRun.median(costs.stream().map(Cost::millis).toList()),
                BenchRun.median(costs.stream().map(Cost::rows).toList()));
    }

    private static void printBaseline(String state, Cost theirs, Cost ours, double target) {
        print("baseline, " + state, theirs, "our time / its time: " + ratio(ours.millis() / theirs.millis(), target));
    }

    private static void print(String state, Cost cost, String comparison) {
        System.out.printf("    %-22s %,10.1f ms %,12.0f rows   %s%n", state, cost.millis(), cost.rows(), comparison);
    }

    private static String ratios(Cost cost, Cost withNone, double target) {
        return "relative to no losses: time %s, rows %s"
                .formatted(
                        ratio(cost.millis() / withNone.millis(), target),
                        ratio(cost.rows() / Math.max(1, withNone.rows()), target));
    }

    private static String ratio(double ratio, double target) {
        String verdict = ratio <= target ? "met" : "MISSED";
        return target == NO_TARGET
                ? "%.2f".formatted(ratio)
                : "%.2f (target %.2f %s)".formatted(ratio, target, verdict);
    }
}
