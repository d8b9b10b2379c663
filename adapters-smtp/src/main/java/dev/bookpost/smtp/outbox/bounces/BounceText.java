package dev.bookpost.smtp.outbox.bounces;

import static java.util.Objects.requireNonNullElse;

import dev.bookpost.domain.outbox.BounceType;
import dev.bookpost.domain.outbox.bounces.BounceDiagnosis;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Finds addresses, status codes and the kind of failure in the free text of a bounce.
 *
 * <p>If a soft bounce has no status code, or only a general one, Bookpost stores the code that its words or the provider's
 * category imply. For example, "blocked for sending spam" becomes {@code 5.7.1}. A bounce that names no cause is treated
 * like a full mailbox.
 */
@NullMarked
public final class BounceText {

    private static final Pattern ADDRESS =
            Pattern.compile("(?<![\\w.+=-])\\w[\\w.+='&%-]{0,63}@[A-Za-z0-9-]{1,63}(?:\\.[A-Za-z0-9-]{1,63}){1,8}");
    private static final Pattern MISSING_STATUS = Pattern.compile("5\\.1\\.(1|2|6|10)");

    private static final Pattern MISSING_WORDS =
            Pattern.compile("(?i)(unknown|invalid|no such) (local )?(user|recipient|mailbox|address|domain|host)"
                    + "|(user|recipient|mailbox|address|account|domain|host)( name)? (is |was )?"
                    + "(unknown|not found|does not exist|doesn't exist|could not be found|couldn't be found)"
                    + "|no mailbox here|doesn't have an? \\S+ account");

    /** Gateways that check recipients against a directory reject unknown ones without giving a reason. */
    private static final Pattern NOT_IN_DIRECTORY =
            Pattern.compile("(?i)5\\.1\\.0 address rejected|5\\.4\\.1[ :]*recipient address rejected: access denied");

    /** The server had already accepted the recipient, so it rejected the message. */
    private static final Pattern AFTER_DATA =
            Pattern.compile("(?i)end\\s+of\\s+data|after\\s+I\\s+sent\\s+the\\s+message");

    private BounceText() {}

    public static List<String> addresses(String text) {
        return ADDRESS.matcher(text)
                .results()
                .map(match -> match.group().toLowerCase(Locale.ROOT))
                .distinct()
                .toList();
    }

    /** A failure is hard only if it says that the address does not exist, and nothing that contradicts this. */
    public static BounceType typeOfFailure(String recipient, String text, String explanation) {
        String words = withoutAddresses(text);
        String status = requireNonNullElse(BounceDiagnosis.status(words), "");
        if (BounceDiagnosis.namesAnotherCause(words)) {
            return BounceType.SOFT;
        }
        boolean isMissing = MISSING_STATUS.matcher(status).matches()
                || NOT_IN_DIRECTORY.matcher(words).find()
                || (replyCallsUnknown(recipient, text)
                        && !AFTER_DATA.matcher(explanation).find());
        return isMissing ? BounceType.HARD : BounceType.SOFT;
    }

    /** Returns the status in the text, or for a soft bounce without a specific one, the status that the explanation implies. */
    public static @Nullable String statusOf(BounceType type, String text, String explanation) {
        String status = BounceDiagnosis.status(text);
        return type == BounceType.SOFT ? BounceDiagnosis.refine(status, withoutAddresses(explanation)) : status;
    }

    /** Spam filters also say "user unknown", so words count only in an SMTP reply that names the recipient. */
    private static boolean replyCallsUnknown(String recipient, String text) {
        Pattern reply = Pattern.compile("(?i)\\b5[0-5]\\d\\b[^@]{0,100}" + Pattern.quote(recipient) + "[^@]{0,120}");
        return reply.matcher(text.replaceAll("\\s+", " "))
                .results()
                .anyMatch(match ->
                        MISSING_WORDS.matcher(withoutAddresses(match.group())).find());
    }

    private static String withoutAddresses(String text) {
        return ADDRESS.matcher(text).replaceAll("").replaceAll("[\\s<>]+", " ");
    }
}
