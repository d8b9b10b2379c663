package dev.bookpost.tests.schema;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.http.LogRecorder;
import dev.bookpost.tests.jdbc.Jdbc;
import dev.bookpost.tests.jdbc.MysqlServer;
import dev.bookpost.tests.store.IdleEmails;
import dev.bookpost.tests.store.StoreFixture;
import dev.bookpost.tests.upgrade.ReleasedTables;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A new release migrates 300,000 emails while the application keeps enqueueing, and a report has read the table. */
@Tag("full")
@Tag("limits")
class RollingUpgradeTest {

    /** The tries and pauses before this warning add up to over a minute. */
    private static final int WARNINGS = 7;

    @ParameterizedTest
    @EnumSource
    void no_request_fails_and_the_migration_finishes_after_the_long_transaction(MysqlServer.Product product)
            throws Exception {
        try (MysqlServer server = new MysqlServer(product);
                HikariDataSource pool = Jdbc.pool(ReleasedTables.loadMariaDbDump(4, server.createDatabase()), 10);
                MailOutbox running = MailOutbox.builder(pool)
                        .skipMigrations()
                        .from("hello@shop.example")
                        .build();
                LogRecorder log = new LogRecorder("dev.bookpost.db");
                ExecutorService threads = Executors.newCachedThreadPool();
                Connection report = Jdbc.begin(pool)) {
            IdleEmails.insert(pool, "SENT", 300_000);
            running.enqueue(
                    report, StoreFixture.welcome(StoreFixture.ANN)); // loads its classes before any request is timed
            report.commit();
            Jdbc.query(report, "select count(*) from bookpost_email");

            Future<?> upgrade =
                    threads.submit(() -> MailOutbox.builder(pool).build().close());
            List<Future<LongSummaryStatistics>> visitors = Stream.generate(
                            () -> threads.submit(() -> enqueueUntil(upgrade, pool, running)))
                    .limit(4)
                    .toList();
            Eventually.within(Duration.ofMinutes(5), () -> upgrade.isDone() || log.events.size() >= WARNINGS);
            assertThat(upgrade).isNotDone();
            report.commit();

            upgrade.get();
            for (Future<LongSummaryStatistics> visitor : visitors) {
                System.out.println(product + ", milliseconds per request: " + visitor.get());
            }
            assertThat(MailOutbox.builder(pool).isMigrated()).isTrue();
        }
    }

    /** The database fails a request that has waited five seconds for the migration's lock. */
    private static LongSummaryStatistics enqueueUntil(Future<?> upgrade, DataSource pool, MailOutbox outbox)
            throws SQLException {
        LongSummaryStatistics millis = new LongSummaryStatistics();
        try (Connection connection = Jdbc.begin(pool)) {
            Jdbc.query(connection, "set lock_wait_timeout = 5");
            while (!upgrade.isDone()) {
                long start = System.nanoTime();
                outbox.enqueue(
                        connection, StoreFixture.welcome(StoreFixture.ANN).cc("bob@mail.example"));
                connection.commit();
                millis.accept(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start));
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(200)); // five requests a second
            }
        }
        return millis;
    }
}
