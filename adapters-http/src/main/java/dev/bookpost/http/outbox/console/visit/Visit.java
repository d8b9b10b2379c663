package dev.bookpost.http.outbox.console.visit;

import static java.util.Objects.requireNonNullElse;

import dev.bookpost.application.outbox.operations.CapturedInbox;
import dev.bookpost.application.outbox.operations.Operations;
import dev.bookpost.application.outbox.resend.DismissEmailsUseCase;
import dev.bookpost.application.outbox.resend.ResendEmailsUseCase;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.domain.outbox.replies.QuotedLinks;
import dev.bookpost.domain.outbox.resend.ResendRefusal;
import dev.bookpost.domain.outbox.resend.ResendRefusedException;
import dev.bookpost.domain.outbox.runtime.ContextLoader;
import gg.jte.ContentType;
import gg.jte.TemplateEngine;
import gg.jte.output.StringOutput;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * One request to the console, from someone who has been let in.
 *
 * @param home the URL of the overview, which may be relative
 * @param hiddenFields what the host needs in every form, such as its CSRF token
 * @param isRefresh whether the overview is refreshing itself
 */
public record Visit(
        Operations operations,
        ConsoleHost host,
        Words words,
        Parameters parameters,
        String home,
        Map<String, String> hiddenFields,
        boolean isRefresh) {

    private static final TemplateEngine TEMPLATES = ContextLoader.call(
            () -> TemplateEngine.createPrecompiled(null, ContentType.Html, null, "dev.bookpost.http.templates"));

    /** Returns the text for a key. */
    public String text(String key, Object... arguments) {
        return words.text(key, arguments);
    }

    /** Takes a path below the console's own, with a leading slash. */
    public String link(String path) {
        return home.endsWith("/") ? home + path.substring(1) : home + path;
    }

    /** Returns the search that the visitor has made, or has come from. */
    public Search search() {
        return Search.of(parameters);
    }

    /** Returns the link that lists the emails with this one's recipient and reference. */
    public String linkToSameReference(TrackedMail email) {
        Object reference = requireNonNullElse(email.referenceText(), email.reference());
        return link("/mails")
                + new Search(Map.of())
                        .with("q", email.recipient())
                        .with("reference", reference)
                        .queryString();
    }

    /** Whether to show buttons that change something. */
    public boolean mayChange() {
        return operations.operator().mayChange();
    }

    /** Whether to show subjects and contents. */
    public boolean mayReadContents() {
        return operations.operator().mayReadContents();
    }

    /** Returns a reply as this visitor may see it. */
    public String reply(String text) {
        return mayReadContents() ? text : QuotedLinks.mask(text);
    }

    public Map<UUID, String> subjectsOf(List<TrackedMail> emails) {
        return operations.details().subjects(host.preview(), emails);
    }

    /** Runs work with the visitor's rights, and turns a refusal into the error that explains it. */
    public <R> R resending(Function<ResendEmailsUseCase, R> work) {
        return explainingRefusal(() -> work.apply(host.resends(operations)));
    }

    /** Like {@link #resending}, for dismissing emails. */
    public <R> R dismissing(Function<DismissEmailsUseCase, R> work) {
        return explainingRefusal(() -> work.apply(DismissEmailsUseCase.of(operations)));
    }

    private static <R> R explainingRefusal(Supplier<R> work) {
        try {
            return work.get();
        } catch (ResendRefusedException e) {
            throw new ConsoleError(
                    e.reason() == ResendRefusal.NOT_FOUND ? 404 : 409,
                    e.reason().textKey());
        }
    }

    public CapturedInbox inbox() {
        return operations.inbox(host.preview());
    }

    public ConsoleResponse redirect(String path) {
        return ConsoleResponse.redirect(path.isEmpty() ? home : link(path));
    }

    public ConsoleResponse page(String template, String title, Record model) {
        String pause = operations.status().isPaused() ? render("paused", this) : "";
        return ConsoleResponse.html(200, host.layout(title, pause + render(template, model), false));
    }

    /** Returns a page that refreshes itself, and so has to mention a pause itself. */
    public ConsoleResponse livePage(String template, String title, Record model) {
        return ConsoleResponse.html(200, host.layout(title, render(template, model), true));
    }

    /** Returns the visit with which a form is shown again. */
    public Visit withMistake(ConsoleError error) {
        Parameters refused = parameters.withMistake(error.fieldName(), text(error.key(), error.field(words)));
        return new Visit(operations, host, words, refused, home, hiddenFields, isRefresh);
    }

    public static String render(String template, Record model) {
        StringOutput html = new StringOutput();
        TEMPLATES.render("outbox/" + template + ".jte", model, html);
        return html.toString();
    }
}
