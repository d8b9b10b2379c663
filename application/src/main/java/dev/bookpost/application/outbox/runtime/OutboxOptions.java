package dev.bookpost.application.outbox.runtime;

import static java.util.Objects.requireNonNullElse;

import dev.bookpost.application.outbox.dispatch.DispatcherSettings;
import dev.bookpost.domain.outbox.Backoff;
import dev.bookpost.domain.outbox.resend.DeadRetention;
import dev.bookpost.domain.outbox.rules.MailRules;
import dev.bookpost.domain.outbox.rules.RecipientLimit;
import dev.bookpost.domain.outbox.rules.RetryPolicy;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * How an outbox behaves, in any host. {@link Builder} holds the defaults and checks the values.
 *
 * @param retryFor how long refused emails are retried, or null to count their attempts
 * @param dispatching applies to the whole process; {@link OutboxRuntime} divides it among the roles
 * @param publishers how many Kafka records are written at once
 * @param retention how long finished emails are kept
 * @param isRetentionSet whether the user has chosen that period
 * @param keepContents how long finished emails keep their contents, or null if that is not set
 */
@NullMarked
public record OutboxOptions(
        MailRules rules,
        @Nullable Duration retryFor,
        DispatcherSettings dispatching,
        int publishers,
        Duration retention,
        boolean isRetentionSet,
        Duration bouncePoll,
        boolean keepsSubjects,
        @Nullable Duration keepContents,
        RecipientLimit recipientLimit) {

    public static final OutboxOptions DEFAULT = new Builder().build();

    public DeadRetention deadRetention() {
        return new DeadRetention(retention, isRetentionSet);
    }

    /** Collects options. Each method throws {@link IllegalArgumentException} for an invalid value. */
    public static final class Builder {

        private static final int MAX_DAYS = 3_650;
        private static final Duration DEFAULT_RETENTION = Duration.ofDays(30);
        private static final Duration MIN_LEASE = Duration.ofSeconds(5);

        private int connections = DispatcherSettings.DEFAULT.senders();
        private int batch = DispatcherSettings.DEFAULT.batch();
        private Duration pollInterval = DispatcherSettings.DEFAULT.poll();
        private double maxPerSecond = DispatcherSettings.DEFAULT.maxPerSecond();
        private Duration lease = Duration.ofMinutes(1);
        private @Nullable Duration sendDeadline;
        private int maxAttempts = 3;
        private Duration retryDelay = Duration.ofMinutes(1);
        private @Nullable Duration retryFor;
        private boolean countAllFailures = RetryPolicy.DEFAULT.countAllFailures();
        private Backoff backoff = RetryPolicy.DEFAULT.backoff();
        private Set<String> holdUncertain = RetryPolicy.DEFAULT.holdUncertain();
        private Duration checkPublicationAfter = MailRules.CHECK_PUBLICATION_AFTER;
        private @Nullable Integer publishers;
        private @Nullable Duration retention;
        private Duration bouncePoll = Duration.ofMinutes(1);
        private boolean keepsSubjects;
        private @Nullable Duration keepContents;

        private RecipientLimit recipientLimit = RecipientLimit.NONE;

        public Builder connections(int value) {
            connections = atLeastOne("connections", value);
            return this;
        }

        public Builder batch(int value) {
            batch = atLeastOne("batch", value);
            return this;
        }

        public Builder pollInterval(Duration value) {
            pollInterval = positive("pollInterval", value);
            return this;
        }

        /** Sets the most emails per second from this process. {@link #build} checks it. */
        public Builder maxPerSecond(double value) {
            maxPerSecond = value;
            return this;
        }

        public Builder lease(Duration value) {
            lease = positive("lease", value);
            return this;
        }

        /** Without this, a send may take a third of the lease, and a sixth is kept free to write its result. */
        public Builder sendDeadline(Duration value) {
            sendDeadline = positive("sendDeadline", value);
            return this;
        }

        public Builder maxAttempts(int value) {
            maxAttempts = atLeastOne("maxAttempts", value);
            return this;
        }

        public Builder retryDelay(Duration value) {
            retryDelay = positive("retryDelay", value);
            return this;
        }

        public Builder retryFor(Duration value) {
            retryFor = positive("retryFor", value);
            return this;
        }

        public Builder countAllFailures(boolean value) {
            countAllFailures = value;
            return this;
        }

        public Builder backoff(Backoff value) {
            backoff = value;
            return this;
        }

        public Builder holdUncertain(Set<String> kinds) {
            holdUncertain = Set.copyOf(kinds);
            return this;
        }

        public Builder checkPublicationAfter(Duration value) {
            checkPublicationAfter = positive("checkPublicationAfter", value);
            return this;
        }

        /** Without this, there are as many as there are connections. */
        public Builder publishers(int value) {
            publishers = atLeastOne("publishers", value);
            return this;
        }

        /** Zero keeps nothing, and null is the default. */
        public Builder retention(@Nullable Duration value) {
            retention = value == null || value.isZero() ? value : positive("retention", value);
            return this;
        }

        public Builder bouncePoll(Duration value) {
            bouncePoll = positive("bouncePoll", value);
            return this;
        }

        public Builder maxPerRecipient(@Nullable Integer value) {
            recipientLimit = recipientLimit.withMax(value);
            return this;
        }

        public Builder unlimitedRecipients(List<String> entries) {
            recipientLimit = recipientLimit.exceptFor(entries);
            return this;
        }

        public Builder keepSubjects(boolean value) {
            keepsSubjects = value;
            return this;
        }

        /** Zero keeps nothing. */
        public Builder keepContents(Duration value) {
            require(!value.isNegative(), "keepContents must not be negative");
            keepContents = value;
            return this;
        }

        /** Checks that the options fit together, and returns a copy that later changes do not affect. */
        public OutboxOptions build() {
            require(lease.compareTo(MIN_LEASE) >= 0, "lease must be at least 5 seconds");
            require(
                    retryFor == null || !countAllFailures,
                    "retry-for and count-all-failures contradict each other. Remove one of them");
            DispatcherSettings dispatching = new DispatcherSettings(
                            connections,
                            batch,
                            pollInterval,
                            requireNonNullElse(sendDeadline, lease.dividedBy(3)),
                            sendDeadline == null ? lease.dividedBy(6) : DispatcherSettings.DEFAULT.margin())
                    .withMaxPerSecond(maxPerSecond);
            dispatching.requireShorterThan(lease);
            return new OutboxOptions(
                    new MailRules(
                            lease,
                            maxAttempts,
                            retryDelay,
                            new RetryPolicy(countAllFailures, backoff, holdUncertain),
                            checkPublicationAfter),
                    retryFor,
                    dispatching,
                    requireNonNullElse(publishers, connections),
                    requireNonNullElse(retention, DEFAULT_RETENTION),
                    retention != null,
                    bouncePoll,
                    keepsSubjects,
                    keepContents,
                    recipientLimit);
        }

        private static int atLeastOne(String name, int value) {
            require(value >= 1, name + " must be at least 1");
            return value;
        }

        private static Duration positive(String name, Duration time) {
            require(
                    time.toMillis() > 0 && time.toDays() <= MAX_DAYS,
                    name + " must be greater than zero and at most ten years");
            return time;
        }

        private static void require(boolean condition, String message) {
            if (!condition) {
                throw new IllegalArgumentException(message);
            }
        }
    }
}
