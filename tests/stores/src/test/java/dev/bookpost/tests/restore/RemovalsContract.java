package dev.bookpost.tests.restore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.outbox.BounceType;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.bounces.BounceDetails;
import dev.bookpost.domain.outbox.bounces.NewBounce;
import dev.bookpost.outbox.EmailFilter;
import dev.bookpost.tests.http.LogRecorder;
import dev.bookpost.tests.jdbc.OnDatabases;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What a discard spares after a restore, and the log from which an operator repeats her removals, on every database. */
@OnDatabases
class RemovalsContract extends RestoreFixture {

    @Test
    void discard_all_leaves_those_that_bounced_after_the_backup_unless_the_box_is_ticked() {
        UUID bounced = queue("bounced");
        UUID complained = queue("complained");
        queue("delivered");
        restore();
        database.store
                .bounces()
                .add(List.of(new NewBounce(bounced, BounceType.SOFT, "5.2.2", BounceDetails.NONE, true)));
        database.store
                .bounces()
                .add(List.of(new NewBounce(complained, BounceType.COMPLAINT, null, BounceDetails.NONE, true)));
        assertThat(console.page("/mails" + RESTORED)).containsOnlyOnce("Restored from a backup · Bounced: ");
        assertThat(console.page("/mails/" + bounced))
                .contains("and bounced")
                .doesNotContain("If it was sent, discard it");

        String question = operator.ask("do=discard-all&reason=RESTORED");
        operator.confirm(question, "");

        assertThat(question).contains("1 was sent after the backup that was restored, and bounced");
        assertThat(operator.listed(RESTORED)).containsExactly(bounced);
        assertThat(console.page("/")).contains("Restored from a backup");

        operator.confirm(operator.ask("do=discard-all"), "arrived=true");

        assertThat(outbox.stats().dead()).isZero();
    }

    @Test
    void only_a_discard_of_restored_emails_warns_that_they_may_not_have_been_sent() {
        dead(welcome(ANN), Reason.REFUSED, "550 No");
        queue("old");
        restore();

        assertThat(List.of(operator.ask("do=discard-all"), operator.ask("do=discard-all&reason=RESTORED")))
                .allMatch(question -> question.contains("may never have been sent"));
        assertThat(List.of(
                        operator.ask("do=discard-all&reason=REFUSED"), operator.ask("do=requeue-all&reason=RESTORED")))
                .noneMatch(question -> question.contains("may never have been sent"));
    }

    @Test
    void a_discard_that_was_opened_before_the_restore_asks_again() {
        commit(reminder());
        dead(welcome(ANN), Reason.REFUSED, "550 No");
        List<String> questions = List.of(operator.ask("do=discard-queued-all"), operator.ask("do=discard-all"));
        restore();

        List<String> again = questions.stream()
                .map(question -> operator.confirm(question, ""))
                .toList();

        assertThat(again)
                .allSatisfy(page -> assertThat(page).contains("the database was restored after you had opened"));
        assertThat(outbox.stats().pending() + outbox.stats().dead()).isEqualTo(2);
        again.forEach(question -> operator.confirm(question, ""));
        assertThat(outbox.stats().pending() + outbox.stats().dead()).isZero();
    }

    @Test
    void erasures_discards_and_dismissals_are_logged_with_ids_and_without_addresses() {
        UUID bounced = queue("bounced");
        outbox.sendDue();
        database.store
                .bounces()
                .add(List.of(new NewBounce(bounced, BounceType.SOFT, "5.2.2", BounceDetails.NONE, true)));
        UUID dead = dead(welcome(ANN), Reason.REFUSED, "550 No");
        List<UUID> queued = List.of(queue("one"), queue("two"), queue("three"));

        try (LogRecorder log = new LogRecorder("dev.bookpost.removals")) {
            outbox.discard(queued.get(0));
            outbox.asOperator("me@shop.example").tryDiscard(queued.get(1));
            outbox.discardQueued(EmailFilter.all(), false);
            operator.run("do=discard-all");
            operator.run("do=dismiss-all");
            outbox.erase(ANN);

            assertThat(log.messages())
                    .containsExactly(
                            "Discarded 1 email: " + queued.get(0),
                            "Discarded 1 email: " + queued.get(1),
                            "Discarded 1 email: " + queued.get(2),
                            "Discarded 1 email: " + dead,
                            "Dismissed 1 email: " + bounced,
                            "Erased the recipient of email " + bounced);
        }
    }

    @Test
    void the_log_has_every_id_of_a_large_discard_and_an_email_for_each_unblocked_address() {
        List<UUID> ids = Stream.generate(() -> queue("one of many")).limit(60).toList();
        try (LogRecorder log = new LogRecorder("dev.bookpost.removals")) {
            outbox.discardQueued(EmailFilter.all(), false);
            UUID bounced = queue("bounced");
            outbox.sendDue();
            outbox.recordBounce(bounced, BounceType.HARD, "550 5.1.1 No such user");

            outbox.liftSuppression(ANN);
            outbox.liftSuppression(ANN);

            assertThat(log.messages()).hasSize(3).endsWith("Unblocked the recipients of 1 email: " + bounced);
            assertThat(String.join("\n", log.messages()))
                    .contains(ids.stream().map(UUID::toString).toList())
                    .doesNotContain("@");
        }
    }

    @Test
    void a_resend_logs_only_the_addresses_that_it_has_unblocked() {
        UUID bounced = queue("bounced");
        outbox.sendDue();
        dead(welcome(ANN), Reason.NO_SUCH_ADDRESS, "550 No such user");
        dead(welcome("free@mail.example"), Reason.NO_SUCH_ADDRESS, "550 No such user");
        outbox.liftSuppression("free@mail.example");
        outbox.recordBounce(bounced, BounceType.HARD, "550 5.1.1 No such user");

        try (LogRecorder log = new LogRecorder("dev.bookpost.removals")) {
            outbox.requeueAll(EmailFilter.all(), Reason.NO_SUCH_ADDRESS, false);

            assertThat(outbox.suppressions(null, 10).items()).isEmpty();
            assertThat(log.messages()).containsExactly("Unblocked the recipients of 1 email: " + bounced);
        }
    }
}
