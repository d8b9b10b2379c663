package dev.bookpost.application.outbox.blame;

import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/**
 * Computes the time until the next try from how long a failure has lasted, so that no counter has to be stored.
 *
 * <p>The delay is {@code first} plus that time, which doubles it with each try, until it reaches {@code doublesUpTo}.
 * In a long failure it is a tenth of that time, up to {@code longest}. For example, {@link #PROBES} gives 1, 2, 4, 8,
 * 16, 32 and 60 seconds, three minutes after half an hour, and five minutes from 50 minutes on.
 */
@NullMarked
record Backoff(Duration first, Duration doublesUpTo, Duration longest) {
    static final Duration SECOND = Duration.ofSeconds(1);
    static final Duration MINUTE = Duration.ofMinutes(1);
    static final Duration HOUR = Duration.ofHours(1);

    /**
     * 1, 2, 4 ... 60 seconds. These are the pauses of a provider that is unreachable, and the intervals at which a
     * blocked sender's new emails probe.
     */
    static final Backoff PAUSES = doubling(SECOND, MINUTE);

    /**
     * 1, 2, 4, 8, 15 seconds. These are the pauses in the first minute of a failure such as a quota. They are short
     * because after that minute other senders get their chance, and a long pause would delay them.
     */
    static final Backoff ACCOUNT_PAUSES = doubling(SECOND, Duration.ofSeconds(15));

    /**
     * 1, 2, 4 ... 60 seconds, and up to five minutes in a long failure. These are the usual intervals of a sender's
     * breakers. Those five minutes also cap the delay of an email that must stay awake.
     */
    static final Backoff PROBES = new Backoff(SECOND, MINUTE, Duration.ofMinutes(5));

    /** 15, 30, 60 seconds ... 20 minutes. They are long because each probe can use an attempt and cause a duplicate. */
    static final Backoff LOST_REPLY_PROBES = doubling(Duration.ofSeconds(15), Duration.ofMinutes(20));

    static Backoff doubling(Duration first, Duration longest) {
        return new Backoff(first, longest, longest);
    }

    Duration after(Duration failingFor) {
        Duration doubled = shorter(first.plus(failingFor), doublesUpTo);
        return shorter(longer(doubled, failingFor.dividedBy(10)), longest);
    }

    static Duration shorter(Duration one, Duration other) {
        return one.compareTo(other) < 0 ? one : other;
    }

    static Duration longer(Duration one, Duration other) {
        return one.compareTo(other) > 0 ? one : other;
    }
}
