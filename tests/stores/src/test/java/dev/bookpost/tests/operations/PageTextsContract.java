package dev.bookpost.tests.operations;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.outbox.MailProgress;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.outbox.OutgoingEmail;
import dev.bookpost.smtp.outbox.mime.StoredMessage;
import dev.bookpost.tests.jdbc.Dbms;
import dev.bookpost.tests.jdbc.OnDatabases;
import jakarta.mail.internet.MimeMessage;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What the console says about emails is true, and gives no secret away. */
@OnDatabases(slowOn = Dbms.H2)
class PageTextsContract extends ConsoleFixture {

    @Test
    void dead_emails_are_not_all_labelled_with_the_reply_to_one_of_them() {
        IntStream.range(0, 4)
                .forEach(n -> dead(welcome(ANN), Reason.REFUSED, "550 5.7.1 <u" + n + "@x.example> blocked, id a" + n));
        dead(welcome(ANN), Reason.REFUSED, "554 5.7.1 spam");
        dead(welcome(ANN), Reason.REFUSED, "452 4.2.2 mailbox full");

        assertThat(console.page("/"))
                .contains("4 emails: 550 5.7.1", "1 email: 554 5.7.1 spam", "1 email: 452 4.2.2")
                .doesNotContain("None have been lost");
    }

    @Test
    void an_email_that_awaits_a_retry_is_not_called_due_and_its_free_attempt_is_not_counted() {
        end(
                commit(welcome(ANN)),
                new MailProgress(MailState.PENDING, null, null, Duration.ofMinutes(30), 0, null, false),
                new Reply(421, "421 Slow down"));

        assertThat(console.page("/mails")).contains("<td class=\"num opt\">0</td>");
        assertThat(console.page("/")).doesNotContain("Due now");
    }

    @Test
    void every_change_is_logged_with_its_user() {
        dead(welcome(ANN), Reason.NO_SUCH_ADDRESS, "550 5.1.1");

        console.post("/suppressions", "address=" + ANN);
        console.post("/relay", "to=" + ANN);
        console.post("/inbox", "do=clear");
        outbox.erase(ANN);

        assertThat(console.page("/"))
                .containsSubsequence(
                        "Address erased by application",
                        "Inbox cleared by operator",
                        "Test email requested by operator",
                        "Address unblocked by operator");
    }

    @Test
    void subjects_are_kept_only_on_request_and_outlive_the_contents() throws Exception {
        commit(welcome(ANN).subject("Not kept").dedupKey("once"));
        outbox = builder().keepSubjects(true).build();
        commit(welcome(ANN).subject("Duplicate").dedupKey("once"));
        commit(welcome(ANN).cc(BOB).subject("🧘".repeat(201)));
        MimeMessage message = new StoredMessage(("To: " + ANN + "\r\n\r\nHello").getBytes(UTF_8));
        message.setSubject("청구서 <7>", "UTF-8");
        UUID id = commit(OutgoingEmail.of(message));
        assertThat(withoutContents.page("/mails/" + id)).contains("청구서 &lt;7&gt;");

        outbox.sendDue();

        assertThat(withoutContents.page("/mails")).contains("청구서 &lt;7&gt;").doesNotContain("Not kept", "Duplicate");
        assertThat(withoutContents.page("/mails?q=" + BOB)).contains(">" + "🧘".repeat(200) + "<");
    }

    @Test
    void a_kept_subject_is_encrypted_with_the_secret_key() {
        outbox = builder().keepSubjects(true).secretKey("k".repeat(32)).build();
        commit(welcome(ANN).subject("Invoice"));

        assertThat(database.dump()).doesNotContain("Invoice");
        assertThat(withoutContents.page("/mails")).contains("Invoice");
        outbox = builder().build();
        assertThat(withoutContents.page("/mails")).contains(ANN).doesNotContain("Invoice");
    }

    @Test
    void after_an_erasure_a_dump_has_neither_the_address_nor_its_subjects() {
        outbox = builder().keepSubjects(true).build();
        commit(welcome("zelda@mail.example").subject("Diagnosis"));
        commit(welcome(BOB).subject("Patient zelda@mail.example"));
        outbox.sendDue();
        commit(welcome("zelda@mail.example").subject("Prescription"));
        String[] traces = {"zelda", "Diagnosis", "Prescription"};
        assertThat(database.dump()).contains(traces);

        outbox.asOperator("zelda@mail.example").erase("zelda@mail.example");

        assertThat(database.dump()).contains("Patient").doesNotContain(traces);
    }

    @Test
    void an_export_has_every_result_and_its_cells_stay_text() {
        outbox = builder().keepSubjects(true).build();
        database.addCopiesOf(
                dead(
                        welcome(ANN).subject("=1+1, \"x\"").reference("007"),
                        Reason.REFUSED,
                        "@SUM(A1) https://a.example/s3cret"),
                510);
        commit(welcome(BOB));

        List<String> lines = withoutContents
                .page("/export?state=DEAD&q=mail.example")
                .lines()
                .toList();

        assertThat(lines).hasSize(1 + 511).doesNotHaveDuplicates();
        assertThat(lines.getLast())
                .contains(ANN, ",\"'=1+1, \"\"x\"\"\",", ",\"'007\",")
                .endsWith(",\"'@SUM(A1) https://a.example/...\",");
    }
}
