package dev.bookpost.domain.outbox.bounces;

import static java.util.Objects.requireNonNull;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What a report says about a failure, beyond its type and status.
 *
 * @param explanation the server's own words, or null. A stranger wrote them, so they never go into a log or an alert
 * @param isAtForward whether the recipient's address exists, and forwards to the one that failed
 * @param isListed whether the provider has the address on its own suppression list, as it does after any bounce that it calls permanent
 * @param reportedAt the time that the report gives for the attempt, by its own server's clock, or null
 */
@NullMarked
public record BounceDetails(
        @Nullable String explanation,
        boolean isAtForward,
        boolean isListed,
        @Nullable Instant reportedAt) {

    public static final BounceDetails NONE = new BounceDetails(null, false, false);

    private static final Instant LATEST_TIME = Instant.parse("9999-01-01T00:00:00Z");
    private static final int MAX_LENGTH = 500;
    private static final int MOST_READ = 4 * MAX_LENGTH;
    private static final Pattern SPACE = Pattern.compile("[\\p{Z}\\p{Cc}]+");

    /** Invisible characters, which can reorder the text around them, and invalid ones. */
    private static final Pattern UNPRINTABLE = Pattern.compile("\\p{C}");

    /** The type of a Diagnostic-Code, such as "smtp;". Amazon SES's status can come before it. */
    private static final Pattern TYPE = Pattern.compile("^([245]\\.\\d\\.\\d+ )?[A-Za-z][\\w-]{0,30} ?; ?");

    private static final Pattern IN_LINK = Pattern.compile(
            "(?iU)://|%2f%2f|(?<![a-z0-9])www\\.|mailto:|[?&]\\w+=|\\w\\.[a-z0-9]{2,}+(:\\d+)?[/?#][^\\s)>\\]]");

    /** Folding a header can put a space between a link's last parameter and its value. */
    private static final Pattern FOLDED_LINK = Pattern.compile("([?&]\\w+=) ");

    /** Returns details without a time. */
    public BounceDetails(@Nullable String explanation, boolean isAtForward, boolean isListed) {
        this(explanation, isAtForward, isListed, null);
    }

    /** Returns the same details with this time, in whole seconds. One that no database could store is left out. */
    public BounceDetails at(@Nullable Instant time) {
        boolean isStorable = time != null && time.isAfter(Instant.EPOCH) && time.isBefore(LATEST_TIME);
        return new BounceDetails(
                explanation,
                isAtForward,
                isListed,
                isStorable ? requireNonNull(time).truncatedTo(ChronoUnit.SECONDS) : null);
    }

    /** Takes a Diagnostic-Code, or a provider's field that holds one. Other text of a report could quote the email. */
    public static BounceDetails of(String diagnostic, boolean isAtForward, boolean isListed) {
        String line = TYPE.matcher(SPACE.matcher(wholeWords(diagnostic, MOST_READ))
                        .replaceAll(" ")
                        .strip())
                .replaceFirst("");
        // A filter may quote a reset link, and a forged bounce may offer one to its reader.
        String withoutLinks = SPACE.splitAsStream(FOLDED_LINK.matcher(line).replaceAll("$1"))
                .map(word -> IN_LINK.matcher(word).find() ? "[link]" : word)
                .collect(Collectors.joining(" "));
        String text = wholeWords(UNPRINTABLE.matcher(withoutLinks).replaceAll("?"), MAX_LENGTH);
        return new BounceDetails(text.isEmpty() ? null : text, isAtForward, isListed);
    }

    /** Cuts between words, because erasure would not recognise a part of an address. */
    private static String wholeWords(String text, int maxLength) {
        return text.length() <= maxLength ? text : text.substring(0, Math.max(0, text.lastIndexOf(' ', maxLength)));
    }

    /** Whether a hard bounce with these details and this status says only that the provider has listed the address. */
    public boolean saysOnlyListed(@Nullable String status) {
        return isListed && status == null && explanation == null;
    }

    @Override
    public String toString() {
        return "BounceDetails[isAtForward=" + isAtForward + ", isListed=" + isListed + "]";
    }
}
