package dev.bookpost.domain.studio.hours;

import static java.util.stream.Collectors.joining;

import dev.bookpost.domain.studio.refusal.Refusal;
import dev.bookpost.domain.studio.time.Slot;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.zone.ZoneOffsetTransition;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** When a resource can be used, in the local time of its venue. */
public final class OpeningHours {

    public static final List<String> DAYS = List.of("mon", "tue", "wed", "thu", "fri", "sat", "sun");

    private static final List<Span> ALL_DAY = List.of(new Span(LocalTime.MIDNIGHT, LocalTime.MIDNIGHT));

    /** Ends on the next day if it does not end after its start. */
    record Span(LocalTime from, LocalTime to) {

        private static final int HALF_A_DAY = 12 * 60 * 60;

        /** At most 12 hours, perhaps over midnight. */
        boolean isShort() {
            return Math.floorMod(to.toSecondOfDay() - from.toSecondOfDay() - 1, 2 * HALF_A_DAY) < HALF_A_DAY;
        }

        static String write(List<Span> spans) {
            return spans.stream().map(Span::toString).collect(joining(", "));
        }

        @Override
        public String toString() {
            return from + "-" + (to.equals(LocalTime.MIDNIGHT) ? "24:00" : to);
        }

        /** When clocks change it is longer or shorter, or missing. */
        Stream<Slot> on(LocalDate day, ZoneId zone) {
            Instant start = instant(day.atTime(from), zone);
            Instant end = instant((to.isAfter(from) ? day : day.plusDays(1)).atTime(to), zone);
            return start.isBefore(end) ? Stream.of(new Slot(start, end)) : Stream.empty();
        }

        /** A time that clocks leave out is the moment in which they do so. */
        private static Instant instant(LocalDateTime time, ZoneId zone) {
            ZoneOffsetTransition change = zone.getRules().getTransition(time);
            return change != null && change.isGap() ? change.getInstant() : time.atZone(zone).toInstant();
        }
    }

    private final Map<DayOfWeek, List<Span>> spans = new EnumMap<>(DayOfWeek.class);

    /**
     * @param typed such as {@code mon: 7-13, 2pm-10pm}; a day left out is closed, no days: always open
     * @throws RuntimeException if it cannot be read; a {@link Refusal} says why
     */
    public OpeningHours(Map<String, String> typed) {
        this(typed, 0);
    }

    /** @param sessionMinutes the length that a refusal suggests for a start without an end, or 0 if there is none */
    public OpeningHours(Map<String, String> typed, int sessionMinutes) {
        typed.forEach((day, hours) ->
                spans.put(DayOfWeek.of(DAYS.indexOf(day) + 1), HoursParser.parse(hours, sessionMinutes)));
    }

    /** In the one form that is stored and shown, such as {@code mon: 07:00-13:00, 14:00-22:00}. */
    public Map<String, String> text() {
        Map<String, String> text = new LinkedHashMap<>();
        spans.forEach((day, openings) -> text.put(DAYS.get(day.ordinal()), Span.write(openings)));
        return text;
    }

    /** The openings that start on this day. */
    public List<Slot> on(LocalDate day, ZoneId zone) {
        return spans.getOrDefault(day.getDayOfWeek(), spans.isEmpty() ? ALL_DAY : List.of()).stream()
                .flatMap(span -> span.on(day, zone))
                .toList();
    }

    /** The opening at this moment; it may have begun on the day before. */
    Optional<Slot> at(Instant moment, ZoneId zone) {
        LocalDate day = LocalDate.ofInstant(moment, zone);
        return Stream.of(day, day.minusDays(1))
                .flatMap(start -> on(start, zone).stream())
                .filter(opening -> !moment.isBefore(opening.start()) && moment.isBefore(opening.end()))
                .findFirst();
    }

    /** Whether it is open all the time; one opening may follow directly on another, at midnight for example. */
    boolean cover(Slot slot, ZoneId zone) {
        return at(slot.start(), zone)
                .map(Slot::end)
                .filter(end -> !end.isBefore(slot.end()) || cover(new Slot(end, slot.end()), zone))
                .isPresent();
    }

    public boolean isAlwaysOpen() {
        return spans.isEmpty();
    }

    /** Returns the days, such as {@code mon}, that have an opening too short for a booking of this length. */
    public List<String> daysTooShortFor(Duration length) {
        ZoneId zone = ZoneOffset.UTC;
        return LocalDate.EPOCH.datesUntil(LocalDate.EPOCH.plusWeeks(1))
                .filter(day -> on(day, zone).stream()
                        .filter(opening -> at(opening.start().minusSeconds(1), zone).isEmpty())
                        .anyMatch(opening -> !cover(Slot.of(opening.start(), length), zone)))
                .map(day -> DAYS.get(day.getDayOfWeek().ordinal()))
                .toList();
    }
}
