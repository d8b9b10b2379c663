package dev.bookpost.application.outbox.alerts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bookpost.application.outbox.writefailures.WriteWatch;
import dev.bookpost.domain.outbox.health.DispatcherReport;
import dev.bookpost.domain.outbox.health.HeartbeatReply;
import dev.bookpost.domain.outbox.runtime.WriteFailure;
import dev.bookpost.domain.outbox.store.OutboxRepository;
import dev.bookpost.domain.outbox.store.OutboxTransactions;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WriteAlertTest {

    private static final String STOPPED = "Email sending has stopped: the database's disk is full.";

    private final SQLException diskFull = new SQLException("could not extend file", "53100");
    private final List<String> posted = new ArrayList<>();
    private Instant now = Instant.parse("2027-03-01T09:00:00Z");
    private final SQLException noAnswer =
            new SQLException("Communications link failure", "08S01", new SocketTimeoutException("Read timed out"));
    private boolean hasUnwrittenResults;
    private boolean answersReads = true;
    private final WriteWatch writes = new WriteWatch(
            new OutboxTransactions() {
                @Override
                public Optional<HeartbeatReply> renewHeartbeat(
                        UUID dispatcher, Instant retryAt, Duration extraLifetime) {
                    return Optional.empty();
                }

                @Override
                public <R> R call(Function<OutboxRepository, R> work) {
                    return work.apply(null);
                }

                @Override
                public HeartbeatReply writeHeartbeat(
                        UUID dispatcher, DispatcherReport report, Consumer<OutboxRepository> otherWork) {
                    return null;
                }
            },
            () -> hasUnwrittenResults,
            () -> now);
    private final WriteAlert alert =
            new WriteAlert(writes::failure, () -> answersReads, new AlertPoster(posted::add, () -> now), () -> now);

    private void fail(Exception cause) {
        assertThatThrownBy(() -> writes.call(outbox -> {
                    throw new IllegalStateException(cause);
                }))
                .hasCause(cause);
    }

    /** Reads succeed every second, whether or not writes do. */
    private void run(int seconds, boolean isFull) {
        for (int second = 0; second < seconds; second++) {
            if (isFull) {
                fail(diskFull);
            }
            writes.call(outbox -> true);
            now = now.plusSeconds(1);
            if (alert.isDue()) {
                alert.check();
            }
        }
    }

    @Test
    void a_lasting_failure_is_announced_once_and_so_is_its_end() {
        run(29, true);
        assertThat(posted).isEmpty();
        run(600, true);
        assertThat(posted).containsExactly(STOPPED);

        run(60, false);

        assertThat(posted).containsExactly(STOPPED, "The database accepts writes again.");
        assertThat(alert.isDue()).isFalse();
    }

    @Test
    void brief_failures_alert_nobody() {
        for (int failover = 0; failover < 3; failover++) {
            run(15, true);
            run(15, false);
        }

        assertThat(posted).isEmpty();
    }

    @Test
    void a_send_that_ends_after_the_alert_adds_the_warning_against_a_restart() {
        run(40, true);
        hasUnwrittenResults = true;
        run(40, true);

        assertThat(posted).hasSize(2).last().asString().startsWith(STOPPED + " Do not restart this process");
    }

    @Test
    void writes_hang_until_a_heartbeat_is_written_although_reads_succeed() {
        fail(noAnswer);
        run(120, false);
        assertThat(posted)
                .containsExactly(
                        "Email sending has stopped: writes to the database hang. Check whether its disk is full, or a replica is down.");

        writes.writeHeartbeat(UUID.randomUUID(), null, outbox -> {});
        run(1, false);

        assertThat(posted).hasSize(2).endsWith("The database accepts writes again.");
    }

    @Test
    void a_database_that_answers_nothing_is_left_to_the_alert_that_it_is_unavailable() {
        answersReads = false;
        fail(noAnswer);

        run(120, false);
        answersReads = true;
        run(20, false); // until the dispatcher tries again

        assertThat(posted).isEmpty();
    }

    @Test
    void a_failure_lasts_through_a_long_poll_interval() {
        fail(diskFull);
        now = now.plusSeconds(600);

        assertThat(writes.failure()).isPresent();
    }

    @ParameterizedTest
    @CsvSource({
        "53100, 0, could not extend file, DISK_FULL",
        "25006, 0, cannot execute UPDATE in a read-only transaction, READ_ONLY",
        "HY000, 1114, The table is full, DISK_FULL",
        "HY000, 1021, Disk full, DISK_FULL",
        "HY000, 1030, Got error 28 - No space left on device, DISK_FULL",
        "HY000, 1290, The server is running with the --read-only option, READ_ONLY",
        "HY000, 1836, Running in read-only mode, READ_ONLY",
        "90097, 90097, The database is read only, READ_ONLY",
        "23514, 0, Failing row contains No space left on device,",
        "HY000, 1205, Lock wait timeout exceeded,",
        "08006, 0, An I/O error occurred,",
        ", 0, Connection is not available,"
    })
    void each_database_has_its_own_codes(String state, int code, String message, WriteFailure.Cause cause) {
        fail(new SQLException(message, state, code));

        assertThat(writes.failure().map(WriteFailure::cause).orElse(null)).isEqualTo(cause);
    }

    @Test
    void an_embedded_database_passes_on_the_file_systems_error() {
        fail(new SQLException("IO Exception", "90028", new IOException("No space left on device")));

        assertThat(writes.failure().map(WriteFailure::cause)).contains(WriteFailure.Cause.DISK_FULL);
    }
}
