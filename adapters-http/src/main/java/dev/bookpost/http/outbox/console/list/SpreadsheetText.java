package dev.bookpost.http.outbox.console.list;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Keeps spreadsheets from running text as a formula, or dropping digits from a phone number. */
@NullMarked
public final class SpreadsheetText {
    private static final Pattern NEEDS_APOSTROPHE = Pattern.compile("(?s)'*+(\\s*+[=+@＝＋－＠-].*|0\\d+|\\d{12,})");
    private static final Pattern TEXT_FORMULA = Pattern.compile("=\"([^\"]*)\"");

    private SpreadsheetText() {}

    public static String escape(String text) {
        return NEEDS_APOSTROPHE.matcher(text).matches() ? "'" + text : text;
    }
    /** Also reads {@code ="010"}, which other programs export for the same purpose. */
    public static String unescape(String cell) {
        Matcher formula = TEXT_FORMULA.matcher(cell);
        if (formula.matches()) {
            return formula.group(1);
        }
        return cell.startsWith("'") && NEEDS_APOSTROPHE.matcher(cell).matches() ? cell.substring(1) : cell;
    }
}
