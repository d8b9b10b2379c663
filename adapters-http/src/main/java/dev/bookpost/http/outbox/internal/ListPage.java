package dev.bookpost.http.outbox.internal;

import static java.util.Objects.requireNonNullElse;

import dev.bookpost.application.outbox.internal.EmailStatus;
import dev.bookpost.application.outbox.internal.Operations;
import dev.bookpost.application.outbox.internal.Operations.Tab;
import dev.bookpost.domain.Page;
import dev.bookpost.domain.outbox.MailDesk.Filter;
import dev.bookpost.domain.outbox.TrackedMail;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Finds emails.
 *
 * @param next the cursor of the next page, if there is one
 * @param names of the recipients who have one, by address
 * @param done what the visitor has just done with how many emails, if anything
 */
@NullMarked
public record ListPage(
        Visit visit,
        Search search,
        Tab tab,
        Map<Tab, Integer> counts,
        List<EmailStatus> rows,
        @Nullable String next,
        Map<String, String> names,
        @Nullable String done) {

    static final int ROWS = 50;

    static ConsoleResponse show(Visit visit) {
        Parameters given = visit.parameters();
        Operations operations = visit.operations();
        String address = given.first("q");
        Filter filter =
                Search.filter(visit, address.isEmpty() ? null : visit.host().recipients(address, false));
        Tab tab = requireNonNullElse(
                given.parse("state", "fault.unreadable", name -> Tab.valueOf(name.toUpperCase(Locale.ROOT))), Tab.ALL);
        Page<TrackedMail> found = operations.list(tab.states(), filter, given.page(ROWS));
        return visit.page(
                "list",
                visit.text("console.mails"),
                new ListPage(
                        visit,
                        Search.of(given),
                        tab,
                        operations.count(filter),
                        operations.withStatus(found.items()),
                        found.next(),
                        visit.host().names(found.items()),
                        done(visit)));
    }

    private static @Nullable String done(Visit visit) {
        for (String action : List.of("requeued", "discarded")) {
            Integer emails = visit.parameters().parse(action, "fault.unreadable", Integer::valueOf);
            if (emails != null) {
                return visit.text("console." + action, emails);
            }
        }
        return null;
    }

    /** Whether emails can be selected for a bulk action. */
    public boolean offersActions() {
        return visit.mayChange() && tab == Tab.DEAD && !rows.isEmpty();
    }
}
