package dev.bookpost.tests.delivery;

import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.TestDatabase;
import dev.bookpost.tests.database.SilentProxy;
import dev.bookpost.tests.database.TestService;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.jooq.SQLDialect;
import org.jooq.impl.DSL;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("full")
class StuckDispatcherTest {

    @Test
    void health_fails_while_the_dispatcher_is_blocked_and_recovers_afterwards() throws IOException {
        String url = TestDatabase.create("stuck");
        try (HikariDataSource pool = TestDatabase.pool(url);
                SilentProxy network = new SilentProxy(url);
                TestService service = new TestService(network.url(), 4)) {
            DSL.using(pool, SQLDialect.POSTGRES).transaction(tx -> {
                tx.dsl().execute("lock table email_outbox in exclusive mode");
                Eventually.until(() -> tx.dsl()
                        .fetch("select 1 from pg_locks where not granted and mode = 'RowShareLock'")
                        .isNotEmpty());
                network.silence(); // in the middle of a claim
            });
            for (int status : List.of(503, 200)) {
                Eventually.within(
                        Duration.ofSeconds(90),
                        () -> service.anonymous().get("/health/live").status() == status);
            }
        }
    }
}
