package dev.bookpost.tests.upgrade;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.db.schema.Scripts;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.outbox.MailServer;
import dev.bookpost.outbox.OutgoingEmail;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.delivery.MockProvider;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.simplejavamail.api.email.AttachmentResource;
import org.simplejavamail.api.email.Email;
import org.simplejavamail.converter.EmailConverter;

/** The tables that the library of version 0.4 wrote open on each database, and their emails are sent. */
public abstract class ReleasedLibraryContract {

    @AutoClose
    private final MockProvider provider = new MockProvider();

    @AutoClose
    private final HikariDataSource pool = new HikariDataSource();

    /** Returns the URL of a database with the released tables. */
    protected abstract String load() throws IOException, SQLException;

    /** Returns what is expected of each email in it. */
    protected abstract JsonNode emails() throws IOException;

    protected static JsonNode fixture(String name) throws IOException {
        return new JsonMapper().readTree(Scripts.read("formats/" + name + ".json"));
    }

    /** Loads the MariaDB dump into an empty database of MariaDB or MySQL, and returns its URL. */
    protected static String loadMariaDbDump(String url) throws SQLException {
        String dump = Scripts.read("formats/format-4-library-mariadb.sql");
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            if (connection.getMetaData().getDatabaseProductName().equals("MySQL")) {
                // MySQL refuses the values that MariaDB dumps for the two generated columns.
                dump = dump.replaceAll(
                        "(?m)^(INSERT INTO `bookpost_email` .*),'\\w+',\\d\\);$", "$1,DEFAULT,DEFAULT);");
            }
            for (String sql : dump.strip().split(";\n")) {
                statement.execute(sql);
            }
        }
        return url;
    }

    @Test
    void emails_stored_by_the_library_of_version_0_4_are_intact_and_are_sent() throws IOException, SQLException {
        JsonNode settings = fixture("format-4-library");
        List<JsonNode> emails = emails().valueStream().toList();
        pool.setJdbcUrl(load());
        pool.setMaximumPoolSize(4);
        try (JdbcMailOutbox outbox = MailOutbox.builder(pool)
                .smtp(MailServer.unencrypted("127.0.0.1", provider.relay().port()))
                .from(settings.path("from").asText())
                .secretKey(settings.path("secretKey").asText())
                .retention(Duration.parse(settings.path("retention").asText()))
                .build()) {
            assertThat(emails).hasSizeGreaterThan(15).allSatisfy(email -> assertStored(outbox, email));

            outbox.start();
            Eventually.until(() -> emails.stream().allMatch(email -> isIn(outbox, email, "stateAfter")));

            List<JsonNode> sent = emails.stream()
                    .filter(email -> isIn(outbox, email, "stateAfter") && !isIn(outbox, email, "state"))
                    .filter(email -> status(outbox, email).state() == MailState.SENT)
                    .toList();
            assertThat(sent).hasSameSizeAs(provider.accepted).allSatisfy(this::assertReceived);
            assertThat(provider.accepted.stream()
                            .map(accepted -> parse(accepted).getSubject()))
                    .filteredOn(subject -> subject.startsWith("Parcel update"))
                    .isNotEmpty()
                    .isSorted();
            for (JsonNode email : emails) {
                assertKeyAndRequeue(outbox, email);
            }
        }
    }

    private static void assertStored(MailOutbox outbox, JsonNode email) {
        TrackedMail stored = status(outbox, email);
        assertThat(stored.state()).hasToString(email.path("state").asText());
        assertThat(Objects.toString(stored.reason(), ""))
                .isEqualTo(email.path("reason").asText());
        assertThat(stored.recipient()).isEqualTo(email.path("recipient").asText());
        assertThat(outbox.findByReference(email.path("reference").asText()))
                .extracting(TrackedMail::id)
                .contains(stored.id());
    }

    private void assertKeyAndRequeue(MailOutbox outbox, JsonNode email) throws SQLException {
        UUID id = status(outbox, email).id();
        if (email.has("dedupKey")) {
            OutgoingEmail again = OutgoingEmail.to(email.path("recipient").asText())
                    .subject("Again")
                    .text("Again")
                    .dedupKey(email.path("dedupKey").asText());
            try (Connection connection = pool.getConnection()) {
                connection.setAutoCommit(false);
                assertThat(outbox.enqueue(connection, again)).isEqualTo(id);
                connection.commit();
            }
        }
        boolean isRequeued = outbox.requeue(id);
        assertThat(isRequeued).as("%s", email).isEqualTo(email.path("requeue").asBoolean());
        if (isRequeued) {
            outbox.wakeUp();
            Eventually.until(() -> status(outbox, email).state() == MailState.SENT);
            assertReceived(email);
        }
    }

    private void assertReceived(JsonNode email) {
        assertThat(provider.accepted)
                .filteredOn(
                        accepted -> accepted.source().contains(email.path("id").asText()))
                .singleElement()
                .satisfies(accepted -> {
                    Email received = parse(accepted);
                    assertThat(accepted.recipient())
                            .isEqualToIgnoringCase(email.path("recipient").asText());
                    assertThat(accepted.sender())
                            .isEqualTo(email.path("envelopeFrom").asText("hello@shop.example"));
                    assertThat(received.getSubject())
                            .isEqualTo(email.path("subject").asText());
                    assertThat(received.getPlainText())
                            .contains(email.path("text").asText());
                    assertThat(received.getAttachments())
                            .extracting(AttachmentResource::getName)
                            .containsAll(email.findValuesAsText("attachment"));
                });
    }

    private static boolean isIn(MailOutbox outbox, JsonNode email, String stateField) {
        return status(outbox, email)
                .state()
                .name()
                .equals(email.path(stateField).asText());
    }

    private static TrackedMail status(MailOutbox outbox, JsonNode email) {
        return outbox.status(UUID.fromString(email.path("id").asText())).orElseThrow();
    }

    private static Email parse(MockProvider.Accepted accepted) {
        return EmailConverter.emlToEmail(
                new ByteArrayInputStream(accepted.source().getBytes(UTF_8)));
    }
}
