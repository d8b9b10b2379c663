package dev.bookpost.persistence.outbox.sql;

import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.Relay;
import dev.bookpost.domain.outbox.RelayState;
import dev.bookpost.domain.outbox.actionlog.LoggedAction;
import dev.bookpost.domain.outbox.health.ProblemRepository;
import dev.bookpost.domain.outbox.search.EmailQuery;
import dev.bookpost.domain.outbox.search.InvalidCursorException;
import dev.bookpost.domain.outbox.store.ClaimLimits;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collector;
import java.util.stream.Collectors;
import org.jooq.Condition;
import org.jooq.Field;
import org.jooq.Record4;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** What the stores must agree on, whatever their SQL. */
@NullMarked
public final class StoreConventions {

    /** A dispatcher that has not reported for this long has stopped. */
    public static final Duration REPORT_LIFETIME = Duration.ofSeconds(30);

    /** How long one process has to deliver an alert. */
    public static final Duration ALERT_RESERVATION = Duration.ofSeconds(30);

    public static final ClaimLimits NO_LIMITS = admitting(ClaimLimits.Admission.LOAD);

    private StoreConventions() {}

    /** Returns limits that skip no email, and give every large one the same answer. */
    public static ClaimLimits admitting(ClaimLimits.Admission answer) {
        return new ClaimLimits() {
            @Override
            public Set<UUID> skippedIds() {
                return Set.of();
            }

            @Override
            public int maxBytes() {
                return Integer.MAX_VALUE;
            }

            @Override
            public Admission admit(UUID id, long bytes) {
                return answer;
            }
        };
    }

    /** Stores a shared number in the time column of the alerts' table, which therefore needs no migration. */
    public static Instant asAlertTime(long value) {
        return Instant.EPOCH.plus(value, ChronoUnit.MICROS);
    }

    /** Reverses {@link #asAlertTime}. */
    public static long asAlertValue(Instant time) {
        return ChronoUnit.MICROS.between(Instant.EPOCH, time);
    }

    /** Returns the action log's {@code exact_kind}, which is null if the column {@code kind} has the same value. */
    public static @Nullable String exactKind(LoggedAction action) {
        return action == action.category() ? null : action.name();
    }

    /** Returns the sequence number at which a list of emails continues. */
    public static long parseCursor(String cursor) {
        try {
            return Long.parseLong(cursor);
        } catch (NumberFormatException e) {
            throw new InvalidCursorException(e);
        }
    }

    /** Takes rows that end with whether the email is set aside. Leaving those out in SQL would read all of them, whatever the limit. */
    public static Collector<Record4<UUID, String, Instant, Boolean>, ?, List<ProblemRepository.Death>>
            deathsNotSetAside() {
        return Collectors.filtering(
                row -> !row.value4(),
                Collectors.mapping(
                        row -> new ProblemRepository.Death(row.value1(), Reason.valueOf(row.value2()), row.value3()),
                        Collectors.toList()));
    }

    /** Combines the reports of the running dispatchers. */
    public static Relay worstOf(List<Relay> reports) {
        return reports.stream()
                .max(Comparator.comparingInt(relay -> relay.state().severity()))
                .orElseGet(() -> new Relay(RelayState.UNKNOWN, null, null));
    }

    /** Returns those of a query's conditions that every store writes in the same way, for a table with these columns. */
    public static Condition otherConditions(
            EmailQuery query, Field<UUID> id, Field<Long> seq, Field<Instant> enqueuedAt, StoredReasons reasons) {
        return DSL.and(
                query.ids() == null ? DSL.noCondition() : id.in(query.ids()),
                query.before() == null ? DSL.noCondition() : enqueuedAt.lt(query.before()),
                reasons.matches(query.reason()),
                query.afterSeq() == 0 ? DSL.noCondition() : seq.gt(query.afterSeq()),
                query.upToSeq() == Long.MAX_VALUE ? DSL.noCondition() : seq.le(query.upToSeq()));
    }
}
