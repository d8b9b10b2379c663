package dev.bookpost.tests.resend;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.application.outbox.operations.BulkCursor;
import dev.bookpost.application.outbox.resend.CopyRequest;
import dev.bookpost.domain.outbox.ActionResult;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.SendOutcome;
import dev.bookpost.domain.outbox.search.EmailQuery;
import dev.bookpost.domain.outbox.store.OperatorRepository;
import dev.bookpost.outbox.EmailFilter;
import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.outbox.OutgoingEmail;
import dev.bookpost.smtp.outbox.MessageComposer;
import dev.bookpost.spring.internal.actuator.MailOutboxEndpoint;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.bounces.DeliveryReports;
import dev.bookpost.tests.jdbc.Dbms;
import dev.bookpost.tests.jdbc.OnDatabases;
import dev.bookpost.tests.operations.ConsoleClient;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.support.StaticListableBeanFactory;

/** An action on many dead or undelivered emails takes only what the operator saw, and delays nothing urgent, on every database. */
@OnDatabases(slowOn = Dbms.H2)
class BulkRepairContract extends ResendFixture {

    private static final Pattern DATE = Pattern.compile("(?m)^Date: (.*)\r\n");

    private UUID losesItsReply(OutgoingEmail email) {
        gateway.answerWith(mail -> new SendOutcome.Rejected(new Reply(0, "No reply"), null, false, true));
        UUID id = send(email);
        gateway.answerWith(mail -> new SendOutcome.Delivered(new Reply(250, "250 OK"), false));
        return id;
    }

    @Test
    void dead_emails_that_may_have_arrived_are_resent_only_if_the_box_is_ticked() {
        outbox = builder().holdUncertain("invoice").build();
        UUID invoice = losesItsReply(welcome(ANN).kind("invoice").subject("invoice"));
        die(commit(welcome(BOB).subject("refused")));
        for (String page : List.of(overview(), console.page("/mails?state=DEAD"), console.page("/mails/" + invoice))) {
            assertThat(page)
                    .contains("An attempt ended without a reply", "ay have arrived")
                    .doesNotContain("Too many failed");
        }
        assertThat(console.page("/export?state=DEAD")).containsOnlyOnce("may have arrived");

        String question = losses.ask("do=requeue-all");
        assertThat(question)
                .contains("Resend 2 emails?", "1 will be sent now", "1 may have arrived")
                .doesNotContain("checked");
        assertThat(losses.confirm(question, ""))
                .contains("1 email will be resent")
                .doesNotContain("skipped, because");
        assertThat(deliver()).containsExactly("refused");

        losses.confirm(losses.ask("do=requeue&id=" + invoice), "arrived=true");
        assertThat(deliver()).containsExactly("invoice");
    }

    @Test
    void resend_all_skips_a_bounced_copy_that_repairs_nothing() {
        UUID original = bounced(welcome(ANN));
        submit(original, "do=copy&address=" + BOB);
        submit(original, "do=copy&correct=true&address=" + BOB);
        List<UUID> copies = losses.listed("?state=WAITING");
        assertThat(deliver()).hasSize(2);
        copies.forEach(this::bounce);

        assertThat(losses.run("do=resend-all")).contains("1 was skipped: It is a copy for another address");

        assertThat(deliver()).hasSize(1);
    }

    @Test
    void sending_one_email_again_needs_a_tick_if_its_recipient_may_have_it() {
        outbox = builder().holdUncertain("invoice").build();
        UUID uncertain = losesItsReply(welcome(ANN).kind("invoice"));
        UUID refused = die(commit(welcome(BOB)));
        UUID open = bounced(welcome(ANN));
        UUID resent = bounced(welcome(BOB));
        outbox.resend(resent);
        String tick = "<input type=\"checkbox\" required>";

        assertThat(console.page("/mails/" + uncertain)).contains(tick, "If it arrived, discard it");
        assertThat(console.page("/mails/" + resent)).contains(tick);
        assertThat(console.page("/mails/" + refused)).doesNotContain(tick);
        assertThat(console.page("/mails/" + open)).doesNotContain(tick);
    }

    @Test
    void the_released_method_still_requeues_emails_that_may_have_arrived() {
        outbox = builder().holdUncertain("invoice").build();
        losesItsReply(welcome(ANN).kind("invoice"));

        assertThat(outbox.requeueAll(EmailFilter.all(), null, false).done()).isOne();
    }

    @Test
    void an_email_may_have_arrived_if_its_discarded_copy_may_have() {
        outbox = builder().holdUncertain("invoice").build();
        UUID copy = outbox.resend(bounced(welcome(ANN).kind("invoice"))).id();
        losesItsReply(welcome(BOB).kind("invoice"));

        outbox.discard(copy);

        assertThat(losses.run("do=resend-all"))
                .contains("No copies were queued", "1 was skipped: The email may have arrived");
    }

    @Test
    void a_dead_copy_is_not_sent_once_a_later_copy_has_taken_its_place() {
        UUID original = bounced(welcome(ANN));
        UUID diesFirst = die(outbox.resend(original).id());
        UUID diesLater = outbox.resend(original).id();
        UUID last = outbox.resend(original).id();
        die(diesLater);
        assertThat(deliver()).hasSize(1);

        assertThat(status(diesFirst).state()).isEqualTo(MailState.DISCARDED);
        assertThat(losses.ask("do=requeue-all")).contains("Nothing to resend", "A newer email has replaced it");
        assertThat(console.page("/mails/" + diesLater))
                .contains("mails/" + last)
                .doesNotContain("value=\"requeue\"");
    }

    /** Returns a copy that died after a later one had been queued. */
    private UUID replacedCopy() {
        UUID original = bounced(welcome(ANN));
        UUID replaced = outbox.resend(original).id();
        outbox.resend(original);
        return die(replaced);
    }

    @Test
    void the_library_refuses_a_replaced_copy() {
        UUID replaced = replacedCopy();

        assertThat(outbox.tryRequeue(replaced)).isEqualTo(ActionResult.SUPERSEDED);
        assertThat(outbox.requeue(replaced)).isFalse();
        assertThat(outbox.requeueAll(EmailFilter.all(), null, false).skipped())
                .isEqualTo(Map.of(ActionResult.SUPERSEDED, 1));
        assertThat(deliver()).hasSize(1);
    }

    @Test
    void actuator_refuses_a_replaced_copy() {
        String id = replacedCopy().toString();
        MailOutboxEndpoint endpoint = new MailOutboxEndpoint(
                new StaticListableBeanFactory(Map.of("outbox", outbox)).getBeanProvider(JdbcMailOutbox.class));

        assertThat(endpoint.act(
                        "requeue", id, null, null, null, null, null, null, null, null, null, null, null, null, null))
                .isEqualTo(Map.of("done", false, "reason", ActionResult.SUPERSEDED));
        assertThat(deliver()).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"do=requeue", "do=lift"})
    void the_console_refuses_a_replaced_copy(String form) {
        assertThat(console.post("/mails/" + replacedCopy(), form).status()).isEqualTo(409);
        assertThat(deliver()).hasSize(1);
    }

    @Test
    void the_store_does_not_count_a_replaced_copy_as_requeueable() {
        replacedCopy();
        OperatorRepository.DeadFilter all = new OperatorRepository.DeadFilter(EmailQuery.ANY, null);

        List<OperatorRepository.DeadMail> dead = database.store.manage(repository -> repository.findDead(all, 0, 10));

        assertThat(dead)
                .map(OperatorRepository.DeadMail::objection)
                .containsExactly(Optional.of(OperatorRepository.Objection.SUPERSEDED));
    }

    @Test
    void a_dead_copy_can_be_requeued_once_the_later_copy_is_discarded() {
        UUID replaced = replacedCopy();

        outbox.discard(losses.listed("?state=WAITING").getFirst());

        assertThat(outbox.tryRequeue(replaced)).isEqualTo(ActionResult.DONE);
        assertThat(deliver()).hasSize(1);
    }

    @Test
    void a_copy_from_the_originals_page_is_refused_if_its_bounced_copy_was_resent_meanwhile() {
        UUID original = bounced(welcome(ANN));
        UUID copy = outbox.resend(original).id();
        deliver();
        bounce(copy);
        String form = "do=copy&" + ConsoleClient.hiddenFieldsOf(console.page("/mails/" + original));
        List<CompletableFuture<Integer>> other = new ArrayList<>();

        interruptedBy(() -> {
                    other.add(CompletableFuture.supplyAsync(
                            () -> console.post("/mails/" + original, form).status()));
                    Eventually.until(database::hasLockWait);
                })
                .resendAll(ALL, false, BulkCursor.unlimited());

        assertThat(other.getFirst().join()).isEqualTo(409);
        assertThat(deliver()).hasSize(1);
    }

    @Test
    void an_email_that_bounced_only_at_a_forwarding_address_is_resent_only_if_the_box_is_ticked() throws IOException {
        send(welcome(ANN).subject("forwarded"));
        outbox.readBounce(
                DeliveryReports.about(gateway.given().getFirst(), "ann@old-job.example", "5.1.1", "550 Unknown"));
        bounced(welcome(BOB).subject("bounced"));
        assertThat(console.page("/mails?state=UNDELIVERED")).containsOnlyOnce("May have arrived");
        assertThat(console.page("/export?state=UNDELIVERED")).contains("\"SOFT 5.1.1; may have arrived; 550 Unknown\"");

        assertThat(losses.run("do=resend-all"))
                .contains("1 copy was queued", "1 was skipped: The email may have arrived");
        assertThat(deliver()).containsExactly("bounced");

        losses.confirm(losses.ask("do=resend-all"), "arrived=true");
        assertThat(deliver()).containsExactly("forwarded");
    }

    @ParameterizedTest
    @ValueSource(strings = {"resend-all", "dismiss-all"})
    void an_email_that_became_open_after_the_confirmation_was_shown_is_left(String action) {
        UUID bouncesLate = send(welcome(ANN));
        UUID reopened = bounced(welcome(ANN));
        bounced(welcome(BOB));
        UUID copy = outbox.resend(reopened).id();
        String question = losses.ask("do=" + action);

        bounce(bouncesLate);
        outbox.discard(copy);
        losses.confirm(question, "");

        assertThat(losses.undelivered()).containsExactly(reopened, bouncesLate);
    }

    @ParameterizedTest
    @ValueSource(strings = {"resend", "dismiss"})
    void an_email_that_was_closed_meanwhile_is_left_alone_and_the_page_says_so(String action) {
        UUID resent = bounced(welcome(ANN));
        UUID dismissed = bounced(welcome(ANN));
        UUID erased = bounced(welcome(BOB));
        String form = "do=" + action + "&id=" + resent + "&id=" + dismissed + "&id=" + erased;
        String question = losses.ask(form);
        String ownPage = ConsoleClient.hiddenFieldsOf(console.page("/mails/" + dismissed));

        outbox.resend(resent);
        submit(dismissed, "do=dismiss");
        outbox.erase(BOB);

        assertThat(List.of(losses.confirm(question, ""), losses.ask(form)))
                .allMatch(page -> page.contains("3 were skipped, because"));
        assertThat(List.of("do=copy", "do=dismiss"))
                .map(fields -> ConsoleClient.textOf(console.post("/mails/" + dismissed, ownPage + "&" + fields)))
                .allMatch(page -> page.contains("Nothing was done"));
        assertThat(deliver()).hasSize(1);
        assertThat(console.page("/mails/" + resent)).doesNotContain("Dismissed");
    }

    @Test
    void a_dead_email_that_was_closed_meanwhile_is_counted_after_the_action() {
        UUID id = die(commit(welcome(ANN)));
        String question = losses.ask("do=requeue-all");

        outbox.discard(id);

        assertThat(losses.confirm(question, "")).contains("No emails were resent", "1 was skipped, because");
    }

    @Test
    void a_dismissal_waits_for_a_resend_and_then_leaves_the_email_alone() {
        UUID id = bounced(welcome(ANN));
        String question = losses.ask("do=dismiss-all");
        List<CompletableFuture<String>> other = new ArrayList<>();

        interruptedBy(() -> {
                    other.add(CompletableFuture.supplyAsync(() -> losses.confirm(question, "")));
                    Eventually.until(database::hasLockWait);
                })
                .sendCopy(id, new CopyRequest(null, false, 0, false));

        assertThat(other.getFirst().join()).contains("No emails were dismissed", "1 was skipped, because");
    }

    @Test
    void a_new_urgent_email_follows_only_the_copies_that_cannot_wait() {
        bounced(welcome(ANN).subject("receipt"));
        bounced(welcome(ANN).subject("next week's").expiresAt(Instant.now().plus(WEEK)));
        bounced(welcome(ANN).subject("today's").expiresAt(Instant.now().plus(Duration.ofHours(23))));
        bounced(inGroup("grouped"));
        String question = losses.ask("do=resend-all");
        assertThat(question).contains("follow other bulk emails");
        losses.confirm(question, "");

        commit(welcome(BOB).subject("login code"));

        List<Mail> claimed = database.store.call(tx -> tx.lockDue(3));
        assertThat(claimed)
                .map(mail -> MessageComposer.read(mail).subject())
                .containsExactlyInAnyOrder("today's", "grouped", "login code");
    }

    @Test
    void the_confirmation_counts_the_emails_whose_recipient_has_a_later_one_with_their_reference() {
        UUID confirmation = bounced(welcome(ANN).reference("order:1"));
        die(commit(welcome(ANN).reference("order:1")));
        send(welcome(ANN).reference("order:1"));
        bounced(welcome(ANN).reference("order:2"));
        send(welcome(BOB).reference("order:2"));
        commit(welcome(ANN).reference("order:2").dueAt(Instant.now().plus(WEEK)));
        bounced(welcome(ANN));
        String warning = "For 1 of these, the recipient has a later email with the same reference";
        assertThat(List.of("do=resend-all", "do=requeue-all"))
                .map(losses::ask)
                .allMatch(page -> page.contains(warning));

        UUID copy = outbox.resend(confirmation).id();
        deliver();
        bounce(copy);

        assertThat(losses.ask("do=resend-all"))
                .as("a copy has its original's place")
                .contains(warning);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_copy_of_a_complete_message_has_its_own_date_and_no_old_signature(boolean isEncrypted) throws Exception {
        outbox = (isEncrypted ? builder().secretKey("k".repeat(32)) : builder()).build();
        UUID id = send(
                OutgoingEmail.of(
                        message(
                                "Date: Mon, 5 Jan 2026 10:00:00 +0000\r\nDKIM-Signature: v=1;\r\n\tb=b2xk\r\nX-Date: Café\r\nMIME-Version: 1.0")));

        UUID copy = outbox.resend(id).id();

        assertThat(database.dump().contains("\"mime\"")).isEqualTo(!isEncrypted);
        outbox.sendDue();
        List<String> sources = sent().stream()
                .map(content -> new String(Base64.getDecoder().decode(content.mime()), StandardCharsets.UTF_8))
                .toList();
        assertThat(DATE.matcher(sources.getLast()).results())
                .map(date -> Instant.from(DateTimeFormatter.RFC_1123_DATE_TIME.parse(date.group(1))))
                .singleElement()
                .matches(date -> date.isAfter(status(id).enqueuedAt().minusSeconds(1))
                        && !date.isAfter(status(copy).enqueuedAt()));
        assertThat(DATE.matcher(sources.getLast()).replaceAll(""))
                .isEqualTo(DATE.matcher(sources.getFirst())
                        .replaceAll("")
                        .replace("DKIM-Signature: v=1;\r\n\tb=b2xk\r\n", ""))
                .doesNotContain("DKIM");
    }
}
