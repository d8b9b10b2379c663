package dev.bookpost.http.studio.csv;

import java.text.Normalizer;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.Month;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Reads a date in any of the forms in which English and Korean spreadsheets save one.
 *
 * <p>Examples are {@code 2027-03-14}, {@code 2027. 3. 14.}, {@code 20270314}, {@code 14/03/2027}, {@code 14-Mar-27},
 * {@code March 14, 2027} and the serial number {@code 46460}. Times are ignored, and two-digit years are 2000 to 2099.
 */
@NullMarked
final class SpreadsheetDate {
    private static final int MAX_LENGTH = 60;
    private static final LocalDate DAY_ZERO = LocalDate.of(1899, 12, 30);
    private static final int FIRST_YEAR = 1970;

    private static final Pattern TIME = Pattern.compile("(?:[t, ]+|[, ]*(?:at|오전|오후) *)\\d{1,2}:\\d\\d.*");
    private static final Pattern WEEKDAY =
            Pattern.compile("\\b(?:mon|tue|wed|thu|fri|sat|sun)[a-z]*\\b|[월화수목금토일]요일|\\([월화수목금토일]\\)");
    private static final Pattern SERIAL = Pattern.compile("([2-7]\\d{4})(?:[.,]\\d+)?");
    private static final Pattern COMPACT = Pattern.compile("([2-9]\\d{3})(\\d\\d)(\\d\\d)");
    private static final Pattern ORDINAL = Pattern.compile("(?<=\\d)(?:st|nd|rd|th)\\b");
    private static final Pattern SEPARATORS = Pattern.compile("[\\s\\p{Pd}./,()년월일]+");
    private static final Pattern NUMBER = Pattern.compile("\\d{1,4}");

    private SpreadsheetDate() {}

    /** Returns the date in each order that gives one. An unambiguous date is the same in all orders. */
    static Map<DateOrder, LocalDate> readings(String cell) {
        Map<DateOrder, LocalDate> readings = new EnumMap<>(DateOrder.class);
        if (cell.length() > MAX_LENGTH) {
            return readings;
        }
        String plain = Normalizer.normalize(cell, Normalizer.Form.NFKC).toLowerCase(Locale.ROOT);
        String text = WEEKDAY.matcher(TIME.matcher(plain).replaceFirst(""))
                .replaceAll("")
                .strip();
        Matcher serial = SERIAL.matcher(text);
        Matcher compact = COMPACT.matcher(text);
        List<String> parts = compact.matches()
                ? List.of(compact.group(1), compact.group(2), compact.group(3))
                : SEPARATORS
                        .splitAsStream(ORDINAL.matcher(text).replaceAll(""))
                        .filter(part -> !part.isEmpty())
                        .toList();
        for (DateOrder order : DateOrder.values()) {
            if (serial.matches()) {
                readings.put(order, DAY_ZERO.plusDays(Long.parseLong(serial.group(1))));
            } else if (parts.size() == 3) {
                read(parts, evidentOrder(text, parts).orElse(order)).ifPresent(date -> readings.put(order, date));
            }
        }
        return readings;
    }

    private static Optional<DateOrder> evidentOrder(String text, List<String> parts) {
        if (!NUMBER.matcher(parts.get(0)).matches()) {
            return Optional.of(DateOrder.MONTH_FIRST);
        }
        if (parts.get(0).length() == 4 || text.contains("년")) {
            return Optional.of(DateOrder.YEAR_FIRST);
        }
        return NUMBER.matcher(parts.get(1)).matches() ? Optional.empty() : Optional.of(DateOrder.DAY_FIRST);
    }

    private static Optional<LocalDate> read(List<String> parts, DateOrder order) {
        return switch (order) {
            case DAY_FIRST -> date(parts.get(2), parts.get(1), parts.get(0));
            case MONTH_FIRST -> date(parts.get(2), parts.get(0), parts.get(1));
            case YEAR_FIRST -> date(parts.get(0), parts.get(1), parts.get(2));
        };
    }

    private static Optional<LocalDate> date(String year, String month, String day) {
        try {
            int fullYear = Integer.parseInt(year) + (year.length() == 2 ? 2000 : 0);
            return Optional.of(LocalDate.of(fullYear, month(month), Integer.parseInt(day)))
                    .filter(date -> date.getYear() >= FIRST_YEAR && year.length() <= 4);
        } catch (NumberFormatException | DateTimeException e) {
            return Optional.empty();
        }
    }

    private static int month(String text) {
        return Stream.of(Month.values())
                .filter(month -> text.length() >= 3 && month.name().regionMatches(true, 0, text, 0, text.length()))
                .findFirst()
                .map(Month::getValue)
                .orElseGet(() -> Integer.parseInt(text));
    }
}
