package dev.bookpost.domain.outbox;

import java.util.regex.Pattern;

/**
 * What the relay answered, or what happened instead.
 *
 * @param code of SMTP; 0: there was no answer
 */
public record Reply(int code, String text) {

    private static final int MAX_LENGTH = 500;
    private static final Pattern LINK = Pattern.compile("(://[^\\s/?#<>\"]++|\\w\\.\\p{Alpha}{2,}+(?::\\d+)?)[/?#][^\\s<>\"]+");
    private static final Pattern UNSTORABLE = Pattern.compile("[\\p{Cc}\\p{Cs}]+");

    /** Relays send anything: what cannot be stored becomes a blank, what is too long is cut. */
    public Reply {
        text = UNSTORABLE.matcher(text.substring(0, Math.min(text.length(), MAX_LENGTH))).replaceAll(" ").strip();
    }

    /** The text for places that outlive the email, where erasing a member could not find their address. */
    public String withoutAddresses() {
        return text.indexOf('@') < 0 ? text : text.replaceAll("[^\\s<>]+@[^\\s<>]*", "...");
    }

    /** Returns the text without addresses or secret links, for logs and reports. */
    public String redacted() {
        return maskLinks(withoutAddresses());
    }

    /** Returns the text with only the host of each link. A refusal can quote a secret link from its email. */
    public String withoutLinks() {
        return maskLinks(text);
    }

    private static String maskLinks(String text) {
        return LINK.matcher(text).replaceAll("$1/...");
    }
}
