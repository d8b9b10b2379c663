package dev.bookpost.tests.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.search.EmailQuery;
import dev.bookpost.domain.outbox.store.OutboxStore;
import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.outbox.MailOutboxBuilder;
import dev.bookpost.outbox.OutgoingEmail;
import dev.bookpost.outbox.TestOutboxes;
import dev.bookpost.persistence.outbox.mysql.MysqlOutboxStore;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.jdbc.Dbms;
import dev.bookpost.tests.jdbc.Jdbc;
import dev.bookpost.tests.jdbc.MysqlServer;
import dev.bookpost.tests.jdbc.OnDatabases;
import dev.bookpost.tests.outbox.OutboxContract;
import jakarta.mail.Message;
import jakarta.mail.Session;
import jakarta.mail.internet.MimeMessage;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jooq.SQLDialect;
import org.jooq.impl.DSL;
import org.jooq.tools.jdbc.JDBCUtils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The outbox stays out of the way of an application on MySQL or MariaDB with the server's default settings. */
@OnDatabases({Dbms.MARIADB, Dbms.MYSQL})
class GuestContract extends StoreFixture {

    private static final int DEADLOCK = 1213;

    /** Its statements fail instead of waiting for a lock. */
    private HikariDataSource impatientPool() {
        HikariDataSource pool = Jdbc.pool(database.url, 2);
        pool.setConnectionInitSql("set innodb_lock_wait_timeout = 1");
        return pool;
    }

    private void enqueueOneOfEachShape(Connection connection) {
        try {
            outbox.enqueue(connection, welcome(ANN));
            outbox.enqueue(
                    connection,
                    welcome(ANN)
                            .bulk()
                            .group("group")
                            .dedupKey(UUID.randomUUID().toString()));
            outbox.enqueue(connection, welcome(ANN).cc("bob@mail.example").text("x".repeat(50_000)));
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_borrowed_connection_keeps_its_isolation_level(boolean autoCommit) throws SQLException {
        try (HikariDataSource one = Jdbc.pool(database.url, 1)) {
            one.setAutoCommit(autoCommit);
            OutboxStore store = StoreUnderTest.mysqlStore(one, JDBCUtils.dialect(database.url));
            MailOutbox.builder(one).build().close();
            store.stats();
            store.isIdle();
            store.call(tx -> "reads nothing");

            try (Connection application = Jdbc.begin(one)) {
                List<String> before = Jdbc.query(application, "select id from bookpost_email");
                commit(welcome(ANN));

                assertThat(Jdbc.query(application, "select id from bookpost_email"))
                        .isEqualTo(before);
            }
        }
    }

    @Test
    void with_migrations_skipped_a_user_needs_only_to_read_and_write_rows() throws SQLException {
        String name = Jdbc.query(database.pool, "select database()").getFirst();
        dbms.server().query("create user " + name + " identified by 'secret'");
        dbms.server().query("grant select, insert, update, delete on " + name + ".* to " + name);
        String url = database.url.replaceAll("(user|password)=[^&]*&?", "") + "&user=" + name + "&password=secret";
        try (HikariDataSource pool = Jdbc.pool(url.replace("?&", "?"), 1)) {
            MailOutboxBuilder builder =
                    MailOutbox.builder(pool).skipMigrations().gateway(gateway).from("hello@shop.example");
            assertThat(builder.isMigrated()).isTrue();
            outbox = builder.build();
            try (Connection connection = Jdbc.begin(pool)) {
                enqueueOneOfEachShape(connection);
                connection.commit();
            }

            assertThat(outbox.sendDue()).isEqualTo(4);
        } finally {
            dbms.server().query("drop user " + name);
        }
    }

    @Test
    void an_open_claim_does_not_block_an_enqueue() throws SQLException {
        commit(welcome(ANN).group("group").cc("bob@mail.example"));
        try (HikariDataSource pool = impatientPool();
                Connection application = Jdbc.begin(pool)) {
            database.store.call(tx -> {
                tx.lockAbandoned();
                tx.save(tx.lockDue(100).stream()
                        .map(mail -> mail.with(OutboxContract.ended(MailState.SENT, null)))
                        .toList());
                enqueueOneOfEachShape(application);
                return null;
            });
            application.commit();
        }

        assertThat(outbox.sendDue()).isEqualTo(5);
    }

    @Test
    void an_open_application_transaction_blocks_neither_sending_nor_cleanup_nor_another_enqueue() throws SQLException {
        UUID reused = commit(welcome(ANN).dedupKey("reused"));
        UUID forgotten = commit(welcome(ANN).dedupKey("forgotten"));
        outbox.sendDue();
        dead(welcome(ANN).text("x".repeat(50_000)), Reason.REFUSED, "no");
        database.passTime(Duration.ofDays(2));
        UUID withdrawn = commit(welcome(ANN).text("x".repeat(50_000)));
        commit(welcome(ANN).cc("bob@mail.example"));
        try (HikariDataSource pool = impatientPool();
                Connection application = begin()) {
            enqueueOneOfEachShape(application);
            outbox.enqueue(application, welcome(ANN).dedupKey("reused"));
            outbox.withdraw(application, withdrawn);
            outbox.withdraw(application, UUID.randomUUID());
            OutboxStore store = StoreUnderTest.mysqlStore(pool, JDBCUtils.dialect(database.url));

            try (MailOutbox other =
                    TestOutboxes.builderFor(store).gateway(gateway).build()) {
                assertThat(other.sendDue()).isEqualTo(2);
            }
            assertThat(store.applyRetention(Duration.ofDays(1), 2))
                    .as("a full batch, although one of its emails has to stay")
                    .isEqualTo(2);
            try (Connection second = Jdbc.begin(pool)) {
                enqueueOneOfEachShape(second);
            }
        }

        assertThat(outbox.status(forgotten)).isEmpty();
        assertThat(outbox.status(reused)).isPresent();
    }

    @Test
    void three_transactions_with_one_key_give_one_email_when_the_first_rolls_back() throws Exception {
        List<Object> results = new ArrayList<>();
        try (ExecutorService threads = Executors.newFixedThreadPool(2);
                Connection first = begin()) {
            outbox.enqueue(first, welcome(ANN).dedupKey("once"));
            List<Future<Object>> others =
                    List.of(threads.submit(this::idOrErrorCode), threads.submit(this::idOrErrorCode));
            Eventually.until(() -> dbms.server()
                            .query("select id from information_schema.processlist"
                                    + " where info like 'insert into %bookpost_dedup%'")
                            .size()
                    == 2);
            first.rollback();
            for (Future<Object> other : others) {
                results.add(other.get());
            }
        }

        assertThat(outbox.sendDue()).isEqualTo(1);
        UUID id = gateway.given().getFirst().id();
        assertThat(results).contains(id).isSubsetOf(id, DEADLOCK);
        System.out.println("The two waiting transactions got " + results);
    }

    private Object idOrErrorCode() {
        try (Connection connection = begin()) {
            UUID id = outbox.enqueue(connection, welcome(ANN).dedupKey("once"));
            connection.commit();
            return id;
        } catch (SQLException e) {
            return e.getErrorCode();
        }
    }

    @Test
    void a_failed_enqueue_does_not_use_up_its_key_even_if_the_application_commits() throws SQLException {
        Jdbc.query(database.pool, "alter table bookpost_email add constraint no_bad_kind check (kind <> 'bad')");
        try (Connection connection = begin()) {
            assertThatThrownBy(() ->
                            outbox.enqueue(connection, welcome(ANN).kind("bad").dedupKey("once")))
                    .isInstanceOf(SQLException.class);
            connection.commit();
        }

        assertThat(outbox.status(commit(welcome(ANN).dedupKey("once")))).isPresent();
    }

    @Test
    void a_failed_copy_does_not_use_up_the_key_of_its_message() throws SQLException {
        String constraint = "constraint no_bob";
        Jdbc.query(
                database.pool, "alter table bookpost_email add " + constraint + " check (recipient not like 'bob%')");
        try (Connection connection = begin()) {
            assertThatThrownBy(() -> outbox.enqueue(
                            connection, welcome(ANN).cc("bob@mail.example").dedupKey("once")))
                    .isInstanceOf(SQLException.class);
            connection.commit();
        } finally {
            Jdbc.query(database.pool, "alter table bookpost_email drop " + constraint);
        }

        commit(welcome(ANN).cc("bob@mail.example").dedupKey("once"));
        assertThat(outbox.sendDue()).isEqualTo(2);
    }

    /** MySQL's driver reports it with the SQLSTATE of a deadlock, but only the statement is rolled back. */
    @Test
    void a_lock_timeout_does_not_use_up_a_key() throws SQLException {
        String url = database.url.replace("jdbc:mariadb:", "jdbc:mysql:").replace("=disable&", "=DISABLED&");
        try (Connection blocker = begin();
                Connection connection = DriverManager.getConnection(url)) {
            Jdbc.query(blocker, "select payload from bookpost_email for update");
            Jdbc.query(connection, "set innodb_lock_wait_timeout = 0");
            connection.setAutoCommit(false);
            assertThatThrownBy(() -> outbox.enqueue(connection, welcome(ANN).dedupKey("once")))
                    .hasMessageContaining("Lock wait timeout");
            connection.commit();
        }

        assertThat(outbox.status(commit(welcome(ANN).dedupKey("once")))).isPresent();
    }

    @Test
    void an_email_above_max_allowed_packet_is_refused_and_the_transaction_stays_usable() throws SQLException {
        try (Connection connection = withMaxAllowedPacket(1024 * 1024)) {
            connection.setAutoCommit(false);
            outbox.enqueue(connection, welcome(ANN));
            for (OutgoingEmail tooLarge : List.of(
                    welcome(ANN).attach("a.bin", "application/pdf", new byte[800_000]),
                    welcome(ANN).text("\"".repeat(300_000)), // escaped for JSON, and again for SQL
                    welcome(ANN).text("가".repeat(200_000)))) {
                assertThatThrownBy(() -> outbox.enqueue(connection, tooLarge.dedupKey("once")))
                        .isInstanceOf(IllegalArgumentException.class)
                        .hasMessageContaining("max_allowed_packet is 1048576");
            }
            outbox.enqueue(
                    connection, welcome(ANN).dedupKey("once").attach("a.bin", "application/pdf", new byte[780_000]));
            connection.commit();
        }

        assertThat(outbox.sendDue()).isEqualTo(2);
    }

    private Connection withMaxAllowedPacket(int bytes) throws SQLException {
        String usual = dbms.server().query("select @@global.max_allowed_packet").getFirst();
        dbms.server().query("set global max_allowed_packet = " + bytes);
        try {
            return DriverManager.getConnection(database.url);
        } finally {
            dbms.server().query("set global max_allowed_packet = " + usual);
        }
    }

    @Test
    @Tag("full")
    @Tag("databases")
    void the_largest_message_fits_in_the_default_packet() throws Exception {
        MimeMessage message = new MimeMessage((Session) null);
        message.setFrom("hello@shop.example");
        message.setRecipients(Message.RecipientType.TO, ANN);
        message.setText(("x".repeat(62) + "\r\n").repeat(131_000));

        commit(OutgoingEmail.copiesOf(message).getFirst());

        assertThat(outbox.sendDue()).isEqualTo(1);
        assertThat(sent().getFirst().mime().length()).isGreaterThan(11_000_000);
    }

    @Test
    void a_claim_reads_no_dead_scheduled_or_finished_emails() {
        assertClaimIsNoSlowerAmong(1_000);
    }

    @Test
    @Tag("full")
    @Tag("databases")
    void a_claim_reads_none_of_a_million_other_emails() {
        assertClaimIsNoSlowerAmong(334_000);
    }

    private void assertClaimIsNoSlowerAmong(int ofEachState) {
        try (HikariDataSource one = Jdbc.pool(dbms.server().createDatabase(), 1);
                MailOutbox own = MailOutbox.builder(one)
                        .gateway(gateway)
                        .from("hello@shop.example")
                        .build()) {
            long alone = rowsReadToSend(own, one);
            Stream.of("DEAD", "PENDING", "SENT").forEach(state -> IdleEmails.insert(one, state, ofEachState));

            long amongOthers = rowsReadToSend(own, one);

            System.out.printf(
                    "Rows read to send 20 emails: %d alone, %d among %d%n", alone, amongOthers, 3 * ofEachState);
            assertThat(amongOthers).isLessThanOrEqualTo(alone * 3 / 2);
        }
    }

    private static long rowsReadToSend(MailOutbox own, DataSource one) {
        try (Connection connection = Jdbc.begin(one)) {
            for (int number = 0; number < 20; number++) {
                own.enqueue(connection, welcome(ANN).group("group " + number % 10));
            }
            connection.commit();
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
        long before = rowsRead(one);
        assertThat(own.sendDue()).isEqualTo(20);
        return rowsRead(one) - before;
    }

    @Test
    void listing_unfinished_emails_reads_no_history() {
        try (HikariDataSource one = Jdbc.pool(database.url, 1);
                JdbcMailOutbox own = MailOutbox.builder(one).build()) {
            IdleEmails.insert(one, "DEAD", 1_000);
            IdleEmails.insert(one, "SENT", 10_000);
            Jdbc.query(one, "analyze table bookpost_email");
            long before = rowsRead(one);

            assertThat(own.list(Set.of(MailState.DEAD), null, 5).items()).hasSize(5);
            assertThat(own.list(Set.of(MailState.PENDING, MailState.SENDING), null, 5)
                            .items())
                    .isEmpty();

            assertThat(rowsRead(one) - before).isLessThan(1_200);
        }
    }

    @Test
    void counting_unfinished_emails_of_a_kind_reads_no_history() {
        try (HikariDataSource one = Jdbc.pool(database.url, 1)) {
            IdleEmails.insert(one, "SENT", 2_000);
            String kind =
                    Jdbc.query(one, "select kind from bookpost_email limit 1").getFirst();
            EmailQuery query = EmailQuery.ANY.ofKind(kind);
            MysqlOutboxStore store = StoreUnderTest.mysqlStore(one, JDBCUtils.dialect(database.url));
            long before = rowsRead(one);

            int dead = store.manage(repository -> repository.count(query.in(Set.of(MailState.DEAD)), 10));

            assertThat(dead).isZero();
            assertThat(rowsRead(one) - before).isLessThan(200);
        }
    }

    private static long rowsRead(DataSource one) {
        return DSL.using(one, SQLDialect.DEFAULT).fetch("show session status like 'Handler_read%'").stream()
                .mapToLong(row -> row.get(1, Long.class))
                .sum();
    }

    /** MySQL's driver refuses to read such a row. MariaDB's reads it. */
    @Test
    void an_email_that_exceeds_a_lowered_packet_limit_stops_nobody() {
        UUID large = commit(welcome(ANN).text("x".repeat(200_000)));
        List<UUID> others = List.of(commit(welcome(ANN)), commit(welcome(ANN)));
        String limit = dbms.server().query("select @@global.max_allowed_packet").getFirst();
        String url = database.url.replace("jdbc:mariadb:", "jdbc:mysql:").replace("=disable&", "=DISABLED&");
        dbms.server().query("set global max_allowed_packet = 65536");
        try (HikariDataSource pool = Jdbc.pool(url, 2);
                MailOutbox lowered = MailOutbox.builder(pool).gateway(gateway).build()) {
            assertThat(lowered.sendDue()).isEqualTo(2);
        } finally {
            dbms.server().query("set global max_allowed_packet = " + limit);
        }

        assertThat(gateway.given()).extracting(Mail::id).isEqualTo(others);
        assertThat(status(large).state()).isEqualTo(MailState.PENDING);
    }

    /** Flyway tries for ten seconds to create its table. */
    @Test
    @Tag("full")
    @Tag("databases")
    void a_user_who_may_not_create_tables_is_told_what_to_do() {
        String url = dbms.server().createDatabase();
        String name = url.substring(url.lastIndexOf('/') + 1, url.indexOf('?'));
        String accounts = name + "@'%', " + name + "@'localhost'";
        dbms.server().query("create user " + accounts);
        dbms.server().query("grant select, insert, update, delete on " + name + ".* to " + accounts);
        try (HikariDataSource pool = Jdbc.pool(MysqlServer.urlForUser(url, name), 4)) {
            assertThatThrownBy(() -> MailOutbox.builder(pool).build())
                    .hasMessageContainingAll("Grant it CREATE, ALTER and INDEX", "bookpost.outbox.migrate=false");

            dbms.server().query("grant create, alter, index on " + name + ".* to " + accounts);
            pool.getHikariPoolMXBean().softEvictConnections(); // a session keeps the privileges that it started with
            MailOutbox.builder(pool).build().close();
            assertThat(MailOutbox.builder(pool).isMigrated()).isTrue();
        } finally {
            dbms.server().query("drop user " + accounts);
        }
    }

    @Test
    void the_packaged_library_migrates_and_sends_without_a_warning(@TempDir Path folder) throws IOException {
        Workers.assertRunsQuietly(dbms.createDatabase(), folder);
    }
}
