package dev.bookpost.tests.resend;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.outbox.ActionResult;
import dev.bookpost.domain.outbox.BounceType;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.outbox.ResendResult;
import dev.bookpost.tests.jdbc.Dbms;
import dev.bookpost.tests.jdbc.OnDatabases;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A loss stays open, and visible, until someone repairs or dismisses it, on every database. */
@OnDatabases(slowOn = Dbms.H2)
class OpenLossContract extends ResendFixture {

    private static String largestTextOf(String page) {
        return LossConsole.plain(page.substring(page.indexOf("<h1"), page.indexOf("</h1>")))
                .strip();
    }

    @Test
    void last_weeks_wrong_emails_are_shown_apart_and_stay_unsent_once_dismissed() {
        outbox = builder().keepSubjects(true).build();
        IntStream.range(0, 4)
                .forEach(n ->
                        bounced("c" + n + "@mail.example", "Your subscription has expired", BounceType.SOFT, "5.2.2"));
        database.passTime(DAY.multipliedBy(3));
        IntStream.range(0, 25).forEach(n -> bounced(welcome(ANN).subject("Receipt " + n)));

        String overview = overview();
        assertThat(LossConsole.countsOn(overview))
                .hasSize(4)
                .containsValues(0, 25, 29)
                .allSatisfy((link, count) -> assertThat(losses.listed(link)).hasSize(count));
        assertThat(LossConsole.plain(overview)).contains("Sender authentication failed 25", "Mailbox full 4");
        assertThat(LossConsole.plain(losses.ask("do=resend-all")))
                .contains(
                        "Resend 29 emails?",
                        "only in their numbers 25",
                        "Mailbox full 4 Your subscription has expired 4");

        assertThat(losses.run("do=dismiss-all&cause=5.2.2")).contains("4 emails were dismissed");
        assertThat(losses.run("do=resend-all")).contains("25 copies were queued");
        assertThat(deliver()).hasSize(25).allMatch(subject -> subject.startsWith("Receipt"));
        assertThat(overview()).contains("Sending normally", "4 undelivered emails dismissed by operator");
    }

    @Test
    void the_tab_has_a_count_a_filter_and_four_buttons_beside_the_other_tabs() {
        bounced(welcome(ANN));
        bounced(BOB, "Hello", BounceType.SOFT, "5.2.2");

        assertThat(LossConsole.plain(console.page("/mails"))).contains("Dead 0 Undelivered 2");
        assertThat(LossConsole.plain(console.page("/mails?q=" + BOB))).contains("Undelivered 1");
        assertThat(LossConsole.plain(console.page("/mails?state=UNDELIVERED&cause=5.2.2")))
                .contains("All 2 Waiting 0 Sent 2 Dead 0 Undelivered 1", "Sender authentication failed", BOB)
                .contains("Resend selected Resend all 1 Dismiss selected Dismiss all 1")
                .doesNotContain(ANN);
        assertThat(List.of(
                        "do=dismiss-all&cause=full",
                        "do=dismiss-all&cuase=5.2.2",
                        "do=dismis-all",
                        "do=discard-all&cause=5.2.2"))
                .allMatch(form -> console.post("/check", form).status() == 400);
        assertThat(console.post("/mails", "do=dismiss-all").status())
                .as("unconfirmed")
                .isEqualTo(400);
    }

    @Test
    void the_headlines_counts_of_dead_and_expired_emails_lead_to_those_of_the_last_day() {
        die(commit(welcome(ANN)));
        send(welcome(ANN).expiresAt(Instant.now().minusSeconds(60)));
        database.passTime(DAY.multipliedBy(2));
        UUID dead = die(commit(welcome(BOB)));
        UUID expired = send(welcome(BOB).expiresAt(Instant.now().minusSeconds(60)));
        UUID stillQueued = commit(welcome(BOB).expiresAt(Instant.now().minusSeconds(60)));

        Map<String, Integer> counts = LossConsole.countsOn(overview());

        assertThat(counts)
                .allSatisfy((link, count) -> assertThat(losses.listed(link)).hasSize(count));
        List<String> recent = counts.keySet().stream()
                .filter(link -> link.contains("lostSince"))
                .sorted()
                .toList();
        assertThat(recent).flatMap(losses::listed).containsExactly(dead, stillQueued, expired);
        losses.run("do=discard-all&" + recent.getFirst().substring(1));
        assertThat(losses.listed("?state=DEAD")).hasSize(1).doesNotContain(dead);
    }

    @Test
    void a_serious_loss_keeps_the_headline_amber_until_it_is_closed() {
        IntStream.range(0, 20).forEach(n -> bounced(welcome(ANN)));
        UUID dead = die(commit(welcome(BOB)));
        database.passTime(Duration.ofHours(25));
        send(welcome(BOB));

        assertThat(overview()).doesNotContain("Sending normally");
        assertThat(largestTextOf(overview())).isEqualTo("20 emails were not delivered: Sender authentication failed");
        losses.run("do=dismiss-all");
        assertThat(largestTextOf(overview())).isEqualTo("1 email is dead (Rejected)");
        outbox.discard(dead);
        assertThat(overview()).contains("Sending normally");
    }

    @ParameterizedTest
    @CsvSource({"4, true", "10, false"})
    void only_many_bad_addresses_keep_the_headline_amber_after_a_day(int addresses, boolean isGreen) {
        IntStream.range(0, addresses)
                .forEach(n -> bounced("typo" + n + "@mail.example", "Hello", BounceType.HARD, "5.1.1"));
        IntStream.range(0, 6).forEach(n -> send(welcome("typo0@mail.example")));
        dead(welcome("gone@mail.example"), Reason.NO_SUCH_ADDRESS, "550 5.1.1 Unknown");
        assertThat(overview()).doesNotContain("Sending normally");

        database.passTime(Duration.ofHours(25));

        assertThat(overview().contains("Sending normally")).isEqualTo(isGreen);
    }

    @Test
    void a_test_copy_repairs_nothing_even_if_it_bounces_and_is_resent() {
        UUID receipt = bounced(welcome(ANN).subject("receipt"));
        submit(receipt, "do=copy&address=" + OPERATOR);
        deliver();
        UUID test = bounce(gateway.given().getFirst().id());
        assertThat(losses.undelivered()).containsExactly(test, receipt);
        assertThat(console.page("/mails/" + test))
                .contains("replace the original")
                .doesNotContain("name=\"address\"");

        submit(test, "do=copy");
        assertThat(losses.undelivered()).containsExactly(receipt);
        losses.run("do=resend-all");

        deliver();
        assertThat(gateway.given()).map(Mail::recipient).containsExactlyInAnyOrder(OPERATOR, ANN);
    }

    @Test
    void a_dead_email_can_still_be_requeued_after_a_test_copy() {
        UUID dead = die(commit(inGroup("receipt")));

        submit(dead, "do=copy&address=" + OPERATOR);

        assertThat(outbox.tryRequeue(dead)).isEqualTo(ActionResult.DONE);
        assertThat(deliver()).containsExactly("receipt", "receipt");
    }

    @Test
    void a_copy_to_the_correct_address_repairs_the_loss() {
        UUID bounced = bounced(welcome(ANN));
        UUID dead = die(commit(welcome(ANN)));
        assertThat(console.page("/mails/" + bounced))
                .contains("correct address")
                .doesNotContain("checked");

        submit(bounced, "do=copy&correct=true&address=" + BOB);
        submit(dead, "do=copy&correct=true&address=" + BOB);
        outbox.resend(bounced(welcome(ANN)), BOB);

        assertThat(losses.undelivered()).isEmpty();
        assertThat(status(dead).state()).isEqualTo(MailState.DISCARDED);
    }

    @Test
    void a_failed_copy_is_the_loss_and_a_discarded_one_opens_its_original_again() {
        UUID original = bounced(inGroup("receipt"));
        UUID first = die(outbox.resend(original).id());
        assertThat(losses.undelivered()).isEmpty();
        UUID second = outbox.resend(first).id();
        assertThat(losses.undelivered()).as("the dead copy was replaced").isEmpty();

        outbox.discard(second);

        assertThat(losses.undelivered()).containsExactly(original);
        assertThat(losses.run("do=resend-all")).contains("1 copy was queued");
        deliver();
        assertThat(losses.undelivered()).isEmpty();
        UUID third = bounce(gateway.given().getFirst().id());
        assertThat(losses.undelivered()).containsExactly(third);
    }

    @Test
    void a_dismissed_email_keeps_its_state_and_can_still_be_copied() {
        UUID id = bounced(welcome(ANN).subject("receipt"));

        submit(id, "do=dismiss");

        assertThat(losses.undelivered()).isEmpty();
        assertThat(status(id).state()).isEqualTo(MailState.SENT);
        assertThat(console.page("/mails/" + id)).contains("Dismissed").doesNotContain("value=\"dismiss\"");
        assertThat(overview()).contains("Sending normally").doesNotContain("has bounced", "was discarded");
        submit(id, "do=copy");
        assertThat(deliver()).containsExactly("receipt");
    }

    @Test
    void erasing_the_correct_address_erases_the_original_and_all_its_copies() {
        outbox = builder().keepSubjects(true).build();
        UUID original =
                bounced(welcome("typo@mail.example").subject("Invoice for Ann").text("s3cret"));
        submit(original, "do=copy&address=" + OPERATOR);
        outbox.resend(original, ANN);
        deliver();
        UUID queuedFirst =
                bounced(welcome("typo@mail.example").subject("Invoice for Ann").text("s3cret"));
        outbox.resend(queuedFirst, ANN);

        outbox.erase(ANN);

        List.of(original, queuedFirst).forEach(id -> assertRefused(id, ResendResult.Outcome.NOT_KEPT));
        assertThat(database.dump()).doesNotContain("s3cret");
        assertThat(console.page("/export")).doesNotContain("Invoice");
        assertThat(losses.undelivered()).isEmpty();
    }

    @Test
    void erasure_discards_unfinished_copies_unless_they_correct_the_erased_address() {
        UUID invoice = bounced(welcome("typo@mail.example").text("s3cret"));
        submit(invoice, "do=copy&address=" + OPERATOR);
        die(losses.listed("?state=WAITING").getFirst());
        UUID corrected = outbox.resend(invoice, ANN).id();
        deliver();
        UUID bobs = bounced(welcome(ANN).subject("for Bob"));
        outbox.resend(bobs, BOB);
        submit(corrected, "do=copy&address=" + OPERATOR);

        outbox.erase(ANN);

        assertThat(deliver()).containsExactly("for Bob");
        assertThat(database.dump()).doesNotContain("s3cret");
    }

    @Test
    void erasing_the_address_of_a_test_leaves_the_customers_email() {
        UUID original = bounced(welcome(ANN).subject("receipt"));
        submit(original, "do=copy&address=" + OPERATOR);
        deliver();

        outbox.erase(OPERATOR);

        losses.run("do=resend-all");
        assertThat(deliver()).containsExactly("receipt");
    }
}
