package dev.bookpost.tests.spring.pools;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.http.LogRecorder;
import dev.bookpost.tests.jdbc.Dbms;
import dev.bookpost.tests.jdbc.Jdbc;
import dev.bookpost.tests.jdbc.OnDatabases;
import dev.bookpost.tests.outbox.FakeGateway;
import dev.bookpost.tests.spring.SpringHost;
import dev.bookpost.tests.spring.databases.StarterContract;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.RowCallbackHandler;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.support.JdbcUtils;
import org.springframework.mail.javamail.JavaMailSender;
import org.springframework.transaction.support.TransactionTemplate;

/** The starter on each connection pool in docs/using/special-setups.md. */
@Tag("slow")
@OnDatabases
class PoolsContract {

    private static final int SIZE = TestPool.SIZE;
    private static final int THREADS = 12;

    enum Kind {
        HIKARI(0),
        HIKARI_BEHIND_THE_LAZY_PROXY(0),
        DRUID(1),
        DBCP(1),
        TOMCAT(1),
        TOMCAT_BEHIND_THE_LAZY_PROXY(1),
        TOMCAT_JNDI(1);

        private final int reserved;

        Kind(int reserved) {
            this.reserved = reserved;
        }
    }

    private final FakeGateway gateway = new FakeGateway();
    private final Set<Thread> earlierThreads = Thread.getAllStackTraces().keySet();

    @Parameter
    Dbms dbms;

    static TestPool open(Kind kind, String url) {
        return switch (kind) {
            case HIKARI -> TestPool.hikari(url);
            case HIKARI_BEHIND_THE_LAZY_PROXY -> TestPool.hikari(url).behindLazyProxy();
            case DRUID -> TestPool.druid(url);
            case DBCP -> TestPool.dbcp(url, "org.apache.commons.dbcp2");
            case TOMCAT -> TestPool.tomcat(url);
            case TOMCAT_BEHIND_THE_LAZY_PROXY -> TestPool.tomcat(url).behindLazyProxy();
            case TOMCAT_JNDI -> TestPool.dbcp(url, "org.apache.tomcat.dbcp.dbcp2");
        };
    }

    @ParameterizedTest
    @EnumSource
    void emails_are_sent_from_any_transaction_and_from_a_full_pool_whose_settings_stay(Kind kind) throws SQLException {
        try (TestPool pool = open(kind, dbms.createDatabase())) {
            Set<String> connectionsBefore = settingsOfConnections(pool.source());
            List<?> before = pool.settings().get();

            try (ConfigurableApplicationContext context = StarterContract.run(pool.source(), gateway)) {
                JavaMailSender sender = context.getBean(JavaMailSender.class);
                sendFromTransactions(pool.source(), sender);
                sendFromRowCallbacks(pool.source(), sender, SIZE - kind.reserved);
                Eventually.until(() -> gateway.given().size() >= 2 + THREADS);
            }

            assertThat(gateway.given())
                    .extracting(mail -> mail.recipient())
                    .hasSize(2 + THREADS)
                    .contains("committed@mail.example", "read-only@mail.example")
                    .doesNotContain("rolled-back@mail.example");
            assertThat(pool.settings().get()).isEqualTo(before);
            assertThat(settingsOfConnections(pool.source())).isEqualTo(connectionsBefore);
        }
    }

    /** HikariCP never takes a connection back. */
    @ParameterizedTest
    @EnumSource(names = {"DRUID", "DBCP", "TOMCAT", "TOMCAT_JNDI"})
    void emails_are_sent_after_an_idle_pool_has_reclaimed_connections(Kind kind) throws SQLException {
        try (TestPool pool = open(kind, dbms.createLibraryDatabase())) {
            pool.reclaimAfterSeconds().accept(300);
            try (ConfigurableApplicationContext context = StarterContract.run(pool.source(), gateway)) {
                stopOutbox(context);
                Connection first = pool.source().getConnection();
                Connection second = pool.source().getConnection();

                pool.reclaimAfterSeconds().accept(1);
                Eventually.until(() -> pool.inUse().getAsInt() <= 1); // it has taken connections back
                // If it has taken the spare and only one of these, the other would be counted as the spare.
                JdbcUtils.closeConnection(first);
                JdbcUtils.closeConnection(second);

                awaitSpare(pool, kind);
                pool.reclaimAfterSeconds().accept(300); // or a slow machine would lose the requests' connections
                awaitEndOfSweep();
                awaitSpare(pool, kind);
                assertSendsFromAFullPool(context, kind);
            }
        }
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.MATCH_NONE, names = ".*LAZY_PROXY")
    void emails_are_sent_after_every_connection_was_killed(Kind kind) throws SQLException {
        String url = dbms.createLibraryDatabase();
        try (TestPool pool = open(kind, url);
                ConfigurableApplicationContext context = StarterContract.run(pool.source(), gateway);
                LogRecorder log = new LogRecorder("dev.bookpost.spring.internal.transaction")) {
            pool.validateOnBorrow().run();
            stopOutbox(context);
            assertSendsFromAFullPool(context, kind); // so that HikariCP's spares are open

            killConnections(url);

            if (pool.source() instanceof HikariDataSource hikari) {
                hikari.getHikariPoolMXBean().softEvictConnections(); // it would notice only after half a second
            } else {
                Eventually.until(() -> log.messages().stream().anyMatch(line -> line.contains("has been replaced")));
                // That one may have been borrowed during the killing, and killed too.
                readOnly(context)
                        .executeWithoutResult(
                                status -> context.getBean(JdbcMailOutbox.class).stats());
            }
            assertSendsFromAFullPool(context, kind);
        }
    }

    /** As a {@code @RefreshScope} bean is, when the password has changed. */
    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.MATCH_NONE, names = ".*LAZY_PROXY")
    void emails_are_sent_after_the_pool_was_replaced(Kind kind) {
        try (RotatingLogin login = new RotatingLogin(dbms.createLibraryDatabase());
                RefreshedPool refreshed = new RefreshedPool(() -> open(kind, login.url()));
                ConfigurableApplicationContext context = StarterContract.run(refreshed.proxy(), gateway)) {
            stopOutbox(context);
            login.changePassword();

            TestPool next = refreshed.refresh();

            awaitSpare(next, kind);
            assertSendsFromAFullPool(context, kind);
        }
    }

    /**
     * Closes the outbox, and waits for its threads to end, because a periodic check could still borrow a connection. The listeners have
     * finished by then, and their thread only stays idle for ten seconds.
     */
    private void stopOutbox(ConfigurableApplicationContext context) {
        context.getBean(JdbcMailOutbox.class).close();
        Eventually.until(() -> Thread.getAllStackTraces().keySet().stream()
                .filter(thread ->
                        !earlierThreads.contains(thread) && !thread.getName().equals("outbox-listeners"))
                .noneMatch(thread -> thread.getName().matches("(outbox|housekeeping).*")));
    }

    /** The outbox must be stopped, so that a connection in use can only be the spare. */
    private static void awaitSpare(TestPool pool, Kind kind) {
        Eventually.until(() -> pool.inUse().getAsInt() == kind.reserved);
    }

    /** DBCP opens a replacement for each connection before it takes the next, so it may count a spare that it is about to take. */
    private static void awaitEndOfSweep() {
        Eventually.until(() -> Thread.getAllStackTraces().values().stream()
                .flatMap(Stream::of)
                .noneMatch(frame -> frame.getMethodName().matches("removeAbandoned|checkAbandoned")));
    }

    private static TransactionTemplate readOnly(ConfigurableApplicationContext context) {
        TransactionTemplate readOnly =
                new TransactionTemplate(new DataSourceTransactionManager(context.getBean(DataSource.class)));
        readOnly.setReadOnly(true);
        return readOnly;
    }

    private void assertSendsFromAFullPool(ConfigurableApplicationContext context, Kind kind) {
        TransactionTemplate readOnly = readOnly(context);
        Runnable send = sendOnceFull(context.getBean(JavaMailSender.class), SIZE - kind.reserved);

        runAtOnce(() -> readOnly.executeWithoutResult(status -> send.run()));

        assertThat(context.getBean(JdbcMailOutbox.class).sendDue()).isEqualTo(THREADS);
    }

    private static void killConnections(String url) throws SQLException {
        try (Connection admin = DriverManager.getConnection(url)) {
            if (url.startsWith("jdbc:postgresql")) {
                Jdbc.query(admin, """
                        select pg_terminate_backend(pid, 50000) from pg_stat_activity
                        where datname = current_database() and pid <> pg_backend_pid()""");
            } else if (url.startsWith("jdbc:h2")) {
                Jdbc.query(
                        admin,
                        "select abort_session(session_id) from information_schema.sessions where session_id <> session_id()");
            } else {
                String others = "information_schema.processlist where db = database() and id <> connection_id()";
                for (String id : Jdbc.query(admin, "select id from " + others)) {
                    Jdbc.query(admin, "kill " + id);
                }
            }
        }
    }

    private static void sendFromTransactions(DataSource pool, JavaMailSender sender) {
        TransactionTemplate transaction = new TransactionTemplate(new DataSourceTransactionManager(pool));
        transaction.executeWithoutResult(status -> {
            sender.send(SpringHost.message("rolled-back@mail.example"));
            status.setRollbackOnly();
        });
        transaction.executeWithoutResult(status -> sender.send(SpringHost.message("committed@mail.example")));
        transaction.setReadOnly(true);
        transaction.executeWithoutResult(status -> sender.send(SpringHost.message("read-only@mail.example")));
    }

    /** Outside a transaction, Spring does not know that such a callback holds a connection. */
    private static void sendFromRowCallbacks(DataSource pool, JavaMailSender sender, int available) {
        Runnable send = sendOnceFull(sender, available);
        runAtOnce(() -> new JdbcTemplate(pool).query("select 1", (RowCallbackHandler) row -> send.run()));
    }

    private static Runnable sendOnceFull(JavaMailSender sender, int available) {
        CountDownLatch poolIsFull = new CountDownLatch(available);
        return () -> {
            poolIsFull.countDown();
            Eventually.until(() -> poolIsFull.getCount() == 0);
            sender.send(SpringHost.message("row@mail.example"));
        };
    }

    private static void runAtOnce(Runnable request) {
        List<CompletableFuture<Void>> requests = Stream.generate(() -> CompletableFuture.runAsync(
                        request, task -> Thread.ofPlatform().daemon().start(task)))
                .limit(THREADS)
                .toList();
        Eventually.until(() -> requests.stream().allMatch(CompletableFuture::isDone));
        requests.forEach(CompletableFuture::join);
    }

    /** Borrows every connection at once, so it also finds one that was never returned. */
    private static Set<String> settingsOfConnections(DataSource pool) throws SQLException {
        List<Connection> held = new ArrayList<>();
        Set<String> settings = new HashSet<>();
        try {
            while (held.size() < SIZE) {
                Connection connection = pool.getConnection();
                held.add(connection);
                settings.add("timeout %d, auto-commit %s, read-only %s, isolation %d"
                        .formatted(
                                connection.getNetworkTimeout(),
                                connection.getAutoCommit(),
                                connection.isReadOnly(),
                                connection.getTransactionIsolation()));
            }
        } finally {
            held.forEach(JdbcUtils::closeConnection);
        }
        return settings;
    }
}
