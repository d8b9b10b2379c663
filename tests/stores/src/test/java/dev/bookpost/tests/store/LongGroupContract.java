package dev.bookpost.tests.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.origins.Origin;
import dev.bookpost.domain.outbox.store.OutboxStore;
import dev.bookpost.tests.jdbc.Dbms;
import dev.bookpost.tests.jdbc.OnDatabases;
import dev.bookpost.tests.outbox.OutboxContract;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A long group, or another origin's backlog, does not slow down other emails. */
@OnDatabases({Dbms.POSTGRESQL, Dbms.MARIADB, Dbms.MYSQL})
class LongGroupContract extends StoreFixture {

    private static final Instant NEXT_CENTURY = Instant.parse("2100-01-01T00:00:00Z");

    /** Long, so that reading the group's part of an index takes many pages. */
    private static final String GROUP = "newsletter ".repeat(18);

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void claims_read_no_more_beside_a_long_group(boolean behindScheduled) {
        assertReadsDoNotGrow(behindScheduled, 3_000);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("full")
    @Tag("databases")
    void claims_read_no_more_beside_a_group_of_fifty_thousand(boolean behindScheduled) {
        assertReadsDoNotGrow(behindScheduled, 50_000);
    }

    @Test
    void claims_read_no_more_beside_the_backlog_of_another_origin() {
        assertThat(readsBesideOtherOrigin(20_000)).isLessThan(2 * readsBesideOtherOrigin(20));
    }

    private long readsBesideOtherOrigin(int emails) {
        database.truncateEmails();
        database.addGroup(GROUP, emails);
        database.setOrigin(new Origin("other"));
        return readsForOtherEmails(database.reopen());
    }

    private void assertReadsDoNotGrow(boolean behindScheduled, int size) {
        long besideShort = readsBesideGroup(behindScheduled, 20);
        long besideLong = readsBesideGroup(behindScheduled, size);

        System.out.printf("Reads for a claim: %d beside a group of 20, %d beside %d%n", besideShort, besideLong, size);
        // PostgreSQL counts pages, and each lookup reads three instead of one once the indexes have grown.
        assertThat(besideLong).isLessThan((database.isPostgres ? 3 : 2) * besideShort);
    }

    private long readsBesideGroup(boolean behindScheduled, int size) {
        database.truncateEmails();
        if (behindScheduled) {
            commit(welcome(ANN).group(GROUP).dueAt(NEXT_CENTURY));
        }
        database.addGroup(GROUP, size);
        OutboxStore store = database.reopen();
        ParkingContract.park(store);
        return readsForOtherEmails(store);
    }

    private long readsForOtherEmails(OutboxStore store) {
        IntStream.range(0, 55).forEach(number -> commit(welcome(ANN)));
        database.vacuum();
        // The least, because the first claims also read to plan their queries.
        return IntStream.range(0, 10).mapToLong(claim -> sendFive(store)).min().orElseThrow();
    }

    /** Returns what the claim has read. */
    private long sendFive(OutboxStore store) {
        return store.call(tx -> {
            long before = database.reads(tx);
            List<Mail> claimed =
                    tx.ofOrigins(Set.of(Origin.UNMARKED, new Origin("own"))).lockDue(5);
            long reads = database.reads(tx) - before;
            assertThat(claimed).hasSize(5);
            tx.save(claimed.stream()
                    .map(mail -> mail.with(OutboxContract.ended(MailState.SENT, null)))
                    .toList());
            return reads;
        });
    }
}
