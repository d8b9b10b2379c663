package dev.bookpost.http.outbox.console.bulk;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import dev.bookpost.application.outbox.operations.BulkCursor;
import dev.bookpost.application.outbox.resend.LossReport;
import dev.bookpost.domain.outbox.resend.ResendRefusal;
import dev.bookpost.http.outbox.console.visit.ConsoleError;
import dev.bookpost.http.outbox.console.visit.ConsoleResponse;
import dev.bookpost.http.outbox.console.visit.Parameters;
import dev.bookpost.http.outbox.console.visit.Visit;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/**
 * Carries a confirmed action from one request to the next. Each request works for a few seconds, and answers with a progress bar whose
 * form continues the action. The server remembers nothing, so any process can answer, and a request can be repeated.
 */
final class BulkProgress {

    /** How long a request works.  */
    private static final String SECONDS = "seconds";

    private static final int MOST_SECONDS = 10;
    static final List<String> FIELDS = List.of(SECONDS, "run", "after", "done", "found", "refusals");

    private final BulkForm form;
    private final Visit visit;
    private final UUID run;
    private final BulkCursor cursor;
    private final Map<ResendRefusal, Integer> refusals = new EnumMap<>(ResendRefusal.class);
    private int done;
    private int skipped;

    /** Whether an earlier request had already done this one's work. */
    private boolean isRepeat;

    BulkProgress(BulkForm form) {
        this.form = form;
        visit = form.visit();
        Parameters given = visit.parameters();
        run = requireNonNullElse(given.parse("run", "fault.unreadable", UUID::fromString), UUID.randomUUID());
        done = form.confirmed("done");
        skipped = form.confirmed("found") - done;
        given.all("refusals").forEach(this::readRefusal);
        int seconds = requireNonNullElse(given.parse(SECONDS, "fault.unreadable", Integer::valueOf), MOST_SECONDS);
        long allowed = TimeUnit.SECONDS.toNanos(Math.min(seconds, MOST_SECONDS));
        long start = System.nanoTime();
        // With the operator's name in its id, no form can add to someone else's entry of the action log.
        String entry =
                run + " " + form.action() + " " + visit.operations().operator().name();
        cursor = new BulkCursor(
                UUID.nameUUIDFromBytes(entry.getBytes(UTF_8)),
                requireNonNullElse(given.parse("after", "fault.unreadable", Long::valueOf), 0L),
                () -> System.nanoTime() - start >= allowed);
    }

    /** Returns what a confirmation adds to its form. */
    static Map<String, List<String>> firstFields() {
        return Map.of(
                SECONDS,
                List.of(String.valueOf(MOST_SECONDS)),
                "run",
                List.of(UUID.randomUUID().toString()));
    }

    /** Takes a value such as {@code SUPPRESSED:3}. */
    private void readRefusal(String value) {
        try {
            String[] parts = value.split(":", 2);
            refusals.put(ResendRefusal.valueOf(parts[0]), Integer.valueOf(parts[1]));
        } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
            throw ConsoleError.invalid("fault.unreadable", "refusals");
        }
    }

    BulkCursor cursor() {
        return cursor;
    }

    void add(LossReport report) {
        report.skipped().forEach((why, emails) -> refusals.merge(why, emails, Integer::sum));
        add(report.found(), report.done());
    }

    /** Adds this request's work. The action log also has that of a request whose answer was lost in a reload. */
    void add(int found, int changed) {
        skipped += found - changed;
        int logged = cursor.emailsLogged(visit.operations());
        isRepeat = changed == 0 && logged > done;
        done = Math.max(done + changed, logged);
    }

    int done() {
        return done;
    }

    /** Counts the emails that were changed or skipped. Those that someone else had dealt with are not among them. */
    int found() {
        return done + skipped;
    }

    /** Shows what was done before the operator chose Stop. */
    ConsoleResponse showStopped() {
        visit.operations().operator().requireMayChange();
        done = Math.max(done, cursor.emailsLogged(visit.operations()));
        return showResult(List.of(visit.text("check.stopped")));
    }

    /** Shows what all requests have done and skipped, followed by these lines. */
    ConsoleResponse showResult(List<String> remarks) {
        List<String> lines = new ArrayList<>();
        refusals.forEach((why, emails) -> lines.add(visit.text("resend.skipped", emails, visit.text(why.textKey()))));
        lines.addAll(remarks);
        if (isRepeat) {
            lines.add(visit.text("check.repeated"));
        }
        String title = switch (form.action()) {
            case RESEND -> "resend.done";
            case DISMISS -> "console.dismissed";
            case REQUEUE -> "console.requeued";
            case DISCARD, DISCARD_QUEUED -> "console.discarded";
        };
        return new BulkPage(
                        form,
                        visit.text(title, done),
                        lines,
                        null,
                        new SelectionSummary(form),
                        List.of(),
                        refusals.containsKey(ResendRefusal.SUPPRESSED))
                .render();
    }

    /** Takes how many emails the operator has confirmed, or zero if they were too many to count. */
    ConsoleResponse show(int expected) {
        Map<String, List<String>> fields = new TreeMap<>(visit.parameters().values());
        fields.keySet().removeAll(visit.hiddenFields().keySet());
        Map.of("do", form.doValue(), "run", run, "after", cursor.lastSeq(), "done", done, "found", found())
                .forEach((field, value) -> fields.put(field, List.of(value.toString())));
        fields.put(
                "refusals",
                refusals.entrySet().stream()
                        .map(each -> each.getKey() + ":" + each.getValue())
                        .toList());
        ProgressPage page = new ProgressPage(form, found(), expected, fields);
        return visit.page("progress", page.title(), page);
    }
}
