package dev.bookpost.persistence.outbox.internal;

import static java.util.Objects.requireNonNull;

import dev.bookpost.domain.outbox.RelayState;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Function;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.Record2;
import org.jooq.TableField;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The heartbeat of an idle dispatcher: three statements that need no transaction. A report that must last longer is dated
 * in the future, which every release reads as a running dispatcher.
 *
 * @param timeAfter gives the database's time after a delay, which may be negative
 */
@NullMarked
public record ReportRenewal(
        Reports dispatchers,
        Reports providers,
        Field<String> providerState,
        TableField<?, Instant> retryAt,
        Function<Duration, Field<Instant>> timeAfter) {

    /** The columns of a table of reports. */
    public record Reports(Field<UUID> dispatcher, TableField<?, Instant> seenAt) {}

    /** A quota from an event pauses its provider until the next midnight. */
    private static final Duration QUOTA_MATTERS_FOR = Duration.ofHours(25);

    /** See {@link dev.bookpost.domain.outbox.OutboxTransactions#renewReport}. */
    public boolean renew(DSLContext db, UUID dispatcher, @Nullable Instant knownRetryAt, Duration extraLifetime) {
        renew(db, providers, dispatcher, extraLifetime);
        if (renew(db, dispatchers, dispatcher, extraLifetime) == 0) {
            return false;
        }
        Condition isRecentQuota = providerState
                .eq(RelayState.QUOTA_EXCEEDED.name())
                .and(providers.seenAt().gt(timeAfter.apply(QUOTA_MATTERS_FOR.negated())));
        Record2<Instant, Integer> news = db.select(
                        retryAt,
                        DSL.field(DSL.selectCount()
                                .from(providers.seenAt().getTable())
                                .where(isRecentQuota)))
                .from(retryAt.getTable())
                .fetchSingle();
        return Objects.equals(news.value1(), knownRetryAt) && news.value2() == 0;
    }

    private int renew(DSLContext db, Reports reports, UUID dispatcher, Duration extraLifetime) {
        return db.update(requireNonNull(reports.seenAt().getTable()))
                .set(reports.seenAt(), timeAfter.apply(extraLifetime))
                .where(reports.dispatcher().eq(dispatcher))
                .execute();
    }
}
