package dev.bookpost.tests.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.application.outbox.dispatch.DispatcherSettings;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.persistence.outbox.postgres.JooqOutboxRepository;
import dev.bookpost.persistence.outbox.postgres.JooqOutboxStore;
import dev.bookpost.tests.Eventually;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.jooq.DSLContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A long group must not slow down claims, and must still be sent in order. */
@Tag("slow")
class LongGroupsTest extends OutboxFixture {

    private final JooqOutboxStore store = new JooqOutboxStore(pool, null);

    private void enqueueGroup(int emails) {
        enqueue(emails, "group.example");
        db.execute("update email_outbox set group_key = 'long'");
    }

    private void park() {
        Eventually.until(() -> !store.parkLongGroups());
    }

    @Test
    void a_claim_does_not_read_the_emails_that_wait_behind_their_group() {
        enqueueGroup(6_000);
        enqueue(10, "other.example");
        park();

        long rowsRead = new JooqOutboxStore(pool, null).call(outbox -> {
            DSLContext transaction = ((JooqOutboxRepository) outbox).db();
            long before = rowsReadSoFar(transaction);
            assertThat(outbox.lockDue(20)).hasSize(11);
            return rowsReadSoFar(transaction) - before;
        });

        assertThat(rowsRead).isBetween(11L, 100L);
    }

    @Test
    void many_interleaved_groups_are_parked_once_their_first_emails_have_gone() {
        enqueue(2_000, "group.example");
        db.execute("update email_outbox set group_key = seq % 200");
        db.execute("update email_outbox set next_attempt_at = now() + '1 min'"
                + " where seq in (select min(seq) from email_outbox group by group_key)");

        park();

        assertThat(count("next_attempt_at > now() + '5 min'")).isEqualTo(200 * 4);
    }

    private static long rowsReadSoFar(DSLContext transaction) {
        return transaction
                .fetchSingle("select sum(seq_tup_read + idx_tup_fetch) from pg_stat_xact_user_tables")
                .get(0, Long.class);
    }

    @Test
    void a_parked_group_is_sent_in_order_without_waiting_for_a_poll() {
        settings = new DispatcherSettings(4, 20, Duration.ofDays(1), Duration.ofSeconds(20), Duration.ofSeconds(10));
        enqueueGroup(60);
        park();
        assertThat(count("next_attempt_at > now()")).isEqualTo(55);
        assertThat(store.stats().due()).isEqualTo(60);

        start();

        awaitSentOnce(60);
        assertThat(provider.recipients())
                .containsExactlyElementsOf(IntStream.rangeClosed(1, 60)
                        .mapToObj(i -> i + "@group.example")
                        .toList());
    }

    @Test
    void a_group_goes_on_when_its_first_emails_die_or_are_removed_by_someone_else() {
        enqueueGroup(20);
        park();
        db.execute("update email_outbox set dead = true, reason = 'REFUSED' where next_attempt_at <= now()");
        db.execute("delete from email_outbox where recipient in ('6@group.example', '7@group.example')");

        start();

        await(13, "state = 'SENT'");
    }

    @Test
    void a_retry_delay_that_was_written_after_parking_is_kept() {
        enqueueGroup(7);
        park();
        db.execute("update email_outbox set next_attempt_at = now() + '1 min' where recipient = '6@group.example'");
        db.execute("delete from email_outbox where next_attempt_at <= now()");

        assertThat(new JooqOutboxStore(pool, null).<List<Mail>>call(outbox -> outbox.lockDue(20)))
                .isEmpty();
    }
}
