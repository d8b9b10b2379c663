package dev.bookpost.domain.studio.text;

import dev.bookpost.domain.outbox.health.DistantDates;
import dev.bookpost.domain.studio.time.Slot;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.TextStyle;
import java.time.temporal.ChronoUnit;
import java.time.temporal.TemporalAccessor;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Writes times as people of one language read them, on the clock of one place. */
public record Times(Texts texts, ZoneId zone) {

    /** By pattern. Patterns come only from the catalogue, so there are few. */
    private static final Map<String, DateTimeFormatter> FORMATTERS = new ConcurrentHashMap<>();

    /** {@code Friday 18 December} */
    public String day(Instant time) {
        return format("day", time.atZone(zone));
    }

    /** {@code Today}, {@code Tomorrow} or {@code Sat 19 December}, in large letters. */
    public String headline(Instant time, Instant now) {
        return nearDay(time, now, "day.headline");
    }

    /** Returns what the {@link #headline} lacks: the date of today or tomorrow, another year, or nothing. */
    public String belowHeadline(Instant time, Instant now) {
        long days = daysBetween(now, time);
        if (days == 0 || days == 1) {
            return day(time);
        }
        return time.atZone(zone).getYear() == now.atZone(zone).getYear() ? "" : format("year", time.atZone(zone));
    }

    /** {@code 19:00}, or {@code 02:30 GMT+2} in the hour that clocks show twice. */
    public String clock(Instant time) {
        ZonedDateTime local = time.atZone(zone);
        boolean twice = zone.getRules().getValidOffsets(local.toLocalDateTime()).size() > 1;
        return format(twice ? "clock.twice" : "clock", local);
    }

    /** {@code Friday 18 December, 19:00} */
    public String dayAndClock(Instant time) {
        return texts.get("day.time", day(time), clock(time));
    }

    /** {@code 19:00 – 19:50}, or {@code 19:00 – Sunday 20 December, 12:00} */
    public String span(Slot slot) {
        boolean sameDay = daysBetween(slot.start(), slot.end()) == 0;
        return texts.get("span", clock(slot.start()), sameDay ? clock(slot.end()) : dayAndClock(slot.end()));
    }

    /** {@code Friday 18 December, 19:00 – 19:50}, or {@code 18 to 20 December} if these are whole days. */
    public String dayAndSpan(Slot slot) {
        LocalDate first = LocalDate.ofInstant(slot.start(), zone);
        LocalDate last = LocalDate.ofInstant(slot.end().minusSeconds(1), zone);
        if (slot.start().equals(first.atStartOfDay(zone).toInstant())
                && slot.end().equals(last.plusDays(1).atStartOfDay(zone).toInstant())) {
            return first.equals(last) ? day(slot.start()) : days(first, last);
        }
        return texts.get("day.time", day(slot.start()), span(slot));
    }

    /** {@code Today}, {@code Tomorrow} or {@code Sat 19 Dec}, with the year if it is distant. */
    public String nearDay(Instant time, Instant now) {
        return nearDay(time, now, DistantDates.needsYear(daysBetween(now, time)) ? "day.short.year" : "day.short");
    }

    private String nearDay(Instant time, Instant now, String pattern) {
        long days = daysBetween(now, time);
        return days == 0 ? texts.get("today") : days == 1 ? texts.get("tomorrow") : format(pattern, time.atZone(zone));
    }

    /** {@code Tomorrow, 19:00} */
    public String near(Instant time, Instant now) {
        return texts.get("day.time", nearDay(time, now), clock(time));
    }

    /** {@code 14:02}, or {@code Sat 12 Dec, 14:02} if that was not today. */
    public String recent(Instant time, Instant now) {
        return daysBetween(now, time) == 0 ? clock(time) : near(time, now);
    }

    /** {@code 19:00 tomorrow}, for the middle of a sentence. */
    public String moment(Instant time, Instant now) {
        long days = daysBetween(now, time);
        String key = days == 0 ? "at.today" : days == 1 ? "at.tomorrow" : "at.day";
        return texts.get(key, clock(time), format(DistantDates.needsYear(days) ? "day.year" : "day", time.atZone(zone)));
    }

    /** Whether clocks here and there show the same at this moment. */
    public boolean agree(Times there, Instant time) {
        return zone.getRules().getOffset(time).equals(there.zone.getRules().getOffset(time));
    }

    private long daysBetween(Instant now, Instant time) {
        return ChronoUnit.DAYS.between(LocalDate.ofInstant(now, zone), LocalDate.ofInstant(time, zone));
    }

    /** {@code 17 to 23 December} */
    public String days(LocalDate first, LocalDate last) {
        if (first.plusMonths(6).isBefore(last)) {
            return texts.get("days", format("day.year", first), format("day.year", last));
        }
        return first.getMonth() == last.getMonth()
                ? texts.get("days", format("days.first", first), format("days.last", last))
                : texts.get("days", format("day.month", first), format("day.month", last));
    }

    /** By any pattern of the catalogue. */
    public String format(String pattern, TemporalAccessor time) {
        return FORMATTERS.computeIfAbsent(texts.catalogue().getString(pattern), DateTimeFormatter::ofPattern)
                .withLocale(texts.locale())
                .format(time);
    }

    /** {@code Seoul}. Java knows cities in English only, so Korean has the common ones and otherwise names the zone. */
    public String place() {
        String city = zone.getId().substring(zone.getId().lastIndexOf('/') + 1);
        if (texts.has("city." + city)) {
            return texts.get("city." + city);
        }
        boolean isKoreanText = texts.locale().getLanguage().equals("ko") && zone.getId().contains("/");
        return isKoreanText
                ? zone.getDisplayName(TextStyle.FULL, Locale.KOREAN).replaceFirst(" ?(표준시|시간)$", "")
                : city.replace('_', ' ');
    }
}
