package dev.bookpost.domain.outbox.health;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Makes an alert safe to post in a chat. Alerts quote mail servers' replies, and a stranger's server can say anything. */
@NullMarked
public final class AlertText {
    /** Discord accepts 2,000 characters. This leaves room for the console's URL. */
    private static final int MAX_LENGTH = 1_600;

    private static final Pattern LINK = Pattern.compile("(?i)(://|\\bwww\\.)\\S+");

    private AlertText() {}

    /** Returns the text without working mentions, URLs or code blocks, and shortened if necessary. Applying it twice changes nothing more. */
    public static String inert(String text) {
        String plain = LINK.matcher(text)
                .replaceAll(link -> Matcher.quoteReplacement(
                        link.group().replace("://", "[:]//").replaceAll("\\.(?=[\\p{L}\\d])", "[.]")))
                .replaceAll("<(?!\\.\\.\\.>)", "‹") // "<...>" stands for an address that was removed
                .replace("@", "(at)")
                .replace("](", "] (")
                .replace('`', '\'');
        return shorten(plain, MAX_LENGTH);
    }

    /** Cuts out the middle of a text that is too long, because a report ends with counts. */
    public static String shorten(String text, int maxLength) {
        if (text.length() <= maxLength) {
            return text;
        }
        int half = (maxLength - 1) / 2;
        return (text.substring(0, half) + "…" + text.substring(text.length() - half)).replaceAll("\\p{Cs}", "");
    }
}
