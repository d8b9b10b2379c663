package dev.bookpost.http.outbox.internal;

import dev.bookpost.domain.Page;
import dev.bookpost.domain.outbox.CapturedEmail;
import org.jspecify.annotations.NullMarked;

/** Lists captured emails, newest first. */
@NullMarked
public record InboxPage(Visit visit, Page<CapturedEmail> emails) {

    static ConsoleResponse show(Visit visit) {
        Page<CapturedEmail> emails = visit.operations()
                .captured(visit.host().preview(), visit.parameters().page(ListPage.ROWS));
        return visit.page("inbox", visit.text("console.inbox"), new InboxPage(visit, emails));
    }

    /** Returns the subject, or what stands for one that is missing or hidden. */
    public static String subjectOf(CapturedEmail email, Words words) {
        String subject = email.subject();
        return subject == null || subject.isBlank()
                ? words.text(subject == null ? "console.inbox.hidden" : "console.inbox.untitled")
                : subject;
    }
}
