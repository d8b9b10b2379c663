package dev.bookpost.smtp.outbox.bounces;

import static dev.bookpost.smtp.outbox.bounces.BounceMessage.field;

import dev.bookpost.domain.outbox.BounceType;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.bounces.BounceDetails;
import dev.bookpost.domain.outbox.bounces.BounceReport;
import dev.bookpost.domain.outbox.contents.TrackingCode;
import jakarta.mail.MessagingException;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Reads delivery reports (RFC 3464), complaints (RFC 5965) and, as a fallback, bounces in free text.
 *
 * <p>Bookpost reads the first 4,096 characters of each header and the first 64 KiB of each part. It skips a message with an
 * error if the message exceeds 10 MiB, 10 levels of nesting, 100 parts, 10,000 header lines or 1 MiB of headers.
 */
@NullMarked
public final class BounceParser {

    /** The size of the largest message that is read. */
    public static final int MAX_BYTES = 10 * 1024 * 1024;

    private static final int MAX_RECIPIENTS = 100;
    private static final Set<String> COMPLAINT_TYPES = Set.of("abuse", "fraud", "opt-out");
    private static final Pattern SYSTEM_SENDER = Pattern.compile("(?i)daemon|post_?master|mail delivery|^<>$");
    private static final Pattern FAILURE_SUBJECT =
            Pattern.compile("(?i)undeliver|returned mail|failure notice|delivery (status|fail|has failed|problem)");
    private static final Pattern REPLY_SUBJECT =
            Pattern.compile("(?i)^(re|fwd?):|auto\\w*[ -]?(reply|response)|out of (the )?office");
    private static final Pattern DELAY = Pattern.compile(
            "(?i)delayed|\\(delay\\)|warning( message)? only|will (be retried|retry|keep trying|continue)|still (being retried|trying)");
    private static final Pattern FAILURE = Pattern.compile(
            "(?i)fail|error|undeliver|unable|unknown|reject|returned|(not|n't) (be )?(deliver|reach)|\\b5\\d\\d\\b");
    private static final Pattern START_OF_ORIGINAL =
            Pattern.compile("(?mi)^[ >|]{0,4}(Received|Return-Path|Message-ID|DKIM-Signature|MIME-Version|From):");

    /** The message is too large, or has too many headers, parts or levels to be read. */
    public static final class LimitException extends IOException {
        LimitException(@Nullable String message) {
            super(message);
        }
    }

    private BounceParser() {}

    /** Returns one report per recipient, or a single one of type {@code NONE} if the message is not a report. */
    public static List<BounceReport> parse(InputStream input) throws IOException {
        byte[] source = input.readNBytes(MAX_BYTES + 1);
        if (source.length > MAX_BYTES) {
            throw new LimitException("The message is larger than the limit of 10 MiB.");
        }
        try {
            BounceMessage message = new BounceMessage(source);
            Instant time = message.timeOfAttempt();
            List<BounceReport> reports =
                    read(message).stream().map(report -> report.at(time)).toList();
            return reports.isEmpty()
                    ? List.of(new BounceReport(null, BounceType.NONE, null, List.of(), BounceDetails.NONE))
                    : reports;
        } catch (TooComplexException e) {
            throw new LimitException(e.getMessage());
        } catch (MessagingException e) {
            throw new IOException("The input is not an email message.", e);
        }
    }

    private static List<BounceReport> read(BounceMessage message) throws MessagingException {
        String feedbackType = field(message.report(), "Feedback-Type").toLowerCase(Locale.ROOT);
        if (!feedbackType.isEmpty()) {
            return complaint(message, feedbackType);
        }
        List<BounceReport> reports = deliveryStatus(message, message.report());
        if (reports.isEmpty() && isFromMailSystem(message)) {
            reports = deliveryStatus(message, message.explanation());
            return reports.isEmpty() ? freeText(message) : reports;
        }
        return reports;
    }

    private static List<BounceReport> complaint(BounceMessage message, String feedbackType) throws MessagingException {
        BounceType type = COMPLAINT_TYPES.contains(feedbackType) ? BounceType.COMPLAINT : BounceType.NONE;
        String recipient = firstAddress(field(message.report(), "Original-Rcpt-To"), field(message.original(), "To"));
        return List.of(new BounceReport(recipient, type, null, message.trackingCodes(), BounceDetails.NONE));
    }

    private static List<BounceReport> deliveryStatus(BounceMessage message, String report) throws MessagingException {
        List<TrackingCode> codes = message.trackingCodes();
        List<BounceReport> reports = new ArrayList<>();
        for (String block : report.split("\n\n+", MAX_RECIPIENTS + 1)) {
            String original = firstAddress(field(block, "Original-Recipient"));
            String recipient = firstAddress(field(block, "Final-Recipient"), field(block, "Original-Recipient"));
            if (recipient != null) {
                String diagnostic = BounceMessage.decode(field(block, "Diagnostic-Code"));
                String cause = field(block, "Status") + " " + diagnostic;
                boolean failed = field(block, "Action").matches("(?i)(fail|expired).*");
                BounceType type =
                        failed ? BounceText.typeOfFailure(recipient, cause, message.explanation()) : BounceType.NONE;
                String status = BounceText.statusOf(type, cause, diagnostic.isEmpty() ? ownText(message) : cause);
                reports.add(
                        new BounceReport(recipient, type, status, codes, BounceDetails.of(diagnostic, false, false)));
                if (failed && original != null && !original.equals(recipient)) {
                    // The address that we sent to exists. It forwards to the one that failed.
                    reports.add(new BounceReport(
                            original, BounceType.SOFT, status, codes, BounceDetails.of(diagnostic, true, false)));
                }
            }
        }
        return reports;
    }

    private static boolean isFromMailSystem(BounceMessage message) throws MessagingException {
        if (REPLY_SUBJECT.matcher(message.subject()).find()) {
            return false;
        }
        return SYSTEM_SENDER.matcher(message.header("From")).find()
                || FAILURE_SUBJECT.matcher(message.subject()).find()
                || !message.header("X-Failed-Recipients").isEmpty();
    }

    /** We send to one recipient at a time, so the first address that is not ours or the server's is the one. */
    private static List<BounceReport> freeText(BounceMessage message) throws MessagingException {
        String text = ownText(message);
        String quoted = message.original() + message.explanation().substring(text.length());
        String summary = message.subject() + " " + text.replaceAll("\\s+", " ");
        List<String> parties = BounceText.addresses(message.header("From") + " " + message.header("To"));
        String candidates = String.join(" ", message.header("X-Failed-Recipients"), text, field(quoted, "To"));
        Optional<String> recipient = BounceText.addresses(candidates).stream()
                .filter(address -> !parties.contains(address)
                        && !SYSTEM_SENDER.matcher(address).find())
                .findFirst();
        if (recipient.isEmpty() || !FAILURE.matcher(summary).find()) {
            return List.of();
        }
        BounceType type =
                DELAY.matcher(summary).find() ? BounceType.NONE : BounceText.typeOfFailure(recipient.get(), text, text);
        return List.of(new BounceReport(
                recipient.get(),
                type,
                BounceText.statusOf(type, text, text),
                message.trackingCodes(),
                BounceDetails.NONE));
    }

    /** Returns the explanation without the original email that it may quote. */
    private static String ownText(BounceMessage message) {
        return START_OF_ORIGINAL.split(message.explanation(), 2)[0];
    }

    private static @Nullable String firstAddress(String... fields) {
        return Stream.of(fields)
                .flatMap(field -> addressIn(field).stream())
                .findFirst()
                .orElse(null);
    }

    /** A field that holds only an address may use characters that would be punctuation in free text. */
    private static Optional<String> addressIn(String field) {
        return EmailAddress.parseAnyHost(field.replaceAll("(?i)^rfc822 ?;|[<>]", ""))
                .map(EmailAddress::value)
                .or(() -> BounceText.addresses(field).stream().findFirst());
    }
}
