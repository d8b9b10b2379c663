package dev.bookpost.providers.outbox.api;

import static dev.bookpost.providers.outbox.api.ReplyTable.rule;

import com.fasterxml.jackson.databind.JsonNode;
import dev.bookpost.domain.outbox.SendReceipt;
import dev.bookpost.domain.outbox.providers.ProviderUrl;
import dev.bookpost.domain.outbox.providers.SesSpelling;
import dev.bookpost.providers.outbox.api.ReplyTable.Answer;
import dev.bookpost.providers.outbox.api.ReplyTable.Meaning;
import dev.bookpost.providers.outbox.api.ReplyTable.Rule;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * What the errors of Amazon SES mean.
 *
 * <p>"Illegal address" can be about the sender, the Reply-To or a display name, so the email is retried unless the error
 * names its recipient.
 */
@NullMarked
final class SesReplies {

    private static final String UNVERIFIED = "address is not verified";
    private static final Rule SANDBOX = rule(
            Meaning.RECIPIENT_FOR_NOW,
            UNVERIFIED,
            "The SES sandbox sends only to verified recipients. Request production access.");
    private static final String ILLEGAL = "illegal address";
    private static final Rule ILLEGAL_RECIPIENT =
            rule(Meaning.BAD_RECIPIENT, ILLEGAL, "Correct the recipient's address.");

    private static final List<Rule> RULES = List.of(
            rule(
                    Meaning.QUOTA,
                    "daily (message|sending) quota",
                    "Wait for the quota to free up, or request a higher one from AWS."),
            rule(
                    Meaning.QUOTA,
                    "SendingPaused|AccountSuspended",
                    "Check the account's sending status in the SES console."),
            rule(
                    Meaning.RATE_LIMIT,
                    "Throttling|TooManyRequests|LimitExceeded|sending rate exceeded",
                    "Sending slows down by itself. To send faster, request a higher sending rate from AWS."),
            rule(
                    Meaning.SENDER,
                    UNVERIFIED + "|MailFromDomainNotVerified",
                    "Verify the sender's address or domain in SES, in the provider URL's region."),
            // A policy can allow some senders and not others.
            rule(
                    Meaning.SENDER,
                    "AccessDenied.* on resource (\\S*:identity/|\\.\\.\\.)",
                    "Allow ses:SendEmail and ses:SendRawEmail for this identity in the IAM policy."),
            rule(Meaning.BAD_KEY, "AccessDenied", "Allow ses:SendEmail and ses:SendRawEmail in the IAM policy."),
            rule(Meaning.BAD_KEY, "Signature expired|RequestExpired|not yet current", "Correct this machine's clock."),
            rule(
                    Meaning.BAD_KEY,
                    "^403 \\w|^\\d+ \\w*(Signature|Token|UnrecognizedClient)",
                    "Check the AWS access key and secret in the provider URL, or the role. SMTP credentials do not work here."),
            // SES seldom says which address. If it is the sender's, every email gets this reply.
            rule(
                    Meaning.UNKNOWN,
                    ILLEGAL,
                    "Check the names and addresses in From, Reply-To, To and Cc, and the envelope sender."),
            rule(
                    Meaning.BAD_MESSAGE,
                    "virus|illegal file ?name|message length|too (long|large)",
                    "Correct the email and enqueue it again."),
            // An email can name a configuration set of its own in a header.
            rule(Meaning.UNKNOWN, "^404 NotFoundException", ""));

    private final ReplyTable replies;
    private final ReplyTable aboutRecipient;

    SesReplies(ProviderUrl url) {
        Stream<Rule> missingSet = url.configurationSet().stream()
                .map(name -> rule(
                        Meaning.BAD_SETTING,
                        "configuration set \\W?" + Pattern.quote(name) + "\\W? does not exist",
                        "Create it in this region, or correct configurationSet in the provider URL."));
        List<Rule> rules = Stream.concat(missingSet, RULES.stream()).toList();
        replies = new ReplyTable(url, rules);
        aboutRecipient = new ReplyTable(
                url,
                Stream.concat(Stream.of(SANDBOX, ILLEGAL_RECIPIENT), rules.stream())
                        .toList());
    }

    SendReceipt receipt(HttpReply reply, String from, String recipient) {
        JsonNode json = reply.json();
        String type = reply.headers()
                .firstValue("x-amzn-ErrorType")
                .orElseGet(() -> json.path("__type").asText(""));
        String message = json.path("message").asText(json.path("Message").asText(""));
        String sender = from.replaceAll(".*<|>", "");
        // SES lists the identities that are not verified after a colon.
        boolean namesOnlyRecipient =
                message.substring(message.lastIndexOf(':') + 1).strip().equalsIgnoreCase(recipient)
                        && !sender.equalsIgnoreCase(recipient);
        SendReceipt receipt = (namesOnlyRecipient ? aboutRecipient : replies)
                .receipt(
                        reply,
                        new Answer(json.path("MessageId").asText(""), type.replaceAll(":.*|^[^:]*#", ""), message));
        return new SendReceipt(
                SesSpelling.explain(receipt.outcome(), sender), receipt.providerId(), receipt.retryAfter());
    }
}
