package dev.bookpost.smtp.outbox.client;

import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.RejectionCause;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.bounces.BounceDiagnosis;
import dev.bookpost.domain.outbox.replies.AccountProblem;
import dev.bookpost.domain.outbox.replies.RelayDenial;
import dev.bookpost.domain.outbox.replies.ReplyStatus;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** The replies that we recognise, besides those in {@link AccountProblem}. The dispatcher works out from experience what any other reply means. */
@NullMarked
final class SmtpReplies {

    private record Rule(RejectionCause cause, Pattern pattern) {}

    /** The first match wins. The comment above each row names the server that sends it. */
    private static final List<Rule> RULES = List.of(
            // Amazon SES: 454 Throttling failure: Daily message quota exceeded
            rule(RejectionCause.QUOTA, "daily message quota exceeded"),
            // Mailgun: 421 Domain example.com is not allowed to send: recipient limit exceeded
            rule(RejectionCause.QUOTA, "not allowed to send.*limit exceeded"),
            // Resend: 550 You have reached your daily email sending quota
            rule(RejectionCause.QUOTA, "your (daily|monthly) email sending quota"),
            // Gmail: 550 5.4.5 Daily user sending limit exceeded; Daily SMTP relay limit exceeded
            rule(RejectionCause.QUOTA, "^550[ -]5\\.4\\.5\\b|daily (user |smtp )?(sending|relay) (limit|quota)"),
            // Microsoft 365: 554 5.2.0 (recipients per day) and 554 5.2.2 (our own mailbox is full)
            rule(RejectionCause.QUOTA, BounceDiagnosis.OWN_QUOTA_WORDS),
            // Microsoft 365: 550 5.2.251 to 5.2.255 Sender throttled due to continuous errors
            rule(RejectionCause.QUOTA, "^550[ -]5\\.2\\.25[1-5]\\b"),
            // Microsoft 365: 432 4.3.2 Concurrent connections limit exceeded; sender thread limit exceeded
            rule(RejectionCause.CONNECTION_LIMIT, "^432[ -]4\\.3\\.2\\b|concurrent connections? limit"),
            // Amazon SES: 421 Too many concurrent SMTP connections. Postfix: 421 4.7.0 too many connections
            rule(RejectionCause.CONNECTION_LIMIT, "too many (concurrent )?(smtp )?connections"),
            // Amazon SES: 454 Throttling failure: Maximum sending rate exceeded
            rule(RejectionCause.RATE_LIMIT, "throttling failure|sending rate exceeded"),
            // Resend: 550 Too many requests. You can only make 10 requests per second
            rule(RejectionCause.RATE_LIMIT, "too many requests"),
            // Exchange: 421 4.4.2 Message submission rate for this client has exceeded the configured limit
            rule(RejectionCause.RATE_LIMIT, "submission rate for this client"),
            // Gmail: 421 4.7.0 Try again later, closing connection; 421 4.7.28 unusual rate of email
            rule(RejectionCause.RATE_LIMIT, "^421[ -]4\\.7\\.(0 try again later|28\\b)"),
            // Postfix: 450 4.7.1 Error: too much mail from; too many recipients from. Rspamd: Ratelimit exceeded
            rule(RejectionCause.RATE_LIMIT, "too (much mail|many recipients) from|rate ?limit.{0,40}exceeded"),
            // RFC 4954: 530 Authentication required. Microsoft 365: 5.7.30 Basic authentication is not supported
            rule(RejectionCause.AUTHENTICATION, "^53[05][ -]|^5\\d\\d[ -]5\\.7\\.(30|57)\\b.*authenticat"),
            // Mailjet: 435 4.7.8 Error: authentication failed. A 435 without that status is an outage of Exim's logins
            rule(RejectionCause.AUTHENTICATION, "^435[ -]4\\.7\\.8\\b"),
            // Postfix: 550 5.1.0 Sender address rejected. RFC 3463: x.1.7 and x.1.8 are about the sender
            rule(RejectionCause.SENDER, "sender address rejected|^\\d{3}[ -][45]\\.1\\.[78]\\b"),
            // Microsoft 365: 550 5.7.60 and 554 5.2.252 SendAsDenied. Exim: 550 Sender verify failed
            rule(RejectionCause.SENDER, "^550[ -]5\\.7\\.60\\b|SendAsDenied|sender verify failed"),
            // SendGrid: 550 The from address does not match a verified Sender Identity
            rule(RejectionCause.SENDER, "verified sender identity|sender (address )?(is )?not verified"),
            // SendGrid: 403 You are not authorized to send from that email address
            rule(RejectionCause.SENDER, "not authori[sz]ed to send from"),
            // Resend: 450 The example.com domain is not verified
            rule(RejectionCause.SENDER, "domain is not verified"),
            // Other servers: 554 5.7.1 The sender address is unauthorized
            rule(
                    RejectionCause.SENDER,
                    "(sender|from) (address|domain) (is )?(unauthori[sz]ed|not (authori[sz]ed|allowed|permitted))"),
            // Postgrey: 450 4.2.0 Greylisted. Milters: 451 4.7.1
            rule(RejectionCause.GREYLISTING, "^4.*gr[ae]y-?list|^451[ -]4\\.7\\.1\\b"),
            // Postfix: 451 4.3.0 Temporary lookup failure. RFC 3463: 4.4.3 is a directory server failure
            rule(RejectionCause.GREYLISTING, "^4.*lookup failure|^4\\d\\d[ -]4\\.4\\.3\\b"));

    /** Amazon SES says this about our sender and, in its sandbox, also about recipients. */
    private static final String UNVERIFIED = "email address is not verified";

    private static final Pattern MAILBOX_STATUS = Pattern.compile("\\d{3}[ -][45]\\.[12]\\.");

    private static final Pattern LOGIN_STATUS = Pattern.compile("5\\d\\d[ -]5\\.7\\.(30|57)\\b");

    private SmtpReplies() {}

    /** The mail client reads each byte as one character. Servers that reply in other scripts use UTF-8. */
    static String decode(String bytes) {
        String utf8 = new String(bytes.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
        return utf8.indexOf(0xFFFD) < 0 ? utf8 : bytes;
    }

    /** Whether a 5xx reply clearly concerns the message or its recipient, so that another attempt is pointless. */
    static boolean isFinal(Reply reply, boolean atRecipient) {
        return ReplyStatus.isInvalidMessage(reply)
                || (atRecipient && (reply.code() == 552 || ReplyStatus.saysUnknownRecipient(reply)));
    }

    /** Whether the reply is about an address or a mailbox, at whichever stage it came. */
    static boolean concernsMailbox(Reply reply) {
        return (MAILBOX_STATUS.matcher(reply.text()).lookingAt() || ReplyStatus.saysUnknownRecipient(reply))
                && !RelayDenial.matches(reply);
    }

    /** Whether the status asks for a login, which allows more specific advice than a refusal to relay. */
    static boolean concernsLogin(Reply reply) {
        return LOGIN_STATUS.matcher(reply.text()).lookingAt() || reply.code() / 10 == 53;
    }

    /** Only the words of a refusal to relay count. For example, "451 4.7.1 Relaying denied" is not greylisting. */
    private static Reply withoutMisleadingStatus(Reply reply) {
        return RelayDenial.matches(reply) && !concernsLogin(reply)
                ? new Reply(554, reply.text().replaceFirst("^[\\d. -]+", "554 5.7.1 "))
                : reply;
    }

    private static Rule rule(RejectionCause cause, String pattern) {
        return new Rule(cause, Pattern.compile(pattern, Pattern.CASE_INSENSITIVE));
    }

    static RejectionCause classify(Reply reply, EmailAddress sender, EmailAddress recipient) {
        // Servers repeat the recipient, and anybody can sign up as greylisted@example.com.
        String text = withoutMisleadingStatus(reply).withoutAddresses();
        String lowerCase = reply.text().toLowerCase(Locale.ROOT);
        if (lowerCase.contains(UNVERIFIED)) {
            boolean namesOnlyRecipient = lowerCase.contains(recipient.value()) && !lowerCase.contains(sender.value());
            return namesOnlyRecipient ? RejectionCause.OTHER : RejectionCause.SENDER;
        }
        return RULES.stream()
                .filter(rule -> rule.pattern().matcher(text).find())
                .map(Rule::cause)
                .filter(cause ->
                        cause == RejectionCause.GREYLISTING || !text.contains(AccountProblem.QUOTES_ANOTHER_SERVER))
                .filter(cause -> cause != RejectionCause.QUOTA || !BounceDiagnosis.saysMailboxIsFull(text))
                .findFirst()
                .orElse(RejectionCause.OTHER);
    }
}
