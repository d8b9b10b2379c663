package dev.bookpost.bench;

import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.application.outbox.dispatch.ClaimEmailsUseCase;
import dev.bookpost.application.outbox.dispatch.DispatchObserver;
import dev.bookpost.application.outbox.dispatch.DispatcherSettings;
import dev.bookpost.application.outbox.heldemails.HeldEmails;
import dev.bookpost.application.outbox.routing.ProviderAssignments;
import dev.bookpost.domain.outbox.rules.MailRules;
import dev.bookpost.domain.outbox.store.ClaimSource;
import dev.bookpost.persistence.outbox.mysql.MysqlOutboxStore;
import dev.bookpost.tests.store.IdleEmails;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.jooq.SQLDialect;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;

/** The library on MariaDB or MySQL: its rate against db-scheduler's, and a claim in a crowded table. */
@NullMarked
final class MysqlBench {

    private static final int WARM_UP_EMAILS = 15_000;
    private static final int EMAILS = 5_000;
    private static final int ROUNDS = 5;
    private static final int BATCH = DispatcherSettings.DEFAULT.batch();

    /** No lease ends during a run, so no email is claimed twice. */
    private static final MailRules RULES = new MailRules(Duration.ofHours(1), 3, Duration.ofHours(1));

    private MysqlBench() {}

    static void run(BenchRun run, SQLDialect product)
            throws IOException, ExecutionException, InterruptedException, SQLException {
        try (MysqlInstallation site = new MysqlInstallation(product)) {
            String version = site.awaitVersion();
            BenchRun.check(
                    version.contains("MariaDB") == (product == SQLDialect.MARIADB),
                    "The server is %s, not %s. See tests/bench/README.md.".formatted(version, product.getName()));
            System.out.println("  Server version " + version);
            send(run, site);
            claim(run, site);
        }
    }

    private static void send(BenchRun run, MysqlInstallation site)
            throws IOException, ExecutionException, InterruptedException {
        String baseline = System.getProperty("bench.baseline");
        Sink sink = new Sink();
        List<MysqlSender> senders = new ArrayList<>();
        try {
            Path library = LibraryBench.library();
            senders.add(new MysqlSender(MysqlPeer.Mode.LIBRARY, library, site, sink));
            if (baseline != null) {
                senders.add(new MysqlSender(MysqlPeer.Mode.BASELINE, Path.of(baseline), site, sink));
            }
            senders.add(new MysqlSender(MysqlPeer.Mode.FETCH, library, site, sink));
            if (site.product == SQLDialect.MYSQL) {
                senders.add(new MysqlSender(MysqlPeer.Mode.LOCK_AND_FETCH, library, site, sink));
            }
            run.progress("warming up");
            for (MysqlSender sender : senders) {
                sender.send(run.size(WARM_UP_EMAILS));
            }
            List<List<Double>> rates = run.inTurns(senders, 0, ROUNDS, sender -> sender.send(run.size(EMAILS)));
            for (int i = 0; i < senders.size(); i++) {
                senders.get(i).rates.addAll(rates.get(i));
            }
        } finally {
            senders.forEach(MysqlSender::close);
        }
        senders.forEach(sender -> run.report("Emails per second, " + sender.mode.label, sender.rates));
        MysqlSender best = Collections.max(
                senders.stream().filter(sender -> !sender.mode.isLibrary()).toList(),
                Comparator.comparingDouble(peer -> BenchRun.median(peer.rates)));
        run.reportRatio("Our rate / rate of " + best.mode.label, senders.getFirst().rates, best.rates);
        if (baseline != null) {
            run.reportRatio("Our rate / the baseline's", senders.getFirst().rates, senders.get(1).rates);
        }
    }

    private static void claim(BenchRun run, MysqlInstallation site) throws SQLException {
        int pairs = run.size(200);
        int others = run.size(500_000);
        run.progress("adding %,d each of dead and scheduled emails".formatted(others));
        ClaimEmailsUseCase empty = prepare(site, "without_others", 2 * pairs, 0);
        ClaimEmailsUseCase crowded = prepare(site, "among_others", 2 * pairs, others);
        List<Double> alone = new ArrayList<>();
        List<Double> among = new ArrayList<>();
        for (int pair = 0; pair < 2 * pairs; pair++) {
            among.add(time(crowded));
            alone.add(time(empty));
        }
        run.report("Milliseconds for a claim without them", alone.subList(pairs, 2 * pairs));
        run.reportRatio(
                "Time of a claim: among them / without them",
                among.subList(pairs, 2 * pairs),
                alone.subList(pairs, 2 * pairs));
    }

    private static ClaimEmailsUseCase prepare(MysqlInstallation site, String name, int claims, int others)
            throws SQLException {
        HikariDataSource pool = site.createDatabase(name);
        MysqlBacklog.enqueue(pool, claims * BATCH, number -> MysqlPeer.email().group("order:" + number));
        IdleEmails.insert(pool, "DEAD", others);
        IdleEmails.insert(pool, "PENDING", others);
        DSL.using(pool, site.product).fetch("analyze table bookpost_email");
        return new ClaimEmailsUseCase(
                new MysqlOutboxStore(
                        pool, site.product, DSL.using(pool, site.product).fetchValue(DSL.currentSchema()), "bookpost_"),
                ClaimSource.QUEUE,
                RULES,
                new DispatchObserver() {});
    }

    private static double time(ClaimEmailsUseCase claims) {
        long begin = System.nanoTime();
        int claimed = claims.claimDue(BATCH, Set.of(), new ProviderAssignments(List.of(), null, new HeldEmails()))
                .leased()
                .size();
        double millis = (System.nanoTime() - begin) / 1e6;
        BenchRun.check(claimed == BATCH, "A claim took " + claimed + " emails instead of " + BATCH);
        return millis;
    }
}
