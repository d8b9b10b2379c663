package dev.bookpost.http.outbox.console.suppressions;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.bookpost.domain.Page;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.bounces.SuppressedAddress;
import dev.bookpost.http.outbox.console.list.ListPage;
import dev.bookpost.http.outbox.console.visit.ConsoleError;
import dev.bookpost.http.outbox.console.visit.ConsoleResponse;
import dev.bookpost.http.outbox.console.visit.Parameters;
import dev.bookpost.http.outbox.console.visit.Search;
import dev.bookpost.http.outbox.console.visit.Visit;
import java.net.URLEncoder;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Finds the addresses that get no email, and lifts their suppression.
 *
 * @param done what the visitor has just done, if anything
 */
public record SuppressionsPage(
        Visit visit,
        Page<SuppressedAddress> addresses,
        @Nullable String done) {

    /** The model of the page that asks before someone who has complained is unblocked. */
    public record Question(Visit visit, SuppressedAddress address) {}

    public static ConsoleResponse show(Visit visit) {
        Instant since = Search.time(visit, "since");
        if (since != null) {
            return UnblockPage.ask(visit, since);
        }
        Parameters given = visit.parameters();
        String text = given.first("q").replaceFirst("^.*<([^<>]+)>$", "$1"); // as pasted from a mail program
        return visit.page(
                "suppressions",
                visit.text("console.suppressions"),
                new SuppressionsPage(
                        visit, visit.operations().suppressed().search(text, given.page(ListPage.ROWS)), done(visit)));
    }

    private static @Nullable String done(Visit visit) {
        Integer unblocked = visit.parameters().parse("unblocked", "fault.unreadable", Integer::valueOf);
        if (unblocked != null) {
            return visit.text("unblock.done", unblocked);
        }
        return switch (visit.parameters().first("lifted")) {
            case "" -> null;
            case "listed" -> visit.text("console.suppressions.lifted") + " " + visit.text("advice.listed");
            default -> visit.text("console.suppressions.lifted");
        };
    }

    public static ConsoleResponse lift(Visit visit) {
        visit.operations().operator().requireMayChange();
        Instant since = Search.time(visit, "since");
        if (since != null) {
            return UnblockPage.act(visit, since);
        }
        EmailAddress address = EmailAddress.parseAnyHost(visit.parameters().first("address"))
                .orElseThrow(() -> ConsoleError.invalid("console.address.invalid"));
        Optional<SuppressedAddress> found = visit.operations().suppressed().find(address.value());
        if (found.filter(SuppressedAddress::hasComplained).isPresent()
                && !visit.parameters().first("confirmed").equals("true")) {
            return visit.page("complained", visit.text("unblock.question", 1), new Question(visit, found.get()));
        }
        if (!visit.operations().suppressed().lift(address)) {
            throw new ConsoleError(409, "console.suppressions.unknown");
        }
        return visit.redirect("/suppressions?lifted="
                + (found.filter(SuppressedAddress::isListed).isPresent() ? "listed" : "1"));
    }

    /** Returns what the visitor is searching for, or an empty string. */
    public String searched() {
        return visit.parameters().first("q");
    }

    /** Whether to show the form that unblocks many addresses. */
    public boolean offersBulkUnblock() {
        return visit.parameters().mistakes().containsKey("since")
                || (visit.mayChange()
                        && searched().isEmpty()
                        && !addresses.items().isEmpty());
    }

    /** Returns text as the value of a query parameter. */
    public static String encode(String text) {
        return URLEncoder.encode(text, UTF_8);
    }
}
