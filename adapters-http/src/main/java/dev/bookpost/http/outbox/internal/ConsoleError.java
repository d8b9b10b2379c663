package dev.bookpost.http.outbox.internal;

import dev.bookpost.domain.outbox.ActionResult;
import org.jspecify.annotations.NullMarked;

/** A request that cannot be served, with the key of the text that tells the visitor why. */
@NullMarked
public final class ConsoleError extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final int status;
    private final String key;

    ConsoleError(int status, String key) {
        super(key, null, false, false);
        this.status = status;
        this.key = key;
    }

    static ConsoleError invalid(String key) {
        return new ConsoleError(400, key);
    }

    static ConsoleError notFound() {
        return new ConsoleError(404, "refusal.not-found");
    }

    static void requireDone(ActionResult result) {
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
