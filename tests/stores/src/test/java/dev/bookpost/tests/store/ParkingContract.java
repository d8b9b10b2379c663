package dev.bookpost.tests.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailProgress;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.store.OutboxStore;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.jdbc.OnDatabases;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Emails that were parked behind their group are still sent, in order and without delay. */
@OnDatabases
class ParkingContract extends StoreFixture {

    private List<UUID> commitGroup(int size) {
        return IntStream.range(0, size)
                .mapToObj(number -> commit(welcome(ANN).group("long")))
                .toList();
    }

    static void park(OutboxStore store) {
        Eventually.within(Duration.ofMinutes(2), () -> !store.parkLongGroups());
    }

    @Test
    void a_parked_group_counts_as_due_and_another_process_sends_it_in_order() {
        List<UUID> ids = commitGroup(30);
        assertThat(database.reopen().parkLongGroups()).isTrue();
        assertThat(outbox.stats().due()).isEqualTo(30);

        outbox = builderFor(database.reopen()).build();
        outbox.sendDue();

        assertThat(gateway.given()).extracting(Mail::id).isEqualTo(ids);
    }

    @Test
    void a_parked_group_goes_on_when_its_first_emails_are_removed() throws SQLException {
        List<UUID> ids = commitGroup(20);
        OutboxStore store = database.reopen();
        try (Connection application = begin()) {
            for (UUID id : ids.subList(0, 10)) {
                outbox.withdraw(application, id);
            }
            park(store);
            application.commit();
        }

        outbox = builderFor(store).build();
        outbox.start();

        Eventually.until(() -> gateway.given().size() == 10);
        assertThat(gateway.given()).extracting(Mail::id).isEqualTo(ids.subList(10, 20));
    }

    @Test
    void a_store_is_idle_only_while_a_claim_would_have_nothing_to_do() {
        OutboxStore store = database.store;
        dead(welcome("gone@mail.example"), Reason.REFUSED, "550 no");
        commit(welcome(ANN).dueAt(Instant.now().plus(Duration.ofDays(1))));
        assertThat(store.isIdle()).as("dead and scheduled").isTrue();

        UUID bulk = commit(welcome(ANN).bulk());
        assertThat(store.isIdle()).as("due").isFalse();

        end(bulk, new MailProgress(MailState.SENDING, null, UUID.randomUUID(), Duration.ZERO, 0, null, false), null);
        assertThat(store.isIdle()).as("abandoned").isFalse();
    }

    @Test
    void a_store_with_only_parked_emails_is_not_idle() throws SQLException {
        List<UUID> ids = commitGroup(20);
        park(database.store);
        try (Connection application = begin()) {
            for (UUID id : ids.subList(0, 5)) {
                outbox.withdraw(application, id);
            }
            application.commit();
        }

        assertThat(database.store.isIdle()).isFalse();
    }

    @Test
    void a_retry_delay_is_not_taken_for_parking() {
        commitGroup(20);
        OutboxStore store = database.reopen();
        park(store);
        MailProgress retry = new MailProgress(MailState.PENDING, null, null, Duration.ofMinutes(5), 1, null, false);
        store.call(tx -> {
            tx.save(List.of(tx.lockDue(1).getFirst().with(retry)));
            return retry;
        });

        park(store);

        assertThat(store.<List<Mail>>call(tx -> tx.lockDue(10))).isEmpty();
    }
}
