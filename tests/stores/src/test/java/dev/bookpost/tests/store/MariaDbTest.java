package dev.bookpost.tests.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.outbox.OutgoingEmail;
import dev.bookpost.tests.jdbc.Dbms;
import dev.bookpost.tests.jdbc.Jdbc;
import dev.bookpost.tests.jdbc.OnDatabases;
import dev.bookpost.tests.operations.ErasureContract;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class MariaDbTest {

    @Nested
    @OnDatabases(Dbms.MARIADB)
    class WithSnapshotIsolation extends StoreFixture {
        private static final int RECORD_HAS_CHANGED = 1020;

        @Test
        void the_caller_gets_the_error_that_rolled_back_its_transaction() throws SQLException {
            for (OutgoingEmail email : List.of(
                    welcome(ANN).dedupKey("one"),
                    welcome(ANN).cc("bob@mail.example").dedupKey("two"))) {
                try (Connection application = begin()) {
                    Jdbc.query(application, "set innodb_snapshot_isolation = on");
                    Jdbc.query(application, "select id from bookpost_email");
                    commit(email);

                    assertThatThrownBy(() -> outbox.enqueue(application, email))
                            .isInstanceOfSatisfying(
                                    SQLException.class,
                                    error -> assertThat(error.getErrorCode()).isEqualTo(RECORD_HAS_CHANGED));
                }
            }
            assertThat(outbox.sendDue()).isEqualTo(3);
        }
    }

    @Nested
    @OnDatabases(Dbms.MARIADB)
    class WithEmptyStringsAsNull extends ErasureContract {
        @Override
        protected String createDatabase() {
            return dbms.server().createDatabase()
                    + "&sessionVariables=sql_mode='STRICT_ALL_TABLES,EMPTY_STRING_IS_NULL'";
        }

        @Test
        void an_empty_reply_is_stored() {
            UUID id = dead(welcome(ANN), Reason.NO_SUCH_ADDRESS, "");
            database.store.mailboxStatus().recordFailure("");

            assertThat(status(id).state()).isEqualTo(MailState.DEAD);
            assertThat(outbox.liftSuppression(ANN)).isTrue();
        }
    }
}
