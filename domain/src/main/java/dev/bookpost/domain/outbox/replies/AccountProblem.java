package dev.bookpost.domain.outbox.replies;

import dev.bookpost.domain.outbox.RejectionCause;
import dev.bookpost.domain.outbox.Relay;
import dev.bookpost.domain.outbox.Reply;
import java.util.Locale;
import java.util.Optional;
import java.util.ResourceBundle;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The SMTP replies about our account that need a remedy of their own. Without this table, they would be called a wrong password or a
 * used-up quota. Their texts have the key {@code account.NAME}: one sentence for the cause, and then the remedy.
 *
 * <p>The first match applies. Most wordings come from users' reports, so each pattern has little more than their distinctive words.
 */
@NullMarked
public enum AccountProblem {
    /** SendGrid: {@code 451 Authentication failed: Maximum credits exceeded} */
    NO_CREDITS(RejectionCause.QUOTA, "maximum credits exceeded"),
    /** Brevo: {@code 525 5.7.1 Unauthorized IP address}. SendGrid: {@code 451 Authentication failed}, which from any other host is an outage */
    IP_NOT_ALLOWED(
            RejectionCause.AUTHENTICATION,
            "\\b525\\b.{0,20}unauthori[sz]ed IP|\\.sendgrid\\.net:\\d+: 451 Authentication failed(?!:)"),
    /** Mailgun: 535 or 554, {@code Your account is on probation} */
    PROBATION(RejectionCause.QUOTA, "account is on probation"),
    /** Brevo: 450 or 502, {@code Your SMTP account is not yet activated}. Mailgun: {@code 421 ... Please activate} */
    NOT_ACTIVATED(RejectionCause.QUOTA, "SMTP account is not yet activated|not allowed to send.*please activate"),
    /** Amazon SES: {@code 554 Message rejected: Sending suspended for this account}, or {@code Sending paused} */
    SUSPENDED(RejectionCause.QUOTA, "sending (suspended|paused) for this account"),
    /** Mailgun: {@code 421 ... Free accounts are for test purposes only}. It is retried as any 421 is, because other recipients may be accepted. */
    SANDBOX(RejectionCause.OTHER, "(free accounts|sandbox subdomains) are for test purposes"),
    /** Microsoft 365: {@code 535 5.7.139 ... SmtpClientAuthentication is disabled for the Tenant}, or for the Mailbox */
    SMTP_AUTH_DISABLED(RejectionCause.AUTHENTICATION, "SmtpClientAuthentication is disabled"),
    /** Microsoft 365: {@code 535 5.7.139}, with {@code security defaults policy} or {@code did not meet the criteria} */
    SIGN_IN_POLICY(RejectionCause.AUTHENTICATION, "5\\.7\\.139\\b.*(security defaults|did not meet the criteria)"),
    /** Microsoft 365: {@code 535 5.7.139 ... basic authentication is disabled}, or {@code 550 5.7.30} with {@code is not supported} */
    PASSWORDS_DISABLED(RejectionCause.AUTHENTICATION, "5\\.7\\.(139|30)\\b.*basic authentication is");

    /** Postfix puts this before what the recipient's own server said, which is never about our account. */
    public static final String QUOTES_ANOTHER_SERVER = " said: ";

    private final RejectionCause cause;
    private final Pattern words;

    AccountProblem(RejectionCause cause, String words) {
        this.cause = cause;
        this.words = Pattern.compile(words, Pattern.CASE_INSENSITIVE);
    }

    /** Takes a reply, or an error that quotes one. The error of a failed login also names the server, which some wordings need. */
    public static Optional<AccountProblem> in(@Nullable String reply) {
        if (reply == null || reply.contains(QUOTES_ANOTHER_SERVER)) {
            return Optional.empty();
        }
        String text = new Reply(0, reply).withoutAddresses();
        return Stream.of(values())
                .filter(problem -> problem.words.matcher(text).find())
                .findFirst();
    }

    /** Returns what has stopped sending. While the server accepts emails, its last error is about some earlier one. */
    public static Optional<AccountProblem> of(Relay relay) {
        return relay.state().isUp() ? Optional.empty() : in(relay.lastError());
    }

    /** Returns how the failure policy treats it. */
    public RejectionCause cause() {
        return cause;
    }

    public String textKey() {
        return "account." + name();
    }

    /** Returns its text in English, for an alert. */
    public String describe() {
        return ResourceBundle.getBundle(
                        "dev.bookpost.domain.outbox.console", Locale.ROOT, AccountProblem.class.getClassLoader())
                .getString(textKey());
    }
}
