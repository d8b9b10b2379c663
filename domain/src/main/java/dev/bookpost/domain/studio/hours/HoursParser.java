package dev.bookpost.domain.studio.hours;

import static java.util.Objects.requireNonNullElse;

import dev.bookpost.domain.studio.hours.OpeningHours.Span;
import dev.bookpost.domain.studio.refusal.Refusal;
import java.text.Normalizer;
import java.time.LocalTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * Reads one day's opening hours as people write them, and asks when they have more than one likely meaning.
 *
 * <p>Overnight hours longer than 12 hours are stored as two spans, so {@code 11am-2am} becomes
 * {@code 11:00-23:00, 23:00-02:00}. Bookings can cross from one to the other, but the start times of the second span
 * are counted from 23:00.
 */
@NullMarked
final class HoursParser {
    private static final Pattern TIME =
            Pattern.compile("(?:[ap]\\.?m\\.?)? ?(\\d{1,2})(?:[:.시] ?(\\d\\d)?분?)? ?(?:[ap]\\.?m\\.?)?");
    private static final Pattern HOUR_OF_24 = Pattern.compile("(?<![\\d:.])(0\\d|1[3-9]|2\\d)(?!분)");
    private static final DateTimeFormatter CLOCK = DateTimeFormatter.ofPattern("H:mm");
    private static final Set<String> CLOSED = Set.of("", "closed", "휴무");
    private static final LocalTime DAWN = LocalTime.of(6, 0);
    private static final String UNCLEAR = "fault.hours.unclear";
    private static final int MAX_SPANS = 24;
    private static final int LONGEST_SESSION_MINUTES = 12 * 60;

    private enum Notation {
        /** Such as {@code 7pm}. */
        AM_PM,
        /** Such as {@code 07} or {@code 19:00}. */
        CLOCK_24,
        /** From {@code 10:00} to {@code 12:59}, which both clocks write alike. */
        FOUR_DIGITS,
        /** Such as {@code 7} or {@code 7:30}. */
        BARE
    }

    private record TypedTime(LocalTime literal, Notation notation) {
        /** Lists what this time can mean, given the other end of its span. The literal meaning comes first. */
        List<LocalTime> meanings(TypedTime other) {
            boolean ambiguous = switch (notation) {
                case AM_PM, CLOCK_24 -> false;
                case FOUR_DIGITS -> other.notation == Notation.AM_PM;
                case BARE ->
                    other.notation == Notation.AM_PM || (other.notation != Notation.CLOCK_24 && literal.getHour() < 12);
            };
            return ambiguous ? List.of(literal, literal.plusHours(12)) : List.of(literal);
        }
    }

    /**
     * What one span of the day can mean.
     *
     * @param options the one meaning, or those that the question offers. Long overnight hours are two spans
     * @param question the start of the fault that asks about it, or an empty string if it is clear
     * @param isLiteralLikely whether the first option is what was typed, and stands in order after the earlier spans
     */
    private record Reading(List<List<Span>> options, String question, boolean isLiteralLikely) {

        static Reading clear(List<Span> spans) {
            return new Reading(List.of(spans), "", false);
        }

        static Reading ask(String question, Span suggestion) {
            return new Reading(List.of(List.of(suggestion)), question, false);
        }

        boolean isClear() {
            return question.isEmpty();
        }

        List<Span> first() {
            return options.getFirst();
        }

        /** Whether a span that is listed later lies between the literal meaning and every other one. */
        boolean isSettledBy(Reading later) {
            LocalTime start = later.first().getFirst().from();
            return isLiteralLikely
                    && later.isClear()
                    && first().getFirst().from().isBefore(start)
                    && options.stream()
                            .skip(1)
                            .allMatch(other -> other.getFirst().from().isAfter(start));
        }

        /** Returns the first option that does not start before these spans have ended, or else the first. */
        List<Span> following(List<Span> earlier) {
            return options.stream()
                    .filter(option -> earlier.isEmpty()
                            || !option.getFirst()
                                    .from()
                                    .isBefore(earlier.getLast().to()))
                    .findFirst()
                    .orElse(first());
        }
    }

    private HoursParser() {}

    /** @param sessionMinutes the length to suggest for a start without an end, or 0 if there is none */
    static List<Span> parse(String typed, int sessionMinutes) {
        String hours = Normalizer.normalize(typed, Normalizer.Form.NFKC)
                .strip()
                .toLowerCase(Locale.ROOT)
                .replace("오전", "am")
                .replace("오후", "pm")
                .replaceAll("from|까지", "");
        if (CLOSED.contains(hours)) {
            return List.of();
        }
        boolean uses24Hours = HOUR_OF_24.matcher(hours).find();
        List<Reading> readings = new ArrayList<>();
        for (String part : hours.split("[,、과와]|and", MAX_SPANS)) {
            // "8-10" is in the morning in "8-10, 17-20", but could be in the evening in "9-13, 8-10".
            LocalTime earliest = readings.stream()
                    .flatMap(reading -> reading.first().stream())
                    .map(Span::to)
                    .filter(DAWN::isBefore)
                    .max(Comparator.naturalOrder())
                    .orElse(DAWN);
            readings.add(parseSpan(part, uses24Hours, earliest, sessionMinutes));
        }
        List<Span> spans = resolve(readings);
        if (spans.size() > MAX_SPANS) {
            throw new IllegalArgumentException("Too many openings in one day");
        }
        return spans;
    }

    /** For example, the second span of {@code 9:00-9:45, 9:45-10:30} is in the morning, and so the first is too. */
    private static List<Span> resolve(List<Reading> readings) {
        for (int i = 0; i < readings.size(); i++) {
            Reading reading = readings.get(i);
            if (readings.stream().skip(i + 1L).anyMatch(reading::isSettledBy)) {
                readings.set(i, Reading.clear(reading.first()));
            } else if (!reading.isClear()) {
                throw askAbout(i, readings);
            }
        }
        return readings.stream().flatMap(reading -> reading.first().stream()).toList();
    }

    /** Each suggestion is the whole day, so that copying it drops no session. */
    private static Refusal askAbout(int index, List<Reading> readings) {
        Reading unclear = readings.get(index);
        List<String> days = new ArrayList<>();
        for (List<Span> option : unclear.options()) {
            List<Span> day = new ArrayList<>();
            for (int i = 0; i < readings.size(); i++) {
                day.addAll(i == index ? option : readings.get(i).following(day));
            }
            days.add(Span.write(day));
        }
        String separator = unclear.question().equals(UNCLEAR) ? " / " : "|";
        return new Refusal(Map.of("hours", unclear.question() + "|" + String.join(separator, days)));
    }

    private static Reading parseSpan(String typed, boolean uses24Hours, LocalTime earliest, int sessionMinutes) {
        String[] ends = typed.split("[\\p{Pd}~∼−]|부터|to", 2);
        TypedTime from = parseTime(ends[0]);
        if (ends.length == 1) {
            return askForEnd(from.literal(), sessionMinutes);
        }
        TypedTime to = parseTime(ends[1]);
        Span literal = new Span(from.literal(), to.literal());
        List<Span> likely = likelyMeanings(from, to);
        if (likely.isEmpty()) {
            return longOvernight(literal, from.notation() == Notation.AM_PM && to.notation() == Notation.AM_PM);
        }
        boolean early = literal.from().isBefore(earliest);
        if (early && likely.equals(List.of(literal)) && couldBeEvening(from, to)) {
            likely = List.of(
                    literal, new Span(literal.from().plusHours(12), literal.to().plusHours(12)));
        }
        if (likely.size() == 1) {
            return Reading.clear(likely);
        }
        if (literal.isShort() && uses24Hours && !early) {
            return Reading.clear(List.of(literal));
        }
        return new Reading(likely.stream().map(List::of).toList(), UNCLEAR, literal.isShort() && !early);
    }

    private static Reading askForEnd(LocalTime start, int sessionMinutes) {
        return sessionMinutes > 0 && sessionMinutes <= LONGEST_SESSION_MINUTES
                ? Reading.ask("fault.hours.session", new Span(start, start.plusMinutes(sessionMinutes)))
                : Reading.ask("fault.hours.end", new Span(start, start.plusHours(1)));
    }

    /** Such as {@code 6:00-10:00}, which is read as morning only where it stands in order. */
    private static boolean couldBeEvening(TypedTime from, TypedTime to) {
        return from.notation() == Notation.BARE
                && (to.notation() == Notation.BARE || to.notation() == Notation.FOUR_DIGITS);
    }

    private static List<Span> likelyMeanings(TypedTime from, TypedTime to) {
        List<Span> all = from.meanings(to).stream()
                .flatMap(start -> to.meanings(from).stream().map(end -> new Span(start, end)))
                .toList();
        Span literal = all.getFirst();
        boolean explicit = all.size() == 1 || (from.notation() != Notation.BARE && to.notation() != Notation.BARE);
        boolean sameDay = literal.to().isAfter(literal.from()) || literal.to().equals(LocalTime.MIDNIGHT);
        return all.stream()
                .filter(span -> span.isShort() || (span.equals(literal) && explicit && sameDay))
                .toList();
    }

    /**
     * More than 12 hours across midnight is usually a typo unless am and pm are spelled out. Such hours are stored as
     * two adjacent spans, which is the only form that earlier releases can read.
     */
    private static Reading longOvernight(Span span, boolean explicit) {
        String reversed = "fault.hours.reversed|" + span.from() + "|" + span.to();
        if (span.from().equals(span.to())) {
            return Reading.ask(reversed, new Span(LocalTime.MIDNIGHT, LocalTime.MIDNIGHT));
        }
        LocalTime split = span.from().withHour(23);
        List<Span> parts = List.of(new Span(span.from(), split), new Span(split, span.to()));
        if (explicit && parts.getLast().isShort()) {
            return Reading.clear(parts);
        }
        if (span.to().isAfter(DAWN)) {
            return Reading.ask(reversed, new Span(span.to(), span.from()));
        }
        List<Span> sameDay = List.of(new Span(span.from(), span.to().plusHours(12)));
        return new Reading(List.of(sameDay, parts), "fault.hours.overnight", false);
    }

    private static TypedTime parseTime(String typed) {
        Matcher parts = TIME.matcher(typed.strip());
        if (!parts.matches()) {
            throw new IllegalArgumentException("Not a time: " + typed);
        }
        String digits = parts.group(1);
        int hour = Integer.parseInt(digits);
        Notation notation = Notation.BARE;
        if (typed.contains("m")) {
            notation = Notation.AM_PM;
            hour = Objects.checkIndex(hour, 13) % 12 + (typed.contains("p") ? 12 : 0);
        } else if (hour > 12 || digits.startsWith("0")) {
            notation = Notation.CLOCK_24;
        } else if (hour >= 10 && parts.group(2) != null) {
            notation = Notation.FOUR_DIGITS;
        }
        return new TypedTime(LocalTime.parse(hour + ":" + requireNonNullElse(parts.group(2), "00"), CLOCK), notation);
    }
}
