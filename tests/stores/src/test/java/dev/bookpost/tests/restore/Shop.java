package dev.bookpost.tests.restore;

import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.outbox.MailOutboxBuilder;
import dev.bookpost.outbox.OutgoingEmail;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.jdbc.Jdbc;
import dev.bookpost.tests.outbox.FakeGateway;
import dev.bookpost.tests.store.StoreFixture;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/** One process of an application, with its own connections. */
final class Shop implements AutoCloseable {

    final String url;
    final HikariDataSource pool;
    final OutboxTables tables;
    JdbcMailOutbox outbox;

    private final HikariDataSource administrator;
    private final FakeGateway mailServer;

    Shop(String url, FakeGateway mailServer) {
        this.url = url;
        this.mailServer = mailServer;
        pool = Jdbc.pool(url, 5);
        pool.setConnectionTimeout(10_000);
        administrator = Jdbc.pool(url, 1);
        tables = OutboxTables.of(administrator);
    }

    /** Opens the outbox of the database at this URL, for a test that kills the process. */
    public static void main(String[] arguments) {
        new Shop(arguments[0], new FakeGateway()).builder().build();
    }

    static OutgoingEmail email(String kind, Object number) {
        return StoreFixture.welcome(kind + number + "@mail.example").kind(kind);
    }

    MailOutboxBuilder builder() {
        return MailOutbox.builder(pool).gateway(mailServer).from("hello@shop.example");
    }

    /** Returns once it has written a heartbeat. */
    Shop start() {
        outbox = builder().build();
        String last = tables.lastHeartbeat();
        outbox.start();
        Eventually.until(() -> !tables.lastHeartbeat().equals(last));
        return this;
    }

    /** Drops the connections to a server that has been stopped. */
    void renewConnections() {
        List.of(pool, administrator).forEach(each -> each.getHikariPoolMXBean().softEvictConnections());
    }

    void awaitHeartbeat() {
        String last = tables.lastHeartbeat();
        Eventually.until(() -> !tables.lastHeartbeat().equals(last));
    }

    void enqueue(List<OutgoingEmail> emails) {
        try (Connection connection = Jdbc.begin(pool)) {
            for (OutgoingEmail email : emails) {
                outbox.enqueue(connection, email);
            }
            connection.commit();
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
        outbox.wakeUp();
    }

    /** Enqueues an email of this kind, and waits until the mail server has it. */
    void sendNow(String kind) {
        enqueue(List.of(StoreFixture.welcome(StoreFixture.ANN).kind(kind)));
        Eventually.until(
                () -> mailServer.given().stream().anyMatch(email -> email.kind().equals(kind)));
    }

    String stop() {
        outbox.close();
        return url;
    }

    /** Takes its connections away first, so that it cannot say that it has stopped. */
    String kill() {
        pool.close();
        outbox.close();
        return url;
    }

    @Override
    public void close() {
        if (outbox != null) {
            outbox.close();
        }
        pool.close();
        administrator.close();
    }
}
