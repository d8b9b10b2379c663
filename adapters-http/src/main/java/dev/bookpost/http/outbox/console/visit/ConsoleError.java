package dev.bookpost.http.outbox.console.visit;

import dev.bookpost.domain.outbox.ActionResult;

/** A request that cannot be served, with the key of the text that tells the visitor why. */
public final class ConsoleError extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final int status;
    private final String key;
    private final String field;

    public ConsoleError(int status, String key) {
        this(status, key, "");
    }

    private ConsoleError(int status, String key, String field) {
        super(key, null, false, false);
        this.status = status;
        this.key = key;
        this.field = field;
    }

    public static ConsoleError invalid(String key) {
        return new ConsoleError(400, key);
    }

    public static ConsoleError invalid(String key, String field) {
        return new ConsoleError(400, key, field);
    }

    /** Returns the same error, as one that the visitor can correct in this field. */
    public ConsoleError inField(String name) {
        return new ConsoleError(status, key, name);
    }

    /** Returns an empty string if the error concerns no field. */
    public String fieldName() {
        return field;
    }

    /** Returns the label of the invalid field, or its name if it has none. */
    public String field(Words words) {
        return switch (field) {
            case "q" -> words.text("console.search");
            case "kind" -> words.text("console.kind");
            case "reference" -> words.text("mail.reference");
            default -> field;
        };
    }

    public static ConsoleError notFound() {
        return new ConsoleError(404, "refusal.not-found");
    }

    public static void requireDone(ActionResult result) {
        switch (result) {
            case DONE -> {}
            case NOT_FOUND -> throw notFound();
            case WRONG_STATE -> throw new ConsoleError(409, "refusal.wrong-state");
            case EXPIRED, SUPERSEDED, SUPPRESSED -> throw new ConsoleError(409, "objection." + result + ".one");
        }
    }

    /** Returns 400, 404, 409 or 413. */
    public int status() {
        return status;
    }

    /** Returns the key of its text. */
    public String key() {
        return key;
    }
}
