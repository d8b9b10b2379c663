package dev.bookpost.http.csv.internal;

import dev.bookpost.application.directory.internal.ImportLine.Balance;
import dev.bookpost.application.directory.internal.LineErrors;
import java.math.BigDecimal;
import java.text.Normalizer;
import java.time.LocalDate;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Reads remaining visits and expiry dates. All dates in a file must have their parts in the same order. */
@NullMarked
final class BalanceCells {
    private static final int MAX_VISITS = 10_000;
    private static final Pattern NOTHING = Pattern.compile("(?i)(n/?a|none|null|없음)?");
    private static final Pattern UNLIMITED = Pattern.compile("(?i)unlimited|never|no expiry|무제한|무기한|기한 ?없음");

    /** "1.000" is a thousand in some countries and one in others, so it does not match. */
    private static final Pattern COUNT = Pattern.compile("(?i)\\+?(\\d{1,2}[, ']\\d{3}|\\d{1,5})(?:[.,](?:00?|0{4,}))?"
            + " ?(?:회|번|visits?|sessions?|class(?:es)?|lessons?|credits?)?");

    private static final Pattern SCIENTIFIC = Pattern.compile("(?i)\\d(\\.\\d{1,15})?e\\+?0?[0-4]");

    private final int visitsColumn;
    private final int expiryColumn;
    private final Set<DateOrder> possible = EnumSet.allOf(DateOrder.class);
    private final Map<Set<DateOrder>, DateQuestion> ambiguous = new LinkedHashMap<>();

    BalanceCells(int visitsColumn, int expiryColumn) {
        this.visitsColumn = visitsColumn;
        this.expiryColumn = expiryColumn;
    }

    /** Narrows down the order. Every date must have been surveyed before the first is read. */
    void survey(long line, String expiry) {
        if (expiry.isEmpty()) {
            return;
        }
        Map<DateOrder, LocalDate> readings = SpreadsheetDate.readings(expiry);
        if (!Collections.disjoint(possible, readings.keySet())) {
            possible.retainAll(readings.keySet());
        }
        readings.forEach((one, date) -> readings.forEach((other, otherDate) -> {
            if (!date.equals(otherDate)) {
                ambiguous.putIfAbsent(EnumSet.of(one, other), new DateQuestion(line, expiry, readings));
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
            question().ifPresent(open -> errors.add(open.line(), expiryColumn, "fault.csv.order", open.text()));
        }
        return chosen != null ? chosen : possible.iterator().next();
    }

    @Nullable
    Balance read(long line, String visits, String expiry, DateOrder order, LineErrors errors) {
        LocalDate until = null;
        if (!NOTHING.matcher(expiry).matches() && !UNLIMITED.matcher(expiry).matches()) {
            until = SpreadsheetDate.readings(expiry).get(order);
            if (until == null) {
                errors.add(line, expiryColumn, "fault.csv.date", expiry);
            }
        }
        if (NOTHING.matcher(visits).matches()) {
            return until == null ? null : new Balance(null, until);
        }
        if (UNLIMITED.matcher(visits).matches()) {
            return new Balance(null, until);
        }
        int number = count(Normalizer.normalize(visits, Normalizer.Form.NFKC));
        if (number < 0 || number > MAX_VISITS) {
            errors.add(line, visitsColumn, "fault.csv.visits", visits);
        }
        return new Balance(number, until);
    }

    /** Returns -1 for anything but a whole number. */
    private static int count(String text) {
        if (SCIENTIFIC.matcher(text).matches()) {
            BigDecimal number = new BigDecimal(text).stripTrailingZeros();
            return number.scale() <= 0 ? number.intValue() : -1;
        }
        Matcher count = COUNT.matcher(text);
        return count.matches() ? Integer.parseInt(count.group(1).replaceAll("\\D", "")) : -1;
    }
}
