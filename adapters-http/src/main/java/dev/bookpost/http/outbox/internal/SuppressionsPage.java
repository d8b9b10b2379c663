package dev.bookpost.http.outbox.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.bookpost.domain.Page;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.MailDesk;
import java.net.URLEncoder;
import java.time.Instant;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Lists the addresses that get no email, and lifts their suppression.
 *
 * @param done what the visitor has just done, if anything
 */
@NullMarked
public record SuppressionsPage(
        Visit visit,
        Page<MailDesk.Suppression> addresses,
        @Nullable String done) {

    static ConsoleResponse show(Visit visit) {
        Instant since = Search.time(visit, "since");
        if (since != null) {
            return UnblockPage.ask(visit, since);
        }
        Parameters given = visit.parameters();
        return visit.page(
                "suppressions",
                visit.text("console.suppressions"),
                new SuppressionsPage(visit, visit.operations().suppressions(given.page(ListPage.ROWS)), done(visit)));
    }

    private static @Nullable String done(Visit visit) {
        Integer unblocked = visit.parameters().parse("unblocked", "fault.unreadable", Integer::valueOf);
        if (unblocked != null) {
            return visit.text("unblock.done", unblocked);
        }
        return visit.parameters().first("lifted").isEmpty() ? null : visit.text("console.suppressions.lifted");
    }

    static ConsoleResponse lift(Visit visit) {
        visit.operations().operator().requireMayChange();
        Instant since = Search.time(visit, "since");
        if (since != null) {
            return UnblockPage.act(visit, since);
        }
        EmailAddress address = EmailAddress.parseAnyHost(visit.parameters().first("address"))
                .orElseThrow(() -> ConsoleError.invalid("console.address.invalid"));
        if (!visit.operations().liftSuppression(address)) {
            throw new ConsoleError(409, "console.suppressions.unknown");
        }
        return visit.redirect("/suppressions?lifted=1");
    }

    /** Returns text as the value of a query parameter. */
    public static String encode(String text) {
        return URLEncoder.encode(text, UTF_8);
    }
}
