package dev.bookpost.http.outbox.console.bulk;

import dev.bookpost.application.outbox.operations.QueuedEmails;
import dev.bookpost.application.outbox.operations.StaleCountException;
import dev.bookpost.domain.outbox.BulkResult;
import dev.bookpost.domain.outbox.health.Overview;
import dev.bookpost.domain.outbox.search.EmailQuery;
import dev.bookpost.http.outbox.console.visit.ConsoleError;
import dev.bookpost.http.outbox.console.visit.ConsoleResponse;
import dev.bookpost.http.outbox.console.visit.Visit;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/** Discards many queued emails. */
record QueueActions(BulkForm form) {

    /** Takes whether the visitor has just confirmed a count that was too low. */
    ConsoleResponse ask(boolean isRepeated) {
        Visit visit = form.visit();
        EmailQuery query = form.query();
        QueuedEmails queued = visit.operations().queued(query, form.subject());
        QueuedEmails.Count count = queued.count();
        int found = count.emails();
        SelectionSummary summary = new SelectionSummary(form);
        Instant now = visit.operations().now();
        AtomicLong scheduled = new AtomicLong();
        queued.upTo(count.upTo()).forEachBatch(Math.min(found, Overview.MOST_COUNTED - 1), batch -> {
            scheduled.addAndGet(
                    batch.stream().filter(email -> email.dueAt().isAfter(now)).count());
            summary.add(visit.operations().losses().outlinesOf(batch).stream()
                    .map(email -> new SelectionSummary.Item(email, "", false, false))
                    .toList());
        });
        List<String> lines = form.remarks(found);
        if (isRepeated) {
            lines.addFirst(visit.text("check.discard.stale"));
        }
        if (found > 0) {
            lines.add(form.text(".will", found));
            warningOfScheduled(scheduled.get(), found).ifPresent(lines::add);
            lines.add(visit.text("check.discard.queued"));
        }
        if (found >= Overview.MOST_COUNTED) {
            lines.add(visit.text("check.cut", summary.emails()));
        }
        BulkPage.Confirmation confirmation = new BulkPage.Confirmation(
                form.fieldsFor(query, Map.of("upTo", count.upTo(), "matched", found)), form.text(".button", found));
        return new BulkPage(
                        form,
                        form.text("", found),
                        lines,
                        found == 0 ? null : confirmation,
                        summary,
                        BulkPage.rowsOf(form, summary, item -> null),
                        false)
                .render();
    }

    /** Takes how many of the grouped emails are not due yet. Those that were too many to group may not be either. */
    private Optional<String> warningOfScheduled(long scheduled, int found) {
        if (found >= Overview.MOST_COUNTED) {
            return Optional.of(form.visit().text("check.discard.later.cut", scheduled));
        }
        return scheduled == 0 ? Optional.empty() : Optional.of(form.visit().text("check.discard.later", scheduled));
    }

    ConsoleResponse act() {
        Visit visit = form.visit();
        EmailQuery query = form.query();
        Long upTo = visit.parameters().parse("upTo", "fault.unreadable", Long::valueOf);
        Integer matched = visit.parameters().parse("matched", "fault.unreadable", Integer::valueOf);
        if (upTo == null || matched == null) {
            throw ConsoleError.invalid("fault.unreadable", upTo == null ? "upTo" : "matched");
        }
        BulkProgress progress = new BulkProgress(form);
        try {
            BulkResult result = visit.operations()
                    .queued(query, form.subject())
                    .discard(new QueuedEmails.Count(matched, upTo), progress.cursor());
            progress.add(result.matched(), result.done());
            if (progress.cursor().hasStopped()) {
                return progress.show(matched);
            }
            // The search stays, or the next "Discard all" would take the emails that it left out.
            return visit.redirect(
                    "/mails" + visit.search().with("discarded", progress.done()).queryString());
        } catch (StaleCountException e) {
            return ask(true);
        }
    }
}
