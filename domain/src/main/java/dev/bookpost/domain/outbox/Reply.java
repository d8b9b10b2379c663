package dev.bookpost.domain.outbox;

/**
 * What the relay answered, or what happened instead.
 *
 * @param code of SMTP; 0: there was no answer
 */
public record Reply(int code, String text) {

    private static final int MAX_LENGTH = 500;

    /** Relays send anything: what cannot be stored becomes a blank, what is too long is cut. */
    public Reply {
        text = text.substring(0, Math.min(text.length(), MAX_LENGTH)).replaceAll("[\\p{Cc}\\p{Cs}]+", " ").strip();
    }

    /** The text for places that outlive the email, where erasing a member could not find their address. */
    public String withoutAddresses() {
        return text.replaceAll("[^\\s<>]+@[^\\s<>]*", "…");
    }
}
