package dev.bookpost.tests.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.outbox.OutgoingEmail;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.bounces.Reports;
import dev.bookpost.tests.jdbc.OnDatabases;
import jakarta.mail.Message;
import jakarta.mail.MessagingException;
import jakarta.mail.internet.MimeMessage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** After an enqueue, the application's message has the Message-ID that its first recipient receives. */
@OnDatabases
class MessageIdContract extends MessageIdFixture {

    private static final String BOB = "bob@mail.example";

    private boolean bounce(String recipient, MimeMessage quoted) throws IOException, MessagingException {
        String report = Reports.bounce(recipient, "failed", "5.1.1", "Message-ID: " + quoted.getMessageID());
        return outbox.readBounce(new ByteArrayInputStream(report.getBytes(UTF_8)));
    }

    @Test
    void a_bounce_that_quotes_only_that_id_suppresses_the_first_recipient_and_no_other() throws Exception {
        MimeMessage message = message(ANN, BOB);
        commit(OutgoingEmail.of(message));
        outbox.sendDue();

        assertThat(message.getMessageID()).isEqualTo(idSentTo(ANN)).isNotEqualTo(idSentTo(BOB));
        assertThat(bounce(BOB, message)).isFalse();
        assertThat(bounce(ANN, message)).isTrue();
        assertThat(outbox.liftSuppression(ANN)).isTrue();
    }

    @Test
    void separately_enqueued_copies_leave_the_first_id_with_the_domain_of_the_default_sender() throws Exception {
        outbox = overSmtp().from("hello@other.example").build();
        MimeMessage message = message(ANN, BOB);
        OutgoingEmail.copiesOf(message).forEach(this::commit);
        outbox.sendDue();

        assertThat(message.getMessageID()).isEqualTo(idSentTo(ANN)).endsWith("@other.example>");
    }

    @Test
    void a_reused_message_gets_a_new_id_unless_the_application_sets_one() throws Exception {
        MimeMessage message = message(ANN);
        commit(OutgoingEmail.of(message));
        message.setRecipients(Message.RecipientType.TO, BOB);
        commit(OutgoingEmail.of(message));
        outbox.sendDue();
        assertThat(message.getMessageID()).isEqualTo(idSentTo(BOB)).isNotEqualTo(idSentTo(ANN));
        assertThat(bounce(BOB, message)).isTrue();

        message.setRecipients(Message.RecipientType.TO, "eve@mail.example");
        message.setHeader("Message-ID", "<ticket-7@shop.example>");
        commit(OutgoingEmail.of(message));
        outbox.sendDue();
        assertThat(message.getMessageID())
                .isEqualTo(idSentTo("eve@mail.example"))
                .isEqualTo("<ticket-7@shop.example>");
    }

    @Test
    void combined_copies_share_that_id() throws Exception {
        outbox = overSmtp().combineRecipients(true).build();
        MimeMessage message = message(ANN, BOB);
        commit(OutgoingEmail.of(message));
        outbox.start();
        Eventually.until(
                () -> outbox.list(Set.of(MailState.SENT), null, 2).items().size() == 2);

        assertThat(server.acceptedMessages).hasValue(1);
        assertThat(message.getMessageID()).isEqualTo(idSentTo(BOB));
        assertThat(bounce(BOB, message)).isTrue();
    }

    @Test
    void serializable_transactions_do_not_conflict_over_new_or_repeated_keys() throws Exception {
        commit(OutgoingEmail.of(message("eve@mail.example")).dedupKey("order:1"));
        commit(OutgoingEmail.of(message("eve@mail.example")).dedupKey("order:2"));
        MimeMessage plain = message(ANN);
        MimeMessage withKey = message(BOB);
        try (Connection first = beginAt(Connection.TRANSACTION_SERIALIZABLE);
                Connection second = beginAt(Connection.TRANSACTION_SERIALIZABLE)) {
            outbox.enqueue(first, OutgoingEmail.of(message("eve@mail.example")).dedupKey("order:1"));
            outbox.enqueue(second, OutgoingEmail.of(message("eve@mail.example")).dedupKey("order:2"));
            outbox.enqueue(first, OutgoingEmail.of(plain));
            outbox.enqueue(second, OutgoingEmail.of(withKey).dedupKey("order:3"));
            outbox.sendDue();
            assertThat(server.accepted)
                    .as("the originals, which must not be locked")
                    .hasSize(2);
            first.commit();
            second.commit();
        }
        outbox.sendDue();

        assertThat(plain.getMessageID()).isEqualTo(idSentTo(ANN));
        assertThat(withKey.getMessageID()).isEqualTo(idSentTo(BOB));
    }

    private Connection beginAt(int isolation) throws SQLException {
        Connection connection = database.pool.getConnection();
        connection.setTransactionIsolation(isolation);
        connection.setAutoCommit(false);
        return connection;
    }

    @Test
    void a_message_is_stored_with_the_same_options_as_any_other_email() throws Exception {
        Instant due = Instant.now().plusSeconds(3_600);
        List<TrackedMail> stored = Stream.of(
                        OutgoingEmail.of(message(ANN)), welcome(ANN).from("sales@shop.example"))
                .map(email -> email.kind("receipt")
                        .reference("주문 7")
                        .group("orders")
                        .dueAt(due)
                        .expiresAt(due.plusSeconds(60)))
                .map(email -> status(commit(email)))
                .toList();

        assertThat(stored.getFirst())
                .usingRecursiveComparison()
                .ignoringFields("id", "seq", "enqueuedAt")
                .isEqualTo(stored.getLast());
        assertThat(outbox.findByReference("주문 7")).hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_repeated_key_gives_the_id_of_the_first_email_before_and_after_it_is_sent(boolean combines) throws Exception {
        outbox = overSmtp().combineRecipients(combines).build();
        MimeMessage whileQueued = message(ANN, BOB);
        MimeMessage afterSending = message(ANN, BOB);
        try (Connection earlier = begin()) {
            outbox.withdraw(earlier, commit(OutgoingEmail.of(message("eve@mail.example")))); // starts MySQL's snapshot
            commit(OutgoingEmail.of(message(ANN, BOB)).dedupKey("order:1"));
            outbox.enqueue(earlier, OutgoingEmail.of(whileQueued).dedupKey("order:1"));
            earlier.commit();
        }
        outbox.sendDue();
        commit(OutgoingEmail.of(afterSending).dedupKey("order:1"));

        assertThat(List.of(whileQueued.getMessageID(), afterSending.getMessageID()))
                .containsOnly(idSentTo(ANN));
    }
}
