package dev.bookpost.tests.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.db.schema.internal.MigrationFolder;
import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.outbox.OutgoingEmail;
import dev.bookpost.testkit.FakeGateway;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.TestDatabase;
import dev.bookpost.tests.alerts.LossContract;
import dev.bookpost.tests.blame.OutageContract;
import dev.bookpost.tests.jdbc.Jdbc;
import dev.bookpost.tests.jdbc.Sql;
import dev.bookpost.tests.operations.CaptureContract;
import dev.bookpost.tests.operations.ConsoleContract;
import dev.bookpost.tests.operations.IncidentContract;
import dev.bookpost.tests.operations.LargeConsoleContract;
import dev.bookpost.tests.operations.ReadOnlyServerContract;
import dev.bookpost.tests.operations.SupportContract;
import dev.bookpost.tests.resend.MixedLossesContract;
import dev.bookpost.tests.restore.RestoreContract;
import dev.bookpost.tests.schema.MigrationHistoryContract;
import dev.bookpost.tests.schema.MigrationScriptContract;
import dev.bookpost.tests.smtp.CombinedRecipientsContract;
import dev.bookpost.tests.spring.FirewallContract;
import dev.bookpost.tests.spring.PoolsContract;
import dev.bookpost.tests.spring.SpareConnectionsContract;
import dev.bookpost.tests.spring.StarterSchemaContract;
import dev.bookpost.tests.upgrade.ReleasedDatabase;
import jakarta.mail.internet.MimeMessage;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.UUID;
import javax.sql.DataSource;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** The contracts hold on PostgreSQL, so they describe the library and not one store. */
class PostgresStoreTest {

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
        void an_outbox_that_starts_before_the_script_is_applied_still_writes_the_history() throws SQLException {
            DataSource database = new DriverManagerDataSource(load(9));
            try (JdbcMailOutbox outbox = MailOutbox.builder(database)
                            .gateway(new FakeGateway())
                            .from("hello@shop.example")
                            .skipMigrations()
                            .open();
                    Connection connection = Jdbc.begin(database)) {
                UUID id = outbox.enqueue(connection, StoreFixture.welcome("new@mail.example"));
                connection.commit();

                Eventually.until(
                        () -> Jdbc.query(database, "select state from bookpost.email_history where id = '" + id + "'")
                                .contains("SENT"));
            }
        }
    }

    @Nested
    class MigrationHistory extends MigrationHistoryContract {
        @Override
        protected String createDatabase() {
            return TestDatabase.createEmpty("migration_history");
        }

        @Override
        protected MigrationFolder folder() {
            return MigrationFolder.POSTGRESQL;
        }
    }

    @Nested
    class CallerTransaction extends CallerTransactionContract {
        @Override
        protected String createDatabase() {
            return TestDatabase.createEmpty("caller_transaction");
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
    class Restores extends RestoreContract {
        @Override
        protected String createDatabase() {
            return Sql.emptyDatabase().url();
        }
    }

    @Nested
    class Rest extends RestContract {
        @Override
        protected String createDatabase() {
            return TestDatabase.createEmpty("rest_contract");
        }
    }

    @Nested
    class Incidents extends IncidentContract {
        @Override
        protected String createDatabase() {
            return TestDatabase.createEmpty("incident_contract");
        }
    }

    @Nested
    @Tag("slow")
    class ReadOnlyServer extends ReadOnlyServerContract {
        @Override
        protected String createDatabase() {
            return TestDatabase.createEmpty("read_only_server");
        }
    }

    @Nested
    class Resend extends MixedLossesContract {
        @Override
        protected String createDatabase() {
            return TestDatabase.createEmpty("resend_contract");
        }
    }

    @Nested
    @Tag("slow")
    class Support extends SupportContract {
        @Override
        protected String createDatabase() {
            return TestDatabase.createEmpty("support_contract");
        }
    }

    @Nested
    class Losses extends LossContract {
        @Override
        protected String createDatabase() {
            return TestDatabase.createEmpty("loss_contract");
        }
    }

    @Nested
    class Claims extends ClaimContract {
        @Override
        String createDatabase() {
            return TestDatabase.createEmpty("claim_contract");
        }
    }

    @Nested
    class BusyApplication extends BusyApplicationContract {
        @Override
        protected String createDatabase() {
            return TestDatabase.createEmpty("busy_application");
        }
    }

    @Nested
    class RefusedRows extends RefusedRowsContract {
        @Override
        protected String createDatabase() {
            return TestDatabase.createEmpty("refused_rows");
        }
    }

    @Nested
    class LongGroups extends LongGroupContract {
        @Override
        protected String createDatabase() {
            return TestDatabase.createEmpty("long_groups");
        }
    }

    @Nested
    class CombinedRecipients extends CombinedRecipientsContract {
        @Override
        protected String createDatabase() {
            return TestDatabase.createEmpty("combined_contract");
        }
    }

    @Nested
    @Tag("slow")
    class Outages extends OutageContract {
        @Override
        protected String createDatabase() {
            return TestDatabase.createEmpty("outage_contract");
        }
    }

    @Nested
    class Console extends ConsoleContract {
        @Override
        protected String createDatabase() {
            return TestDatabase.createEmpty("console_contract");
        }
    }

    @Nested
    class LargeConsole extends LargeConsoleContract {
        @Override
        protected String createDatabase() {
            return TestDatabase.createEmpty("large_console");
        }
    }

    @Nested
    class Capture extends CaptureContract {
        @Override
        protected String createDatabase() {
            return TestDatabase.createEmpty("capture_contract");
        }
    }

    @Nested
    class MessageIds extends MessageIdContract {
        @Override
        protected String createDatabase() {
            return TestDatabase.createEmpty("message_id_contract");
        }

        @Test
        void a_role_that_cannot_read_emails_can_enqueue_and_repeat_a_key() throws Exception {
            MimeMessage message = message(ANN);
            String role = "writer_" + UUID.randomUUID().toString().replace("-", "");
            try (Connection connection = begin();
                    Statement sql = connection.createStatement()) {
                sql.execute("""
                        create role %1$s; grant usage on schema bookpost to %1$s; grant insert on bookpost.email_outbox to %1$s;
                        grant all on bookpost.email_dedup to %1$s; set local role %1$s""".formatted(role));
                UUID id = outbox.enqueue(connection, OutgoingEmail.of(message).dedupKey("order:1"));
                assertThat(outbox.enqueue(
                                connection, OutgoingEmail.of(message(ANN)).dedupKey("order:1")))
                        .isEqualTo(id);
                sql.execute("reset role; drop owned by %1$s; drop role %1$s".formatted(role));
                connection.commit();
            }
            outbox.sendDue();

            assertThat(message.getMessageID()).isEqualTo(idSentTo(ANN));
        }
    }

    @Nested
    class Library extends LibraryContract {
        @Override
        protected String createDatabase() {
            return TestDatabase.createEmpty("library_contract");
        }
    }
}
