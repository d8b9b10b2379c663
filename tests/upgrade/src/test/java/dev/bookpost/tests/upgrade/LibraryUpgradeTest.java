package dev.bookpost.tests.upgrade;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.outbox.MailServer;
import dev.bookpost.outbox.OutgoingEmail;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.TestDatabase;
import dev.bookpost.tests.jdbc.Sql;
import dev.bookpost.tests.smtp.MockProvider;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.simplejavamail.api.email.Email;
import org.simplejavamail.converter.EmailConverter;

/** Each recipient in the fixture is named after the state or the kind of its email. */
@Tag("slow")
class LibraryUpgradeTest {

    private final Sql database = ReleasedDatabase.LIBRARY_3.load();

    @AutoClose
    private final MockProvider provider = new MockProvider();

    @AutoClose
    private final HikariDataSource pool = TestDatabase.pool(database.url(), 4);

    @Test
    void emails_queued_by_the_library_of_version_0_3_are_sent() throws IOException, SQLException {
        try (MailOutbox outbox = MailOutbox.builder(pool)
                .smtp(MailServer.unencrypted("127.0.0.1", provider.port()))
                .from("hello@shop.example")
                .lease(Duration.ofSeconds(18)) // abandoned emails are taken over a sixth of this after the start
                .retryDelay(Duration.ofSeconds(1)) // a slow machine can miss the deadline, a third of the lease
                .open()) {
            Eventually.until(() -> database.count("bookpost.email_outbox where not dead") == 1);

            assertThat(database.column("""
                    select concat_ws(' ', split_part(recipient, '@', 1), state, reason, nullif(uncertain, false))
                    from bookpost.email order by seq"""))
                    .containsExactly(
                            "sent SENT",
                            "gone DEAD NO_SUCH_ADDRESS",
                            "refused DEAD REFUSED",
                            "retried SENT",
                            "crashed SENT t",
                            "plain SENT",
                            "rich SENT",
                            "prebuilt SENT",
                            "hidden SENT",
                            "first SENT",
                            "second SENT",
                            "later PENDING",
                            "expired EXPIRED",
                            "gone DISCARDED SUPPRESSED",
                            "sql SENT");
            assertThat(provider.recipients())
                    .hasSize(9)
                    .doesNotHaveDuplicates()
                    .containsSubsequence("first@example.test", "second@example.test");
            assertContents();
            assertEarlierEmailsAreKnown(outbox);
        }
    }

    private void assertContents() throws IOException {
        assertThat(received("plain").getFromRecipient().getAddress()).isEqualTo("hello@shop.example");
        assertThat(received("sql").getPlainText()).contains("Hello sql");

        Email rich = received("rich");
        assertThat(rich.getFromRecipient().getName()).isEqualTo("판매팀");
        assertThat(rich.getReplyToRecipients().getFirst().getAddress()).isEqualTo("help@shop.example");
        assertThat(rich.getSubject()).isEqualTo("주문 확인");
        assertThat(rich.getHTMLText()).contains("<p>감사합니다</p>");
        assertThat(rich.getHeaders().get("X-Order")).containsExactly("42");
        assertThat(rich.getAttachments().getFirst().getName()).isEqualTo("영수증.pdf");
        assertThat(rich.getAttachments().getFirst().readAllBytes()).containsExactly(0, 1, 2, -1);

        assertThat(source("hidden"))
                .contains("From: news@shop.example", "To: prebuilt@example.test", "Built by the application")
                .doesNotContain("hidden@");
    }

    private void assertEarlierEmailsAreKnown(MailOutbox outbox) throws SQLException {
        TrackedMail sent = outbox.findByReference("user:sent").getFirst();
        TrackedMail later = outbox.findByReference("user:later").getFirst();
        try (Connection connection = pool.getConnection()) {
            connection.setAutoCommit(false);
            OutgoingEmail again =
                    OutgoingEmail.to(sent.recipient()).subject("Again").text("Again");
            assertThat(outbox.enqueue(connection, again.dedupKey("welcome:sent")))
                    .isEqualTo(sent.id());
            assertThat(outbox.withdraw(connection, later.id())).isTrue();
            connection.commit();
        }
        TrackedMail dead = outbox.findByReference("user:refused").getFirst();
        assertThat(dead.log().getLast().text()).isEqualTo("554 5.6.0 bad content");
        assertThat(outbox.requeue(dead.id())).isTrue();
        outbox.wakeUp();
        Eventually.until(() -> outbox.status(dead.id()).orElseThrow().state() == MailState.SENT);
    }

    private Email received(String name) {
        return EmailConverter.emlToEmail(new ByteArrayInputStream(source(name).getBytes(UTF_8)));
    }

    private String source(String name) {
        return provider.accepted.stream()
                .filter(email -> email.recipient().equals(name + "@example.test"))
                .findFirst()
                .orElseThrow()
                .source();
    }
}
