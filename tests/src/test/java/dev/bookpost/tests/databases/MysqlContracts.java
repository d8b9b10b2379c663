package dev.bookpost.tests.databases;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.tests.upgrade.ReleasedLibraryContract;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** All contracts in one class, so that they run in one JVM and need only one server. */
abstract class MysqlContracts {

    abstract MysqlServer server();

    @Nested
    class Claims extends ClaimContract {
        @Override
        String createDatabase() {
            return server().createDatabase();
        }
    }

    @Nested
    class Library extends LibraryContract {
        @Override
        String createDatabase() {
            return server().createDatabase();
        }
    }

    @Nested
    class BusyApplication extends BusyApplicationContract {
        @Override
        String createDatabase() {
            return server().createDatabase();
        }
    }

    @Nested
    class Providers extends ProviderContract {
        @Override
        String createDatabase() {
            return server().createDatabase();
        }
    }

    @Nested
    @Tag("full")
    class Kafka extends KafkaContract {
        @Override
        String createDatabase() {
            return server().createDatabase();
        }
    }

    @Test
    void the_packaged_library_migrates_and_sends_without_a_warning(@TempDir Path folder) throws IOException {
        Workers.assertRunsQuietly(server().createDatabase(), folder);
    }

    /** Flyway tries for ten seconds to create its table. */
    @Test
    @Tag("full")
    void a_user_who_may_not_create_tables_is_told_what_to_do() {
        String url = server().createDatabase().replaceFirst("\\?.*", "");
        String name = url.substring(url.lastIndexOf('/') + 1);
        String accounts = name + "@'%', " + name + "@'localhost'";
        server().query("create user " + accounts);
        server().query("grant select, insert, update, delete on " + name + ".* to " + accounts);
        try (HikariDataSource pool = Jdbc.pool(url + "?user=" + name, 4)) {
            assertThatThrownBy(() -> MailOutbox.builder(pool).build())
                    .hasMessageContaining("bookpost.outbox.migrate=false");
        } finally {
            server().query("drop user " + accounts);
        }
    }

    @Nested
    class Migrations extends MigrationContract {
        @Override
        String createDatabase() {
            return server().createDatabase();
        }
    }

    @Nested
    class Upgrade extends ReleasedLibraryContract {
        @Override
        protected String load() throws SQLException {
            return loadMariaDbDump(server().createDatabase());
        }

        @Override
        protected JsonNode emails() throws IOException {
            return fixture("format-4-library").path("mariadb");
        }
    }

    @Nested
    class Starter extends StarterContract {
        @Override
        String createDatabase() {
            return server().createDatabase();
        }
    }

    @Nested
    class Guest extends GuestContract {
        @Override
        MysqlServer server() {
            return MysqlContracts.this.server();
        }
    }

    @Nested
    class Sessions extends SessionContract {
        @Override
        MysqlServer server() {
            return MysqlContracts.this.server();
        }
    }

    /** Either driver works with either server. These settings change how values are sent and rows are counted. */
    @Nested
    @Tag("full")
    class WithUnusualDriverSettings extends LibraryContract {
        @Override
        String createDatabase() {
            return server().createDatabase()
                            .replace("jdbc:mariadb:", "jdbc:mysql:")
                            .replace("sslMode=disable&", "sslMode=DISABLED&")
                    + "&characterEncoding=ISO-8859-1&useAffectedRows=true&useServerPrepStmts=true"
                    + "&connectionTimeZone=America/New_York";
        }
    }
}
