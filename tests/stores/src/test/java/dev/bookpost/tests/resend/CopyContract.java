package dev.bookpost.tests.resend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bookpost.application.outbox.resend.CopyRequest;
import dev.bookpost.domain.outbox.ActionResult;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.contents.Envelope;
import dev.bookpost.outbox.OutboxConsole;
import dev.bookpost.outbox.OutgoingEmail;
import dev.bookpost.outbox.ResendResult.Outcome;
import dev.bookpost.smtp.outbox.MessageComposer;
import dev.bookpost.smtp.outbox.payload.Payloads;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.jdbc.Dbms;
import dev.bookpost.tests.jdbc.OnDatabases;
import dev.bookpost.tests.operations.ConsoleClient;
import dev.bookpost.tests.outbox.OutboxContract;
import jakarta.mail.MessagingException;
import jakarta.mail.internet.MimeMessage;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Sending a copy of one email, on every database. */
@OnDatabases(slowOn = Dbms.H2)
class CopyContract extends ResendFixture {

    @Test
    void a_copy_is_a_new_email_with_the_same_contents_for_one_recipient() throws IOException {
        outbox = builder().keepSubjects(true).build();
        OutgoingEmail receipt = inGroup("영수증")
                .cc(BOB)
                .reference("order:7")
                .dedupKey("receipt-7")
                .expiresAt(Instant.now().plus(WEEK))
                .attach("a.pdf", "application/pdf", new byte[] {1, 2});
        UUID id = bounced(receipt);
        Mail first = gateway.given().getFirst();

        UUID copy = outbox.resend(id).id();

        assertThat(deliver()).containsExactly("영수증");
        Mail second = gateway.given().getFirst();
        assertThat(sent()).containsExactly(MessageComposer.read(first));
        assertThat(second.trackingId()).isNotNull().isNotEqualTo(first.trackingId());
        assertThat(second.expiresAt()).isEqualTo(first.expiresAt());
        assertThat(Payloads.envelopeOf(second)).isEqualTo(new Envelope(null, null, false, true, false, null, Map.of()));
        assertThat(status(copy))
                .usingRecursiveComparison()
                .comparingOnlyFields("kind", "reference", "referenceText", "group", "recipient", "locale")
                .isEqualTo(status(id));
        assertThat(commit(receipt)).isEqualTo(id);
        assertThat(console.page("/mails/" + id)).contains("mails/" + copy).doesNotContain("newer email");
        assertThat(console.page("/mails?subject=영수증")).contains("mails/" + copy);
        assertThat(console.page("/mails/" + copy)).contains("This email is a copy", "mails/" + id);
    }

    @Test
    void a_copy_of_a_bulk_email_waits_for_the_others() {
        outbox.resend(send(welcome(ANN).bulk()));
        UUID urgent = commit(welcome(BOB));

        List<Mail> claimed = database.store.call(tx -> tx.lockDue(1));

        assertThat(claimed).map(Mail::id).containsExactly(urgent);
    }

    @Test
    void a_copy_does_not_repeat_the_applications_message_id() throws Exception {
        MimeMessage message = new MimeMessage(message("From: shop@shop.example")) {
            @Override
            protected void updateMessageID() throws MessagingException {
                setHeader("Message-ID", "<own@shop.example>");
            }
        };
        outbox.resend(send(OutgoingEmail.of(message)));
        outbox.sendDue();

        assertThat(gateway.given())
                .extracting(mail -> Payloads.envelopeOf(mail).keepsMessageId())
                .containsExactly(true, false);
    }

    @Test
    void a_copy_to_another_address_is_logged_and_a_bad_request_queues_nothing() {
        UUID id = send(welcome(ANN));

        assertThatThrownBy(() -> outbox.resend(id, "bob@mail.example, eve@mail.example"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("address");
        assertThat(List.of("", "bob"))
                .allMatch(address -> console.post("/mails/" + id, "do=copy&address=" + address)
                                .status()
                        == 400);
        assertThat(new ConsoleClient(() -> OutboxConsole.builder(outbox).readOnly(true))
                        .post("/mails/" + id, "do=copy")
                        .status())
                .isEqualTo(403);
        assertRefused(UUID.randomUUID(), Outcome.NOT_FOUND);
        assertThat(deliver()).isEmpty();

        console.post("/mails/" + id, "do=copy&address=" + BOB);
        deliver();
        assertThat(gateway.given()).map(Mail::recipient).containsExactly(BOB);
        assertThat(console.page("/")).contains("Extra copy to another address queued by operator");
        assertRefused(commit(welcome(ANN)), Outcome.STILL_QUEUED);
    }

    @Test
    void the_pause_the_allow_list_and_the_limit_apply_to_a_copy() {
        outbox = builder().maxPerRecipient(1).allowedRecipients(ANN).build();
        UUID id = send(welcome(ANN));
        outbox.pause();
        UUID overLimit = outbox.resend(id).id();
        UUID captured = outbox.resend(id, BOB).id();
        outbox.sendDue();
        assertThat(outbox.stats().pending()).isEqualTo(2);

        outbox.resume();

        assertThat(deliver()).isEmpty();
        assertThat(status(overLimit).state()).isEqualTo(MailState.DEAD);
        assertThat(outbox.readCaptured(captured)).isPresent();
    }

    @Test
    void a_dead_email_behind_next_weeks_survey_can_be_copied_even_without_keeping() {
        outbox = builderFor(database.store).build();
        UUID receipt = dead(inGroup("receipt"), Reason.REFUSED, "no");
        UUID survey = commit(inGroup("survey").dueAt(Instant.now().plus(WEEK)));
        assertThat(outbox.tryRequeue(receipt)).isEqualTo(ActionResult.SUPERSEDED);
        assertThat(console.page("/mails/" + receipt))
                .contains("mails/" + survey, "Waiting", "Send a copy")
                .doesNotContain("value=\"requeue\"");

        console.post("/mails/" + receipt, "do=copy");

        assertThat(deliver()).containsExactly("receipt");
        assertThat(status(receipt).state()).isEqualTo(MailState.DISCARDED);
        assertThat(console.page("/")).doesNotContain("discarded");
    }

    @Test
    void a_dead_email_says_that_the_newer_one_was_skipped() {
        UUID receipt = dead(inGroup("receipt"), Reason.NO_SUCH_ADDRESS, new Reply(422, "Inactive recipient"));
        UUID skipped = send(inGroup("shipped"));
        assertRefused(receipt, Outcome.SUPPRESSED);

        outbox.liftSuppression(ANN);

        assertThat(console.page("/mails/" + receipt))
                .contains("mails/" + skipped, "The address is suppressed", "Send a copy");
        outbox.resend(receipt);
        outbox.resend(skipped);
        assertThat(deliver()).containsExactly("receipt", "shipped");
    }

    @Test
    void an_erasure_that_overlaps_a_resend_also_erases_the_copy() {
        UUID id = send(welcome(ANN));
        List<CompletableFuture<Void>> erasure = new ArrayList<>();

        interruptedBy(() -> {
                    erasure.add(CompletableFuture.runAsync(() -> outbox.erase(ANN)));
                    Eventually.until(database::hasLockWait);
                })
                .sendCopy(id, CopyRequest.to(null));
        erasure.getFirst().join();

        assertThat(database.dump()).doesNotContain(ANN, "Hello");
    }

    @Test
    void a_dead_copy_that_left_its_group_is_not_requeued_behind_a_later_email() {
        UUID id = bounced(inGroup("confirmed"));
        UUID survey = commit(inGroup("survey").dueAt(Instant.now().plus(WEEK)));
        UUID copy =
                end(outbox.resend(id).id(), OutboxContract.ended(MailState.DEAD, Reason.REFUSED), new Reply(550, "no"));
        outbox.discard(survey);
        UUID cancellation = send(inGroup("cancelled"));

        assertThat(outbox.tryRequeue(copy)).isEqualTo(ActionResult.SUPERSEDED);
        assertThat(console.page("/mails/" + copy)).contains("mails/" + cancellation, "Send a copy");
    }

    @Test
    void erasure_also_deletes_the_contents_of_copies_to_other_addresses() {
        UUID copy = outbox.resend(send(welcome(ANN)), BOB).id();
        deliver();

        outbox.erase(ANN);

        assertRefused(copy, Outcome.NOT_KEPT);
    }

    @Test
    void a_form_that_is_submitted_twice_queues_one_copy() {
        String path = "/mails/" + send(welcome(ANN));
        for (int round = 0; round < 2; round++) {
            String form = "do=copy&" + ConsoleClient.hiddenFieldsOf(console.page(path));
            console.post(path, form);

            assertThat(ConsoleClient.textOf(console.post(path, form))).contains("has just been queued");
            assertThat(deliver()).hasSize(1);
        }
        outbox.erase(ANN);
        assertThat(console.page(path)).doesNotContain("Copy to");
    }
}
