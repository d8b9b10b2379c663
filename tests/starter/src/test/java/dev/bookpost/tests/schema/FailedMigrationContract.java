package dev.bookpost.tests.schema;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.outbox.MailOutboxBuilder;
import dev.bookpost.tests.jdbc.Dbms;
import dev.bookpost.tests.jdbc.Jdbc;
import dev.bookpost.tests.jdbc.OnDatabases;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** MariaDB and MySQL cannot roll a failed migration back. */
@Tag("slow")
@OnDatabases({Dbms.MARIADB, Dbms.MYSQL})
class FailedMigrationContract extends MigrationScriptFixture {

    @Test
    void a_migration_that_failed_is_repeated() throws SQLException {
        DataSource database = new DriverManagerDataSource(load(4) + "&allowMultiQueries=true");
        Jdbc.query(database, "update bookpost_flyway set success = false order by installed_rank desc limit 1");
        MailOutboxBuilder builder = MailOutbox.builder(database);

        Jdbc.query(database, builder.migrationSql());

        assertThat(builder.isMigrated()).isTrue();
    }
}
