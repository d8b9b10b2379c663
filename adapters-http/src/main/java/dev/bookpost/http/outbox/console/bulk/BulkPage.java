package dev.bookpost.http.outbox.console.bulk;

import static java.util.Objects.requireNonNull;

import dev.bookpost.application.outbox.operations.Operations;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.http.outbox.console.visit.ConsoleResponse;
import dev.bookpost.http.outbox.console.visit.Visit;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Says what an action on many emails will do, before it is done. For undelivered emails, it also shows the result.
 *
 * <p>A long action then takes several requests. See {@link BulkProgress}.
 *
 * @param confirmation null if there is nothing to confirm
 * @param rows the first few emails
 * @param linksToSuppressions whether some emails are skipped until their addresses are unblocked
 */
public record BulkPage(
        BulkForm form,
        String title,
        List<String> lines,
        @Nullable Confirmation confirmation,
        SelectionSummary summary,
        List<Row> rows,
        boolean linksToSuppressions) {

    /**
     * The form that confirms the action.
     *
     * @param fields select the same emails again
     */
    public record Confirmation(Map<String, List<String>> fields, String button) {}

    /**
     * One email.
     *
     * @param objection why it will be skipped, or null
     * @param copyAddress where its copy goes, if its recipient's address has been corrected
     */
    public record Row(
            TrackedMail email,
            @Nullable String name,
            @Nullable String subject,
            @Nullable String objection,
            @Nullable String copyAddress) {}

    public static ConsoleResponse show(Visit visit) {
        BulkForm form = BulkForm.of(visit);
        return switch (form.action()) {
            case REQUEUE, DISCARD -> new DeadActions(form).ask();
            case DISCARD_QUEUED -> new QueueActions(form).ask(false);
            case RESEND, DISMISS -> new UndeliveredActions(form).ask();
        };
    }

    public static ConsoleResponse act(Visit visit) {
        BulkForm form = BulkForm.of(visit);
        if (!visit.parameters().first("stop").isEmpty()) {
            return new BulkProgress(form).showStopped();
        }
        if (form.isFromBeforeRestore()) {
            return show(visit);
        }
        return switch (form.action()) {
            case REQUEUE, DISCARD -> new DeadActions(form).act();
            case DISCARD_QUEUED -> new QueueActions(form).act();
            case RESEND, DISMISS -> new UndeliveredActions(form).act();
        };
    }

    /** Takes a function that says why an email will be skipped, or else returns null. */
    static List<Row> rowsOf(
            BulkForm form, SelectionSummary summary, Function<SelectionSummary.Item, @Nullable String> objections) {
        Visit visit = form.visit();
        List<SelectionSummary.Item> shown =
                summary.first().stream().limit(Operations.MOST_SHOWN).toList();
        List<TrackedMail> emails =
                summary.load(shown.stream().map(SelectionSummary.Item::email).toList());
        Map<UUID, SelectionSummary.Item> items =
                shown.stream().collect(Collectors.toMap(item -> item.email().id(), item -> item));
        Map<String, String> names = visit.host().names(emails);
        Map<UUID, String> corrected =
                form.action() == BulkAction.RESEND ? visit.host().correctedAddresses(emails) : Map.of();
        return emails.stream()
                .map(email -> {
                    SelectionSummary.Item item = requireNonNull(items.get(email.id()));
                    String subject = summary.subjectOf(item.email()).orElse(null);
                    return new Row(
                            email,
                            names.get(email.recipient()),
                            subject,
                            objections.apply(item),
                            corrected.get(email.id()));
                })
                .toList();
    }

    ConsoleResponse render() {
        return form.visit().page("bulk", title, this);
    }
}
