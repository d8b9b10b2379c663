package dev.bookpost.http.outbox.internal;

import dev.bookpost.application.outbox.internal.operations.EmailStatus;
import dev.bookpost.application.outbox.internal.operations.Operations;
import dev.bookpost.domain.outbox.Attempt;
import dev.bookpost.domain.outbox.MailDesk;
import dev.bookpost.domain.outbox.MailPreview;
import dev.bookpost.domain.outbox.MessageContent;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.domain.outbox.internal.replies.Captures;
import dev.bookpost.domain.outbox.internal.rules.RecipientLimit;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Shows what happened to one email.
 *
 * @param name its recipient's, if the host knows one
 * @param latestAct what an operator last did with it, if anything
 */
@NullMarked
public record EmailPage(
        Visit visit,
        EmailStatus email,
        @Nullable String name,
        @Nullable String subject,
        MailDesk.@Nullable Change latestAct,
        boolean hidesContents) {

    /** How one attempt is shown: a CSS class, an icon, and the end of its text's key. */
    public record Step(String tone, String icon, String key) {}

    static ConsoleResponse show(Visit visit) {
        Operations operations = visit.operations();
        UUID id = visit.parameters().id();
        TrackedMail mail = operations.find(id).orElseThrow(ConsoleError::notFound);
        return visit.page(
                "email",
                visit.words().title(mail.kind()),
                new EmailPage(
                        visit,
                        operations.withStatus(List.of(mail)).getFirst(),
                        visit.host().names(List.of(mail)).get(mail.recipient()),
                        subjectOf(visit, mail),
                        operations.latestAct(id).map(MailDesk.Change::of).orElse(null),
                        operations.hidesContents(id)));
    }

    private static @Nullable String subjectOf(Visit visit, TrackedMail mail) {
        String kept = visit.subjectsOf(List.of(mail)).get(mail.id());
        return kept != null || !visit.mayReadContents()
                ? kept
                : visit.operations()
                        .contents(mail.id())
                        .filter(MessageContent::isPayloadOf)
                        .flatMap(visit.host().preview()::subjectOf)
                        .orElse(null);
    }

    static ConsoleResponse act(Visit visit) {
        UUID id = visit.parameters().id();
        String action = visit.parameters().first("do");
        ConsoleError.requireDone(
                action.equals("discard")
                        ? visit.operations().discard(id)
                        : visit.operations().requeue(id, action.equals("lift")));
        return visit.redirect("/mails/" + id + visit.search().queryString());
    }

    static ConsoleResponse preview(Visit visit) {
        return visit.operations()
                .contents(visit.parameters().id())
                .flatMap(mail -> visit.host().preview().show(mail, MailPreview.Part.HTML))
                .map(visit.host()::previewResponse)
                .orElseGet(() -> noPreview(visit));
    }

    /** A frame cannot show the error page, and an email is often sent between the requests for its page and its preview. */
    private static ConsoleResponse noPreview(Visit visit) {
        TrackedMail mail = visit.operations().find(visit.parameters().id()).orElseThrow(ConsoleError::notFound);
        ConsoleResponse note = ConsoleResponse.sandboxed("<!doctype html><p style=\"font-family: sans-serif\">"
                + visit.text(mail.finishedAt() == null ? "mail.preview.none" : "mail.gone"));
        return new ConsoleResponse(404, note.headers(), note.body());
    }

    /** Whether the email can be discarded, as it can after its sender has crashed. */
    public boolean offersDiscard() {
        return visit.operations().canDiscard(email.mail());
    }

    /** Returns the attempts since the operator's action, or the earlier ones, newest first. */
    public List<Attempt> attempts(boolean sinceAct) {
        return email.mail().log().reversed().stream()
                .filter(attempt ->
                        sinceAct == (latestAct == null || !attempt.at().isBefore(latestAct.at())))
                .toList();
    }

    /** Returns how to show an entry of the email's log. */
    public static Step stepOf(Attempt attempt) {
        if (Captures.isCapture(attempt)) {
            return new Step("off", "x", "captured");
        }
        if (RecipientLimit.NOTE.text().equals(attempt.text())) {
            return new Step("bad", "alert", "stopped");
        }
        if (attempt.recordsNoAttempt()) {
            return new Step("wait", "clock", "held");
        }
        if (attempt.code() / 100 == 2) {
            return new Step("ok", "ok", "accepted");
        }
        // An SMTP reply starts with its code. An HTTP status does not say whether a failure is permanent.
        if (attempt.code() > 0 && !String.valueOf(attempt.text()).matches("\\d.*")) {
            return new Step("wait", "clock", "error");
        }
        return attempt.code() >= 500
                ? new Step("bad", "alert", "refused")
                : new Step("wait", "clock", attempt.code() > 0 ? "later" : "silent");
    }
}
