package dev.bookpost.smtp.outbox.bounces;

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

    /** Takes the text about one recipient, and the explanation of the whole report. */
    public static BounceType typeOfFailure(String recipient, String text, String explanation) {
        return BounceDiagnosis.typeOf(
                withoutAddresses(text),
                AFTER_DATA.matcher(explanation).find() ? List.of() : repliesNaming(recipient, text));
    }

    /** Returns the status in the text, or for a soft bounce without a specific one, the status that the explanation implies. */
    public static @Nullable String statusOf(BounceType type, String text, String explanation) {
        String status = BounceDiagnosis.status(text);
        return type == BounceType.SOFT ? BounceDiagnosis.refine(status, withoutAddresses(explanation)) : status;
    }

    /** Returns the SMTP replies in the text that name the recipient, without addresses. */
    private static List<String> repliesNaming(String recipient, String text) {
        Pattern reply = Pattern.compile("(?i)\\b5[0-5]\\d\\b[^@]{0,100}" + Pattern.quote(recipient) + "[^@]{0,120}");
        return reply.matcher(text.replaceAll("\\s+", " "))
                .results()
                .map(match -> withoutAddresses(match.group()))
                .toList();
    }

    private static String withoutAddresses(String text) {
        return ADDRESS.matcher(text).replaceAll("").replaceAll("[\\s<>]+", " ");
    }
}
