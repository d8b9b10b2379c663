package dev.bookpost.tests.spring.pools;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Named.named;

import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.outbox.OutboxConsole;
import dev.bookpost.outbox.OutboxStoreException;
import dev.bookpost.persistence.jdbc.ReadOnlyConnections;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.jdbc.Dbms;
import dev.bookpost.tests.jdbc.Jdbc;
import dev.bookpost.tests.jdbc.MysqlServer;
import dev.bookpost.tests.jdbc.OnDatabases;
import dev.bookpost.tests.jdbc.Sql;
import dev.bookpost.tests.operations.ConsoleClient;
import dev.bookpost.tests.outbox.FakeGateway;
import dev.bookpost.tests.spring.SpringHost;
import dev.bookpost.tests.spring.databases.StarterContract;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import javax.sql.DataSource;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.jdbc.support.JdbcUtils;
import org.springframework.mail.javamail.JavaMailSender;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Each pool whose connections the outbox replaces, when it has connected to a database that was read-only. Those sessions stay read-only
 * for as long as they live. H2 cannot become read-only while it is open.
 */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@OnDatabases({Dbms.POSTGRESQL, Dbms.MARIADB, Dbms.MYSQL})
class ReadOnlyPoolsContract {

    @Parameter
    Dbms dbms;

    /** On MariaDB and MySQL, the setting is global, so these tests have a server of their own. */
    private MysqlServer server;

    @BeforeParameterizedClassInvocation
    void startServer() {
        server = dbms == Dbms.POSTGRESQL ? null : new MysqlServer(dbms.product());
    }

    @AfterParameterizedClassInvocation
    void stopServer() {
        if (server != null) {
            server.close();
        }
    }

    private String createDatabase() {
        return server == null ? dbms.createLibraryDatabase() : server.createDatabase();
    }

    /** The start then migrates it through the pool. */
    private String createEmptyDatabase() {
        return server == null ? dbms.createDatabase() : server.createDatabase();
    }

    /** Applies to the sessions that begin afterwards. */
    private void setReadOnly(String url, boolean isReadOnly) {
        if (dbms == Dbms.POSTGRESQL) {
            Sql database = new Sql(url);
            database.executeAll(List.of(
                    "set default_transaction_read_only = off",
                    "alter database %s set default_transaction_read_only = %s"
                            .formatted(database.value("select current_database()"), isReadOnly)));
            return;
        }
        server.query("set global transaction read " + (isReadOnly ? "only" : "write"));
        if (dbms == Dbms.MYSQL) {
            // With MySQL's driver, HikariCP makes each new session writable again. This setting overrules a session.
            server.query(isReadOnly ? "set global super_read_only = on" : "set global read_only = off");
        }
    }

    /** Opens a pool for a URL. */
    interface Pool {
        TestPool open(String url);
    }

    static List<Named<Pool>> pools() {
        List<Named<Pool>> pools = new ArrayList<>();
        for (PoolsContract.Kind kind : PoolsContract.Kind.values()) {
            pools.add(named(kind.name(), url -> PoolsContract.open(kind, url)));
        }
        pools.add(named("Tomcat 10.1.48", url -> TestPool.tomcat(url, "10.1.48")));
        for (String version : List.of("3.0.1", "3.2.1", "3.3")) {
            pools.add(named("Agroal " + version, url -> TestPool.agroal(url, version, false)));
            pools.add(named("Agroal " + version + " with a sorter", url -> TestPool.agroal(url, version, true)));
        }
        return pools;
    }

    /** A wrapper hides the class of the pool's connections, by which the outbox recognises the pool. */
    static List<Named<Pool>> wrappedPools() {
        return List.of(
                named(
                        "Agroal behind the lazy proxy",
                        url -> TestPool.agroal(url, "3.0.1", false).behindLazyProxy()),
                named("HikariCP behind a tracer", url -> TestPool.hikari(url).behindTracer()),
                named("Druid behind a tracer", url -> TestPool.druid(url).behindTracer()),
                named(
                        "DBCP behind a tracer",
                        url -> PoolsContract.open(PoolsContract.Kind.DBCP, url).behindTracer()),
                named("Tomcat behind a tracer", url -> TestPool.tomcat(url).behindTracer()));
    }

    /** An application that has queued one email, and has not begun to send. */
    private final class Application implements AutoCloseable {
        private final FakeGateway gateway = new FakeGateway();
        private final String url;
        private final TestPool pool;
        private final ConfigurableApplicationContext context;

        Application(Pool kind) {
            this(kind, createDatabase());
        }

        Application(Pool kind, String url) {
            this.url = url;
            pool = kind.open(url);
            context = StarterContract.run(
                    pool.source(),
                    gateway,
                    "--bookpost.outbox.dispatch=false",
                    "--bookpost.outbox.spare-connections=0");
            send("queued@mail.example");
        }

        void send(String address) {
            context.getBean(JavaMailSender.class).send(SpringHost.message(address));
        }

        /** Fills the pool. The connections that it has already are made like the new ones. */
        void connectWhileReadOnly() throws SQLException {
            List<Connection> held = new ArrayList<>();
            while (held.size() < TestPool.SIZE) {
                held.add(pool.source().getConnection());
                Jdbc.query(
                        held.getLast(),
                        url.startsWith("jdbc:postgresql")
                                ? "set default_transaction_read_only = on"
                                : "set session transaction read only");
            }
            held.forEach(JdbcUtils::closeConnection);
        }

        void startSending() {
            context.getBean(JdbcMailOutbox.class).start();
        }

        void assertSendsOnce(String... recipients) {
            JdbcMailOutbox outbox = context.getBean(JdbcMailOutbox.class);
            Eventually.within(
                    Duration.ofSeconds(90),
                    () -> outbox.list(Set.of(MailState.SENT), null, 10).items().size() == recipients.length);
            assertThat(gateway.given()).extracting(mail -> mail.recipient()).containsExactlyInAnyOrder(recipients);
        }

        @Override
        public void close() {
            context.close();
            pool.close();
        }
    }

    private void fillPoolWhileReadOnly(Application application) throws SQLException {
        setReadOnly(application.url, true);
        try {
            application.connectWhileReadOnly();
        } finally {
            setReadOnly(application.url, false);
        }
    }

    @ParameterizedTest
    @MethodSource({"pools", "wrappedPools"})
    void sending_resumes_and_the_application_is_lent_no_dead_connection(Pool kind) throws SQLException {
        try (Application application = new Application(kind, createEmptyDatabase())) {
            fillPoolWhileReadOnly(application);

            application.startSending();

            application.assertSendsOnce("queued@mail.example");
            application.context.close();
            application.connectWhileReadOnly(); // runs a statement on each connection of the pool
        }
    }

    @ParameterizedTest
    @MethodSource("pools")
    void an_email_is_queued_outside_a_transaction(Pool kind) throws SQLException {
        try (Application application = new Application(kind)) {
            fillPoolWhileReadOnly(application);

            application.send("later@mail.example");

            application.startSending();
            application.assertSendsOnce("queued@mail.example", "later@mail.example");
        }
    }

    /** The starter keeps its reserved connection for as long as that is valid, so marking it for the pool would not replace it. */
    @ParameterizedTest
    @MethodSource("pools")
    void a_connection_that_is_given_up_is_broken_even_before_it_is_returned(Pool kind) throws SQLException {
        try (TestPool pool = kind.open(createDatabase());
                Connection reserved = pool.source().getConnection()) {
            assertThatThrownBy(() -> ReadOnlyConnections.retryingOnAnother(
                            pool.source(), work -> work.run(reserved), connection -> {
                                throw new SQLException("cannot execute UPDATE in a read-only transaction", "25006");
                            }))
                    .isInstanceOf(SQLException.class);

            assertThatThrownBy(() -> Jdbc.query(reserved, "select 1")).isInstanceOf(SQLException.class);
        }
    }

    @Test
    void a_connection_that_spring_keeps_for_the_calling_thread_stays_open() throws SQLException {
        try (Application application = new Application(TestPool::hikari)) {
            DataSource aware = new TransactionAwareDataSourceProxy(application.pool.source());
            TransactionTemplate supports = new TransactionTemplate(new DataSourceTransactionManager(aware));
            supports.setPropagationBehavior(TransactionDefinition.PROPAGATION_SUPPORTS);
            try (JdbcMailOutbox library = MailOutbox.builder(aware).build()) {
                fillPoolWhileReadOnly(application);

                supports.executeWithoutResult(status -> {
                    assertThat(Jdbc.query(aware, "select 1")).containsExactly("1");
                    assertThatThrownBy(library::pause).isInstanceOf(OutboxStoreException.class);
                    assertThat(Jdbc.query(aware, "select 2")).containsExactly("2");
                });
            }
        }
    }

    /** The outbox has then given up a pool's worth in vain, and really waits before it gives up more. */
    @Test
    @Tag("full")
    @Tag("setups")
    void sending_resumes_if_the_outbox_ran_while_the_database_was_read_only() throws SQLException {
        List<Application> applications =
                pools().stream().map(Named::getPayload).map(Application::new).toList();
        try {
            for (Application each : applications) {
                setReadOnly(each.url, true);
                each.connectWhileReadOnly();
                each.startSending();
                ConsoleClient console =
                        new ConsoleClient(() -> OutboxConsole.builder(each.context.getBean(JdbcMailOutbox.class)));
                Eventually.until(() -> console.page("/").contains("The database is read-only"));
                each.connectWhileReadOnly();
            }
            applications.forEach(each -> setReadOnly(each.url, false));

            applications.forEach(each -> each.assertSendsOnce("queued@mail.example"));
        } finally {
            applications.forEach(each -> setReadOnly(each.url, false));
            applications.forEach(Application::close);
        }
    }
}
