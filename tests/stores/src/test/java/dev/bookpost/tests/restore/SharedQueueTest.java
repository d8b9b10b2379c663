package dev.bookpost.tests.restore;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.application.outbox.restore.CheckedTransactions;
import dev.bookpost.domain.outbox.RelayState;
import dev.bookpost.domain.outbox.health.DispatcherReport;
import dev.bookpost.domain.outbox.health.HeartbeatReply;
import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.outbox.MailOutboxBuilder;
import dev.bookpost.outbox.OutboxConsole;
import dev.bookpost.persistence.outbox.postgres.ApplicationSchema;
import dev.bookpost.persistence.outbox.postgres.JooqOutboxStore;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.http.LogRecorder;
import dev.bookpost.tests.jdbc.Jdbc;
import dev.bookpost.tests.jdbc.Sql;
import dev.bookpost.tests.operations.ConsoleClient;
import dev.bookpost.tests.outbox.FakeGateway;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** On PostgreSQL, two applications with one login share the schema {@code bookpost}, whatever their own schemas are. */
class SharedQueueTest {

    private final Sql database = Sql.emptyDatabase();

    private JdbcMailOutbox open(HikariDataSource pool, boolean setsSchema) {
        MailOutboxBuilder builder =
                MailOutbox.builder(pool).gateway(new FakeGateway()).from("hello@shop.example");
        JdbcMailOutbox outbox = (setsSchema ? builder.schema("bookpost") : builder).build();
        long heartbeats = Jdbc.count(pool, "bookpost.outbox_dispatcher");
        outbox.start();
        Eventually.until(() -> Jdbc.count(pool, "bookpost.outbox_dispatcher") > heartbeats);
        return outbox;
    }

    private HikariDataSource pool(String schema) {
        database.execute("create schema if not exists " + schema);
        return Jdbc.pool(database.url() + "&currentSchema=" + schema, 4);
    }

    private static String overview(JdbcMailOutbox outbox) {
        return new ConsoleClient(() -> OutboxConsole.builder(outbox)).page("/");
    }

    @ParameterizedTest
    @CsvSource({
        "staging, false, false, true",
        "staging, true, false, true",
        "staging, true, true, false",
        "shop, false, false, false"
    })
    void a_process_that_has_not_set_the_option_is_told_of_another_default_schema(
            String secondSchema, boolean firstSetsOption, boolean secondSetsOption, boolean isTold) {
        try (LogRecorder log = new LogRecorder(CheckedTransactions.class.getName());
                HikariDataSource shop = pool("shop");
                HikariDataSource other = pool(secondSchema);
                JdbcMailOutbox first = open(shop, firstSetsOption)) {
            try (JdbcMailOutbox second = open(other, secondSetsOption)) {
                assertThat(List.of(overview(first), overview(second)))
                        .allMatch(page -> page.contains("different default schemas: shop, staging") == isTold);
            }

            assertThat(log.messages())
                    .filteredOn(
                            line -> line.contains("default schema \"shop\"") && line.contains("bookpost.outbox.schema"))
                    .hasSize(isTold ? 1 : 0);
            assertThat(overview(first)).doesNotContain("share this outbox");
        }
    }

    @Test
    void the_process_that_was_there_first_learns_it_with_its_next_heartbeat() {
        try (HikariDataSource pool = pool("shop")) {
            MailOutbox.builder(pool).build().close();
            UUID first = UUID.randomUUID();
            DispatcherReport report = new DispatcherReport(RelayState.REACHABLE, null, 0, 0);
            JooqOutboxStore shop = new JooqOutboxStore(pool, "bookpost", new ApplicationSchema("shop", false));
            assertThat(shop.writeHeartbeat(first, report, tx -> {}).otherSchema())
                    .isNull();

            new JooqOutboxStore(pool, "bookpost", new ApplicationSchema("staging", false))
                    .writeHeartbeat(UUID.randomUUID(), report, tx -> {});

            assertThat(shop.renewHeartbeat(first, null, Duration.ZERO).map(HeartbeatReply::otherSchema))
                    .contains("staging");
        }
    }
}
