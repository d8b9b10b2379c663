package dev.bookpost.tests.providers;

import dev.bookpost.domain.outbox.store.OutboxStore;
import dev.bookpost.tests.jdbc.Dbms;
import dev.bookpost.tests.jdbc.OnDatabases;
import dev.bookpost.tests.store.StoreUnderTest;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.Parameter;

/** The contract for providers, on a store of the library. {@link PostgresDeliveryTest} runs it on PostgreSQL. */
@OnDatabases({Dbms.H2, Dbms.MARIADB, Dbms.MYSQL})
class ProviderContract extends DeliveryContract {

    private static final Map<Dbms, StoreUnderTest> DATABASES = new EnumMap<>(Dbms.class);

    private StoreUnderTest database;

    @Parameter
    Dbms dbms;

    /** The contract keeps state in its fields, so its tests cannot share an instance. */
    @BeforeEach
    void empty() {
        database = DATABASES.computeIfAbsent(dbms, _ -> new StoreUnderTest(dbms.createDatabase()));
        database.empty();
    }

    @AfterAll
    static void drop() {
        DATABASES.values().forEach(StoreUnderTest::close);
        DATABASES.clear();
    }

    @Override
    protected OutboxStore store() {
        return database.store;
    }

    @Override
    protected DataSource dataSource() {
        return database.pool;
    }

    @Override
    protected void passTime(Duration time) {
        database.backdate("next_attempt_at", time);
    }
}
