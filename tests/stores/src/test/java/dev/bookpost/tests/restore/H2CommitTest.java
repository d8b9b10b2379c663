package dev.bookpost.tests.restore;

import static dev.bookpost.tests.store.StoreFixture.ANN;
import static dev.bookpost.tests.store.StoreFixture.welcome;
import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.application.outbox.restore.RestoreCheck;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.RelayState;
import dev.bookpost.domain.outbox.health.DispatcherReport;
import dev.bookpost.domain.outbox.restore.RestoreRepository;
import dev.bookpost.domain.outbox.store.OperatorRepository;
import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.persistence.outbox.mysql.MysqlOutboxStore;
import dev.bookpost.tests.http.LogRecorder;
import dev.bookpost.tests.jdbc.Jdbc;
import dev.bookpost.tests.outbox.OutboxContract;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import org.h2.engine.SessionLocal;
import org.h2.jdbc.JdbcConnection;
import org.jooq.SQLDialect;
import org.jooq.impl.DSL;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.test.util.ReflectionTestUtils;

/**
 * H2 commits in two steps: it releases the rows and their locks, and then tells other connections that their cached results are
 * outdated. These tests stop one process between the steps, as a busy machine can, and let another one go ahead.
 */
class H2CommitTest {

    private final String url = "jdbc:h2:mem:" + UUID.randomUUID();

    @AutoClose
    private final HikariDataSource admin = Jdbc.pool(url, 3);

    @AutoClose
    private final HikariDataSource firstPool = Jdbc.pool(url, 1);

    @AutoClose
    private final HikariDataSource secondPool = Jdbc.pool(url, 1);

    @AutoClose
    private final MailOutbox application =
            MailOutbox.builder(admin).from("hello@shop.example").build();

    private final MysqlOutboxStore first = new MysqlOutboxStore(
            firstPool, SQLDialect.H2, DSL.using(firstPool, SQLDialect.H2).fetchValue(DSL.currentSchema()), "bookpost_");
    private final MysqlOutboxStore second = new MysqlOutboxStore(
            secondPool,
            SQLDialect.H2,
            DSL.using(secondPool, SQLDialect.H2).fetchValue(DSL.currentSchema()),
            "bookpost_");
    private SessionLocal firstSession;
    private UUID email;

    @BeforeEach
    void enqueue() throws SQLException {
        try (Connection connection = Jdbc.begin(firstPool)) {
            firstSession =
                    (SessionLocal) connection.unwrap(JdbcConnection.class).getSession();
            email = application.enqueue(connection, welcome(ANN));
            connection.commit();
        }
    }

    /** The session goes on with an empty transaction, whose commit takes the second step. */
    private void takeFirstStepOfCommit() {
        firstSession.getTransaction().commit();
        ReflectionTestUtils.setField(firstSession, "transaction", null);
        firstSession.getTransaction();
    }

    @Test
    void a_process_that_gets_the_lock_sees_that_the_restore_has_been_recorded() {
        first.call(tx ->
                Optional.ofNullable(tx.report(UUID.randomUUID(), new DispatcherReport(RelayState.REACHABLE, null, 0, 0))
                        .retryAt()));
        OutboxTables.of(admin).imitateDump();
        OutboxTables.of(admin).passTime(Duration.ofHours(1));
        AtomicBoolean hasAskedForLock = new AtomicBoolean();
        RestoreCheck secondCheck = new RestoreCheck(second, work -> {
            hasAskedForLock.set(true);
            takeFirstStepOfCommit();
            return second.manage(repository -> work.apply(repository.restores()));
        });

        try (LogRecorder recorded = new LogRecorder(RestoreCheck.class.getName())) {
            int setAside = first.manage(repository -> {
                RestoreRepository restores = repository.restores();
                restores.lock();
                int emails =
                        restores.record(restores.signs().findRestore(Map.of()).orElseThrow());
                secondCheck.require();
                return emails;
            });

            assertThat(setAside).isOne();
            assertThat(hasAskedForLock).isTrue();
            assertThat(recorded.messages()).isEmpty();
        }
    }

    @Test
    void a_process_sees_what_another_has_done_to_an_email() {
        MailState seen = first.call(tx -> {
            tx.save(tx.lockDue(1).stream()
                    .map(mail -> mail.with(OutboxContract.ended(MailState.SENT, null), null))
                    .toList());
            assertThat(second.manage(this::state)).isEqualTo(MailState.PENDING);
            takeFirstStepOfCommit();
            return second.manage(this::state);
        });

        assertThat(seen).isEqualTo(MailState.SENT);
    }

    private MailState state(OperatorRepository repository) {
        return repository.find(email).orElseThrow().state();
    }
}
