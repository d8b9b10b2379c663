package dev.bookpost.tests.spring.databases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.TestDatabase;
import dev.bookpost.tests.jdbc.Jdbc;
import dev.bookpost.tests.jdbc.Sql;
import dev.bookpost.tests.outbox.FakeGateway;
import dev.bookpost.tests.schema.MigrationScriptContract;
import dev.bookpost.tests.spring.job.Rollbacks;
import dev.bookpost.tests.spring.pools.FirewallContract;
import dev.bookpost.tests.spring.pools.PoolsContract;
import dev.bookpost.tests.spring.pools.ReadOnlyPoolsContract;
import dev.bookpost.tests.spring.pools.SpareConnectionsContract;
import dev.bookpost.tests.spring.transaction.CallerTransactionContract;
import dev.bookpost.tests.spring.transaction.PlainConnectionContract;
import dev.bookpost.tests.spring.transaction.RollbackContract;
import dev.bookpost.tests.spring.transaction.TransactionHost;
import dev.bookpost.tests.spring.transaction.TwoManagersContract;
import dev.bookpost.tests.spring.transaction.UnknownManagerContract;
import dev.bookpost.tests.spring.transaction.XaTransactionContract;
import dev.bookpost.tests.store.StoreFixture;
import dev.bookpost.tests.upgrade.ReleasedDatabase;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.UUID;
import javax.sql.DataSource;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

class StarterOnPostgresTest {

    @Nested
    class CallerTransaction extends CallerTransactionContract {
        @Override
        protected String createDatabase() {
            return TestDatabase.createEmpty("caller_transaction");
        }
    }

    @Nested
    class UnknownManager extends UnknownManagerContract {
        @Override
        protected String createDatabase() {
            return TestDatabase.createEmpty("unknown_manager");
        }
    }

    @Nested
    class TwoManagers extends TwoManagersContract {
        @Override
        protected String createDatabase() {
            return TestDatabase.createEmpty("two_managers");
        }
    }

    @Nested
    class XaTransaction extends XaTransactionContract {
        @Override
        protected String createDatabase() {
            return TestDatabase.createEmpty("xa_transaction");
        }
    }

    @Nested
    class PlainConnection extends PlainConnectionContract {
        @Override
        protected String createDatabase() {
            return TestDatabase.createEmpty("plain_connection");
        }
    }

    @Nested
    class Rollback extends RollbackContract {
        @Override
        protected String createDatabase() {
            return Sql.emptyDatabase().url();
        }

        @ParameterizedTest
        @EnumSource(names = {"JDBC", "JPA"})
        void a_failed_commit_sends_only_if_nobody_knows_its_result(TransactionHost.Kind kind) {
            assertThatNoException().isThrownBy(() -> {
                Rollbacks.checkFailedCommit(contexts.get(kind), "raise unique_violation", "ROLLED_BACK");
                Rollbacks.checkFailedCommit(
                        contexts.get(kind), "perform pg_terminate_backend(pg_backend_pid())", "SENT");
            });
        }

        @ParameterizedTest
        @EnumSource(TransactionHost.Kind.class)
        void a_commit_that_postgresql_turns_into_a_rollback_sends_nothing(TransactionHost.Kind kind) {
            assertThatNoException().isThrownBy(() -> Rollbacks.checkSwallowedError(contexts.get(kind)));
        }
    }

    @Nested
    class SpareConnections extends SpareConnectionsContract {
        @Override
        protected String createDatabase() {
            return Sql.emptyDatabase().url();
        }
    }

    @Nested
    class Pools extends PoolsContract {
        @Override
        protected String createDatabase() {
            return Sql.emptyDatabase().url();
        }
    }

    @Nested
    class ReadOnlyPools extends ReadOnlyPoolsContract {
        @Override
        public String createDatabase() {
            return Sql.emptyDatabase().url();
        }

        @Override
        public void setReadOnly(String url, boolean isReadOnly) {
            try (Connection admin = DriverManager.getConnection(url)) {
                Jdbc.query(admin, "set default_transaction_read_only = off");
                Jdbc.query(
                        admin,
                        "alter database %s set default_transaction_read_only = %s"
                                .formatted(admin.getCatalog(), isReadOnly));
            } catch (SQLException e) {
                throw new IllegalStateException(e);
            }
        }
    }

    @Nested
    class Firewall extends FirewallContract {
        @Override
        protected String createDatabase() {
            return Sql.emptyDatabase().url();
        }
    }

    @Nested
    class StarterSchema extends StarterSchemaContract {
        @Override
        protected String createDatabase() {
            return Sql.emptyDatabase().url();
        }
    }

    @Nested
    class MigrationScript extends MigrationScriptContract {
        @Override
        protected String load(int format) {
            return (format == 0
                            ? Sql.emptyDatabase()
                            : ReleasedDatabase.valueOf("LIBRARY_" + format).load())
                    .url();
        }

        @ParameterizedTest
        @CsvSource({"0, -q", "8, -q", "8, -v ON_ERROR_STOP=1"})
        void outside_a_transaction_the_script_changes_nothing(int format, String psqlOptions) throws Exception {
            assertChangesNothingOutsideATransaction(format, psqlOptions);
        }

        @Test
        void the_starter_explains_a_missing_grant_on_the_schema() throws SQLException {
            assertExplainsAMissingGrantOnTheSchema();
        }

        @Test
        void an_outbox_that_starts_before_the_script_is_applied_sends_once_it_is() throws SQLException {
            DataSource database = new DriverManagerDataSource(load(9));
            try (JdbcMailOutbox outbox = MailOutbox.builder(database)
                            .gateway(new FakeGateway())
                            .from("hello@shop.example")
                            .skipMigrations()
                            .open();
                    Connection connection = Jdbc.begin(database)) {
                assertThatThrownBy(() -> outbox.enqueue(connection, StoreFixture.welcome("early@mail.example")))
                        .isInstanceOf(SQLException.class);
                assertThat(Jdbc.query(connection, "select 1")).containsExactly("1");
                connection.commit();

                MailOutbox.builder(database).build().close();
                UUID id = outbox.enqueue(connection, StoreFixture.welcome("new@mail.example"));
                connection.commit();

                Eventually.until(
                        () -> Jdbc.query(database, "select state from bookpost.email_history where id = '" + id + "'")
                                .contains("SENT"));
            }
        }
    }
}
