package dev.bookpost.persistence.outbox.sql;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.outbox.store.Idleness;
import java.sql.SQLException;
import java.time.Duration;
import org.jooq.Condition;
import org.jooq.exception.DataAccessException;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class FreeEventsProbeTest {

    private static final Condition HAS_FREE_EVENTS = DSL.trueCondition();

    private Duration now = Duration.ZERO;
    private final FreeEventsProbe probe = new FreeEventsProbe(HAS_FREE_EVENTS, () -> now.toNanos());
    private boolean isGranted;
    private int refusals;

    private boolean findsEventsAfter(int seconds) {
        now = now.plusSeconds(seconds);
        return probe.check(this::poll).mayHaveFreeEvents();
    }

    private Idleness poll(Condition condition) {
        boolean readsEvents = condition.equals(HAS_FREE_EVENTS);
        if (readsEvents && !isGranted) {
            refusals++;
            throw new DataAccessException("Denied", new SQLException("permission denied", "42501"));
        }
        return new Idleness(true, readsEvents);
    }

    @Test
    void a_grant_that_is_added_later_is_noticed_within_a_minute() {
        assertThat(findsEventsAfter(0)).isFalse();
        assertThat(findsEventsAfter(30)).isFalse();

        isGranted = true;

        assertThat(findsEventsAfter(30)).isTrue();
        assertThat(findsEventsAfter(1)).isTrue();
    }

    @Test
    void a_missing_grant_costs_one_refused_statement_a_minute() {
        for (int second = 0; second < 600; second++) {
            assertThat(findsEventsAfter(1)).isFalse();
        }

        assertThat(refusals).isEqualTo(10);
    }
}
