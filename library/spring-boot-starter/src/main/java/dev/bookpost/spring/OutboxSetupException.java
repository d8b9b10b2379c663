package dev.bookpost.spring;

import org.jspecify.annotations.NullMarked;

/** The application's configuration keeps the outbox from starting. */
@NullMarked
final class OutboxSetupException extends IllegalStateException {

    private static final long serialVersionUID = 1;

    private final String problem;
    private final String action;

    OutboxSetupException(String problem, String action) {
        super(problem + " " + action);
        this.problem = problem;
        this.action = action;
    }

    String problem() {
        return problem;
    }

    String action() {
        return action;
    }
}
