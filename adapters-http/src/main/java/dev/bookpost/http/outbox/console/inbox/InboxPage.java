package dev.bookpost.http.outbox.console.inbox;

import static java.util.Objects.requireNonNullElse;

import dev.bookpost.domain.Page;
import dev.bookpost.domain.outbox.CapturedEmail;
import dev.bookpost.http.outbox.console.list.ListPage;
import dev.bookpost.http.outbox.console.visit.ConsoleError;
import dev.bookpost.http.outbox.console.visit.ConsoleResponse;
import dev.bookpost.http.outbox.console.visit.SearchText;
import dev.bookpost.http.outbox.console.visit.Visit;
import dev.bookpost.http.outbox.console.visit.Words;

/** Lists captured emails, newest first. */
public record InboxPage(Visit visit, Page<CapturedEmail> emails) {

    public static ConsoleResponse show(Visit visit) {
        Page<CapturedEmail> emails = visit.inbox()
                .search(SearchText.unwrapped(visit), visit.parameters().page(ListPage.ROWS));
        if (requireNonNullElse(visit.host().header("Accept"), "").contains("application/json")) {
            return InboxJson.of(visit, emails);
        }
        return visit.page("inbox", visit.text("console.inbox"), new InboxPage(visit, emails));
    }

    public static ConsoleResponse clear(Visit visit) {
        visit.operations().operator().requireMayChange();
        if (!visit.parameters().first("do").equals("clear")) {
            throw ConsoleError.invalid("fault.unreadable", "do");
        }
        visit.inbox().clear();
        return visit.redirect("/inbox");
    }

    /** Returns the subject, or what stands for one that is missing or hidden. */
    public static String subjectOf(CapturedEmail email, Words words) {
        String subject = email.subject();
        return subject == null || subject.isBlank()
                ? words.text(subject == null ? "console.inbox.hidden" : "console.inbox.untitled")
                : subject;
    }
}
