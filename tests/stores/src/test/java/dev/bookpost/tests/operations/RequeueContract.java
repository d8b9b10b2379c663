package dev.bookpost.tests.operations;

import static dev.bookpost.tests.store.StoreFixture.ANN;
import static dev.bookpost.tests.store.StoreFixture.welcome;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.SendOutcome;
import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.outbox.OutgoingEmail;
import dev.bookpost.tests.outbox.FakeGateway;
import jakarta.mail.Message;
import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import jakarta.mail.internet.MimeMessage;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** When a dead email can be requeued, in every store and in the test kit. */
public interface RequeueContract {

    String BOB = "bob@mail.example";

    MailOutbox outbox();

    FakeGateway gateway();

    /** Enqueues the emails in one transaction, and returns the id of the first. */
    UUID commitTogether(List<OutgoingEmail> emails) throws SQLException;

    @Test
    default void the_copy_to_another_recipient_is_not_a_later_email() throws SQLException {
        UUID id = commitTogether(
                List.of(welcome(ANN).cc(BOB).bcc("cy@mail.example").group("order:1")));
        sendRefusingAnn(id, Reason.REFUSED);

        assertThat(outbox().requeue(id)).isTrue();
        assertThat(outbox().sendDue()).isOne();
    }

    @Test
    default void the_copy_of_a_complete_message_is_not_a_later_email()
            throws SQLException, MessagingException, IOException {
        MimeMessage message = new MimeMessage((Session) null);
        message.setFrom("hello@shop.example");
        message.setRecipients(Message.RecipientType.TO, ANN + ", " + BOB);
        message.setText("Hello");
        List<OutgoingEmail> copies = OutgoingEmail.copiesOf(message);
        copies.forEach(copy -> copy.group("order:1"));
        UUID id = commitTogether(copies);
        sendRefusingAnn(id, Reason.REFUSED);

        assertThat(outbox().requeue(id)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {ANN, BOB})
    default void a_later_email_to_anyone_in_the_group_prevents_a_requeue(String recipient) throws SQLException {
        UUID withCopy = commitTogether(List.of(welcome(ANN).cc(BOB).group("order:1")));
        UUID single = commitTogether(
                List.of(welcome(ANN).group("order:2"), welcome(recipient).group("order:2")));
        commitTogether(List.of(welcome(recipient).group("order:1")));
        sendRefusingAnn(withCopy, Reason.REFUSED);

        assertThat(outbox().requeue(withCopy)).isFalse();
        assertThat(outbox().requeue(single)).isFalse();
    }

    @Test
    default void an_email_is_not_requeued_once_another_has_suppressed_its_address() throws SQLException {
        UUID refused = commitTogether(List.of(welcome(ANN)));
        sendRefusingAnn(refused, Reason.REFUSED);
        UUID unknown = commitTogether(List.of(welcome(ANN)));
        sendRefusingAnn(unknown, Reason.NO_SUCH_ADDRESS);

        assertThat(List.of(refused, unknown)).noneMatch(outbox()::requeue);
    }

    @Test
    default void requeueing_an_email_that_is_not_dead_leaves_its_address_suppressed() throws SQLException {
        UUID scheduled = commitTogether(List.of(welcome(ANN).dueAt(Instant.parse("2999-01-01T00:00:00Z"))));
        UUID unknown = commitTogether(List.of(welcome(ANN)));
        sendRefusingAnn(unknown, Reason.NO_SUCH_ADDRESS);

        assertThat(outbox().requeue(scheduled)).isFalse();
        assertThat(outbox().requeue(unknown)).isFalse();
    }

    private void sendRefusingAnn(UUID dies, Reason reason) {
        SendOutcome accepted = new SendOutcome.Delivered(new Reply(250, "250 OK"), false);
        SendOutcome refused = new SendOutcome.Rejected(new Reply(550, "550 No"), reason, true, false);
        gateway().answerWith(mail -> mail.recipient().equals(ANN) ? refused : accepted);
        outbox().sendDue();
        gateway().answerWith(mail -> accepted);
        assertThat(outbox().status(dies).orElseThrow().state()).isEqualTo(MailState.DEAD);
    }
}
