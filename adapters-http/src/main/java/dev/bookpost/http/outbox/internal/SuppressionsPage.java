package dev.bookpost.http.outbox.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.bookpost.domain.Page;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.MailDesk;
import java.net.URLEncoder;
import org.jspecify.annotations.NullMarked;

/** Lists the addresses that get no email, and lifts their suppression. */
@NullMarked
public record SuppressionsPage(Visit visit, Page<MailDesk.Suppression> addresses, boolean hasJustLifted) {

    static ConsoleResponse show(Visit visit) {
        Parameters given = visit.parameters();
        return visit.page(
                "suppressions",
                visit.text("console.suppressions"),
                new SuppressionsPage(
                        visit,
                        visit.operations().suppressions(given.page(ListPage.ROWS)),
                        !given.first("lifted").isEmpty()));
    }

    static ConsoleResponse lift(Visit visit) {
        visit.operations().operator().requireMayChange();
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
