package dev.bookpost.tests.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.outbox.MailOutboxBuilder;
import dev.bookpost.tests.jdbc.Dbms;
import dev.bookpost.tests.jdbc.Jdbc;
import dev.bookpost.tests.jdbc.OnDatabases;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** The migration script and the history of migrations on H2. */
@OnDatabases(Dbms.H2)
class H2MigrationsTest {

    @Parameter
    Dbms dbms;

    @Test
    void the_script_creates_the_tables_and_can_be_repeated() {
        DataSource database = new DriverManagerDataSource(dbms.createDatabase());
        MailOutboxBuilder builder = MailOutbox.builder(database);
        String script = builder.migrationSql();

        Jdbc.query(database, script);

        assertThat(builder.isMigrated()).isTrue();
        assertThat(builder.migrationSql()).isEmpty();
        Jdbc.query(database, script);
        assertThat(builder.isMigrated()).isTrue();
    }

    @Test
    void the_script_for_an_upgrade_suits_its_own_and_later_versions() {
        DataSource database = new DriverManagerDataSource(dbms.createDatabase());
        MailOutboxBuilder builder = MailOutbox.builder(database);
        builder.build().close();
        Jdbc.query(database, "delete from bookpost_flyway where cast(\"version\" as int) > 9");
        String script = builder.migrationSql();

        Jdbc.query(database, script);
        Jdbc.query(database, script);

        assertThat(builder.isMigrated()).isTrue();
        assertThatThrownBy(() -> Jdbc.query(new DriverManagerDataSource(dbms.createDatabase()), script))
                .rootCause()
                .hasMessageStartingWith("First apply the script that migrates the outbox to version 9");
    }

    @Test
    void a_history_in_lower_case_from_an_earlier_release_is_continued() {
        try (HikariDataSource pool = Jdbc.pool(dbms.createDatabase(), 3)) {
            MailOutbox.builder(pool).build().close();
            Jdbc.query(pool, "alter table bookpost_flyway rename to \"bookpost_flyway\"");

            assertThat(MailOutbox.builder(pool).isMigrated()).isTrue();
        }
    }
}
