package dev.bookpost.tests.resend;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.application.outbox.operations.BulkCursor;
import dev.bookpost.application.outbox.operations.DeadBatches;
import dev.bookpost.application.outbox.operations.Operations;
import dev.bookpost.application.outbox.operations.Operator;
import dev.bookpost.application.outbox.resend.KeptRetention;
import dev.bookpost.application.outbox.resend.LossFilter;
import dev.bookpost.application.outbox.resend.LossReport;
import dev.bookpost.application.outbox.resend.LossSelection;
import dev.bookpost.application.outbox.resend.ResendEmailsUseCase;
import dev.bookpost.domain.outbox.resend.KeepPolicy;
import dev.bookpost.domain.outbox.search.EmailQuery;
import dev.bookpost.domain.outbox.store.OperatorRepository;
import dev.bookpost.domain.outbox.store.OutboxStore;
import dev.bookpost.domain.outbox.store.Portions;
import dev.bookpost.outbox.MailOutboxBuilder;
import dev.bookpost.tests.jdbc.Dbms;
import dev.bookpost.tests.jdbc.Jdbc;
import dev.bookpost.tests.jdbc.OnDatabases;
import dev.bookpost.tests.store.StoreFixture;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** No transaction deletes or moves more contents than MySQL's Group Replication would take. PostgreSQL logs no deleted contents. */
@Tag("full")
@Tag("resend")
@OnDatabases({Dbms.H2, Dbms.MARIADB, Dbms.MYSQL})
class DeletionSizeContract extends StoreFixture {

    private static final int EMAILS = 40;
    private static final int BYTES = 1_000_000;
    private static final Duration WEEK = Duration.ofDays(7);

    private long mostInOneTransaction;

    @Override
    protected MailOutboxBuilder builder() {
        return super.builder().keepContents(WEEK);
    }

    private void enqueueLarge() {
        IntStream.range(0, EMAILS).forEach(number -> commit(welcome(ANN).text("x".repeat(BYTES))));
    }

    private long stored() {
        return database.contents() + Jdbc.count(database.pool, database.resendTable("kept"));
    }

    /** Returns the store, which now notes how many contents each of the operators' transactions adds or deletes. */
    private OutboxStore watched() {
        mostInOneTransaction = 0;
        return (OutboxStore) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {OutboxStore.class}, (proxy, method, arguments) -> {
                    long before = stored();
                    Object result = method.invoke(database.store, arguments);
                    mostInOneTransaction = Math.max(mostInOneTransaction, Math.abs(stored() - before));
                    return result;
                });
    }

    private void assertAllDeletedInPortions() {
        assertThat(stored()).isZero();
        assertThat(mostInOneTransaction * BYTES).isBetween(1L, (long) Portions.MAX_BYTES);
    }

    @Test
    void kept_contents_are_deleted_in_portions() {
        enqueueLarge();
        outbox.sendDue();

        new KeptRetention(watched(), KeepPolicy.of(Duration.ZERO, WEEK, Set.of()), WEEK).run(true);

        assertAllDeletedInPortions();
    }

    @Test
    void dead_emails_are_discarded_in_portions() {
        enqueueLarge();
        database.giveUpAll();

        new DeadBatches(new OperatorRepository.DeadFilter(EmailQuery.ANY, null))
                .discard(new Operations(watched(), new Operator("ann", true, true)), false, EMAILS);

        assertAllDeletedInPortions();
    }

    @Test
    void retention_discards_old_dead_emails_in_portions() {
        enqueueLarge();
        database.giveUpAll();
        database.passTime(WEEK.multipliedBy(2));
        OutboxStore store = watched();

        assertThat(Stream.generate(() -> store.applyRetention(WEEK, 500)).limit(2))
                .containsExactly(500, 7);

        assertAllDeletedInPortions();
    }

    @Test
    void long_groups_are_resent_in_portions() {
        int groups = 20;
        for (int round = 0; round < 3; round++) {
            IntStream.range(0, groups)
                    .forEach(
                            group -> commit(welcome(ANN).group("order-" + group).text("x".repeat(BYTES))));
        }
        outbox.sendDue();
        database.bounceAllSent();
        LossSelection all = new LossSelection(EmailQuery.ANY, null, LossFilter.ANY, Instant.MAX);

        LossReport report = ResendEmailsUseCase.of(
                        new Operations(watched(), new Operator("ann", true, true)), (mail, part) -> Optional.empty())
                .resendAll(all, false, BulkCursor.unlimited());

        assertThat(report).isEqualTo(new LossReport(3 * groups, Map.of()));
        assertThat(mostInOneTransaction * BYTES)
                .as("a portion, and the rest of one group")
                .isLessThan(Portions.MAX_BYTES + 4L * BYTES);
    }
}
