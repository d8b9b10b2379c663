package dev.bookpost.tests.events;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bookpost.domain.outbox.BounceType;
import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.outbox.OutboxEvent;
import dev.bookpost.outbox.OutboxEvent.Type;
import dev.bookpost.outbox.OutboxStoreException;
import dev.bookpost.outbox.TestOutboxes;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.jdbc.Dbms;
import dev.bookpost.tests.jdbc.Jdbc;
import dev.bookpost.tests.jdbc.OnDatabases;
import dev.bookpost.tests.store.StoreFixture;
import dev.bookpost.tests.store.StoreUnderTest;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** Only on PostgreSQL can a lock on the whole table run into the lock timeout. */
@OnDatabases(Dbms.POSTGRESQL)
class LockedEventsTest extends StoreFixture {

    @Test
    void a_failure_does_not_commit_without_its_event_when_that_meets_a_lock() throws SQLException {
        List<OutboxEvent> heard = new CopyOnWriteArrayList<>();
        UUID id = commit(welcome(ANN));
        outbox.sendDue();
        try (StoreUnderTest impatient = database.withLockTimeout();
                JdbcMailOutbox other = TestOutboxes.builderFor(impatient.store)
                        .gateway(gateway)
                        .from(ANN)
                        .listener(heard::add)
                        .build()) {
            try (Connection blocker = Jdbc.begin(database.pool);
                    Statement statement = blocker.createStatement()) {
                statement.execute("lock table bookpost.outbox_event");
                assertThatThrownBy(() -> other.recordBounce(id, BounceType.SOFT, ""))
                        .isInstanceOf(OutboxStoreException.class);
            }
            assertThat(other.recordBounce(id, BounceType.SOFT, "")).isTrue();
            other.drain(Eventually.LONGEST);
        }
        assertThat(heard).extracting(OutboxEvent::type).containsExactly(Type.BOUNCED);
    }
}
