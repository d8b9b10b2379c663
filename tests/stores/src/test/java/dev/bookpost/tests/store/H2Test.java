package dev.bookpost.tests.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.outbox.MailOutboxBuilder;
import dev.bookpost.tests.jdbc.Dbms;
import dev.bookpost.tests.jdbc.H2Database;
import dev.bookpost.tests.jdbc.Jdbc;
import dev.bookpost.tests.jdbc.OnDatabases;
import java.io.IOException;
import java.nio.file.Path;
import javax.sql.DataSource;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** What holds only on H2, and the library in its compatibility modes. */
class H2Test {

    @Test
    @Tag("full")
    @Tag("databases")
    void the_packaged_library_migrates_and_sends_without_a_warning(@TempDir Path folder) throws IOException {
        Workers.assertRunsQuietly(H2Database.inMemory(), folder);
    }

    @Test
    void the_script_creates_the_tables_and_can_be_repeated() {
        DataSource database = new DriverManagerDataSource(H2Database.inMemory());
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
        DataSource database = new DriverManagerDataSource(H2Database.inMemory());
        MailOutboxBuilder builder = MailOutbox.builder(database);
        builder.build().close();
        Jdbc.query(database, "delete from bookpost_flyway where cast(\"version\" as int) > 9");
        String script = builder.migrationSql();

        Jdbc.query(database, script);
        Jdbc.query(database, script);

        assertThat(builder.isMigrated()).isTrue();
        assertThatThrownBy(() -> Jdbc.query(new DriverManagerDataSource(H2Database.inMemory()), script))
                .rootCause()
                .hasMessageStartingWith("First apply the script that migrates the outbox to version 9");
    }

    @Test
    void a_history_in_lower_case_from_an_earlier_release_is_continued() {
        try (HikariDataSource pool = Jdbc.pool(H2Database.inMemory(), 3)) {
            MailOutbox.builder(pool).build().close();
            Jdbc.query(pool, "alter table bookpost_flyway rename to \"bookpost_flyway\"");

            assertThat(MailOutbox.builder(pool).isMigrated()).isTrue();
        }
    }

    @Nested
    @Tag("slow")
    @OnDatabases(Dbms.H2)
    class InPostgresMode extends LibraryContract {
        @Override
        protected String createDatabase() {
            return H2Database.inMemory() + ";MODE=PostgreSQL;DATABASE_TO_LOWER=TRUE;DEFAULT_NULL_ORDERING=HIGH";
        }
    }

    @Nested
    @Tag("full")
    @Tag("databases")
    @OnDatabases(Dbms.H2)
    class InMysqlMode extends LibraryContract {
        @Override
        protected String createDatabase() {
            return H2Database.inMemory() + ";MODE=MySQL;DATABASE_TO_LOWER=TRUE;CASE_INSENSITIVE_IDENTIFIERS=TRUE";
        }
    }

    @Nested
    @Tag("full")
    @Tag("databases")
    @OnDatabases(Dbms.H2)
    class WithoutCaseFolding extends LibraryContract {
        @Override
        protected String createDatabase() {
            return H2Database.inMemory() + ";MODE=MariaDB;DATABASE_TO_UPPER=FALSE;IGNORECASE=TRUE";
        }
    }
}
