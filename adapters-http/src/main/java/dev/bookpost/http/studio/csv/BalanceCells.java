package dev.bookpost.http.studio.csv;

import dev.bookpost.application.studio.importing.ImportLine.Balance;
import dev.bookpost.application.studio.importing.LineErrors;
import dev.bookpost.application.studio.pass.PassTerms;
import java.math.BigDecimal;
import java.text.Normalizer;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Reads remaining visits and their limits. A bar separates the values of several passes in one cell. All dates in a file must have their parts in the same order. */
@NullMarked
final class BalanceCells {
    private static final Pattern DASH = Pattern.compile("\\p{Pd}");
    private static final Pattern NOTHING = Pattern.compile("(?i)(n/?a|none|null|없음)?");

    /** "1.000" is a thousand in some countries and one in others, so it does not match. */
    private static final Pattern COUNT = Pattern.compile("(?i)\\+?(\\d{1,2}[, ']\\d{3}|\\d{1,5})(?:[.,](?:00?|0{4,}))?"
            + " ?(?:회|번|credit|" + PassWords.UNIT + ")?");

    private static final Pattern SCIENTIFIC = Pattern.compile("(?i)\\d(\\.\\d{1,15})?e\\+?0?[0-4]");

    private static final int MAX_PASSES = 100;

    private final ToIntFunction<ColumnMeaning> columns;
    private final Set<DateOrder> possible = EnumSet.allOf(DateOrder.class);
    private final Map<Set<DateOrder>, DateQuestion> ambiguous = new LinkedHashMap<>();

    BalanceCells(ToIntFunction<ColumnMeaning> columns) {
        this.columns = columns;
    }

    /** Narrows down the order. Every date must have been surveyed before the first is read. */
    void survey(long line, Function<ColumnMeaning, String> row) {
        Stream.of(ColumnMeaning.EXPIRY, ColumnMeaning.FIRST_DAY)
                .flatMap(meaning -> parts(row.apply(meaning)).stream())
                .filter(text -> !text.isEmpty())
                .forEach(text -> surveyDate(line, text));
    }

    private void surveyDate(long line, String text) {
        Map<DateOrder, LocalDate> readings = SpreadsheetDate.readings(text);
        if (!Collections.disjoint(possible, readings.keySet())) {
            possible.retainAll(readings.keySet());
        }
        readings.forEach((one, date) -> readings.forEach((other, otherDate) -> {
            if (!date.equals(otherDate)) {
                ambiguous.putIfAbsent(EnumSet.of(one, other), new DateQuestion(line, text, readings));
            }
        }));
    }

    /** Returns the first date that still has different readings. */
    Optional<DateQuestion> question() {
        return ambiguous.entrySet().stream()
                .filter(orders -> possible.containsAll(orders.getKey()))
                .map(Map.Entry::getValue)
                .findFirst()
                .map(first -> {
                    Map<DateOrder, LocalDate> readings = new EnumMap<>(first.readings());
                    readings.keySet().retainAll(possible);
                    return new DateQuestion(first.line(), first.text(), readings);
                });
    }

    /** Returns the order to read dates in, and adds an error if it has to be chosen and was not. */
    DateOrder order(@Nullable DateOrder chosen, LineErrors errors) {
        if (chosen == null) {
            int expiry = columns.applyAsInt(ColumnMeaning.EXPIRY);
            int column = expiry > 0 ? expiry : columns.applyAsInt(ColumnMeaning.FIRST_DAY);
            question().ifPresent(open -> errors.add(open.line(), column, "fault.csv.order", open.text()));
        }
        return chosen != null ? chosen : possible.iterator().next();
    }

    List<Balance> read(long line, Function<ColumnMeaning, String> row, DateOrder order, LineErrors errors) {
        List<String> visits = parts(row.apply(ColumnMeaning.VISITS));
        List<Balance> balances = new ArrayList<>(0);
        for (int index = 0; index < visits.size(); index++) {
            Map<ColumnMeaning, String> cells = new EnumMap<>(ColumnMeaning.class);
            for (ColumnMeaning meaning :
                    List.of(ColumnMeaning.FIRST_DAY, ColumnMeaning.EXPIRY, ColumnMeaning.RESOURCES)) {
                List<String> parts = parts(row.apply(meaning));
                if (parts.size() != 1 && parts.size() != visits.size()) {
                    errors.add(line, columns.applyAsInt(meaning), "fault.csv.passes", "");
                }
                cells.put(meaning, parts.get(Math.min(index, parts.size() - 1)));
            }
            LocalDate from = date(line, ColumnMeaning.FIRST_DAY, cells, order, errors);
            LocalDate until = date(line, ColumnMeaning.EXPIRY, cells, order, errors);
            List<String> resources = Stream.of(
                            cells.getOrDefault(ColumnMeaning.RESOURCES, "").split(";", -1))
                    .map(String::strip)
                    .filter(name -> !name.isEmpty())
                    .toList();
            if (until != null || !NOTHING.matcher(visits.get(index)).matches()) {
                balances.add(new Balance(
                        visits(line, visits.get(index), errors),
                        from,
                        until,
                        resources,
                        row.apply(ColumnMeaning.STATUS)));
            }
        }
        return balances;
    }

    /** Whether a cell holds what a column of visits, or else one of dates, would. */
    static boolean isReadableAs(ColumnMeaning meaning, String cell) {
        return parts(cell).stream()
                .allMatch(text -> setsNoLimit(text)
                        || (meaning == ColumnMeaning.VISITS
                                ? isBalance(count(text))
                                : !SpreadsheetDate.readings(text).isEmpty()));
    }

    private static boolean setsNoLimit(String text) {
        return NOTHING.matcher(text).matches() || PassWords.saysUnlimited(text);
    }

    private static boolean isBalance(int visits) {
        return visits == 0 || PassTerms.isValidCount(visits);
    }

    /** What exceeds the limit stays in the last part, which is then reported as unreadable. */
    private static List<String> parts(String cell) {
        return Stream.of(cell.split("\\|", MAX_PASSES))
                .map(String::strip)
                .map(part -> DASH.matcher(part).matches() ? "" : part)
                .toList();
    }

    private @Nullable LocalDate date(
            long line, ColumnMeaning meaning, Map<ColumnMeaning, String> cells, DateOrder order, LineErrors errors) {
        String text = cells.getOrDefault(meaning, "");
        if (setsNoLimit(text)) {
            return null;
        }
        LocalDate date = SpreadsheetDate.readings(text).get(order);
        if (date == null) {
            errors.add(line, columns.applyAsInt(meaning), "fault.csv.date", text);
        }
        return date;
    }

    private @Nullable Integer visits(long line, String text, LineErrors errors) {
        if (setsNoLimit(text)) {
            return null;
        }
        int number = count(text);
        if (!isBalance(number)) {
            errors.add(line, columns.applyAsInt(ColumnMeaning.VISITS), "fault.csv.visits", text);
        }
        return number;
    }

    /** Returns -1 for anything but a whole number. */
    private static int count(String cell) {
        String text = Normalizer.normalize(cell, Normalizer.Form.NFKC);
        if (SCIENTIFIC.matcher(text).matches()) {
            BigDecimal number = new BigDecimal(text).stripTrailingZeros();
            return number.scale() <= 0 ? number.intValue() : -1;
        }
        Matcher count = COUNT.matcher(text);
        return count.matches() ? Integer.parseInt(count.group(1).replaceAll("\\D", "")) : -1;
    }
}
