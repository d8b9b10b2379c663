package dev.bookpost.tests.providers;

import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.domain.outbox.store.OutboxStore;
import dev.bookpost.persistence.outbox.postgres.JooqOutboxStore;
import dev.bookpost.tests.TestDatabase;
import java.time.Duration;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jooq.DSLContext;
import org.jooq.SQLDialect;
import org.jooq.impl.DSL;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;

class PostgresDeliveryTest extends DeliveryContract {
    private static final HikariDataSource POOL = TestDatabase.pool(TestDatabase.createOutbox("deliveries"));
    private static final DSLContext DB = DSL.using(POOL, SQLDialect.POSTGRES);

    private final OutboxStore store = new JooqOutboxStore(POOL, null);

    @BeforeEach
    void empty() {
        Stream.of("email_outbox", "email_history", "email_suppression", "outbox_provider")
                .forEach(table -> DB.execute("delete from " + table));
    }

    @AfterAll
    static void closePool() {
        POOL.close();
    }

    @Override
    protected OutboxStore store() {
        return store;
    }

    @Override
    protected DataSource dataSource() {
        return POOL;
    }

    @Override
    protected void passTime(Duration time) {
        DB.execute("update email_outbox set next_attempt_at = next_attempt_at - ?::interval", time.toString());
    }
}
