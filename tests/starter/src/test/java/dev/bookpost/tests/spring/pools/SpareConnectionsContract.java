package dev.bookpost.tests.spring.pools;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.util.Credentials;
import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.jdbc.Dbms;
import dev.bookpost.tests.jdbc.Jdbc;
import dev.bookpost.tests.jdbc.OnDatabases;
import dev.bookpost.tests.outbox.FakeGateway;
import dev.bookpost.tests.spring.databases.StarterContract;
import dev.bookpost.tests.spring.transaction.PublicMethods;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.mail.SimpleMailMessage;
import org.springframework.mail.javamail.JavaMailSender;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.MultiValueMap;
import org.springframework.web.util.UriComponentsBuilder;

/** The starter's own connections, beside a pool that gets its credentials as it would get a cloud's token. */
@Tag("slow")
@OnDatabases({Dbms.POSTGRESQL, Dbms.MARIADB, Dbms.MYSQL})
class SpareConnectionsContract {
    private static final int POOL_SIZE = 10;
    private static final Credentials EXPIRED = Credentials.of("expired", "expired");

    private final Set<Thread> earlierThreads = Thread.getAllStackTraces().keySet();
    private final FakeGateway gateway = new FakeGateway();
    private final AtomicInteger logins = new AtomicInteger();
    private volatile Credentials token;
    private final HikariDataSource pool = new HikariDataSource() {
        @Override
        public Credentials getCredentials() {
            logins.incrementAndGet();
            return token;
        }
    };
    private String url;
    private ConfigurableApplicationContext context;

    @Parameter
    Dbms dbms;

    @BeforeEach
    void start() {
        url = dbms.createLibraryDatabase();
        UriComponentsBuilder parts = UriComponentsBuilder.fromUriString(url.substring("jdbc:".length()));
        MultiValueMap<String, String> login = parts.build().getQueryParams();
        token = Credentials.of(login.getFirst("user"), login.getFirst("password"));
        pool.setJdbcUrl("jdbc:"
                + parts.replaceQueryParam("user").replaceQueryParam("password").build());
        pool.setCredentials(EXPIRED);
        pool.setMaximumPoolSize(POOL_SIZE);
        pool.setConnectionTimeout(Eventually.LONGEST.plusSeconds(10).toMillis()); // no test may pass by a timeout
        context = StarterContract.run(pool, gateway);
        Eventually.until(() -> pool.getHikariPoolMXBean().getTotalConnections() == POOL_SIZE);
        logins.set(0);
    }

    @AfterEach
    void shutdown_leaves_no_connection_open() {
        context.close();
        pool.close();
        String sessions = url.startsWith("jdbc:postgresql")
                ? "pg_stat_activity where datname = current_database() and backend_type = 'client backend'"
                : "information_schema.processlist where db = database()";
        // An open pool would also close its idle connections in the end, but would keep its thread.
        Eventually.until(() -> Thread.getAllStackTraces().keySet().stream()
                .noneMatch(
                        thread -> thread.getName().startsWith("bookpost-spare") && !earlierThreads.contains(thread)));
        try (HikariDataSource observer = Jdbc.pool(url, 1)) {
            Eventually.until(() -> Jdbc.count(observer, sessions) == 1);
        }
    }

    private void send() {
        SimpleMailMessage message = PublicMethods.message();
        message.setFrom("hello@shop.example");
        context.getBean(JavaMailSender.class).send(message);
    }

    private void awaitSent(int emails) {
        Eventually.until(() -> gateway.given().size() == emails);
    }

    @Test
    void a_read_only_transaction_sends_with_the_credentials_that_the_pool_supplies() {
        TransactionTemplate readOnly = new TransactionTemplate(new DataSourceTransactionManager(pool));
        readOnly.setReadOnly(true);

        readOnly.executeWithoutResult(status -> send());

        awaitSent(1);
    }

    @Test
    void requests_send_while_they_fill_the_pool_with_connections_that_spring_does_not_know_of() throws Exception {
        CountDownLatch poolIsFull = new CountDownLatch(POOL_SIZE);
        Callable<Object> request = () -> {
            try (Connection held = pool.getConnection()) {
                poolIsFull.countDown();
                Eventually.until(() -> poolIsFull.getCount() == 0);
                send();
                assertThat(context.getBean(MailOutbox.class).status(UUID.randomUUID()))
                        .isEmpty();
                return Jdbc.query(held, "select 1");
            }
        };

        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            for (Future<Object> result : threads.invokeAll(Collections.nCopies(3 * POOL_SIZE, request))) {
                result.get();
            }
        }

        awaitSent(3 * POOL_SIZE);
    }

    @Test
    void a_pool_with_idle_connections_needs_no_spare() {
        send();

        awaitSent(1);
        assertThat(logins).hasValue(0);
    }

    @Test
    void a_send_returns_to_the_pool_if_the_database_refuses_a_spare() throws SQLException {
        token = EXPIRED;
        List<Connection> held = new ArrayList<>();
        while (held.size() < POOL_SIZE) {
            held.add(pool.getConnection());
        }
        Thread request = Thread.ofPlatform().start(this::send);
        Eventually.until(() -> request.getState() == Thread.State.WAITING && logins.get() > 0);

        for (Connection connection : held) {
            connection.close();
        }

        awaitSent(1);
    }
}
