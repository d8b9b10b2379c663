package dev.bookpost.tests.resend;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.application.outbox.operations.BulkCursor;
import dev.bookpost.domain.outbox.BounceType;
import dev.bookpost.domain.outbox.RelayState;
import dev.bookpost.domain.outbox.bounces.BounceDetails;
import dev.bookpost.domain.outbox.bounces.NewBounce;
import dev.bookpost.domain.outbox.health.DispatcherReport;
import dev.bookpost.domain.outbox.resend.ResendRefusal;
import dev.bookpost.outbox.OutboxConsole;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.jdbc.Dbms;
import dev.bookpost.tests.jdbc.Jdbc;
import dev.bookpost.tests.jdbc.OnDatabases;
import dev.bookpost.tests.operations.ConsoleClient;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Resend all, under Undelivered, on every database. */
@OnDatabases(slowOn = Dbms.H2)
class ResendAllContract extends ResendFixture {

    private String resendAll(String filter) {
        return confirm(console.page("/resend?" + filter));
    }

    private String confirm(String question) {
        OutboxConsole.Response response = console.post("/resend", ConsoleClient.hiddenFieldsOf(question));
        assertThat(response.status()).isEqualTo(200);
        return ConsoleClient.textOf(response);
    }

    private void bounceWhatWasDelivered() {
        gateway.given().forEach(mail -> bounce(mail.id()));
    }

    @Test
    void one_action_delivers_each_bounced_email_once_and_clears_the_losses() {
        List<String> subjects =
                IntStream.range(0, 30).mapToObj(n -> "Receipt " + n).toList();
        subjects.forEach(subject -> commit(welcome(ANN).subject(subject).dedupKey(subject)));
        deliver();
        bounceWhatWasDelivered();
        send(welcome(BOB));
        database.store.call(tx -> tx.report(UUID.randomUUID(), new DispatcherReport(RelayState.REACHABLE, null, 0, 0))
                .retryAt());
        assertThat(console.page("/")).contains("30 emails have bounced");
        assertThat(console.page("/mails?state=UNDELIVERED")).contains("Resend all 30");
        String question = console.page("/resend");

        assertThat(question).contains("Resend 30 emails?");
        assertThat(confirm(question)).contains("30 copies were queued");
        assertThat(confirm(question)).contains("30 copies were queued", "nothing was done twice");

        assertThat(deliver()).containsExactlyInAnyOrderElementsOf(subjects);
        assertThat(console.page("/")).contains("30 copies queued by operator").doesNotContain("have bounced");
        database.ageKept(WEEK);
        outbox.start();
        Eventually.until(() -> Jdbc.count(database.pool, database.resendTable("kept")) == 0);
        assertThat(console.page("/mails?state=UNDELIVERED")).contains("No matching emails");
    }

    @Test
    void skipped_emails_are_resent_once_their_address_is_unblocked() {
        database.store
                .bounces()
                .add(List.of(new NewBounce(
                        send(welcome(ANN).subject("bounced")), BounceType.HARD, "5.1.1", BounceDetails.NONE, true)));
        send(welcome(ANN).subject("skipped"));
        assertThat(console.page("/resend"))
                .contains("Nothing to resend", "2 will be skipped: The address is suppressed");

        outbox.liftSuppression(ANN);
        resendAll("");

        assertThat(deliver()).containsExactlyInAnyOrder("bounced", "skipped");
        assertThat(console.page("/mails?state=UNDELIVERED")).contains("No matching emails");
    }

    @Test
    void it_follows_the_filter_and_takes_nothing_newer_than_was_confirmed() {
        outbox = builder().keepSubjects(true).build();
        bounced(welcome(ANN).kind("receipt").subject("Order 1"));
        bounced(welcome(BOB).kind("receipt").subject("Order 2"));
        bounced(welcome(ANN).subject("Order 3"));
        bounced(welcome(ANN).kind("receipt"));
        bounced(welcome(ANN).kind("receipt").subject("Order 4"));
        String question = console.page("/resend?kind=receipt&subject=order&q=" + ANN);
        bounced(welcome(ANN).kind("receipt").subject("Order 5"));

        assertThat(List.of("", "before=x", "before=9999-01-01&knid=receipt", "before=9999-01-01&q=an"))
                .allMatch(form -> console.post("/resend", form).status() == 400);
        confirm(question);

        assertThat(deliver()).containsExactlyInAnyOrder("Order 1", "Order 4");
    }

    @Test
    void it_takes_no_complaint_and_says_what_it_skipped() {
        database.store
                .bounces()
                .add(List.of(new NewBounce(send(welcome(BOB)), BounceType.COMPLAINT, null, BounceDetails.NONE, true)));
        database.store
                .bounces()
                .add(List.of(
                        new NewBounce(bounced(welcome(BOB)), BounceType.COMPLAINT, null, BounceDetails.NONE, true)));
        bounced(welcome(ANN).sensitive());
        bounced(welcome(ANN).subject("receipt"));

        assertThat(resendAll(""))
                .contains(
                        "1 copy was queued",
                        "1 was skipped: The recipient reported",
                        "1 was skipped: The email was marked");
        assertThat(deliver()).containsExactly("receipt");
    }

    @Test
    void a_confirmation_does_not_follow_a_cancellation_that_is_not_resent() {
        UUID confirmation = bounced(inGroup("confirmed"));
        UUID cancellation = send(inGroup("cancelled"));
        assertThat(console.page("/resend")).contains("Nothing to resend", "has a newer email");
        assertThat(console.page("/mails/" + confirmation)).contains("check that it is still true");

        bounce(cancellation);
        assertThat(console.page("/resend?kind=confirmed")).contains("Nothing to resend");
        resendAll("kind=cancelled");
        console.post("/resend", "before=9999-01-01");

        assertThat(deliver()).containsExactly("cancelled");
    }

    @Test
    void a_group_is_resent_in_order_across_batches_and_ahead_of_a_scheduled_email() {
        commit(inGroup("confirmed"));
        IntStream.range(0, 30).forEach(n -> commit(welcome(BOB)));
        commit(inGroup("cancelled"));
        deliver();
        bounceWhatWasDelivered();
        send(welcome(BOB).group("order-7"));
        commit(inGroup("survey").dueAt(Instant.now().plus(WEEK)));

        for (int round = 0; round < 2; round++) { // the first fix did not work
            assertThat(resendAll("")).contains("32 copies were queued").doesNotContain("skipped");
            assertThat(deliver()).hasSize(32).containsSubsequence("confirmed", "cancelled");
            bounceWhatWasDelivered();
        }
    }

    @Test
    void the_order_of_copies_is_that_of_their_originals() {
        UUID confirmation = bounced(inGroup("confirmed"));
        UUID cancellation = send(inGroup("cancelled"));
        outbox.resend(confirmation);
        deliver();
        bounceWhatWasDelivered();
        assertThat(console.page("/resend")).contains("Nothing to resend");

        bounce(cancellation);
        resendAll("");

        assertThat(deliver()).containsExactly("confirmed", "cancelled");
    }

    @Test
    void two_bounced_copies_of_one_email_are_resent_once() {
        UUID id = bounced(welcome(ANN));
        outbox.resend(id);
        outbox.resend(id);
        deliver();
        bounceWhatWasDelivered();

        resendAll("");

        assertThat(deliver()).hasSize(1);
    }

    @Test
    void two_operators_who_press_together_cause_one_copy() {
        bounced(inGroup("confirmed"));
        String question = console.page("/resend");
        List<CompletableFuture<String>> other = new ArrayList<>();

        interruptedBy(() -> {
                    other.add(CompletableFuture.supplyAsync(() -> confirm(question)));
                    Eventually.until(database::hasLockWait);
                })
                .resendAll(ALL, false, BulkCursor.unlimited());

        assertThat(other.getFirst().join()).contains("No copies were queued");
        assertThat(deliver()).containsExactly("confirmed");
    }

    @Test
    void a_cancellation_that_commits_during_the_action_stops_the_confirmation() {
        bounced(inGroup("confirmed"));

        var report = interruptedBy(() -> commit(inGroup("cancelled"))).resendAll(ALL, false, BulkCursor.unlimited());

        assertThat(report.skipped()).isEqualTo(Map.of(ResendRefusal.SUPERSEDED, 1));
        assertThat(deliver()).containsExactly("cancelled");
    }

    @Test
    void a_bounced_copy_is_not_resent_once_a_newer_one_went_to_the_right_address() {
        UUID id = bounced(welcome(ANN));
        outbox.resend(id);
        deliver();
        bounceWhatWasDelivered();
        outbox.resend(id, BOB);

        assertThat(console.page("/resend")).contains("Nothing to resend");
    }
}
