package dev.bookpost.http.outbox.console;

import static java.util.Objects.requireNonNull;

import dev.bookpost.application.outbox.operations.Operator;
import dev.bookpost.http.outbox.console.bulk.BulkPage;
import dev.bookpost.http.outbox.console.bulk.UndeliveredActions;
import dev.bookpost.http.outbox.console.diagnostics.TestAlertPage;
import dev.bookpost.http.outbox.console.diagnostics.TestPage;
import dev.bookpost.http.outbox.console.email.EmailPage;
import dev.bookpost.http.outbox.console.inbox.CapturePage;
import dev.bookpost.http.outbox.console.inbox.InboxPage;
import dev.bookpost.http.outbox.console.list.EmailExport;
import dev.bookpost.http.outbox.console.list.ListPage;
import dev.bookpost.http.outbox.console.list.SearchForm;
import dev.bookpost.http.outbox.console.overview.HandOverPage;
import dev.bookpost.http.outbox.console.overview.OverviewPage;
import dev.bookpost.http.outbox.console.overview.Overviews;
import dev.bookpost.http.outbox.console.standalone.StandaloneConsole;
import dev.bookpost.http.outbox.console.suppressions.SuppressionsPage;
import dev.bookpost.http.outbox.console.visit.ConsoleError;
import dev.bookpost.http.outbox.console.visit.ConsoleHost;
import dev.bookpost.http.outbox.console.visit.ConsoleResponse;
import dev.bookpost.http.outbox.console.visit.Visit;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.function.Function;

/**
 * The console's pages, as a function from a visit to a response. It knows no HTTP server, and nothing about who may come in:
 * the booking service and {@link StandaloneConsole} each sign visitors in, and supply a {@link ConsoleHost}.
 */
public final class Console {

    /**
     * One page or action.
     *
     * @param path below the console's own, with placeholders such as <code>{id}</code>
     */
    public record Route(String method, String path, Function<Visit, ConsoleResponse> handler) {}

    /** The script of lists and bulk actions. Every host serves it as an {@link #asset}. */
    public static final String BULK_SCRIPT = "/assets/bulk.js";

    private final List<Route> routes;

    public Console() {
        Overviews overviews = new Overviews();
        routes = List.of(
                new Route("GET", "", visit -> OverviewPage.show(visit, overviews)),
                new Route("POST", "", OverviewPage::act),
                new Route("GET", "/hand-over", HandOverPage::ask),
                new Route("POST", "/hand-over", HandOverPage::act),
                new Route("GET", "/relay", TestPage::showForm),
                new Route("POST", "/relay", withForm(TestPage::send, TestPage::showForm, List.of("to", "from"))),
                new Route("GET", "/alerts", visit -> visit.redirect("")),
                new Route("POST", "/alerts", TestAlertPage::send),
                new Route("GET", "/mails", withForm(ListPage::show, SearchForm::showAlone, SearchForm.FIELDS)),
                new Route("POST", "/mails", BulkPage::act),
                new Route("GET", "/export", EmailExport::download),
                new Route("GET", "/check", visit -> visit.redirect("/mails?state=DEAD")),
                new Route("POST", "/check", BulkPage::show),
                new Route(
                        "GET",
                        "/resend",
                        visit -> UndeliveredActions.resendingAll(visit).ask()),
                new Route(
                        "POST",
                        "/resend",
                        visit -> UndeliveredActions.resendingAll(visit).act()),
                new Route("GET", "/mails/{id}", EmailPage::show),
                new Route("POST", "/mails/{id}", withForm(EmailPage::act, EmailPage::show, List.of("address"))),
                new Route("GET", "/mails/{id}/preview", EmailPage::preview),
                new Route(
                        "GET",
                        "/suppressions",
                        withForm(SuppressionsPage::show, SuppressionsPage::show, List.of("q", "since"))),
                new Route("POST", "/suppressions", SuppressionsPage::lift),
                new Route("GET", "/inbox", InboxPage::show),
                new Route("POST", "/inbox", InboxPage::clear),
                new Route("GET", "/inbox/{id}", CapturePage::show),
                new Route("GET", "/inbox/{id}/html", CapturePage::html),
                new Route("GET", "/inbox/{id}/source", CapturePage::source),
                new Route("GET", "/inbox/{id}/attachments/{number}", CapturePage::attachment));
    }

    /** Shows a form again, with its input and a message, if the handler refuses what was typed into one of these fields. */
    private static Function<Visit, ConsoleResponse> withForm(
            Function<Visit, ConsoleResponse> handler, Function<Visit, ConsoleResponse> form, List<String> fields) {
        return visit -> {
            try {
                return handler.apply(visit);
            } catch (ConsoleError e) {
                if (!fields.contains(e.fieldName())) {
                    throw e;
                }
                List<String> others = fields.stream()
                        .filter(field -> !field.equals(e.fieldName()))
                        .toList();
                ConsoleResponse page = withForm(form, form, others).apply(visit.withMistake(e));
                return new ConsoleResponse(e.status(), page.headers(), page.body());
            }
        };
    }

    /** Returns one of the scripts or the style sheet, by its path below the console's own. */
    public static ConsoleResponse asset(String path) {
        String contentType = (path.endsWith(".css") ? "text/css" : "text/javascript") + "; charset=utf-8";
        try (InputStream file = requireNonNull(Console.class.getResourceAsStream(path.substring(1)))) {
            return ConsoleResponse.of(200, contentType, file.readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns every route. A handler may throw {@link ConsoleError} or {@link Operator.NotPermitted}. */
    public List<Route> routes() {
        return routes;
    }
}
