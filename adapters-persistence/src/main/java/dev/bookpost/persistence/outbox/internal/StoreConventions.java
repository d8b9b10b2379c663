package dev.bookpost.persistence.outbox.internal;

import dev.bookpost.domain.outbox.ClaimLimits;
import dev.bookpost.domain.outbox.EmailQuery;
import dev.bookpost.domain.outbox.InvalidCursorException;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailDesk;
import dev.bookpost.domain.outbox.RelayState;
import dev.bookpost.domain.outbox.internal.replies.BounceDetails;
import dev.bookpost.domain.outbox.internal.replies.Captures;
import dev.bookpost.domain.outbox.internal.replies.SuppressedAddress.Source;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.jooq.Condition;
import org.jooq.Field;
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

    /** What 0.5 shows for a change whose kind it does not know. This kind claims no change to any email. */
    public static final MailDesk.Act.Kind OTHER_ACT = MailDesk.Act.Kind.RETRIED;

    public static final ClaimLimits NO_LIMITS = new ClaimLimits() {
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
            return Admission.LOAD;
        }
    };

    private static final String DOES_NOT_EXIST = "Bounced: the address does not exist";

    private StoreConventions() {}

    /** Stores a shared number in the time column of the alerts' table, which therefore needs no migration. */
    public static Instant asAlertTime(long value) {
        return Instant.EPOCH.plus(value, ChronoUnit.MICROS);
    }

    /** Reverses {@link #asAlertTime}. */
    public static long asAlertValue(Instant time) {
        return ChronoUnit.MICROS.between(Instant.EPOCH, time);
    }

    /** Returns the sequence number at which a list of emails continues. */
    public static long parseCursor(String cursor) {
        try {
            return Long.parseLong(cursor);
        } catch (NumberFormatException e) {
            throw new InvalidCursorException(e);
        }
    }

    /**
     * Takes an email whose address was reported not to exist. A mail server says that at RCPT, with a 5xx. A provider
     * reports its suppression list with an HTTP 4xx or an event, which has no code.
     */
    public static boolean wasRefusedAtRcpt(Mail mail) {
        return mail.log().getLast().code() >= 500;
    }

    /** Takes an email that ended as sent. A capture does not show that its suppressed address exists. */
    public static boolean liftsRefusal(Mail mail) {
        return mail.suppressed() && !Captures.wasCaptured(mail);
    }

    /** Returns the reason that is stored with the suppression after a hard bounce. */
    public static String hardBounceReply(@Nullable String status, BounceDetails details) {
        if (details.saysOnlyListed(status)) {
            return "The address is on the provider's suppression list";
        }
        return DOES_NOT_EXIST + (status == null ? " or is on the provider's suppression list" : " (" + status + ")");
    }

    /** Returns why an address is suppressed. A provider also lists the addresses that do not exist, and then that is the reason. */
    public static Source sourceOf(String reply, boolean isOnlyRefused, boolean isListed, boolean wasNotSent) {
        if (wasNotSent || (isListed && !reply.startsWith(DOES_NOT_EXIST))) {
            return Source.LISTED;
        }
        return isOnlyRefused ? Source.REFUSED : Source.BOUNCED;
    }

    /**
     * Returns the dispatcher under which a quota from an event is stored among the providers' reports. That row is written
     * as already outdated, so that no release shows it as a running dispatcher's.
     */
    public static UUID quotaReporter(String provider) {
        return UUID.nameUUIDFromBytes(provider.getBytes(StandardCharsets.UTF_8));
    }

    /** Combines the reports of the running dispatchers. */
    public static MailDesk.Relay worstOf(List<MailDesk.Relay> reports) {
        return reports.stream()
                .max(Comparator.comparingInt(relay -> relay.state().severity()))
                .orElseGet(() -> new MailDesk.Relay(RelayState.UNKNOWN, null, null));
    }

    /** Returns the conditions of a query apart from its states and its filter, for a table with these columns. */
    public static Condition otherConditions(
            EmailQuery query, Field<UUID> id, Field<Long> seq, Field<Instant> enqueuedAt, Field<String> reason) {
        return DSL.and(
                query.ids() == null ? DSL.noCondition() : id.in(query.ids()),
                query.before() == null ? DSL.noCondition() : enqueuedAt.lt(query.before()),
                query.reason() == null
                        ? DSL.noCondition()
                        : reason.eq(query.reason().name()),
                query.afterSeq() == 0 ? DSL.noCondition() : seq.gt(query.afterSeq()),
                query.upToSeq() == Long.MAX_VALUE ? DSL.noCondition() : seq.le(query.upToSeq()));
    }
}
