package dev.bookpost.tests.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.outbox.OutgoingEmail;
import dev.bookpost.outbox.TestOutboxes;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.jdbc.Jdbc;
import dev.bookpost.tests.jdbc.MysqlServer;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jooq.exception.DataAccessException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Four processes send while eight threads enqueue and retention runs. The processes also migrate at the same time. */
@Tag("full")
@Tag("crashes")
class ManyProcessesTest {

    private static final int EMAILS = 20_000;
    private static final int THREADS = 8;
    private static final int GROUPS = 25 * THREADS;
    private static final Set<Integer> DEADLOCK_OR_LOCK_TIMEOUT = Set.of(1213, 1205);
    private static final Duration LONGEST = Duration.ofMinutes(10);

    private final AtomicInteger commits = new AtomicInteger();
    private final AtomicInteger cleanedUp = new AtomicInteger();
    private final List<Exception> errors = new CopyOnWriteArrayList<>();
    private volatile boolean finished;
    private StoreUnderTest database;
    private MailOutbox outbox;

    @TempDir
    Path folder;

    private interface Faults {
        void inject(MysqlServer server, Workers workers) throws IOException;
    }

    @ParameterizedTest
    @EnumSource
    void each_email_is_sent_once_and_in_order(MysqlServer.Product product) throws Exception {
        // With a short lease, a process that the machine starves would rightly have its emails sent again.
        assertThat(run(product, LONGEST, (server, workers) -> {})).doesNotHaveDuplicates();

        assertThat(errors).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void nothing_is_lost_when_processes_and_the_database_are_killed(MysqlServer.Product product) throws Exception {
        run(product, Duration.ofSeconds(15), (server, workers) -> {
            for (int step = 1; step <= 8; step++) {
                int reached = step * EMAILS / 10;
                Eventually.within(LONGEST, () -> commits.get() >= reached);
                if (step % 4 == 0) {
                    server.crash();
                } else {
                    workers.killAndRestart(step % 4);
                }
            }
        });

        assertThat(errors)
                .noneMatch(error ->
                        error instanceof SQLException sql && DEADLOCK_OR_LOCK_TIMEOUT.contains(sql.getErrorCode()));
    }

    /** Checks that exactly the committed orders got their emails, in order, and returns every send. */
    private List<String> run(MysqlServer.Product product, Duration lease, Faults faults) throws Exception {
        try (MysqlServer server = new MysqlServer(product);
                ExecutorService threads = Executors.newCachedThreadPool()) {
            String url = server.createDatabase();
            try (Workers workers = new Workers(url, folder, 4, lease)) {
                workers.awaitStart();
                open(url);
                long start = System.nanoTime();
                Future<?> retention = threads.submit(this::applyRetention);
                List<Future<?>> application = IntStream.range(0, THREADS)
                        .<Future<?>>mapToObj(thread -> threads.submit(() -> enqueue(thread)))
                        .toList();
                faults.inject(server, workers);
                for (Future<?> thread : application) {
                    thread.get();
                }
                Eventually.within(LONGEST, this::isDrained);
                finished = true;
                retention.get(); // the last cleanup would skip the rows that this thread has locked
                List<String> sent = workers.sent().stream()
                        .filter(line -> !line.startsWith("started"))
                        .toList();
                System.out.printf(
                        "%s: %d orders, %d sends, %d repeated, %d errors, %d cleaned up, %d s%n",
                        product,
                        Jdbc.count(database.pool, "shop_order"),
                        sent.size(),
                        sent.size() - Set.copyOf(sent).size(),
                        errors.size(),
                        cleanedUp.get(),
                        TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - start));
                System.out.println(workers.log()); // it explains any repeat
                check(sent);
                assertThat(workers.log()).doesNotContainIgnoringCase("lock wait timeout");
                return sent;
            } finally {
                finished = true;
            }
        }
    }

    private void open(String url) {
        database = new StoreUnderTest(url);
        outbox = TestOutboxes.builderFor(database.store)
                .from("hello@shop.example")
                .build();
        Jdbc.query(database.pool, "create table shop_order (id int primary key)");
    }

    @AfterEach
    void closePool() {
        if (database != null) {
            database.close();
        }
    }

    private boolean isDrained() {
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(200)); // counting is not free
        return Jdbc.count(database.pool, "bookpost_email where lane <> 'FINISHED'") == 0;
    }

    private void check(List<String> sent) {
        List<Integer> ordered = sent.stream()
                .filter(line -> line.endsWith(StoreFixture.ANN))
                .map(line -> Integer.valueOf(line.split(" ")[0]))
                .distinct()
                .toList();
        List<Integer> committed = Jdbc.query(database.pool, "select id from shop_order order by id").stream()
                .map(Integer::valueOf)
                .toList();
        assertThat(committed).hasSizeGreaterThanOrEqualTo(EMAILS);
        assertThat(ordered.stream().sorted().toList()).isEqualTo(committed);
        assertThat(ordered.stream()
                        .filter(ManyProcessesTest::hasGroup)
                        .collect(Collectors.groupingBy(ManyProcessesTest::groupOf)))
                .allSatisfy((group, numbers) -> assertThat(numbers).isSorted());
        assertThat(cleanedUp).hasPositiveValue();
        database.store.applyRetention(Duration.ofDays(1), 1);
        assertThat(database.contents()).isZero();
    }

    private static int groupOf(int number) {
        return number / 2 % GROUPS;
    }

    private static boolean hasGroup(int number) {
        return groupOf(number) < GROUPS / 2;
    }

    /** A group belongs to one thread, so its order is defined. */
    private void enqueue(int thread) {
        Random random = new Random(thread);
        for (int number = thread; commits.get() < EMAILS && !finished; number += THREADS) {
            try (Connection connection = Jdbc.begin(database.pool)) {
                order(connection, 2 * number, random);
                if (random.nextInt(10) == 0) { // two emails of one group become visible at once
                    order(connection, 2 * number + 1, random);
                }
                if (random.nextInt(20) == 0) {
                    connection.rollback();
                } else {
                    connection.commit();
                    commits.incrementAndGet();
                }
            } catch (SQLException e) {
                errors.add(e);
            }
        }
    }

    private void order(Connection connection, int number, Random random) throws SQLException {
        Jdbc.query(connection, "insert into shop_order values (" + number + ")");
        OutgoingEmail email = StoreFixture.welcome(StoreFixture.ANN)
                .kind(String.valueOf(number))
                .dedupKey("order " + number);
        if (hasGroup(number)) {
            email.group("group " + groupOf(number));
        }
        switch (random.nextInt(25)) {
            case 0 -> email.text("x".repeat(40_000));
            case 1 -> email.cc("bob@mail.example");
            case 2 -> email.bulk();
            case 3 -> outbox.enqueue(connection, email);
            case 4 -> outbox.withdraw(connection, outbox.enqueue(connection, StoreFixture.welcome(StoreFixture.ANN)));
            default -> {}
        }
        outbox.enqueue(connection, email);
    }

    private void applyRetention() {
        while (!finished) {
            try {
                cleanedUp.addAndGet(database.store.applyRetention(Duration.ofSeconds(1), 500));
            } catch (DataAccessException e) {
                errors.add(e.getCause() instanceof SQLException cause ? cause : e);
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100));
        }
    }
}
