package dev.bookpost.tests.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.db.schema.MigrationFolder;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.tests.blame.OutageContract;
import dev.bookpost.tests.events.EventContract;
import dev.bookpost.tests.jdbc.Jdbc;
import dev.bookpost.tests.jdbc.MysqlServer;
import dev.bookpost.tests.kafka.KafkaContract;
import dev.bookpost.tests.origins.OriginContract;
import dev.bookpost.tests.schema.MigrationContract;
import dev.bookpost.tests.schema.MigrationHistoryContract;
import dev.bookpost.tests.smtp.CombinedRecipientsContract;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Enqueueing, claiming and sending on MariaDB and on MySQL. */
abstract class MysqlContracts {

    abstract MysqlServer server();

    @Nested
    class MigrationHistory extends MigrationHistoryContract {
        @Override
        protected String createDatabase() {
            return server().createDatabase();
        }

        @Override
        protected MigrationFolder folder() {
            return MigrationFolder.MYSQL;
        }
    }

    @Nested
    class Rest extends RestContract {
        @Override
        protected String createDatabase() {
            return server().createDatabase();
        }
    }

    @Nested
    class Events extends EventContract {
        @Override
        protected String createDatabase() {
            return server().createDatabase();
        }
    }

    @Nested
    class Origins extends OriginContract {
        @Override
        protected String createDatabase() {
            return server().createDatabase();
        }
    }

    @Nested
    class Claims extends ClaimContract {
        @Override
        String createDatabase() {
            return server().createDatabase();
        }
    }

    @Nested
    class RefusedRows extends RefusedRowsContract {

        /** MySQL's driver refuses to read such a row. MariaDB's reads it. */
        @Test
        void an_email_that_exceeds_a_lowered_packet_limit_stops_nobody() {
            UUID large = commit(welcome(ANN).text("x".repeat(200_000)));
            List<UUID> others = List.of(commit(welcome(ANN)), commit(welcome(ANN)));
            String limit = server().query("select @@global.max_allowed_packet").getFirst();
            String url = database.url.replace("jdbc:mariadb:", "jdbc:mysql:").replace("=disable&", "=DISABLED&");
            server().query("set global max_allowed_packet = 65536");
            try (HikariDataSource pool = Jdbc.pool(url, 2);
                    MailOutbox lowered =
                            MailOutbox.builder(pool).gateway(gateway).build()) {
                assertThat(lowered.sendDue()).isEqualTo(2);
            } finally {
                server().query("set global max_allowed_packet = " + limit);
            }

            assertThat(gateway.given()).extracting(Mail::id).isEqualTo(others);
            assertThat(status(large).state()).isEqualTo(MailState.PENDING);
        }

        @Override
        protected String createDatabase() {
            return server().createDatabase();
        }
    }

    @Nested
    class CombinedRecipients extends CombinedRecipientsContract {
        @Override
        protected String createDatabase() {
            return server().createDatabase();
        }
    }

    @Nested
    class Outages extends OutageContract {
        @Override
        protected String createDatabase() {
            return server().createDatabase();
        }
    }

    @Nested
    class MessageIds extends MessageIdContract {
        @Override
        protected String createDatabase() {
            return server().createDatabase();
        }
    }

    @Nested
    class Library extends LibraryContract {
        @Override
        protected String createDatabase() {
            return server().createDatabase();
        }
    }

    @Nested
    class BusyApplication extends BusyApplicationContract {
        @Override
        protected String createDatabase() {
            return server().createDatabase();
        }
    }

    @Nested
    class LongGroups extends LongGroupContract {
        @Override
        protected String createDatabase() {
            return server().createDatabase();
        }
    }

    @Nested
    @Tag("full")
    @Tag("databases")
    class Kafka extends KafkaContract {
        @Override
        protected String createDatabase() {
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
    @Tag("databases")
    void a_user_who_may_not_create_tables_is_told_what_to_do() {
        String url = server().createDatabase();
        String name = url.substring(url.lastIndexOf('/') + 1, url.indexOf('?'));
        String accounts = name + "@'%', " + name + "@'localhost'";
        server().query("create user " + accounts);
        server().query("grant select, insert, update, delete on " + name + ".* to " + accounts);
        try (HikariDataSource pool = Jdbc.pool(MysqlServer.urlForUser(url, name), 4)) {
            assertThatThrownBy(() -> MailOutbox.builder(pool).build())
                    .hasMessageContainingAll("Grant it CREATE, ALTER and INDEX", "bookpost.outbox.migrate=false");

            server().query("grant create, alter, index on " + name + ".* to " + accounts);
            pool.getHikariPoolMXBean().softEvictConnections(); // a session keeps the privileges that it started with
            MailOutbox.builder(pool).build().close();
            assertThat(MailOutbox.builder(pool).isMigrated()).isTrue();
        } finally {
            server().query("drop user " + accounts);
        }
    }

    @Nested
    class Migrations extends MigrationContract {
        @Override
        protected String createDatabase() {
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
    @Tag("databases")
    class WithUnusualDriverSettings extends LibraryContract {
        @Override
        protected String createDatabase() {
            return server().createDatabase()
                            .replace("jdbc:mariadb:", "jdbc:mysql:")
                            .replace("sslMode=disable&", "sslMode=DISABLED&")
                    + "&characterEncoding=ISO-8859-1&useAffectedRows=true&useServerPrepStmts=true"
                    + "&connectionTimeZone=America/New_York";
        }
    }
}
