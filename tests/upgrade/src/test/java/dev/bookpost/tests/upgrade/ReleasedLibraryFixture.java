package dev.bookpost.tests.upgrade;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.db.schema.Scripts;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.outbox.MailOutboxBuilder;
import dev.bookpost.outbox.MailServer;
import dev.bookpost.outbox.OutboxConsole;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.jdbc.Dbms;
import dev.bookpost.tests.operations.ConsoleClient;
import dev.bookpost.tests.smtp.MockProvider;
import jakarta.mail.Session;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.simplejavamail.api.email.AttachmentResource;
import org.simplejavamail.api.email.Email;
import org.simplejavamail.converter.EmailConverter;

/** Opens the tables that a released library wrote, and compares what is sent with what their JSON file expects. */
abstract class ReleasedLibraryFixture {

    /** A new session searches the class path. */
    private static final Session PARSING = Session.getInstance(new Properties());

    @Parameter
    Dbms dbms;

    @TempDir
    Path folder;

    @AutoClose
    final MockProvider provider = new MockProvider();

    @AutoClose
    final HikariDataSource pool = new HikariDataSource();

    /** Returns the URL of a database with the released tables. */
    String load(int format) throws IOException, SQLException {
        return new ReleasedLibrary(dbms, format).load(folder);
    }

    /** Returns what is expected of each email in it. */
    JsonNode emails(int format) throws IOException {
        return new ReleasedLibrary(dbms, format).emails();
    }

    protected static JsonNode fixture(String name) throws IOException {
        return new JsonMapper().readTree(Scripts.read("formats/" + name + ".json"));
    }

    MailOutboxBuilder loadAndConfigure(int format) throws IOException, SQLException {
        JsonNode settings = fixture("format-" + format + "-library");
        String url = load(format);
        if (format == 6) {
            List<JsonNode> sleeping =
                    having("sleeping", emails(format).valueStream().toList());
            assertThat(sleeping).isNotEmpty();
            ReleasedTables.renewTallyAndSleep(
                    url,
                    sleeping.stream().map(email -> email.path("id").asText()).toList());
        }
        pool.setJdbcUrl(url);
        pool.setMaximumPoolSize(4);
        MailOutboxBuilder builder = MailOutbox.builder(pool)
                .smtp(MailServer.unencrypted("127.0.0.1", provider.port()))
                .from(settings.path("from").asText())
                .secretKey(settings.path("secretKey").asText())
                .retention(Duration.parse(settings.path("retention").asText()));
        return settings.has("keepContents")
                ? builder.keepContents(
                        Duration.parse(settings.path("keepContents").asText()))
                : builder;
    }

    void sendQueue(JdbcMailOutbox outbox, int format) throws IOException {
        List<JsonNode> emails = emails(format).valueStream().toList();
        outbox.start();
        Eventually.until(() -> emails.stream().allMatch(email -> isIn(outbox, email, "stateAfter")));
    }

    /** Returns the emails with the same reference that the release did not store. A copy keeps its original's reference. */
    List<UUID> newCopies(JdbcMailOutbox outbox, int format, JsonNode email) throws IOException {
        List<String> released = emails(format).findValuesAsText("id");
        return outbox.findByReference(email.path("reference").asText()).stream()
                .map(TrackedMail::id)
                .filter(id -> !released.contains(id.toString()))
                .toList();
    }

    void assertCopyArrives(JdbcMailOutbox outbox, JsonNode original, UUID copyId) throws IOException {
        JsonNode copy = original.<ObjectNode>deepCopy().put("id", copyId.toString());
        Eventually.until(() -> status(outbox, copy).state() == MailState.SENT);

        assertReceived(copy);
        assertThat(consolePage(outbox, copy)).contains("This email is a copy", pageOf(original));
        assertThat(parse(received(copy)).getId())
                .contains(copyId.toString())
                .isNotEqualTo(original.path("messageId").asText());
    }

    static ConsoleClient showingContents(JdbcMailOutbox outbox) {
        return new ConsoleClient(() -> OutboxConsole.builder(outbox).showContents(true));
    }

    static List<JsonNode> having(String field, List<JsonNode> emails) {
        return emails.stream().filter(email -> email.has(field)).toList();
    }

    static String consolePage(JdbcMailOutbox outbox, JsonNode email) {
        return new ConsoleClient(() -> OutboxConsole.builder(outbox)).page(pageOf(email));
    }

    static String pageOf(JsonNode email) {
        return "/mails/" + email.path("id").asText();
    }

    void assertReceived(JsonNode email) throws IOException {
        MockProvider.Accepted accepted = received(email);
        Email parsed = parse(accepted);
        assertThat(accepted.recipient())
                .isEqualToIgnoringCase(email.path("recipient").asText());
        assertThat(accepted.sender()).isEqualTo(email.path("envelopeFrom").asText("hello@shop.example"));
        assertThat(parsed.getSubject()).isEqualTo(email.path("subject").asText());
        assertThat(parsed.getPlainText()).contains(email.path("text").asText());
        assertThat(parsed.getAttachments())
                .extracting(AttachmentResource::getName)
                .containsAll(email.findValuesAsText("attachment"));
        if (email.has("html")) {
            assertThat(parsed.getHTMLText()).contains(email.path("html").asText());
        }
        if (email.has("attachmentText")) {
            assertThat(parsed.getAttachments().getFirst().readAllData(UTF_8))
                    .isEqualTo(email.path("attachmentText").asText());
        }
        email.path("headers")
                .forEachEntry((name, value) -> assertThat(accepted.source()).contains(name + ": " + value.asText()));
        if (email.has("spelled")) {
            assertThat(accepted.recipient()).isEqualTo(email.path("spelled").asText());
        }
        if (email.has("replyTo")) {
            assertThat(accepted.source())
                    .contains(
                            "From: " + email.path("from").asText(),
                            "Reply-To: " + email.path("replyTo").asText());
        }
    }

    /** Returns the only message that the provider accepted for this email. */
    MockProvider.Accepted received(JsonNode email) {
        List<MockProvider.Accepted> matches = provider.accepted.stream()
                .filter(accepted -> accepted.source().contains(email.path("id").asText()))
                .toList();
        assertThat(matches.size()).as("messages for %s", email).isOne();
        return matches.getFirst();
    }

    static boolean isIn(MailOutbox outbox, JsonNode email, String stateField) {
        return status(outbox, email)
                .state()
                .name()
                .equals(email.path(stateField).asText());
    }

    static TrackedMail status(MailOutbox outbox, JsonNode email) {
        return outbox.status(UUID.fromString(email.path("id").asText())).orElseThrow();
    }

    static Email parse(MockProvider.Accepted accepted) {
        return EmailConverter.emlToEmail(
                new ByteArrayInputStream(accepted.source().getBytes(UTF_8)), null, PARSING);
    }
}
