package dev.bookpost.providers.outbox.api;

import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.RejectionCause;
import dev.bookpost.domain.outbox.RelayState;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.SendOutcome;
import dev.bookpost.domain.outbox.SendOutcome.Rejected;
import dev.bookpost.domain.outbox.SendOutcome.Unreachable;
import dev.bookpost.domain.outbox.SendReceipt;
import dev.bookpost.domain.outbox.providers.ProviderUrl;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * Turns a provider's reply into an outcome: first by the provider's own rules, then by the HTTP status.
 *
 * <p>If no rule matches, a redirect, a 404 or a 405 means that the provider is unavailable. So does a 503 that has
 * the provider's own error or {@code Retry-After}. A 408, a 409 and any other 5xx are treated as a lost reply.
 */
@NullMarked
final class ReplyTable {

    /** Leaves room for the fix in a {@link Reply}. */
    private static final int MAX_MESSAGE = 280;

    /** What a reply means. */
    enum Meaning {
        RATE_LIMIT(reply -> Rejected.because(RejectionCause.RATE_LIMIT, reply)),
        /** The account may not send now, but may later. */
        QUOTA(reply -> Rejected.because(RejectionCause.QUOTA, reply)),
        BAD_KEY(reply -> new Unreachable(reply, RelayState.PASSWORD_REFUSED)),
        /** Emails from other senders can go on. */
        SENDER(reply -> Rejected.because(RejectionCause.SENDER, reply)),
        /** A parameter of the provider URL is wrong, so no email can be sent. */
        BAD_SETTING(reply -> new Unreachable(reply, RelayState.REJECTING)),
        UNAVAILABLE(Unreachable::new),
        RECIPIENT_FOR_NOW(reply -> new Rejected(reply, null, true, false, RejectionCause.OTHER, true)),
        BAD_RECIPIENT(reply -> new Rejected(reply, Reason.REFUSED, true, false, RejectionCause.OTHER, true)),
        /** The address is on the provider's suppression list, so it goes on ours too. */
        SUPPRESSED(reply -> new Rejected(reply, Reason.NO_SUCH_ADDRESS, true, false, RejectionCause.OTHER, true)),
        BAD_MESSAGE(reply -> new Rejected(reply, Reason.REFUSED, false, false)),
        UNKNOWN(reply -> new Rejected(reply, null, false, false)),
        UNCERTAIN(ReplyTable::uncertain);

        private final Function<Reply, SendOutcome> outcome;

        Meaning(Function<Reply, SendOutcome> outcome) {
            this.outcome = outcome;
        }
    }

    /**
     * A reply with a 4xx status.
     *
     * @param pattern is searched for in "STATUS ERROR: MESSAGE", without its email addresses and ignoring case
     * @param fix what to do about it, in words that fit the service and the library
     */
    record Rule(Meaning meaning, Pattern pattern, String fix) {}

    /** What the provider's JSON says. A value that it lacks is empty. */
    record Answer(String id, String error, String message) {}

    private final ProviderUrl url;
    private final List<Rule> rules;

    /** The first matching rule wins. */
    ReplyTable(ProviderUrl url, List<Rule> rules) {
        this.url = url;
        this.rules = rules;
    }

    static Rule rule(Meaning meaning, String pattern, String fix) {
        return new Rule(meaning, Pattern.compile(pattern, Pattern.CASE_INSENSITIVE), fix);
    }

    static SendOutcome uncertain(Reply reply) {
        return new Rejected(reply, null, false, true);
    }

    SendReceipt receipt(HttpReply http, Answer answer) {
        String provider = url.provider().title();
        if (http.isSuccess() && answer.error().isEmpty() && !answer.id().isEmpty()) {
            Reply reply =
                    new Reply(http.status(), provider + " accepted the email as " + url.withoutSecrets(answer.id()));
            return new SendReceipt(new SendOutcome.Delivered(reply, false), answer.id(), Duration.ZERO);
        }
        String said = summary(http.status(), answer);
        String words = new Reply(0, said).withoutAddresses();
        Rule rule = rules.stream()
                .filter(candidate -> isRefusal(http, answer)
                        && candidate.pattern().matcher(words).find())
                .findFirst()
                .orElseGet(() -> byStatus(http, answer));
        // A reply with a 2xx code would be shown as an acceptance.
        Reply reply = new Reply(
                http.isSuccess() ? 0 : http.status(),
                provider + " replied " + said + (said.endsWith(".") ? " " : ". ") + rule.fix());
        return new SendReceipt(rule.meaning().outcome.apply(reply), null, http.retryAfter());
    }

    /** No wording makes a conflict or a server error certain. */
    private static boolean isRefusal(HttpReply http, Answer answer) {
        return http.isSuccess() ? !answer.error().isEmpty() : http.status() / 100 == 4 && http.status() != 409;
    }

    /** Only the first line is kept. For a bad signature, AWS goes on to quote the request with its session token. */
    private String summary(int status, Answer answer) {
        String message = answer.message().strip().lines().findFirst().orElse("");
        String said =
                url.withoutSecrets((status + " " + answer.error()).strip() + (message.isEmpty() ? "" : ": " + message));
        return said.length() > MAX_MESSAGE ? said.substring(0, MAX_MESSAGE) + "..." : said;
    }

    private static Rule byStatus(HttpReply http, Answer answer) {
        boolean isProvidersOwn = !answer.error().isEmpty();
        return switch (http.status()) {
            case 301, 302, 307, 308, 404, 405 -> always(Meaning.UNAVAILABLE, "Check the endpoint in the provider URL.");
            case 401 -> always(Meaning.BAD_KEY, "Check the credentials in the provider URL.");
            case 408, 409 -> always(Meaning.UNCERTAIN, "The email may have been sent.");
            case 413 -> always(Meaning.BAD_MESSAGE, "The email is too large. Send smaller attachments.");
            case 429 ->
                always(
                        Meaning.RATE_LIMIT,
                        "Sending slows down by itself. To send faster, ask for a higher rate limit.");
            // A load balancer also says 503 when it loses a request that it has passed on.
            case 503 ->
                isProvidersOwn || !http.retryAfter().isZero()
                        ? always(Meaning.UNAVAILABLE, "Sending resumes when the provider is available again.")
                        : always(Meaning.UNCERTAIN, "The email may have been sent.");
            default ->
                isRefusal(http, answer)
                        ? always(Meaning.UNKNOWN, "")
                        : always(Meaning.UNCERTAIN, "The email may have been sent.");
        };
    }

    private static Rule always(Meaning meaning, String fix) {
        return rule(meaning, "", fix);
    }
}
