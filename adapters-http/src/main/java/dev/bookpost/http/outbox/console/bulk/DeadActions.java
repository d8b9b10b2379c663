package dev.bookpost.http.outbox.console.bulk;

import static java.util.Objects.requireNonNull;

import dev.bookpost.application.outbox.operations.DeadBatches;
import dev.bookpost.application.outbox.operations.DeadBatches.LeftOut;
import dev.bookpost.domain.outbox.ActionResult;
import dev.bookpost.domain.outbox.BulkResult;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.domain.outbox.health.Overview;
import dev.bookpost.domain.outbox.resend.ResendRefusal;
import dev.bookpost.domain.outbox.search.EmailQuery;
import dev.bookpost.domain.outbox.store.OperatorRepository;
import dev.bookpost.http.outbox.console.visit.ConsoleResponse;
import dev.bookpost.http.outbox.console.visit.Search;
import dev.bookpost.http.outbox.console.visit.Visit;
import dev.bookpost.http.outbox.console.visit.Words;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Requeues or discards many dead emails. */
record DeadActions(BulkForm form) {

    private static final int MOST_GROUPED = Overview.MOST_COUNTED - 1;

    ConsoleResponse ask() {
        Visit visit = form.visit();
        boolean sends = form.action().sends();
        EmailQuery query = form.query();
        Instant before = form.before();
        SelectionSummary summary = new SelectionSummary(form);
        select(query, before, LeftOut.NONE)
                .forEach(visit.operations(), MOST_GROUPED, batch -> summary.add(itemsOf(batch)));
        DeadBatches.Plan plan = select(query, before, leftOutUnlessTicked()).plan(visit.operations(), sends);
        BulkResult result = plan.result();
        if (summary.emails() >= MOST_GROUPED) {
            summary.setLeftOut(select(query, before, LeftOut.NONE)
                            .plan(visit.operations(), false)
                            .result()
                            .matched()
                    - result.matched());
        }
        int found = result.matched() + summary.leftOut();
        Map<String, List<String>> fields = form.fieldsFor(
                query,
                Map.of("before", before, "matched", result.matched(), BulkForm.LEFT_OUT_COUNT, summary.leftOut()));
        return new BulkPage(
                        form,
                        form.text("", emailsInTitle(result, summary)),
                        lines(query, result, found, summary),
                        button(result, summary)
                                .map(button -> new BulkPage.Confirmation(fields, button))
                                .orElse(null),
                        summary,
                        BulkPage.rowsOf(form, summary, item -> objectionTo(item, plan)),
                        false)
                .render();
    }

    private int emailsInTitle(BulkResult result, SelectionSummary summary) {
        if (result.done() == 0) {
            return summary.leftOut() == 0 ? 0 : result.matched() + summary.leftOut();
        }
        return form.action().sends() ? result.matched() + summary.leftOut() : result.done();
    }

    private List<SelectionSummary.Item> itemsOf(List<TrackedMail> emails) {
        Set<UUID> setAside = form.visit().operations().losses().setAsideAmong(emails);
        Set<UUID> possibleArrivals = form.visit().operations().losses().possibleArrivalsAmong(emails);
        Set<UUID> bounced = emails.stream()
                .filter(email -> leftOutUnlessTicked() == LeftOut.BOUNCED_SINCE_BACKUP
                        && email.bounced()
                        && setAside.contains(email.id()))
                .map(TrackedMail::id)
                .collect(Collectors.toSet());
        Map<UUID, String> causes = emails.stream()
                .collect(Collectors.toMap(
                        TrackedMail::id,
                        email -> form.visit().text(Words.keyOfDeath(email, setAside.contains(email.id())))));
        return form.visit().operations().losses().outlinesOf(emails).stream()
                .map(email -> new SelectionSummary.Item(
                        email,
                        requireNonNull(causes.get(email.id())),
                        form.action().sends()
                                ? email.uncertain() || possibleArrivals.contains(email.id())
                                : bounced.contains(email.id()),
                        false))
                .toList();
    }

    private List<String> lines(EmailQuery query, BulkResult result, int found, SelectionSummary summary) {
        Visit visit = form.visit();
        List<String> lines = form.remarks(found);
        if (result.done() > 0) {
            lines.add(form.text(".will", result.done()));
        }
        if (!form.action().sends() && result.done() > 0 && summary.hasCause(visit.text("reason.RESTORED"))) {
            lines.add(visit.text("check.discard.restored"));
        }
        if (unblocks(result)) {
            lines.add(visit.text("check.requeue.lifts"));
            if (summary.complained() > 0) {
                lines.add(visit.text("check.complained", summary.complained()));
            }
        }
        result.skipped().forEach((why, emails) -> lines.add(visit.text("objection." + why + ".many", emails)));
        if (leavesOutRestored()
                && query.reason() == null
                && visit.operations().losses().setAside().isPresent()) {
            lines.add(visit.text("check.restored"));
        }
        if (found > summary.emails()) {
            lines.add(visit.text("check.cut", summary.emails()));
        }
        return lines;
    }

    /** An operator who has picked the emails to discard has seen their bounces in the list. */
    private LeftOut leftOutUnlessTicked() {
        if (form.action().sends()) {
            return LeftOut.POSSIBLE_ARRIVALS;
        }
        return form.isPicked() ? LeftOut.NONE : LeftOut.BOUNCED_SINCE_BACKUP;
    }

    /** They are resent only if the operator has ticked them, or has chosen their reason. */
    private boolean leavesOutRestored() {
        return form.action().sends()
                && !form.isPicked()
                && Search.restored(form.visit()) != EmailQuery.Restored.SET_ASIDE;
    }

    private boolean unblocks(BulkResult result) {
        return form.action().sends()
                && result.matched() > 0
                && form.visit().parameters().first("reason").equals(Reason.NO_SUCH_ADDRESS.name());
    }

    private Optional<String> button(BulkResult result, SelectionSummary summary) {
        if (summary.leftOut() > 0) {
            return Optional.of(form.text(".confirm", 0));
        }
        if (result.done() > 0) {
            return Optional.of(form.text(".button", result.done()));
        }
        return unblocks(result) ? Optional.of(form.visit().text("check.requeue.unblock")) : Optional.empty();
    }

    private @Nullable String objectionTo(SelectionSummary.Item item, DeadBatches.Plan plan) {
        if (item.isLeftOut()) {
            return form.visit()
                    .text(form.action().sends() ? ResendRefusal.MAY_HAVE_ARRIVED.textKey() : "check.bounced.skip");
        }
        ActionResult objection = plan.skipped().get(item.email().id());
        return objection == null ? null : form.visit().text("objection." + objection);
    }

    ConsoleResponse act() {
        Visit visit = form.visit();
        boolean sends = form.action().sends();
        int expected = form.confirmed("matched") + (form.takesLeftOut() ? form.confirmed(BulkForm.LEFT_OUT_COUNT) : 0);
        DeadBatches dead = select(
                form.query(), Search.time(visit, "before"), form.takesLeftOut() ? LeftOut.NONE : leftOutUnlessTicked());
        BulkProgress progress = new BulkProgress(form);
        BulkResult result = sends
                ? dead.requeue(visit.operations(), false, Integer.MAX_VALUE, progress.cursor())
                : dead.discard(visit.operations(), false, Integer.MAX_VALUE, progress.cursor());
        progress.add(result.matched(), result.done());
        if (progress.cursor().hasStopped()) {
            return progress.show(expected);
        }
        // The search stays, or the next "Discard all" would take the emails that it left out.
        Search afterAction = visit.search()
                .with(sends ? "requeued" : "discarded", progress.done())
                .with("gone", expected > progress.found() ? expected - progress.found() : "");
        return visit.redirect("/mails" + afterAction.queryString());
    }

    private DeadBatches select(EmailQuery query, @Nullable Instant deadBefore, LeftOut leftOut) {
        return new DeadBatches(
                new OperatorRepository.DeadFilter(
                        leavesOutRestored() ? query.withRestored(EmailQuery.Restored.OTHERS) : query, deadBefore),
                form.isPicked(),
                form.subject(),
                leftOut);
    }
}
