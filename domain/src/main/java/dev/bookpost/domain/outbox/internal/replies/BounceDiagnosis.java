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

    private static final String FULL_WORDS = "mailbox (is )?full|over ?quota|quota exceeded";
    private static final String BLOCKED_WORDS = "\\bspam\\b|blocked|blacklist";
    private static final String SENDER_WORDS = "sender (address|domain|verif)|domain of sender|after MAIL FROM";
    private static final Pattern OTHER_WORDS = Pattern.compile(
            String.join("|", FULL_WORDS, BLOCKED_WORDS, SENDER_WORDS, "too many"), Pattern.CASE_INSENSITIVE);

    private static final String POLICY = "5.7.1";

    /** The first match applies. The words in camel case are the categories of Amazon SES, Resend and Postmark. */
    private static final List<Wording> WORDINGS = List.of(
            new Wording("5.4.5", "(sending|daily|hourly) (limit|quota)|too many (messages|e?mails)"),
            new Wording("5.2.2", FULL_WORDS + "|MailboxFull"),
            new Wording("5.2.1", "(mailbox|recipient) (is |has been )?blocked"),
            new Wording("5.7.26", "DMARCPolicy"),
            new Wording(POLICY, BLOCKED_WORDS + "|SpamNotification|(?<![\\d.])[45]\\.7\\.0\\b"),
            new Wording("5.1.7", SENDER_WORDS),
            new Wording("5.3.4", "message (is )?too (large|big)|MessageTooLarge"),
            new Wording("5.6.0", "(Content|Attachment) ?Rejected|VirusNotification"));

    private record Wording(String status, Pattern words) {
        Wording(String status, String words) {
            this(status, Pattern.compile(words, Pattern.CASE_INSENSITIVE));
        }
    }

    private BounceDiagnosis() {}

    /**
     * Returns the status to store for a soft bounce. Only a status is stored, so a missing or general one is replaced by the one that
     * the words imply. For example, "5.0.0 blocked for sending spam" becomes 5.7.1.
     *
     * @param words the explanation, without addresses
     */
    public static @Nullable String refine(@Nullable String status, String words) {
        if (status != null && !status.endsWith(".0.0")) {
            return status;
        }
        return WORDINGS.stream()
                .filter(wording -> wording.words().matcher(words).find())
                .map(Wording::status)
                .findFirst()
                .orElse(RelayDenial.isMentionedIn(words) ? POLICY : status);
    }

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
