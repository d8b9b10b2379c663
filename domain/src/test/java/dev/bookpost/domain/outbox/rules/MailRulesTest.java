package dev.bookpost.domain.outbox.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailProgress;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.RejectionCause;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.SendOutcome;
import dev.bookpost.domain.outbox.SendOutcome.*;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class MailRulesTest {

    private static final Instant NOW = Instant.parse("2026-12-17T10:00:00Z");
    private static final UUID LEASE = UUID.randomUUID();
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final Reply REPLY = new Reply(451, "451 try later");
    private static final Rejected FOR_NOW = new Rejected(REPLY, null, false, false);
    private static final Rejected FOR_GOOD = new Rejected(REPLY, Reason.REFUSED, false, false);
    private static final Rejected TO_NOBODY = new Rejected(REPLY, Reason.NO_SUCH_ADDRESS, true, false);
    private static final Rejected WITHOUT_ANSWER = new Rejected(new Reply(0, "timeout"), null, false, true);

    private final MailRules rules = new MailRules(MINUTE, 3, MINUTE);

    @Test
    void a_due_mail_is_leased() {
        assertThat(claimed(waiting(0)))
                .isEqualTo(new MailProgress(MailState.SENDING, null, LEASE, MINUTE, 0, null, false));
        assertThat(claimed(waiting(3)).state()).isEqualTo(MailState.SENDING); // lost at the limit, then given back
    }

    @Test
    void a_lost_mail_is_uncertain_and_costs_an_attempt() {
        MailProgress progress = claimed(leased(1));
        assertThat(progress.lease()).isEqualTo(LEASE);
        assertThat(progress.attempts()).isEqualTo(2);
        assertThat(progress.uncertain()).isTrue();
    }

    @Test
    void a_mail_dies_when_it_is_lost_at_the_limit_not_on_reaching_it() {
        assertThat(claimed(leased(2)).state()).isEqualTo(MailState.SENDING);
        assertThat(claimed(leased(3)).reason()).isEqualTo(Reason.LOST);
    }

    @Test
    void a_mail_beyond_the_limit_is_dead() {
        assertThat(claimed(waiting(99)).reason()).isEqualTo(Reason.ATTEMPTS);
    }

    @Test
    void expiry_and_suppression_come_before_the_limit() {
        Mail expired = mail(leased(3), NOW.minusSeconds(1), false);
        assertThat(rules.onClaim(expired, LEASE).state()).isEqualTo(MailState.EXPIRED);
        assertThat(rules.onClaim(expired, LEASE).uncertain()).isTrue();
        Mail suppressed = mail(leased(3), null, true);
        assertThat(rules.onClaim(suppressed, LEASE).state()).isEqualTo(MailState.DISCARDED);
    }

    @Test
    void a_delivered_mail_is_sent() {
        assertThat(after(leased(2), new Delivered(REPLY, false)).state()).isEqualTo(MailState.SENT);
    }

    @Test
    void a_published_mail_is_published_again_if_nobody_has_read_its_record_for_ten_minutes() {
        assertThat(after(leased(2), new Published(null))).isEqualTo(new MailProgress(
                MailState.PUBLISHED, null, null, Duration.ofMinutes(10), 2, null, false));
    }

    @Test
    void what_is_not_the_fault_of_the_mail_costs_nothing() {
        assertThat(after(leased(2), new NotStarted())).isEqualTo(waiting(2));
        assertThat(after(leased(2), new Unreachable(REPLY))).isEqualTo(waiting(2));
    }

    @Test
    void a_mail_that_is_rejected_for_now_is_tried_three_times() {
        assertThat(after(leased(1), FOR_NOW))
                .isEqualTo(new MailProgress(MailState.PENDING, null, null, MINUTE, 2, NOW, false));
        assertThat(after(leased(2), FOR_NOW).reason()).isEqualTo(Reason.ATTEMPTS);
    }

    @Test
    void what_can_never_arrive_is_dead_at_once() {
        assertThat(after(leased(0), FOR_GOOD).reason()).isEqualTo(Reason.REFUSED);
        assertThat(after(leased(0), TO_NOBODY).reason()).isEqualTo(Reason.NO_SUCH_ADDRESS);
        assertThat(after(leased(0), new Unsendable(REPLY)).reason()).isEqualTo(Reason.UNSENDABLE);
    }

    @Test
    void a_mail_without_an_answer_is_uncertain() {
        assertThat(after(leased(0), WITHOUT_ANSWER).uncertain()).isTrue();
    }

    @Test
    void a_relay_at_fault_costs_no_attempt_and_the_mail_waits_as_long_as_it_has_been_failing() {
        assertThat(afterRelayFault(Duration.ZERO).attempts()).isEqualTo(2);
        assertThat(afterRelayFault(Duration.ZERO).delay()).isEqualTo(MINUTE);
        assertThat(afterRelayFault(Duration.ofMinutes(20)).delay()).isEqualTo(Duration.ofMinutes(20));
        assertThat(afterRelayFault(Duration.ofHours(9)).delay()).isEqualTo(Duration.ofHours(1));
        assertThat(afterRelayFault(Duration.ofDays(4)).reason()).isEqualTo(Reason.GIVEN_UP);
    }

    @Test
    void a_mail_that_may_have_arrived_counts_even_if_the_relay_is_at_fault() {
        MailProgress progress = rules.onOutcome(mail(leased(2), null, false), WITHOUT_ANSWER, true);
        assertThat(progress.reason()).isEqualTo(Reason.ATTEMPTS);
    }

    @Test
    void a_throttled_email_is_due_again_sooner_when_the_sender_is_paced() {
        MailProgress failing = Transitions.failingFrom(leased(0), NOW.minusSeconds(20));
        Rejected forThisRecipient = new Rejected(REPLY, null, false, false, RejectionCause.RATE_LIMIT, true);

        assertThat(after(failing, Rejected.because(RejectionCause.RATE_LIMIT, REPLY)).delay()).hasMillis(200);
        assertThat(after(failing, forThisRecipient).delay()).hasSeconds(2);

        MailProgress failingLong = Transitions.failingFrom(leased(0), NOW.minus(Duration.ofHours(1)));
        assertThat(after(failingLong, Rejected.because(RejectionCause.RATE_LIMIT, REPLY)).delay()).hasMinutes(6);
    }

    private MailProgress claimed(MailProgress progress) {
        return rules.onClaim(mail(progress, null, false), LEASE);
    }

    private MailProgress after(MailProgress progress, SendOutcome outcome) {
        return rules.onOutcome(mail(progress, null, false), outcome, false);
    }

    private MailProgress afterRelayFault(Duration failing) {
        MailProgress progress =
                new MailProgress(MailState.SENDING, null, LEASE, Duration.ZERO, 2, NOW.minus(failing), false);
        return rules.onOutcome(mail(progress, null, false), FOR_GOOD, true);
    }

    private static MailProgress waiting(int attempts) {
        return new MailProgress(MailState.PENDING, null, null, Duration.ZERO, attempts, null, false);
    }

    private static MailProgress leased(int attempts) {
        return new MailProgress(MailState.SENDING, null, LEASE, Duration.ZERO, attempts, null, false);
    }

    private static Mail mail(MailProgress progress, Instant expiresAt, boolean suppressed) {
        return new Mail(
                UUID.randomUUID(), "greeting", UUID.randomUUID(), "minji@mail.example", Locale.KOREAN, "{}",
                NOW, expiresAt, suppressed, NOW, progress, List.of());
    }
}
