package dev.bookpost.persistence.outbox.sql;

import static java.util.stream.Collectors.joining;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Recognises an address that is being erased inside other text. */
@NullMarked
public final class AddressMentions {

    /** What replaces the address. */
    public static final String ERASED = "erased";

    public static final int MAX_LONGER_RECIPIENTS = 100;

    private AddressMentions() {}

    /**
     * Returns a regular expression for both Java and PostgreSQL. For ann@x.org, it does not match joann@x.org or
     * ann@x.org.uk.
     *
     * @param longerRecipients other addresses that end with this one and must not match, such as mary.ann@x.org
     */
    public static String regex(String address, List<String> longerRecipients) {
        String notInOtherAddress = longerRecipients.stream()
                .map(other -> "(?<!" + quote(other.substring(0, other.length() - address.length())) + ")")
                .collect(joining());
        return "(?i)(?<![a-z0-9])" + notInOtherAddress + quote(address) + "(?![a-z0-9]|\\.[a-z])";
    }

    private static String quote(String text) {
        return text.replaceAll("[^a-zA-Z0-9]", "\\\\$0");
    }
}
