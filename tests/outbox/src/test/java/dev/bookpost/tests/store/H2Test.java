package dev.bookpost.tests.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.db.schema.internal.MigrationFolder;
import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.outbox.MailOutboxBuilder;
import dev.bookpost.tests.alerts.LossContract;
import dev.bookpost.tests.blame.OutageContract;
import dev.bookpost.tests.jdbc.Jdbc;
import dev.bookpost.tests.operations.CaptureContract;
import dev.bookpost.tests.operations.ConsoleContract;
import dev.bookpost.tests.operations.IncidentContract;
import dev.bookpost.tests.operations.SupportContract;
import dev.bookpost.tests.providers.ProviderContract;
import dev.bookpost.tests.resend.DeletionSizeContract;
import dev.bookpost.tests.resend.MixedLossesContract;
import dev.bookpost.tests.restore.RestoreContract;
import dev.bookpost.tests.schema.MigrationContract;
import dev.bookpost.tests.schema.MigrationHistoryContract;
import dev.bookpost.tests.smtp.CombinedRecipientsContract;
import dev.bookpost.tests.spring.PoolsContract;
import dev.bookpost.tests.spring.StarterContract;
import dev.bookpost.tests.spring.StarterSchemaContract;
import java.io.IOException;
import java.nio.file.Path;
import java.util.UUID;
import javax.sql.DataSource;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

class H2Test {

    private static String inMemory(String settings) {
        return "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1" + settings;
    }

    @Test
    @Tag("full")
    @Tag("databases")
    void the_packaged_library_migrates_and_sends_without_a_warning(@TempDir Path folder) throws IOException {
        Workers.assertRunsQuietly(inMemory(""), folder);
    }

    @Nested
    class MigrationHistory extends MigrationHistoryContract {
        @Override
        protected String createDatabase() {
            return inMemory("");
        }

        @Override
        protected MigrationFolder folder() {
            return MigrationFolder.H2;
        }
    }

    @Nested
    class CallerTransaction extends CallerTransactionContract {
        @Override
        protected String createDatabase() {
            return inMemory("");
        }
    }

    @Nested
    class XaTransaction extends XaTransactionContract {
        @Override
        protected String createDatabase() {
            return inMemory("");
        }
    }

    @Nested
    class Restores extends RestoreContract {
        @Override
        protected String createDatabase() {
            return inMemory("");
        }
    }

    @Nested
    class Rest extends RestContract {
        @Override
        protected String createDatabase() {
            return inMemory("");
        }
    }

    @Nested
    class Incidents extends IncidentContract {
        @Override
        protected String createDatabase() {
            return inMemory("");
        }
    }

    @Nested
    @Tag("slow")
    class Resend extends MixedLossesContract {
        @Override
        protected String createDatabase() {
            return inMemory("");
        }
    }

    @Nested
    @Tag("slow")
    class Support extends SupportContract {
        @Override
        protected String createDatabase() {
            return inMemory("");
        }
    }

    @Nested
    @Tag("slow")
    class DeletionSize extends DeletionSizeContract {
        @Override
        protected String createDatabase() {
            return inMemory("");
        }
    }

    @Nested
    class Losses extends LossContract {
        @Override
        protected String createDatabase() {
            return inMemory("");
        }
    }

    @Nested
    class Claims extends ClaimContract {
        @Override
        String createDatabase() {
            return inMemory("");
        }
    }

    @Nested
    class RefusedRows extends RefusedRowsContract {
        @Override
        protected String createDatabase() {
            return inMemory("");
        }
    }

    @Nested
    @Tag("slow")
    class CombinedRecipients extends CombinedRecipientsContract {
        @Override
        protected String createDatabase() {
            return inMemory("");
        }
    }

    @Nested
    @Tag("slow")
    class Outages extends OutageContract {
        @Override
        protected String createDatabase() {
            return inMemory("");
        }

        @Test
        void an_unknown_refusal_moves_every_email_to_the_fallback() {
            smtp.answer("DOT", "554 Glorp");

            assertFailsOver(urlOf(smtp));
        }
    }

    @Nested
    @Tag("slow")
    class Console extends ConsoleContract {
        @Override
        protected String createDatabase() {
            return inMemory("");
        }
    }

    @Nested
    class Capture extends CaptureContract {
        @Override
        protected String createDatabase() {
            return inMemory("");
        }
    }

    @Nested
    class MessageIds extends MessageIdContract {
        @Override
        protected String createDatabase() {
            return inMemory("");
        }
    }

    @Nested
    class Library extends LibraryContract {
        @Override
        protected String createDatabase() {
            return inMemory("");
        }
    }

    @Nested
    class Parking extends ParkingContract {
        @Override
        protected String createDatabase() {
            return inMemory("");
        }
    }

    @Nested
    class Providers extends ProviderContract {
        @Override
        protected String createDatabase() {
            return inMemory("");
        }
    }

    @Nested
    @Tag("slow")
    class Migrations extends MigrationContract {
        @Override
        protected String createDatabase() {
            return inMemory("");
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
        DataSource database = new DriverManagerDataSource(inMemory(""));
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
        DataSource database = new DriverManagerDataSource(inMemory(""));
        MailOutboxBuilder builder = MailOutbox.builder(database);
        builder.build().close();
        Jdbc.query(database, "delete from bookpost_flyway where cast(\"version\" as int) > 9");
        String script = builder.migrationSql();

        Jdbc.query(database, script);
        Jdbc.query(database, script);

        assertThat(builder.isMigrated()).isTrue();
        assertThatThrownBy(() -> Jdbc.query(new DriverManagerDataSource(inMemory("")), script))
                .rootCause()
                .hasMessageStartingWith("First apply the script that migrates the outbox to version 9");
    }

    @Nested
    class Pools extends PoolsContract {
        @Override
        protected String createDatabase() {
            return inMemory("");
        }
    }

    @Nested
    class StarterSchema extends StarterSchemaContract {
        @Override
        protected String createDatabase() {
            return inMemory("");
        }
    }

    @Nested
    class Starter extends StarterContract {
        @Override
        protected String createDatabase() {
            return inMemory("");
        }
    }

    @Nested
    @Tag("slow")
    class InPostgresMode extends LibraryContract {
        @Override
        protected String createDatabase() {
            return inMemory(";MODE=PostgreSQL;DATABASE_TO_LOWER=TRUE;DEFAULT_NULL_ORDERING=HIGH");
        }
    }

    @Nested
    @Tag("full")
    @Tag("databases")
    class InMysqlMode extends LibraryContract {
        @Override
        protected String createDatabase() {
            return inMemory(";MODE=MySQL;DATABASE_TO_LOWER=TRUE;CASE_INSENSITIVE_IDENTIFIERS=TRUE");
        }
    }

    @Nested
    @Tag("full")
    @Tag("databases")
    class WithoutCaseFolding extends LibraryContract {
        @Override
        protected String createDatabase() {
            return inMemory(";MODE=MariaDB;DATABASE_TO_UPPER=FALSE;IGNORECASE=TRUE");
        }
    }
}
