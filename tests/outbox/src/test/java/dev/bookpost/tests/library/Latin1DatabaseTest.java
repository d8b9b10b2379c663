package dev.bookpost.tests.library;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.domain.outbox.Attempt;
import dev.bookpost.domain.outbox.MailGateway;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.RelayState;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.SendOutcome;
import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.outbox.MailOutboxBuilder;
import dev.bookpost.outbox.MailServer;
import dev.bookpost.outbox.OutgoingEmail;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.TestDatabase;
import dev.bookpost.tests.bounces.DeliveryReports;
import dev.bookpost.tests.jdbc.Sql;
import dev.bookpost.tests.outbox.FakeGateway;
import dev.bookpost.tests.smtp.MockProvider;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A database whose encoding cannot hold every character. */
class Latin1DatabaseTest {

    private static final HikariDataSource POOL = createDatabase();

    private static HikariDataSource createDatabase() {
        Sql other = Sql.emptyDatabase();
        String name = other.value("select current_database()");
        other.execute("create database " + name + "_latin1 encoding 'LATIN1' locale 'C' template template0");
        return TestDatabase.pool(other.url().replace("/" + name, "/" + name + "_latin1"));
    }

    /** A refused email would become due during the next test. */
    @AfterEach
    void emptyTheQueue() {
        new Sql(POOL.getJdbcUrl()).execute("delete from bookpost.email_outbox");
    }

    @AfterAll
    static void closePool() {
        POOL.close();
    }

    @ParameterizedTest
    @CsvSource({"552 용량 초과, 552 ?? ??", "552 Postfach überfüllt, 552 Postfach überfüllt"})
    void a_bounce_keeps_its_words_if_the_database_can_hold_them(String words, String stored)
            throws IOException, SQLException {
        FakeGateway gateway = new FakeGateway();
        try (JdbcMailOutbox outbox = MailOutbox.builder(POOL)
                        .gateway(gateway)
                        .from("hello@shop.example")
                        .build();
                Connection connection = POOL.getConnection()) {
            connection.setAutoCommit(false);
            UUID id = outbox.enqueue(connection, HostApplication.welcome(HostApplication.ANN));
            connection.commit();
            outbox.sendDue();

            outbox.readBounce(DeliveryReports.about(gateway.given().getLast(), HostApplication.ANN, "5.2.2", words));

            assertThat(new Sql(POOL.getJdbcUrl())
                            .value("select explanation from bookpost.email_bounce where email_id = '" + id + "'"))
                    .isEqualTo(stored);
        }
    }

    @Test
    void a_rejection_that_the_database_cannot_hold_is_reported_and_does_not_stop_sending()
            throws IOException, SQLException {
        try (MockProvider provider = new MockProvider();
                JdbcMailOutbox outbox = builder(provider).open();
                Connection connection = POOL.getConnection()) {
            provider.script = (stage, recipient) ->
                    stage.equals("RCPT") && recipient.startsWith("full") ? "550 5.4.5 <" + recipient + "> 한도 초과" : null;
            connection.setAutoCommit(false);
            outbox.enqueue(connection, HostApplication.welcome("full@mail.example"));
            outbox.enqueue(connection, HostApplication.welcome("full@other.example"));
            connection.commit();
            outbox.wakeUp();
            Eventually.until(() -> outbox.stats().relay().state() == RelayState.QUOTA_EXCEEDED);
            assertThat(outbox.stats().relay().lastError()).endsWith("> ?? ??");

            UUID later = outbox.enqueue(connection, HostApplication.welcome(HostApplication.ANN));
            connection.commit();
            outbox.wakeUp();
            Eventually.until(() -> outbox.status(later).orElseThrow().state() == MailState.SENT);
        }
    }

    @Test
    void a_gateway_may_reply_in_any_script() throws SQLException {
        MailGateway korean = mail -> new SendOutcome.Delivered(new Reply(250, "250 접수 ok"), false);
        try (JdbcMailOutbox outbox = MailOutbox.builder(POOL)
                        .gateway(korean)
                        .from("hello@shop.example")
                        .build();
                Connection connection = POOL.getConnection()) {
            connection.setAutoCommit(false);
            UUID id = outbox.enqueue(connection, HostApplication.welcome(HostApplication.ANN));
            connection.commit();

            assertThat(outbox.sendDue()).isOne();
            assertThat(outbox.status(id).orElseThrow().log())
                    .extracting(Attempt::text)
                    .containsExactly("250 ?? ok");
        }
    }

    @Test
    void text_that_the_database_cannot_hold_fails_at_enqueue_and_the_transaction_stays_usable()
            throws IOException, SQLException {
        try (MockProvider provider = new MockProvider();
                JdbcMailOutbox outbox = builder(provider).build();
                Connection connection = POOL.getConnection()) {
            connection.setAutoCommit(false);
            OutgoingEmail email = HostApplication.welcome(HostApplication.ANN);

            assertThatThrownBy(() -> outbox.enqueue(connection, email.text("안녕하세요")))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContainingAll("LATIN1", "such as 안");
            outbox.enqueue(connection, email.text("Grüße"));
            connection.commit();
            assertThat(outbox.sendDue()).isOne();
        }
    }

    private static MailOutboxBuilder builder(MockProvider provider) {
        return MailOutbox.builder(POOL)
                .smtp(MailServer.unencrypted("127.0.0.1", provider.port()))
                .from("hello@shop.example");
    }
}
