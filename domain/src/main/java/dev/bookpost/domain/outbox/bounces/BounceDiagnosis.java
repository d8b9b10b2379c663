package dev.bookpost.domain.outbox.bounces;

import static java.util.Objects.requireNonNullElse;

import dev.bookpost.domain.outbox.BounceType;
import dev.bookpost.domain.outbox.replies.RelayDenial;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Reads a server's explanation of a bounce, whether it came in an email or in a provider's event. {@link #typeOf} decides whether the
 * address is missing, and {@link #refine} names the cause of any other bounce.
 */
@NullMarked
public final class BounceDiagnosis {

    private static final Pattern STATUS = Pattern.compile("(?<![\\d.])[245]\\.[0-7]\\.\\d{1,3}(?!\\.?\\d)");

    /** Temporary failures, our sender address or its limits, a full or disabled mailbox, loops, timeouts, the size or content, and policy. */
    private static final Pattern OTHER_STATUS =
            Pattern.compile("4\\..*|5\\.(1\\.([78]|90)|3\\.4|4\\.([567]|14)|[267]\\..*)");

    private static final Pattern MISSING_STATUS = Pattern.compile("5\\.1\\.(1|2|6|10)");

    private static final Pattern MISSING_WORDS =
            Pattern.compile("(?i)(unknown|invalid|no such) (local )?(user|recipient|mailbox|address|domain|host)"
                    + "|(user|recipient|mailbox|address|account|domain|host)( name)? (is |was )?"
                    + "(unknown|not found|does not exist|doesn't exist|could not be found|couldn't be found)"
                    + "|no mailbox (here|by that name)|not a valid (user|recipient|mailbox)|not our (user|customer)"
                    + "|tried to reach does not exist|doesn't have an? \\S+ account");

    /** Gateways that check recipients against a directory reject unknown ones without giving a reason. */
    private static final Pattern NOT_IN_DIRECTORY =
            Pattern.compile("(?i)5\\.1\\.0 address rejected|5\\.4\\.1[ :]*recipient address rejected: access denied");

    /** Spaces, and what is left where an address was removed. */
    private static final Pattern GAP = Pattern.compile("(?:\\.{3}|[\\s<>])++");

    /** Microsoft 365 gives the status of a full mailbox when the sender's own quota is used up. */
    public static final String OWN_QUOTA_WORDS = "Submission(\\.Exception:| )?Quota ?Exceeded";

    private static final Pattern OWN_QUOTA = Pattern.compile(OWN_QUOTA_WORDS, Pattern.CASE_INSENSITIVE);
    private static final Pattern FULL_MAILBOX =
            Pattern.compile("(?i)\\b[45]\\.2\\.2\\b|mailbox (is )?(full|over ?quota)|mailbox quota");
    private static final String LIMIT_WORDS =
            "(sending|sender|relay|daily|hourly) (limit|quota)|(rate|frequency)[ -]?limit"
                    + "|too many (messages|e?mails|recipients this)";
    private static final String FULL_WORDS = "mailbox (is )?full|over ?quota|(mailbox|disk|storage) quota";
    private static final String BLOCKED_WORDS = "\\bspam\\b|blocked|blacklist";
    private static final String SENDER_WORDS = "sender (address|domain|verif|rejected|denied|refused)|domain of sender";
    private static final String REVERSE_DNS_WORDS =
            "reverse[ -](dns|hostname|lookup)|(?<!IPs from )\\b(rdns|ptr) |IP name lookup failed";

    /** How SendGrid, Brevo, Mailgun, Mailjet, Postfix and Gmail say it. A server can also say it about the sender's domain. */
    private static final String NO_SERVER_WORDS = "(?s)\\A(?!.*(" + SENDER_WORDS + "|MAIL FROM)).*("
            + "unable to (get|find) mx|no mx for \\S+\\.\\w|no mail host|host or domain name not found|lookup of .{1,300}NXDOMAIN)";

    private static final Pattern NO_SERVER = Pattern.compile(NO_SERVER_WORDS, Pattern.CASE_INSENSITIVE);
    private static final String SIZE_WORDS = "message (is )?too (large|big)";

    /** Not as part of a host name, a link or a header's name, nor where the check passed. */
    private static final String AUTHENTICATION_WORDS = "(?<![\\w./-])(spf|dkim|dmarc)\\b(?![./-]\\w|\\W{1,3}pass)";

    private static final Pattern OTHER_WORDS = Pattern.compile(
            String.join(
                    "|",
                    LIMIT_WORDS,
                    FULL_WORDS,
                    BLOCKED_WORDS,
                    SENDER_WORDS,
                    REVERSE_DNS_WORDS,
                    SIZE_WORDS,
                    AUTHENTICATION_WORDS,
                    "too many|quota exceeded|after MAIL FROM|(helo command|client host) rejected"),
            Pattern.CASE_INSENSITIVE);
    private static final String POLICY = "5.7.1";

    /** The first match applies. The words in camel case are the categories of Amazon SES, Resend and Postmark. */
    private static final List<Wording> WORDINGS = List.of(
            // The domain follows these words, and its name can contain any of the others.
            new Wording("5.1.2", NO_SERVER_WORDS),
            // A spam filter may go on to recommend SPF.
            new Wording(POLICY, "(as|due to) spam\\b"),
            new Wording("5.7.25", REVERSE_DNS_WORDS),
            // A limit can apply to an "SPF domain".
            new Wording("5.4.5", LIMIT_WORDS),
            new Wording("5.7.26", AUTHENTICATION_WORDS + "|DMARCPolicy"),
            new Wording("5.2.2", FULL_WORDS),
            new Wording("5.2.1", "(mailbox|recipient( account)?) (is |has been )?blocked"),
            new Wording(POLICY, BLOCKED_WORDS + "|SpamNotification"),
            new Wording("5.1.7", SENDER_WORDS),
            new Wording("5.3.4", SIZE_WORDS + "|MessageTooLarge"),
            // The wordings after this one say less than a policy does. For example, its "quota exceeded" is often the
            // sender's.
            new Wording(POLICY, "(?<![\\d.])[45]\\.7\\.\\d+(?!\\.?\\d)|(by|for|security) polic(y|ies)"),
            new Wording("5.6.0", "(Content|Attachment) ?Rejected|VirusNotification"),
            new Wording("5.2.2", "quota exceeded|MailboxFull"),
            new Wording("5.2.1", "mailbox (is )?(inactive|disabled)"),
            new Wording("5.1.7", "after MAIL FROM"),
            // Outlook.com says this about an address that does not exist.
            new Wording("5.1.1", "(?<![\\d.])5\\.5\\.0 .*mailbox unavailable"));

    private record Wording(String status, Pattern words) {
        Wording(String status, String words) {
            this(status, Pattern.compile(words, Pattern.CASE_INSENSITIVE));
        }
    }

    private BounceDiagnosis() {}

    /**
     * Judges a permanent failure. It is hard only if it says that the address does not exist, and nothing that contradicts this. That a
     * provider calls it hard is not enough, because providers also say so of a spam block or a mail loop.
     *
     * @param words the explanation, without addresses
     * @param aboutRecipient the parts of it that are known to be about the recipient. Spam filters also say "user unknown"
     */
    public static BounceType typeOf(String words, List<String> aboutRecipient) {
        boolean isMissing =
                MISSING_STATUS.matcher(requireNonNullElse(status(words), "")).matches()
                        || mentions(NOT_IN_DIRECTORY, words)
                        // A failed lookup alone can be a passing DNS error.
                        || (aboutRecipient.stream().anyMatch(part -> mentions(MISSING_WORDS, part))
                                && !mentions(NO_SERVER, words));
        return isMissing && !namesAnotherCause(words) ? BounceType.HARD : BounceType.SOFT;
    }

    private static boolean mentions(Pattern wording, String words) {
        return wording.matcher(GAP.matcher(words).replaceAll(" ")).find();
    }

    /** Whether a text without addresses says that the recipient's mailbox is full, as opposed to the sender's. */
    public static boolean saysMailboxIsFull(String words) {
        return mentions(FULL_MAILBOX, words) && !mentions(OWN_QUOTA, words);
    }

    /**
     * Returns the status to store for a soft bounce. The console groups by status, so a missing or general one is replaced if the words
     * name another cause. For example, "5.7.1 rejected per DMARC policy" becomes 5.7.26.
     *
     * @param words the explanation, without addresses
     */
    public static @Nullable String refine(@Nullable String status, String words) {
        if (OWN_QUOTA.matcher(words).find()) {
            return "5.4.5";
        }
        String given = requireNonNullElse(status, "");
        Optional<BounceCause> stated = BounceCause.of(given);
        if (stated.filter(BounceCause::isConclusive).isPresent()) {
            return status;
        }
        String text = given + " " + words;
        return WORDINGS.stream()
                .filter(wording -> wording.words().matcher(text).find())
                .map(Wording::status)
                .findFirst()
                .or(() -> RelayDenial.isMentionedIn(words) ? Optional.of(POLICY) : Optional.empty())
                .filter(implied -> !BounceCause.of(implied).equals(stated))
                .orElse(status);
    }

    /** Whether {@link #refine} may have stored this status for a bounce with this explanation, although no server gave it. */
    public static boolean mayBeImplied(String stored, String explanation) {
        return !explanation.contains(stored) && stored.equals(refine(status(explanation), explanation));
    }

    /** Whether a group of bounces under this status can include some for which the server gave another one, or none. */
    public static boolean standsForOthers(String status) {
        return BounceCause.of(status).filter(BounceCause::hasUsualStatus).isPresent()
                || WORDINGS.stream().anyMatch(wording -> wording.status().equals(status));
    }

    /** Whether the text is a status, and nothing else. */
    public static boolean isStatus(String text) {
        return STATUS.matcher(text).matches();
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
    private static boolean namesAnotherCause(String words) {
        return OTHER_STATUS.matcher(requireNonNullElse(status(words), "")).matches()
                || OTHER_WORDS.matcher(words).find()
                || RelayDenial.isMentionedIn(words);
    }
}
