package dev.bookpost.tests.library;

import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.outbox.MailOutboxBuilder;
import dev.bookpost.outbox.MailServer;
import dev.bookpost.outbox.OutgoingEmail;
import dev.bookpost.tests.TestDatabase;
import dev.bookpost.tests.smtp.MockProvider;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.jooq.DSLContext;
import org.jooq.SQLDialect;
import org.jooq.impl.DSL;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInstance;

/** Somebody else's database, whose own tables have the same names as ours, and a mail server. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
public abstract class HostApplication {

    protected static final String ANN = "ann@mail.example";
    protected static final String DATABASE_URL = createDatabase();

    protected final HikariDataSource pool = TestDatabase.pool(DATABASE_URL);
    protected final DSLContext db = DSL.using(pool, SQLDialect.POSTGRES);
    protected MockProvider provider;
    protected JdbcMailOutbox outbox;

    private static String createDatabase() {
        String url = TestDatabase.createEmpty("host");
        try (HikariDataSource host = TestDatabase.pool(url)) {
            for (String table : List.of("member", "email_outbox", "flyway_schema_history")) {
                DSL.using(host, SQLDialect.POSTGRES).execute("create table " + table + " (theirs text primary key)");
            }
            MailOutbox.builder(host).build().close();
        }
        return url;
    }

    @BeforeEach
    void open() {
        Stream.of(
                        "email_outbox",
                        "email_history",
                        "email_suppression",
                        "email_bounce",
                        "email_dedup",
                        "email_capture",
                        "email_kept",
                        "outbox_dispatcher",
                        "outbox_alert")
                .forEach(table -> db.execute("delete from bookpost." + table));
        provider = new MockProvider();
        outbox = builder().build();
    }

    @AfterEach
    void close() throws IOException {
        outbox.close();
        provider.close();
    }

    @AfterAll
    void closePool() {
        pool.close();
    }

    protected MailOutboxBuilder builder() {
        return MailOutbox.builder(pool)
                .skipMigrations()
                .smtp(MailServer.unencrypted("127.0.0.1", provider.port()))
                .from("hello@shop.example");
    }

    protected static OutgoingEmail welcome(String address) {
        return OutgoingEmail.to(address).subject("Welcome").text("Hello");
    }

    Connection begin() throws SQLException {
        Connection connection = pool.getConnection();
        connection.setAutoCommit(false);
        return connection;
    }

    protected UUID commit(OutgoingEmail email) {
        try (Connection connection = begin()) {
            UUID id = outbox.enqueue(connection, email);
            connection.commit();
            return id;
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    protected MailState state(UUID id) {
        return outbox.status(id).orElseThrow().state();
    }
}
