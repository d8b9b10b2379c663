package dev.bookpost.tests.providers;

import dev.bookpost.domain.outbox.store.OutboxStore;
import dev.bookpost.tests.store.StoreUnderTest;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;

/** The contract for providers, on a store of the library. */
public abstract class ProviderContract extends DeliveryContract {

    private static final Map<Class<?>, StoreUnderTest> DATABASES = new HashMap<>();

    private StoreUnderTest database;

    protected abstract String createDatabase();

    /** The contract keeps state in its fields, so its tests cannot share an instance. */
    @BeforeEach
    void empty() {
        database = DATABASES.computeIfAbsent(getClass(), _ -> new StoreUnderTest(createDatabase()));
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
