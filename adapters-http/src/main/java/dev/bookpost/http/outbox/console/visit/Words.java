package dev.bookpost.http.outbox.console.visit;

import static java.util.Objects.requireNonNull;

import dev.bookpost.domain.outbox.Bounce;
import dev.bookpost.domain.outbox.BounceType;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.domain.outbox.bounces.BounceCause;
import dev.bookpost.domain.outbox.bounces.BounceDiagnosis;
import dev.bookpost.domain.outbox.bounces.SuppressedAddress;
import dev.bookpost.domain.outbox.health.DistantDates;
import dev.bookpost.domain.outbox.health.LossCause;
import dev.bookpost.domain.outbox.health.Overview;
import dev.bookpost.domain.outbox.rules.RecipientLimit;
import java.text.MessageFormat;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Writes texts, numbers and times for one visitor.
 *
 * @param patterns returns the {@link MessageFormat} pattern for a key, or null if there is none
 */
public record Words(Function<String, @Nullable String> patterns, Locale locale, ZoneId zone, Instant now) {

    /** Returns the text for a key. */
    public String text(String key, Object... arguments) {
        return new MessageFormat(pattern(key), locale).format(arguments);
    }

    /** Returns the key, or the fallback if it has no text, as for a value that a later release has stored. */
    public String firstKey(String key, String fallback) {
        return patterns.apply(key) == null ? fallback : key;
    }

    private String pattern(String key) {
        return requireNonNull(patterns.apply(key), key);
    }

    /** Returns the name of an email's kind, which is the kind itself for an application's emails. */
    public String title(String kind) {
        return patterns.apply(kind + ".title") == null ? kind : text(kind + ".title");
    }

    /**
     * Returns the key that says why these dead emails are dead. With {@code hold-uncertain}, one attempt without a reply is stored as
     * too many attempts.
     *
     * @param uncertain how many of them had such an attempt
     */
    public static String keyOfDeath(Reason reason, int emails, int uncertain) {
        if (reason == Reason.ATTEMPTS && uncertain > 0) {
            return uncertain == emails ? "reason.noReply" : "reason.ATTEMPTS.orNoReply";
        }
        return reason == RecipientLimit.REASON ? "reason.limit" : "reason." + reason;
    }

    /** Returns the key that says why this email is dead. */
    public static String keyOfDeath(TrackedMail dead, boolean isSetAside) {
        return isSetAside ? "reason." + Search.RESTORED : keyOfDeath(List.of(dead));
    }

    /** Like the first form, for at least one email. They all have the same reason. */
    public static String keyOfDeath(List<TrackedMail> dead) {
        if (dead.stream().allMatch(Words::wasRefusedByProvidersList)) {
            return "cause.LISTED";
        }
        return keyOfDeath(dead.getFirst().reason(), dead.size(), (int)
                dead.stream().filter(TrackedMail::uncertain).count());
    }

    /** A mail server refuses an address with a 5xx. A provider reports its list with an HTTP 4xx or an event, which has no code. */
    private static boolean wasRefusedByProvidersList(TrackedMail dead) {
        return dead.reason() == Reason.NO_SUCH_ADDRESS
                && !dead.log().isEmpty()
                && dead.log().getLast().code() < 500;
    }

    /**
     * Names the cause of a group of emails, such as "Mailbox full". A code is added only if every email in the group has it, as in
     * "Protocol error (5.5.1)".
     */
    public String cause(LossCause cause) {
        if (!cause.isStatus()) {
            return text("cause." + cause.key());
        }
        return BounceDiagnosis.standsForOthers(cause.key()) ? nameOf(cause.key()) : causeWithCode(cause.key());
    }

    /** Returns a name such as "Mailbox full (4.2.2)". */
    String causeWithCode(String status) {
        return nameOf(status) + " (" + status + ")";
    }

    private String nameOf(String status) {
        String meaning = meaningOf(status).orElseGet(() -> text("cause.SOFT"));
        return meaning.substring(0, 1).toUpperCase(locale) + meaning.substring(1);
    }

    /** Returns a line such as "Bounced: mailbox full". */
    public String bounce(Bounce bounce) {
        return Optional.ofNullable(bounce.status())
                .filter(status -> bounce.type() == BounceType.SOFT)
                .flatMap(this::meaningOf)
                .map(meaning -> text("bounce.because", meaning))
                .orElseGet(() -> text("bounce." + bounce.type()));
    }

    /** Like {@link #cause}, for the middle of a sentence. Takes the status of one of the emails, and returns any other text unchanged. */
    public String explain(String status) {
        boolean isGrouped = BounceDiagnosis.standsForOthers(status);
        return meaningOf(status)
                .map(meaning -> isGrouped ? meaning : status + " " + meaning)
                .orElse(status);
    }

    private Optional<String> meaningOf(String status) {
        return BounceCause.of(status).map(cause -> text("bounce.cause." + cause));
    }

    /** Returns a count such as {@code 1,204}, or {@code 10,000+} if counting stopped there. */
    public String number(int count) {
        int most = Overview.MOST_COUNTED - 1;
        return text(count > most ? "number.more" : "number", Math.min(count, most));
    }

    /** Returns {@code 3 s}, {@code 18 min} or {@code 5 h}. */
    public String duration(int seconds) {
        if (seconds < 120) {
            return text("duration.seconds", seconds);
        }
        return seconds < 7_200 ? text("duration.minutes", seconds / 60) : text("duration.hours", seconds / 3_600);
    }

    /** Returns {@code 900 bytes}, {@code 30 KB} or {@code 1.2 MB}. */
    public String size(int bytes) {
        if (bytes < 1_000) {
            return text("size.bytes", bytes);
        }
        return bytes < 999_500 ? text("size.kilobytes", Math.round(bytes / 1e3)) : text("size.megabytes", bytes / 1e6);
    }

    /** Says why an address is suppressed. */
    public String whySuppressed(SuppressedAddress address) {
        return text("suppressed." + address.source())
                + (address.hasComplained() ? " " + text("suppressed.complained") : "");
    }

    /** Returns {@code 19:00}, with the offset in the hour that clocks show twice. */
    public String clock(Instant time) {
        return clock("clock", time);
    }

    private String clock(String key, Instant time) {
        boolean isAmbiguous = zone.getRules()
                        .getValidOffsets(time.atZone(zone).toLocalDateTime())
                        .size()
                > 1;
        return format(isAmbiguous ? key + ".twice" : key, time);
    }

    /** Returns {@code Tomorrow, 19:00} or {@code Sat 12 Dec, 14:02}. */
    public String dayAndClock(Instant time) {
        return withDay(time, clock(time));
    }

    /** Returns {@code Sat 12 Dec, 14:02}, also for today. */
    public String dateAndClock(Instant time) {
        return text("day.time", date(time), clock(time));
    }

    private String withDay(Instant time, String clock) {
        long days = daysUntil(time);
        String day = days == 0 || days == 1 ? text(days == 0 ? "today" : "tomorrow") : date(time);
        return text("day.time", day, clock);
    }

    private String date(Instant time) {
        return format(DistantDates.needsYear(daysUntil(time)) ? "day.short.year" : "day.short", time);
    }

    /** Leaves out the day if it is today. */
    public String recent(Instant time) {
        return daysUntil(time) == 0 ? clock(time) : dayAndClock(time);
    }

    /** Returns the time from one moment to another, or only one if they read the same. */
    public String period(Instant first, Instant last) {
        return recent(first).equals(recent(last)) ? recent(first) : recent(first) + " – " + recent(last);
    }

    /** Like {@link #recent}, with seconds. */
    public String timeWithSeconds(Instant time) {
        String clock = clock("clock.exact", time);
        return daysUntil(time) == 0 ? clock : withDay(time, clock);
    }

    public Instant startOf(LocalDate day) {
        return day.atStartOfDay(zone).toInstant();
    }

    public LocalDate today() {
        return LocalDate.ofInstant(now, zone);
    }

    private long daysUntil(Instant time) {
        return ChronoUnit.DAYS.between(today(), LocalDate.ofInstant(time, zone));
    }

    private String format(String key, Instant time) {
        return DateTimeFormatter.ofPattern(pattern(key), locale).format(time.atZone(zone));
    }
}
