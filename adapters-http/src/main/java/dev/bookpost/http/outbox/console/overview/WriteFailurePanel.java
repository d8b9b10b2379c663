package dev.bookpost.http.outbox.console.overview;

import dev.bookpost.domain.outbox.runtime.WriteFailure;
import dev.bookpost.http.outbox.console.visit.Visit;
import java.util.Optional;

/** Says why this process cannot write. The stored figures are then out of date, and would suggest a wrong cause. */
record WriteFailurePanel(Visit visit, WriteFailure failure) implements StatePanel {

    @Override
    public String tone() {
        return "bad";
    }

    @Override
    public String summaryKey() {
        return "console.down";
    }

    @Override
    public String headline() {
        return visit.text("flow." + failure.cause());
    }

    @Override
    public Optional<String> advice() {
        return Optional.of(visit.text("flow." + failure.cause() + ".do"));
    }

    @Override
    public boolean warnsAgainstRestart() {
        return failure.hasUnwrittenResults();
    }
}
