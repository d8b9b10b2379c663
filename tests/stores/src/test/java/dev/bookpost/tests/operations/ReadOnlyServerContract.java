package dev.bookpost.tests.operations;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.SendOutcome;
import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.outbox.MailOutboxBuilder;
import dev.bookpost.outbox.OutboxConsole;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.jdbc.Dbms;
import dev.bookpost.tests.jdbc.Jdbc;
import dev.bookpost.tests.jdbc.OnDatabases;
import dev.bookpost.tests.providers.StandIn;
import dev.bookpost.tests.providers.Webhook;
import dev.bookpost.tests.store.StoreFixture;
import java.io.ByteArrayInputStream;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.UUID;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.datasource.DelegatingDataSource;

/** A console names a read-only server. H2 cannot become read-only while it is open. */
@Tag("slow")
@OnDatabases({Dbms.POSTGRESQL, Dbms.MARIADB, Dbms.MYSQL})
class ReadOnlyServerContract extends StoreFixture {
    private static final String READ_ONLY = "The database is read-only";
    private static final String WARNING = "Don’t restart this process yet";

    private volatile boolean isReadOnly;

    /** Only these sessions become read-only, because other tests share the server. */
    private MailOutboxBuilder builderOn(HikariDataSource pool) {
        isReadOnly = false;
        String setting = database.url.startsWith("jdbc:postgresql")
                ? "set session characteristics as transaction read "
                : "set session transaction read ";
        DataSource server = new DelegatingDataSource(pool) {
            @Override
            public Connection getConnection() throws SQLException {
                Connection connection = pool.getConnection();
                Jdbc.query(connection, setting + (isReadOnly ? "only" : "write"));
                return connection;
            }
        };
        return MailOutbox.builder(server).skipMigrations().from("hello@shop.example");
    }

    @Test
    void a_process_that_cannot_record_a_sent_email_warns_against_a_restart() {
        try (HikariDataSource pool = Jdbc.pool(database.url, 4);
                JdbcMailOutbox sender = builderOn(pool).gateway(gateway).build()) {
            ConsoleClient console = new ConsoleClient(() -> OutboxConsole.builder(sender));
            gateway.answerWith(mail -> {
                isReadOnly = true;
                return new SendOutcome.Delivered(new Reply(250, "250 OK"), false);
            });
            UUID id = commit(welcome(ANN));
            sender.start();

            Eventually.until(() -> console.page("/").contains(WARNING));
            assertThat(console.page("/"))
                    .contains("Sending has stopped", READ_ONLY)
                    .doesNotContain("Retry now");

            isReadOnly = false;
            Eventually.until(() -> console.page("/").contains("Sending normally"));
            assertThat(status(id).state()).isEqualTo(MailState.SENT);
            assertThat(gateway.given()).hasSize(1);
        }
    }

    @Test
    void a_refused_event_does_not_leave_a_process_that_does_not_send_read_only() {
        try (HikariDataSource pool = Jdbc.pool(database.url, 4);
                StandIn provider = StandIn.of("resend");
                JdbcMailOutbox receiver = builderOn(pool).url(provider.url()).build()) {
            commit(welcome(ANN));
            receiver.sendDue();
            Webhook event =
                    provider.event(StandIn.Event.DELIVERED, provider.accepted().getFirst());
            isReadOnly = true;
            assertThat(receiver.receiveWebhook("resend", event::header, new ByteArrayInputStream(event.bytes())))
                    .isEqualTo(503);

            isReadOnly = false;

            assertThat(new ConsoleClient(() -> OutboxConsole.builder(receiver)).page("/"))
                    .doesNotContain(READ_ONLY);
        }
    }

    @Test
    void a_process_that_does_not_send_does_not_blame_the_dispatchers() {
        try (HikariDataSource pool = Jdbc.pool(database.url, 4);
                JdbcMailOutbox viewer = builderOn(pool).gateway(gateway).build()) {
            ConsoleClient console = new ConsoleClient(() -> OutboxConsole.builder(viewer));
            assertThat(console.page("/")).contains("No dispatcher is running");

            isReadOnly = true;

            assertThat(console.page("/")).contains(READ_ONLY).doesNotContain("No dispatcher", WARNING);
        }
    }
}
