package dev.bookpost.tests.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import com.alibaba.druid.pool.DruidDataSource;
import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.testkit.FakeGateway;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.jdbc.Jdbc;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.apache.commons.dbcp2.BasicDataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.RowCallbackHandler;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.mail.javamail.JavaMailSender;
import org.springframework.transaction.support.TransactionTemplate;

/** The starter on each connection pool in docs/spring.md. */
@Tag("slow")
public abstract class PoolsContract {

    private static final int SIZE = 8;
    private static final int THREADS = 12;

    /** No test may pass by a timeout. */
    private static final Duration WAIT = Eventually.LONGEST.plusSeconds(10);

    enum Kind {
        HIKARI(0),
        HIKARI_BEHIND_THE_LAZY_PROXY(0),
        DRUID(1),
        DBCP(1),
        TOMCAT(1),
        TOMCAT_BEHIND_THE_LAZY_PROXY(1);

        private final int reserved;

        Kind(int reserved) {
            this.reserved = reserved;
        }
    }

    /** @param settings those that JDBC lets another library change, and the size */
    private record Pool(DataSource source, Supplier<List<?>> settings, AutoCloseable closer) implements AutoCloseable {

        Pool behindLazyProxy() {
            return new Pool(new LazyConnectionDataSourceProxy(source), settings, closer);
        }

        @Override
        public void close() {
            assertThatCode(closer::close).doesNotThrowAnyException();
        }
    }

    private final FakeGateway gateway = new FakeGateway();

    protected abstract String createDatabase();

    private static Pool open(Kind kind, String url) throws SQLException {
        return switch (kind) {
            case HIKARI -> hikari(url);
            case HIKARI_BEHIND_THE_LAZY_PROXY -> hikari(url).behindLazyProxy();
            case DRUID -> druid(url);
            case DBCP -> dbcp(url);
            case TOMCAT -> tomcat(url);
            case TOMCAT_BEHIND_THE_LAZY_PROXY -> tomcat(url).behindLazyProxy();
        };
    }

    private static Pool hikari(String url) {
        HikariDataSource pool = Jdbc.pool(url, SIZE);
        pool.setConnectionTimeout(WAIT.toMillis());
        return new Pool(pool, () -> List.of(pool.getConnectionTimeout(), pool.getMaximumPoolSize()), pool);
    }

    private static Pool druid(String url) {
        DruidDataSource pool = new DruidDataSource();
        pool.setUrl(url);
        pool.setMaxActive(SIZE);
        pool.setMaxWait(WAIT.toMillis());
        pool.setTestWhileIdle(false);
        return new Pool(pool, () -> List.of(pool.getMaxWait(), pool.getLoginTimeout(), pool.getMaxActive()), pool);
    }

    private static Pool dbcp(String url) {
        BasicDataSource pool = new BasicDataSource();
        pool.setUrl(url);
        pool.setMaxTotal(SIZE);
        pool.setMaxWait(WAIT);
        return new Pool(pool, () -> List.of(pool.getMaxWaitDuration(), pool.getMaxTotal()), pool);
    }

    /** This pool does not reset a connection that is returned, so it shows whatever the outbox leaves behind. */
    private static Pool tomcat(String url) throws SQLException {
        var pool = new org.apache.tomcat.jdbc.pool.DataSource();
        pool.setUrl(url);
        pool.setDriverClassName(DriverManager.getDriver(url).getClass().getName());
        pool.setInitialSize(0);
        pool.setMinIdle(0);
        pool.setMaxIdle(SIZE);
        pool.setMaxActive(SIZE);
        pool.setMaxWait((int) WAIT.toMillis());
        return new Pool(pool, () -> List.of(pool.getMaxWait(), pool.getMaxActive()), () -> pool.close(true));
    }

    @ParameterizedTest
    @EnumSource
    void emails_are_sent_from_any_transaction_and_from_a_full_pool_whose_settings_stay(Kind kind) throws SQLException {
        try (Pool pool = open(kind, createDatabase())) {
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
        CountDownLatch poolIsFull = new CountDownLatch(available);
        RowCallbackHandler send = row -> {
            poolIsFull.countDown();
            Eventually.until(() -> poolIsFull.getCount() == 0);
            sender.send(SpringHost.message("row@mail.example"));
        };
        List<CompletableFuture<Void>> requests = Stream.generate(() -> CompletableFuture.runAsync(
                        () -> new JdbcTemplate(pool).query("select 1", send),
                        task -> Thread.ofPlatform().daemon().start(task)))
                .limit(THREADS)
                .toList();
        Eventually.until(() -> requests.stream().allMatch(CompletableFuture::isDone));
        requests.forEach(CompletableFuture::join);
    }

    /** Borrows every connection at once, so it also finds one that was never returned. */
    private static Set<String> settingsOfConnections(DataSource pool) throws SQLException {
        List<Connection> held = new ArrayList<>();
        Set<String> settings = new HashSet<>();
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
        for (Connection connection : held) {
            connection.close();
        }
        return settings;
    }
}
