package dev.bookpost.domain.outbox.internal.replies;

import static java.util.Objects.requireNonNullElse;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Reads a server's explanation of a bounce, whether it came in an email or in a provider's event. */
@NullMarked
public final class BounceDiagnosis {

    private static final Pattern STATUS = Pattern.compile("(?<![\\d.])[245]\\.[0-7]\\.\\d{1,3}(?!\\.?\\d)");

    /** Temporary failures, our sender address, a full or disabled mailbox, the content, and policy. */
    private static final Pattern OTHER_STATUS = Pattern.compile("4\\..*|5\\.1\\.[78]|5\\.[267]\\..*");

    private static final Pattern OTHER_WORDS =
            Pattern.compile("(?i)mailbox (is )?full|over ?quota|quota exceeded|\\bspam\\b|blocked|blacklist|too many"
                    + "|sender (address|domain|verif)|domain of sender|after MAIL FROM");

    private BounceDiagnosis() {}

    /** Returns the first specific status. Servers often put a general one, such as 5.0.0, before the real cause. */
    public static @Nullable String status(String text) {
        List<String> found =
                STATUS.matcher(text).results().map(MatchResult::group).toList();
        return found.stream()
                .filter(status -> !status.endsWith(".0"))
                .findFirst()
                .or(() -> found.stream().findFirst())
                .orElse(null);
    }

    /** Returns whether a text without addresses names a cause other than a missing address. */
    public static boolean namesAnotherCause(String words) {
        return OTHER_STATUS.matcher(requireNonNullElse(status(words), "")).matches()
                || OTHER_WORDS.matcher(words).find()
                || RelayDenial.isMentionedIn(words);
    }
}
