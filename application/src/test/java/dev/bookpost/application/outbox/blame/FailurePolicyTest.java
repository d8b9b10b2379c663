package dev.bookpost.application.outbox.blame;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.application.outbox.runtime.OutboxOptions;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailProgress;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.RejectionCause;
import dev.bookpost.domain.outbox.RelayState;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.SendOutcome;
import dev.bookpost.domain.outbox.SendOutcome.Rejected;
import dev.bookpost.domain.outbox.store.WaitRepository.Position;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The rules that span the rows of the table. {@code FailureTableTest}, in wiring, tests each row. */
class FailurePolicyTest {
    private static final Reply REPLY = new Reply(554, "554 No");
    private static final SendOutcome DENIED = new Rejected(REPLY, null, false, false, RejectionCause.OTHER, true);
    private static final String REFUSED = "554 Message rejected: Not allowed";

    private FailurePolicy policy = newPolicy();
    private Instant now = Instant.EPOCH;

    private static FailurePolicy newPolicy() {
        return new FailurePolicy(new FailurePolicy.Setup(OutboxOptions.DEFAULT.rules(), null), mail -> mail, () -> 0);
    }

    private static SendOutcome refusal(int code, String text) {
        return new Rejected(new Reply(code, text), null, false, false);
    }

    private static SendOutcome quota(int code, String text) {
        return new Rejected(new Reply(code, text), null, false, false, RejectionCause.QUOTA, false);
    }

    private Mail emailTo(String recipient) {
        UUID id = UUID.randomUUID();
        MailProgress progress = new MailProgress(MailState.SENDING, null, id, Duration.ZERO, 0, null, false);
        return new Mail(id, "test", id, recipient, Locale.ENGLISH, "{}", now, null, false, now, progress, List.of());
    }

    private Mail attempt(Mail mail, SendOutcome outcome) {
        now = now.plusSeconds(1);
        return policy.judge(new FailurePolicy.Attempted(mail, "", false, outcome, now, now))
                .mail();
    }

    /** Returns how many of so many different emails used an attempt. */
    private long countedOf(int emails) {
        return Stream.generate(() -> attempt(emailTo("ann@mail.example"), DENIED))
                .limit(emails)
                .filter(mail -> mail.progress().attempts() > 0)
                .count();
    }

    private void accept(String recipient, boolean isLocal) {
        attempt(emailTo(recipient), new SendOutcome.Delivered(new Reply(250, "250 OK"), isLocal));
    }

    @Test
    void the_same_email_again_proves_nothing() {
        Mail mail = emailTo("ann@mail.example");

        assertThat(Stream.generate(() -> attempt(mail, DENIED)).limit(100))
                .allMatch(refused -> refused.progress().attempts() == 1);
    }

    @Test
    void an_accepted_email_ends_the_streak_unless_it_was_for_the_servers_own_domain() {
        assertThat(countedOf(4)).isEqualTo(4);
        accept("staff@own.example", true);
        assertThat(countedOf(1)).isZero();

        accept("bob@other.example", false);
        assertThat(countedOf(4)).isEqualTo(4);
    }

    @Test
    void an_excused_refusal_counts_once_the_email_turns_out_to_be_at_fault() {
        countedOf(4);
        Mail excused = attempt(emailTo("ann@mail.example"), DENIED);
        accept("bob@other.example", false);

        assertThat(excused.progress().attempts()).isZero();
        assertThat(attempt(excused, DENIED).progress().attempts()).isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource({
        "0, Cannot connect to mail.example:25: timed out, DATA: timed out",
        "0, MAIL FROM shop@mail.example: timed out, DATA: timed out",
        "554, Cannot connect to mail.example:25: 554 Transaction failed, 554 Transaction failed",
        "554, MAIL FROM shop@mail.example: 554 Transaction failed, 554 Transaction failed"
    })
    void but_an_outage_with_the_same_code_does_not(int code, String outage, String text) {
        Mail delayed = attempt(emailTo("ann@mail.example"), new SendOutcome.Unreachable(new Reply(code, outage)));
        accept("bob@other.example", false);

        Mail refused = attempt(delayed, refusal(code, text));

        assertThat(refused.progress().attempts()).isOne();
    }

    @Test
    void nor_does_a_quota() {
        Mail delayed = attempt(emailTo("ann@mail.example"), quota(550, "550 5.4.5 Daily limit exceeded"));
        accept("bob@other.example", false);

        Mail refused = attempt(delayed, refusal(550, "550 Rejected as spam"));

        assertThat(refused.progress().attempts()).isOne();
    }

    static Stream<SendOutcome> earlierOutages() {
        return Stream.of(
                new SendOutcome.Unreachable(new Reply(554, "Cannot connect to mail.example:25: " + REFUSED)),
                new SendOutcome.Unreachable(new Reply(554, "MAIL FROM shop@mail.example: " + REFUSED)),
                quota(554, "554 Quota exceeded"),
                quota(554, "554 5.4.5 Message rejected: Daily limit exceeded"),
                quota(554, "554 Message rejected: Sending suspended for this account"));
    }

    @ParameterizedTest
    @MethodSource("earlierOutages")
    void an_outage_that_is_over_does_not_excuse_spam(SendOutcome earlier) {
        Mail mail = attempt(emailTo("ann@mail.example"), earlier);
        accept("bob@other.example", false);

        for (int tries = 0; tries < 3; tries++) {
            mail = attempt(mail, refusal(554, REFUSED));
        }

        assertThat(mail.progress().state()).isEqualTo(MailState.DEAD);
    }

    @ParameterizedTest
    @ValueSource(strings = {"554 Message rejected: Sending suspended for this account", "554 5.4.5 Message rejected"})
    void nor_does_one_after_which_other_emails_were_accepted_on_retry(String outage) {
        Mail mail = attempt(emailTo("ann@mail.example"), quota(554, outage));
        Mail other = attempt(emailTo("bob@mail.example"), quota(554, outage));
        attempt(other, new SendOutcome.Delivered(new Reply(250, "250 OK"), false));

        assertThat(attempt(mail, refusal(554, REFUSED)).progress().attempts()).isOne();
    }

    @ParameterizedTest
    @MethodSource("earlierOutages")
    void an_email_waits_out_a_second_outage_that_has_the_same_code(SendOutcome earlier) {
        SendOutcome refused = refusal(554, REFUSED);
        List<Mail> backlog =
                Stream.generate(() -> emailTo("bob@mail.example")).limit(3).toList();
        Mail mail = attempt(emailTo("ann@mail.example"), earlier);
        accept("cat@other.example", false);
        backlog.forEach(other -> attempt(other, refused));

        for (int tries = 0; tries < 3; tries++) {
            mail = attempt(mail, refused);
        }

        assertThat(mail.progress().state()).isEqualTo(MailState.PENDING);
        assertThat(mail.progress().attempts()).isZero();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_long_backlog_does_not_hide_that_an_acceptance_only_slipped_through(boolean wasBacklogTried) {
        SendOutcome refused = refusal(554, REFUSED);
        List<Mail> backlog = Stream.generate(() -> emailTo("bob@mail.example"))
                .limit(2 * Streak.MAX_LENGTH)
                .map(other -> wasBacklogTried ? attempt(other, refused) : other)
                .toList();
        Runnable refuseThreeNewEmails = () -> {
            for (int i = 0; i < 3; i++) {
                attempt(emailTo("dan@mail.example"), refused);
            }
        };
        refuseThreeNewEmails.run();
        Mail mail = attempt(emailTo("ann@mail.example"), refused);
        accept("cat@other.example", false);
        now = now.plusSeconds(1);
        refuseThreeNewEmails.run();
        backlog.forEach(other -> attempt(other, refusal(554, "554 Transaction failed")));

        assertThat(attempt(mail, refused).progress().attempts()).isZero();
    }

    @Test
    void one_acceptance_counts_once_against_an_email_whose_server_error_has_two_wordings() {
        SendOutcome first = refusal(451, "451 4.3.0 Queue file write error");
        SendOutcome second = refusal(451, "451 4.3.5 Server configuration problem");
        Mail mail = attempt(attempt(emailTo("ann@mail.example"), first), second);
        accept("bob@other.example", false);

        assertThat(attempt(attempt(mail, first), second).progress().attempts()).isOne();
    }

    @Test
    void an_outage_is_still_known_after_a_restart_if_its_wording_changes() {
        SendOutcome broken = refusal(0, "DATA: Broken pipe");
        attempt(emailTo("bob@mail.example"), broken);
        attempt(emailTo("cat@mail.example"), broken);
        Mail excused = attempt(emailTo("ann@mail.example"), broken);

        policy = newPolicy();

        assertThat(attempt(excused, refusal(0, "DATA: Connection reset"))
                        .progress()
                        .attempts())
                .isZero();
    }

    @Test
    void any_answer_ends_a_pause() {
        attempt(emailTo("ann@mail.example"), new SendOutcome.Unreachable(new Reply(0, "Refused")));
        assertThat(policy.isPaused()).isTrue();
        assertThat(policy.status().recentState()).isEqualTo(RelayState.UNREACHABLE);

        countedOf(1);

        assertThat(policy.isPaused()).isFalse();
        assertThat(policy.status().pauseCause()).isNull();
    }

    @ParameterizedTest
    @EnumSource
    void a_reply_at_rcpt_keeps_no_new_email_waiting(RejectionCause cause) {
        for (int i = 0; i < 30; i++) {
            attempt(emailTo(i + "@stranger.example"), new Rejected(REPLY, null, false, false, cause, true));
        }

        assertThat(policy.isPaused()).isFalse();
        assertThat(policy.status().recentState()).isEqualTo(RelayState.REACHABLE);
        assertThat(policy.admit(emailTo("ann@mail.example"), () -> new Position(true, 1), false, false))
                .isEqualTo(Decision.SEND);
    }
}
