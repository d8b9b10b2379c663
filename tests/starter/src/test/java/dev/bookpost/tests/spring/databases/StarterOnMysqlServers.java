package dev.bookpost.tests.spring.databases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.outbox.MailOutboxBuilder;
import dev.bookpost.tests.jdbc.Jdbc;
import dev.bookpost.tests.jdbc.MysqlServer;
import dev.bookpost.tests.schema.MigrationScriptContract;
import dev.bookpost.tests.spring.pools.FirewallContract;
import dev.bookpost.tests.spring.pools.PoolsContract;
import dev.bookpost.tests.spring.pools.ReadOnlyPoolsContract;
import dev.bookpost.tests.spring.pools.SpareConnectionsContract;
import dev.bookpost.tests.spring.transaction.CallerTransactionContract;
import dev.bookpost.tests.spring.transaction.PlainConnectionContract;
import dev.bookpost.tests.spring.transaction.RollbackContract;
import dev.bookpost.tests.spring.transaction.TwoManagersContract;
import dev.bookpost.tests.spring.transaction.UnknownManagerContract;
import dev.bookpost.tests.spring.transaction.XaTransactionContract;
import dev.bookpost.tests.upgrade.ReleasedTables;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** The starter on MariaDB and on MySQL. */
abstract class StarterOnMysqlServers {

    abstract MysqlServer.Product product();

    final MysqlServer server() {
        return MysqlServer.shared(product());
    }

    @Nested
    class CallerTransaction extends CallerTransactionContract {
        @Override
        protected String createDatabase() {
            return server().createDatabase();
        }
    }

    @Nested
    class UnknownManager extends UnknownManagerContract {
        @Override
        protected String createDatabase() {
            return server().createDatabase();
        }
    }

    @Nested
    class TwoManagers extends TwoManagersContract {
        @Override
        protected String createDatabase() {
            return server().createDatabase();
        }
    }

    @Nested
    class XaTransaction extends XaTransactionContract {
        @Override
        protected String createDatabase() {
            return server().createDatabase();
        }
    }

    @Nested
    class PlainConnection extends PlainConnectionContract {
        @Override
        protected String createDatabase() {
            return server().createDatabase();
        }
    }

    @Nested
    class Rollback extends RollbackContract {
        @Override
        protected String createDatabase() {
            return server().createDatabase();
        }
    }

    @Nested
    class SpareConnections extends SpareConnectionsContract {
        @Override
        protected String createDatabase() {
            return server().createDatabase();
        }
    }

    @Nested
    class Pools extends PoolsContract {
        @Override
        protected String createDatabase() {
            return server().createDatabase();
        }
    }

    /** The setting is global, so these tests have a server of their own. */
    @Nested
    class ReadOnlyPools extends ReadOnlyPoolsContract {
        @AutoClose
        private final MysqlServer own = new MysqlServer(product());

        @Override
        public String createDatabase() {
            return own.createDatabase();
        }

        @Override
        public void setReadOnly(String url, boolean isReadOnly) {
            own.query("set global transaction read " + (isReadOnly ? "only" : "write"));
            if (product() == MysqlServer.Product.MYSQL) {
                // With MySQL's driver, HikariCP makes each new session writable again.
                // This setting overrules a session.
                own.query(isReadOnly ? "set global super_read_only = on" : "set global read_only = off");
            }
        }
    }

    @Nested
    class Firewall extends FirewallContract {
        @Override
        protected String createDatabase() {
            return server().createDatabase();
        }
    }

    @Nested
    class StarterSchema extends StarterSchemaContract {
        @Override
        protected String createDatabase() {
            return server().createDatabase();
        }
    }

    @Nested
    class Starter extends StarterContract {
        @Override
        protected String createDatabase() {
            return server().createDatabase();
        }
    }

    @Nested
    class MigrationScript extends MigrationScriptContract {
        @Override
        protected String load(int format) throws SQLException {
            String url = server().createDatabase();
            return format == 0 ? url : ReleasedTables.loadMariaDbDump(format, url);
        }

        @Test
        void a_migration_that_failed_is_repeated() throws SQLException {
            DataSource database = new DriverManagerDataSource(load(4) + "&allowMultiQueries=true");
            Jdbc.query(database, "update bookpost_flyway set success = false order by installed_rank desc limit 1");
            MailOutboxBuilder builder = MailOutbox.builder(database);

            Jdbc.query(database, builder.migrationSql());

            assertThat(builder.isMigrated()).isTrue();
        }
    }
}
