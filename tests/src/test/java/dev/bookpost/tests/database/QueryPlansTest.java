package dev.bookpost.tests.database;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.bootstrap.Cli;
import dev.bookpost.domain.outbox.OutboxRepository;
import dev.bookpost.domain.outbox.OutboxTransactions;
import dev.bookpost.persistence.Database;
import dev.bookpost.persistence.outbox.JooqOutboxRepository;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import org.jooq.DSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Counts what PostgreSQL reads when its statistics describe an idle outbox. */
@Tag("slow")
class QueryPlansTest {

    private static final String ADD_EMAILS = """
            insert into email_outbox (kind, version, reference, group_key, recipient, locale, payload)
            select 'test', 1, gen_random_uuid(), i, 'ann@mail.example', 'en', '{}' from generate_series(1, 2000) i""";

    private final Sql database = Sql.sampleDatabase();
    private final HikariDataSource pool = Cli.pool(database.url(), 1);
    private final OutboxTransactions transactions = new Database(pool).outboxTransactions();

    @BeforeEach
    void keepStatisticsAsTheyAre() {
        database.execute("alter table email_outbox set (autovacuum_enabled = false)");
    }

    @AfterEach
    void closePool() {
        pool.close();
    }

    @Test
    void a_burst_after_an_idle_period_does_not_scan_the_table() {
        database.execute("vacuum analyze email_outbox");
        for (int poll = 0; poll < 15; poll++) {
            rowsRead(outbox -> outbox.lockDue(20));
        }
        database.execute(ADD_EMAILS);

        assertThat(rowsRead(outbox -> assertThat(outbox.lockDue(20)).hasSize(20)))
                .isLessThan(200);
    }

    @Test
    void settling_does_not_read_other_leases() {
        database.execute(ADD_EMAILS);
        database.execute("vacuum analyze email_outbox");
        database.execute("update email_outbox set lease = id");
        List<UUID> ids = database.column("select id from email_outbox limit 20").stream()
                .map(UUID::fromString)
                .toList();

        assertThat(rowsRead(outbox -> assertThat(outbox.lockLeased(ids)).hasSize(20)))
                .isLessThan(200);
    }

    private long rowsRead(Consumer<OutboxRepository> work) {
        String count =
                "select seq_tup_read + idx_tup_fetch from pg_stat_xact_user_tables where relname = 'email_outbox'";
        return transactions.call(outbox -> {
            DSLContext db = ((JooqOutboxRepository) outbox).db();
            long before = db.fetchSingle(count).get(0, Long.class);
            work.accept(outbox);
            return db.fetchSingle(count).get(0, Long.class) - before;
        });
    }
}
