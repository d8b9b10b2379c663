package dev.bookpost.tests.operations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.outbox.BounceType;
import dev.bookpost.domain.outbox.MailProgress;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.bounces.BounceDetails;
import dev.bookpost.domain.outbox.bounces.NewBounce;
import dev.bookpost.outbox.OutboxConsole;
import dev.bookpost.outbox.OutgoingEmail;
import dev.bookpost.tests.jdbc.OnDatabases;
import dev.bookpost.tests.providers.StandIn;
import dev.bookpost.tests.resend.LossConsole;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An email's page, and Suppressions, tell a support agent what happened and what to do next, on every database. */
@Tag("slow")
@OnDatabases
class SupportContract extends BounceFixture {

    @Test
    void a_bounced_email_has_its_cause_its_explanation_and_the_next_step() throws IOException {
        assertExplains("5.2.2", "Mailbox full (5.2.2)", "free some space");
    }

    @Test
    void every_source_gives_the_true_cause_and_the_words() throws IOException {
        assertEverySourceExplains("5.2.2", "메일함 용량 초과 📪", "Mailbox full", "free some space");
    }

    @Test
    void a_broken_spf_record_is_one_cause_whatever_each_server_calls_it() throws IOException {
        for (String status : List.of("5.7.23", "5.7.26", "4.7.27", "5.7.515", "5.7.1", "5.1.0", "5.0.0")) {
            send(welcome(ANN));
            bounce(status, "550 SPF check failed");
        }

        assertThat(console.page("/")).containsOnlyOnce("id=\"cause-").doesNotContain("authentication failed; ");
        assertThat(losses.listed("?state=UNDELIVERED&cause=5.7.26")).hasSize(7);
        assertThat(losses.listed("?state=UNDELIVERED&cause=5.7.23")).hasSize(7);
    }

    @ParameterizedTest
    @CsvSource({"ses", "resend"})
    void an_email_whose_address_failed_the_providers_validation_was_not_sent(String provider) {
        UUID id = send(welcome(ANN));

        post(provider, StandIn.Event.HARD_BOUNCE, json -> json.replace("General", "EmailValidationSuppressed"));

        assertThat(pageOf(id)).contains("Not sent").doesNotContain("clear it from", "has been suppressed");
    }

    @Test
    void lists_say_what_was_skipped_not_sent_delivered_resent_dismissed_or_is_a_copy() throws IOException {
        UUID resent = send(welcome(ANN));
        post("resend", StandIn.Event.FAILED, json -> json);
        outbox.resend(resent);
        outbox.sendDue();
        post("resend", StandIn.Event.DELIVERED, json -> json);
        UUID dismissed = send(welcome(BOB));
        bounce("5.1.1", "550 Unknown");
        losses.run("do=dismiss&id=" + dismissed);
        send(welcome(BOB));

        assertThat(LossConsole.plain(console.page("/mails")))
                .containsSubsequence(
                        "Skipped The address is suppressed ",
                        "Bounced The address does not exist Dismissed",
                        "Delivered Copy",
                        "Not sent The provider did not send it Resent");
    }

    @Test
    void the_page_shows_addresses_and_attachments_only_with_the_right_to_read_contents() {
        OutgoingEmail invoice = welcome(ANN)
                .cc(BOB)
                .replyTo("help@shop.example")
                .attach("<b>청구서.pdf", "application/pdf", new byte[30_000]);
        UUID id = send(invoice);
        ConsoleClient limited = new ConsoleClient(() -> OutboxConsole.builder(outbox));

        assertThat(pageOf(id))
                .contains("From hello@shop.example", "To " + ANN, "Cc " + BOB, "Reply-To help@shop.example")
                .contains("Attachments &lt;b&gt;청구서.pdf 30 KB", "The contents are kept until", "spam folder");
        assertThat(limited.page("/mails/" + id))
                .contains("The contents are kept until")
                .doesNotContain(BOB, "청구서", "help@");
        assertThat(pageOf(send(welcome(ANN)))).contains("Attachments None");
    }

    @Test
    void the_advice_says_that_an_email_was_dismissed_or_cannot_be_sent_from_here() throws IOException {
        UUID code = send(welcome(ANN).sensitive());
        bounce("5.2.2", "552 Full");
        UUID wrong = send(welcome(BOB));
        bounce("5.2.2", "552 Full");
        losses.run("do=dismiss&id=" + wrong);

        assertThat(pageOf(code))
                .contains("only your application can send it again")
                .doesNotContain("has dismissed");
        assertThat(pageOf(wrong))
                .contains("An operator has dismissed this email")
                .doesNotContain("only your application");
    }

    @Test
    void a_dead_email_has_at_most_one_button_that_sends_it_again() {
        UUID refused = dead(welcome(ANN), Reason.REFUSED, "550 No");
        UUID overtaken = dead(welcome(ANN).group("order"), Reason.REFUSED, "550 No");
        send(welcome(ANN).group("order"));
        UUID expired = dead(welcome(ANN).expiresAt(Instant.now().minusSeconds(60)), Reason.REFUSED, "550 No");
        UUID refusedEarlier = dead(welcome(BOB), Reason.REFUSED, "550 No");
        UUID unknown = dead(welcome(BOB), Reason.NO_SUCH_ADDRESS, "550 5.1.1 Unknown");
        UUID listed = dead(welcome("eve@mail.example"), Reason.NO_SUCH_ADDRESS, new Reply(422, "Inactive recipient"));

        assertThat(buttonsOf(refused)).containsExactly("Resend");
        assertThat(buttonsOf(overtaken)).containsExactly("Send a copy");
        assertThat(buttonsOf(expired)).isEmpty();
        assertThat(pageOf(expired)).contains("The email has expired");
        assertThat(List.of(refusedEarlier, unknown))
                .flatMap(this::buttonsOf)
                .containsOnly("Unblock address and resend")
                .hasSize(2);
        assertThat(buttonsOf(listed)).isEmpty();
        assertThat(pageOf(listed))
                .contains("On the provider’s suppression list", "clear it from")
                .doesNotContain("does not exist");
    }

    private List<String> buttonsOf(UUID id) {
        return Pattern.compile("<button[^>]*>(Resend|Send a copy|Unblock[^<]*)<")
                .matcher(console.page("/mails/" + id))
                .results()
                .map(button -> button.group(1))
                .toList();
    }

    @ParameterizedTest
    @CsvSource({"LOST, 1", "GIVEN_UP, ''"})
    void an_email_that_died_without_a_counted_attempt_does_not_look_untried(Reason reason, String attempts) {
        end(commit(welcome(ANN)), new MailProgress(MailState.DEAD, reason, null, Duration.ZERO, 0, null, false), null);

        assertThat(console.page("/mails"))
                .contains("</td><td class=\"num opt\">" + attempts + "</td><td class=\"num opt\">");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ses", "resend", "postmark"})
    void an_address_that_the_provider_has_listed_must_be_cleared_there_first(String provider) {
        UUID receipt = send(welcome(ANN));
        post(
                provider,
                StandIn.Event.HARD_BOUNCE,
                json -> json.replace("5.1.1", "5.7.26").replace("user unknown", "SPF failed"));

        assertThat(pageOf(receipt)).contains("Sender authentication failed", "clear it from your email provider’s own");
        assertThat(losses.ask("do=resend-all")).contains("For 1 of these, your email provider has put the address");

        UUID copy = outbox.resend(receipt).id();
        outbox.sendDue();
        post(provider, StandIn.Event.SUPPRESSED, json -> json);
        UUID reset = send(welcome(ANN));

        assertThat(List.of(pageOf(copy), pageOf(reset), console.page("/suppressions")))
                .allSatisfy(page ->
                        assertThat(page).contains("on its own suppression list").doesNotContain("does not exist"));
        assertThat(console.post("/suppressions", "address=" + ANN).headers().get("Location"))
                .endsWith("lifted=listed");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ses", "resend", "postmark"})
    void a_mistyped_address_is_called_that_although_the_provider_lists_it_too(String provider) {
        UUID id = send(welcome(ANN));

        post(provider, StandIn.Event.HARD_BOUNCE, json -> json.replace("5.1.1", ""));

        assertThat(pageOf(id)).contains("Bounced The address does not exist", "If it was mistyped", "clear it from");
        assertThat(console.page("/suppressions")).contains("A bounce said", "Clear it there first");
    }

    @Test
    void a_search_under_suppressions_changes_nothing_and_says_why_and_since_when() throws IOException {
        send(welcome(ANN));
        bounce("5.1.1", "550 Unknown");
        dead(welcome(BOB), Reason.NO_SUCH_ADDRESS, "550 5.1.1 Unknown");

        assertThat(console.page("/suppressions")).doesNotContain("<input id=\"address\"");
        assertThat(console.page("/suppressions?q=ANN%40"))
                .contains("A bounce said", "Suppressed since Today")
                .doesNotContain(BOB);
        assertThat(console.page("/suppressions?q=Bob+%3C" + BOB + "%3E"))
                .contains("Your mail server said")
                .doesNotContain(ANN);
        assertThat(console.page("/suppressions?q=%25")).contains("No suppressed address matches");
        assertThat(outbox.suppressions(null, 10).items()).hasSize(2);
    }

    @Test
    void unblocking_someone_who_complained_asks_first() {
        database.store
                .bounces()
                .add(List.of(new NewBounce(send(welcome(ANN)), BounceType.COMPLAINT, null, BounceDetails.NONE, true)));
        UUID dead = dead(welcome(ANN), Reason.NO_SUCH_ADDRESS, "550 5.1.1 Unknown");
        assertThat(buttonsOf(dead)).isEmpty();
        assertThat(losses.ask("do=requeue-all&reason=NO_SUCH_ADDRESS"))
                .contains("1 of these goes to someone who has reported");

        String question = ConsoleClient.textOf(console.post("/suppressions", "address=" + ANN));
        assertThat(question).contains("has reported one of your emails as spam");
        assertThat(outbox.suppressions(null, 10).items()).hasSize(1);

        console.post("/suppressions", ConsoleClient.hiddenFieldsOf(question));
        assertThat(outbox.suppressions(null, 10).items()).isEmpty();
    }
}
