package dev.bookpost.tests.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.outbox.OutgoingEmail;
import dev.bookpost.tests.jdbc.Dbms;
import dev.bookpost.tests.jdbc.OnDatabases;
import jakarta.mail.internet.MimeMessage;
import java.sql.Connection;
import java.sql.Statement;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** PostgreSQL lets an application enqueue with a role that cannot read the emails. */
@OnDatabases(Dbms.POSTGRESQL)
class InsertOnlyRoleTest extends MessageIdFixture {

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
            assertThat(outbox.enqueue(connection, OutgoingEmail.of(message(ANN)).dedupKey("order:1")))
                    .isEqualTo(id);
            sql.execute("reset role; drop owned by %1$s; drop role %1$s".formatted(role));
            connection.commit();
        }
        outbox.sendDue();

        assertThat(message.getMessageID()).isEqualTo(idSentTo(ANN));
    }
}
