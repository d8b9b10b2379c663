package dev.bookpost.http.outbox.console.suppressions;

import dev.bookpost.http.outbox.console.visit.ConsoleError;
import dev.bookpost.http.outbox.console.visit.ConsoleResponse;
import dev.bookpost.http.outbox.console.visit.Search;
import dev.bookpost.http.outbox.console.visit.Visit;
import java.time.Instant;

/** Counts the addresses that were suppressed since a time, and unblocks them when the visitor confirms. */
public record UnblockPage(Visit visit, Instant since, Instant upTo, int addresses) {
    static ConsoleResponse ask(Visit visit, Instant since) {
        Instant now = visit.operations().now();
        int addresses = visit.operations().bulkUnblock(since, now).count();
        return visit.page(
                "unblock", visit.text("unblock.question", addresses), new UnblockPage(visit, since, now, addresses));
    }

    static ConsoleResponse act(Visit visit, Instant since) {
        Instant upTo = Search.time(visit, "upTo");
        if (upTo == null) {
            throw ConsoleError.invalid("fault.unreadable", "upTo");
        }
        int unblocked = visit.operations().bulkUnblock(since, upTo).apply();
        return visit.redirect("/suppressions?unblocked=" + unblocked);
    }
}
