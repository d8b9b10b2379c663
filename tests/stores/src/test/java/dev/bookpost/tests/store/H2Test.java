package dev.bookpost.tests.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.db.schema.MigrationFolder;
import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.outbox.MailOutboxBuilder;
import dev.bookpost.tests.blame.OutageContract;
import dev.bookpost.tests.events.EventContract;
import dev.bookpost.tests.jdbc.H2Database;
import dev.bookpost.tests.jdbc.Jdbc;
import dev.bookpost.tests.origins.OriginContract;
import dev.bookpost.tests.schema.MigrationContract;
import dev.bookpost.tests.schema.MigrationHistoryContract;
import dev.bookpost.tests.smtp.CombinedRecipientsContract;
import java.io.IOException;
import java.nio.file.Path;
import javax.sql.DataSource;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

class H2Test {

    @Test
    @Tag("full")
    @Tag("databases")
    void the_packaged_library_migrates_and_sends_without_a_warning(@TempDir Path folder) throws IOException {
        Workers.assertRunsQuietly(H2Database.inMemory(), folder);
    }

    @Nested
    class MigrationHistory extends MigrationHistoryContract {
        @Override
        protected String createDatabase() {
            return H2Database.inMemory();
        }

        @Override
        protected MigrationFolder folder() {
            return MigrationFolder.H2;
        }
    }

    @Nested
    class Rest extends RestContract {
        @Override
        protected String createDatabase() {
            return H2Database.inMemory();
        }
    }

    @Nested
    class Events extends EventContract {
        @Override
        protected String createDatabase() {
            return H2Database.inMemory();
        }
    }

    @Nested
    class Origins extends OriginContract {
        @Override
        protected String createDatabase() {
            return H2Database.inMemory();
        }
    }

    @Nested
    class Claims extends ClaimContract {
        @Override
        String createDatabase() {
            return H2Database.inMemory();
        }
    }

    @Nested
    class RefusedRows extends RefusedRowsContract {
        @Override
        protected String createDatabase() {
            return H2Database.inMemory();
        }
    }

    @Nested
    @Tag("slow")
    class CombinedRecipients extends CombinedRecipientsContract {
        @Override
        protected String createDatabase() {
            return H2Database.inMemory();
        }
    }

    @Nested
    @Tag("slow")
    class Outages extends OutageContract {
        @Override
        protected String createDatabase() {
            return H2Database.inMemory();
        }

        @Test
        void an_unknown_refusal_moves_every_email_to_the_fallback() {
            smtp.answer("DOT", "554 Glorp");

            assertFailsOver(urlOf(smtp));
        }
    }

    @Nested
    class MessageIds extends MessageIdContract {
        @Override
        protected String createDatabase() {
            return H2Database.inMemory();
        }
    }

    @Nested
    class Library extends LibraryContract {
        @Override
        protected String createDatabase() {
            return H2Database.inMemory();
        }
    }

    @Nested
    class Parking extends ParkingContract {
        @Override
        protected String createDatabase() {
            return H2Database.inMemory();
        }
    }

    @Nested
    @Tag("slow")
    class Migrations extends MigrationContract {
        @Override
        protected String createDatabase() {
            return H2Database.inMemory();
        }

        @Test
        void a_history_in_lower_case_from_an_earlier_release_is_continued() {
            try (HikariDataSource pool = Jdbc.pool(createDatabase(), 3)) {
                MailOutbox.builder(pool).build().close();
                Jdbc.query(pool, "alter table bookpost_flyway rename to \"bookpost_flyway\"");

                assertThat(MailOutbox.builder(pool).isMigrated()).isTrue();
            }
        }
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

    @Nested
    @Tag("slow")
    class InPostgresMode extends LibraryContract {
        @Override
        protected String createDatabase() {
            return H2Database.inMemory() + ";MODE=PostgreSQL;DATABASE_TO_LOWER=TRUE;DEFAULT_NULL_ORDERING=HIGH";
        }
    }

    @Nested
    @Tag("full")
    @Tag("databases")
    class InMysqlMode extends LibraryContract {
        @Override
        protected String createDatabase() {
            return H2Database.inMemory() + ";MODE=MySQL;DATABASE_TO_LOWER=TRUE;CASE_INSENSITIVE_IDENTIFIERS=TRUE";
        }
    }

    @Nested
    @Tag("full")
    @Tag("databases")
    class WithoutCaseFolding extends LibraryContract {
        @Override
        protected String createDatabase() {
            return H2Database.inMemory() + ";MODE=MariaDB;DATABASE_TO_UPPER=FALSE;IGNORECASE=TRUE";
        }
    }
}
