package dev.bookpost.tests.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.db.schema.MigrationFolder;
import dev.bookpost.outbox.OutgoingEmail;
import dev.bookpost.tests.TestDatabase;
import dev.bookpost.tests.blame.OutageContract;
import dev.bookpost.tests.events.EventContract;
import dev.bookpost.tests.origins.OriginContract;
import dev.bookpost.tests.schema.MigrationHistoryContract;
import dev.bookpost.tests.smtp.CombinedRecipientsContract;
import jakarta.mail.internet.MimeMessage;
import java.sql.Connection;
import java.sql.Statement;
import java.util.UUID;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The contracts hold on PostgreSQL, so they describe the library and not one store. */
class PostgresStoreTest {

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
    class Rest extends RestContract {
        @Override
        protected String createDatabase() {
            return TestDatabase.createEmpty("rest_contract");
        }
    }

    @Nested
    class Events extends EventContract {
        @Override
        protected String createDatabase() {
            return TestDatabase.createEmpty("event_contract");
        }
    }

    @Nested
    class Origins extends OriginContract {
        @Override
        protected String createDatabase() {
            return TestDatabase.createEmpty("origin_contract");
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
