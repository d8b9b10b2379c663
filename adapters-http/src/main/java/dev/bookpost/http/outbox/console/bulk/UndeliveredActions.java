package dev.bookpost.http.outbox.console.bulk;

import static java.util.Objects.requireNonNull;

import dev.bookpost.application.outbox.resend.LossSelection;
import dev.bookpost.domain.outbox.health.LossCause;
import dev.bookpost.domain.outbox.health.Overview;
import dev.bookpost.domain.outbox.resend.EmailOutline;
import dev.bookpost.domain.outbox.resend.LossRepository;
import dev.bookpost.domain.outbox.resend.LossStatus;
import dev.bookpost.domain.outbox.resend.ResendRefusal;
import dev.bookpost.domain.outbox.search.EmailQuery;
import dev.bookpost.http.outbox.console.visit.CauseAdvice;
import dev.bookpost.http.outbox.console.visit.ConsoleError;
import dev.bookpost.http.outbox.console.visit.ConsoleResponse;
import dev.bookpost.http.outbox.console.visit.LossSearch;
import dev.bookpost.http.outbox.console.visit.Search;
import dev.bookpost.http.outbox.console.visit.Visit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Resends or dismisses many undelivered emails. */
public record UndeliveredActions(BulkForm form) {

    private static final int MOST_NAMED = 3;

    /** Returns Resend all, for the route that has no other action. It takes no ticked emails. */
    public static UndeliveredActions resendingAll(Visit visit) {
        if (!visit.parameters().all("id").isEmpty()) {
            throw ConsoleError.invalid("fault.unreadable", "id");
        }
        return new UndeliveredActions(new BulkForm(visit, BulkAction.RESEND, false));
    }

    public ConsoleResponse ask() {
        Visit visit = form.visit();
        LossSelection selection = selection(form.query());
        SelectionSummary summary = new SelectionSummary(form);
        Map<LossCause, String> causeNames = new LinkedHashMap<>();
        boolean isCut = selection.list(
                visit.operations(),
                Overview.MOST_COUNTED,
                batch -> summary.add(
                        batch.stream().map(loss -> itemOf(loss, causeNames)).toList()));
        List<EmailOutline> checked =
                summary.first().stream().map(SelectionSummary.Item::email).toList();
        Map<UUID, ResendRefusal> skipped =
                form.action().sends() ? visit.resending(resends -> resends.check(selection, checked)) : Map.of();
        boolean isSample = form.action().sends() && summary.emails() > checked.size();
        int done = (isSample ? checked.size() : summary.emails()) - skipped.size();
        boolean isCountKnown = !isCut && !isSample && summary.leftOut() == 0;
        boolean mayDoAny = done > 0 || !isCountKnown;
        BulkPage.Confirmation confirmation = new BulkPage.Confirmation(
                form.fieldsFor(selection.query(), Map.of("before", selection.shownAt(), "matched", summary.emails())),
                form.text(isCountKnown ? ".button" : ".confirm", done));

        List<String> lines = remarks(summary, isCut);
        lines.addAll(outcomes(done, skipped, isSample, causeNames));
        return new BulkPage(
                        form,
                        isCut ? form.text(".all", 0) : form.text("", mayDoAny ? summary.emails() : 0),
                        lines,
                        mayDoAny ? confirmation : null,
                        summary,
                        BulkPage.rowsOf(
                                form,
                                summary,
                                item -> objectionTo(skipped.get(item.email().id()))),
                        skipped.containsValue(ResendRefusal.SUPPRESSED))
                .render();
    }

    /** Includes the limit that has cut the confirmation short. */
    private List<String> remarks(SelectionSummary summary, boolean isCut) {
        List<String> lines = form.remarks(summary.emails());
        if (isCut) {
            lines.add(form.visit().text("check.older", Math.min(summary.emails(), Overview.MOST_COUNTED - 1)));
        }
        return lines;
    }

    private SelectionSummary.Item itemOf(LossRepository.OutlineWithStatus loss, Map<LossCause, String> causeNames) {
        LossStatus status = loss.status();
        return new SelectionSummary.Item(
                loss.email(),
                causeNames.computeIfAbsent(
                        requireNonNull(status.loss()).cause(), form.visit().words()::cause),
                form.action().sends() && status.mayHaveArrived(loss.email().uncertain()),
                status.isListed());
    }

    /**
     * If only a sample was checked, the title has the one number of emails, and the counts of skipped ones are lower bounds. The emails
     * that may have arrived are counted beside their box instead.
     */
    private List<String> outcomes(
            int done, Map<UUID, ResendRefusal> skipped, boolean isSample, Map<LossCause, String> causeNames) {
        Visit visit = form.visit();
        List<String> lines = new ArrayList<>();
        if (form.action().sends() && (done > 0 || isSample)) {
            lines.add(isSample ? visit.text("resend.will.many") : visit.text("resend.will", done));
            lines.addAll(adviceFor(causeNames));
            lines.add(visit.text("resend.bulk"));
        } else if (done > 0) {
            lines.add(form.text(".will", done));
        }
        skipped.values().stream()
                .filter(why -> why != ResendRefusal.MAY_HAVE_ARRIVED)
                .collect(Collectors.groupingBy(why -> why, TreeMap::new, Collectors.counting()))
                .forEach((why, emails) -> lines.add(visit.text(
                        isSample ? "resend.willSkip.atLeast" : "resend.willSkip", emails, visit.text(why.textKey()))));
        return lines;
    }

    /** Returns each piece of advice once, after the first few causes that it is for. */
    private List<String> adviceFor(Map<LossCause, String> causeNames) {
        Map<String, List<String>> namesByAdvice = new LinkedHashMap<>();
        causeNames.forEach((cause, name) -> namesByAdvice
                .computeIfAbsent(CauseAdvice.keyFor(cause), any -> new ArrayList<>())
                .add(name));
        return namesByAdvice.entrySet().stream()
                .map(advice -> advice.getValue().stream().limit(MOST_NAMED).collect(Collectors.joining("; ")) + ": "
                        + form.visit().text(advice.getKey()))
                .toList();
    }

    private @Nullable String objectionTo(@Nullable ResendRefusal refusal) {
        return refusal == null ? null : form.visit().text(refusal.textKey());
    }

    /** It needs no redirect, because submitting the form again finds nothing open. */
    public ConsoleResponse act() {
        Visit visit = form.visit();
        visit.operations().operator().requireMayChange();
        int expected = form.confirmed("matched");
        LossSelection selection = selection(confirmedQuery());
        BulkProgress progress = new BulkProgress(form);
        progress.add(
                form.action().sends()
                        ? visit.resending(
                                resends -> resends.resendAll(selection, form.takesLeftOut(), progress.cursor()))
                        : visit.dismissing(dismissals -> dismissals.dismissAll(selection, progress.cursor())));
        if (progress.cursor().hasStopped()) {
            return progress.show(expected < Overview.MOST_COUNTED ? expected : 0);
        }
        return progress.showResult(
                expected > progress.found()
                        ? List.of(visit.text("check.gone", expected - progress.found()))
                        : List.of());
    }

    /** Refuses a request that no confirmation has bounded. */
    private EmailQuery confirmedQuery() {
        if (Search.time(form.visit(), "before") == null) {
            throw ConsoleError.invalid("fault.unreadable", "before");
        }
        return form.query();
    }

    private LossSelection selection(EmailQuery query) {
        return new LossSelection(query, form.subject(), LossSearch.filterOf(form.visit()), form.before());
    }
}
