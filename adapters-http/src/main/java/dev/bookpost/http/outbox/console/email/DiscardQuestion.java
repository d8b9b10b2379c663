package dev.bookpost.http.outbox.console.email;

import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.http.outbox.console.visit.ConsoleResponse;
import dev.bookpost.http.outbox.console.visit.Visit;
import java.util.Optional;
import java.util.UUID;

/** Asks before an email's last contents are discarded. For example, a copy to a corrected address has replaced its dead original. */
public record DiscardQuestion(Visit visit, TrackedMail email) {

    /**
     * Returns the question if it has to be asked. A form without the field {@code ask} has been confirmed, or comes from an earlier
     * release.
     */
    static Optional<ConsoleResponse> askIfNeeded(Visit visit, UUID id) {
        if (!visit.parameters().first("ask").equals("true") || !visit.mayChange()) {
            return Optional.empty();
        }
        return visit.operations()
                .emails()
                .find(id)
                .filter(visit.operations().control()::canDiscard)
                .filter(email -> !visit.resending(resends -> resends.hasContentsElsewhere(id)))
                .map(email -> visit.page("discard", visit.text("check.discard", 1), new DiscardQuestion(visit, email)));
    }
}
