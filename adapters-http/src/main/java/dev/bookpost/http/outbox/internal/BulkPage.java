package dev.bookpost.http.outbox.internal;

import static java.util.Objects.requireNonNullElse;

import dev.bookpost.application.outbox.internal.operations.DeadBatches;
import dev.bookpost.application.outbox.internal.operations.Operations;
import dev.bookpost.application.outbox.internal.operations.Operations.Tab;
import dev.bookpost.application.outbox.internal.operations.StaleCountException;
import dev.bookpost.application.outbox.internal.operations.SubjectFilter;
import dev.bookpost.domain.outbox.ActionResult;
import dev.bookpost.domain.outbox.BulkResult;
import dev.bookpost.domain.outbox.EmailQuery;
import dev.bookpost.domain.outbox.MailDesk.DeadFilter;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.TrackedMail;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Says what retrying or discarding many emails will do, before it is done.
 *
 * <p>A confirmed action continues even if a proxy ends the request before the action has finished.
 *
 * @param fields select the same emails again when the visitor confirms
 * @param isRepeated whether the visitor has just confirmed a count that was too low
 */
@NullMarked
public record BulkPage(
        Visit visit,
        boolean discards,
        Operations.Plan plan,
        Map<String, String> names,
        Map<UUID, String> subjects,
        Map<String, List<String>> fields,
        boolean isRepeated) {
    private static final Pattern DISCARD = Pattern.compile("discard(-queued)?(-all)?");

    /** Frameworks start the names of their own fields with an underscore. */
    private static final Pattern OTHER_FIELD = Pattern.compile("do|id|recipient|language|_.*|");

    static ConsoleResponse show(Visit visit) {
        return ask(visit, false);
    }

    private static ConsoleResponse ask(Visit visit, boolean isRepeated) {
        Operations operations = visit.operations();
        EmailQuery selected = selection(visit);
        Map<String, List<String>> fields = new LinkedHashMap<>();
        Stream.concat(Stream.of("do", "id"), Search.FIELDS.stream())
                .forEach(field -> fields.put(field, visit.parameters().all(field)));
        fields.put("recipient", requireNonNullElse(selected.filter().recipients(), List.of()));
        if (isBySubject(visit)) { // new emails must not move the range before the visitor confirms
            fields.put("window", List.of(String.valueOf(selected.upToSeq())));
        }
        Operations.Plan plan;
        if (isAboutQueue(visit)) {
            EmailQuery counted = operations.upToNow(selected);
            fields.put("upTo", List.of(String.valueOf(counted.upToSeq())));
            plan = operations.queued(counted, subject(visit)).plan();
            fields.put("matched", List.of(String.valueOf(plan.result().matched())));
        } else {
            Instant now = operations.now();
            Instant given = Search.time(visit, "before");
            Instant before = given != null && given.isBefore(now) ? given : now;
            fields.put("before", List.of(before.toString()));
            plan = operations.plan(dead(visit, selected, before), !isDiscard(visit));
        }
        BulkPage page = new BulkPage(
                visit,
                isDiscard(visit),
                plan,
                visit.host().names(plan.first()),
                visit.subjectsOf(plan.first()),
                fields,
                isRepeated);
        return visit.page("bulk", page.title(), page);
    }

    static ConsoleResponse act(Visit visit) {
        try {
            int done = apply(visit, selection(visit)).done();
            // The search stays, or the next "Discard all" would take the emails that it left out.
            Search afterAction = visit.search().with(isDiscard(visit) ? "discarded" : "requeued", done);
            return visit.redirect("/mails" + afterAction.queryString());
        } catch (StaleCountException e) {
            return ask(visit, true);
        }
    }

    private static BulkResult apply(Visit visit, EmailQuery selected) {
        Operations operations = visit.operations();
        if (isAboutQueue(visit)) {
            Long upTo = visit.parameters().parse("upTo", "fault.unreadable", Long::valueOf);
            Integer matched = visit.parameters().parse("matched", "fault.unreadable", Integer::valueOf);
            if (upTo == null || matched == null) {
                throw ConsoleError.invalid("fault.unreadable", upTo == null ? "upTo" : "matched");
            }
            return operations.queued(selected.between(0, upTo), subject(visit)).discardConfirmed(matched);
        }
        DeadBatches dead = dead(visit, selected, Search.time(visit, "before"));
        return isDiscard(visit)
                ? operations.discardAll(dead, false, Integer.MAX_VALUE)
                : operations.requeueAll(dead, false, Integer.MAX_VALUE);
    }

    private static DeadBatches dead(Visit visit, EmailQuery query, @Nullable Instant deadBefore) {
        return new DeadBatches(
                new DeadFilter(query.filter(), query.ids(), query.reason(), deadBefore),
                query.before(),
                isPicked(visit),
                subject(visit),
                query.upToSeq());
    }

    private static @Nullable SubjectFilter subject(Visit visit) {
        return isPicked(visit) ? null : SubjectSearch.filterOf(visit);
    }

    private static boolean isPicked(Visit visit) {
        return !visit.parameters().first("do").endsWith("-all");
    }

    private static boolean isBySubject(Visit visit) {
        return subject(visit) != null;
    }

    private static boolean isDiscard(Visit visit) {
        return visit.parameters().first("do").startsWith("discard");
    }

    private static boolean isAboutQueue(Visit visit) {
        return visit.parameters().first("do").startsWith("discard-queued");
    }

    private static EmailQuery selection(Visit visit) {
        Parameters given = visit.parameters();
        List<String> recipients = given.all("recipient"); // as they were found for the confirmation
        if (isPicked(visit)) {
            return Search.query(visit, SearchText.ANY).among(ids(given.all("id")));
        }
        if (isDiscard(visit)) {
            refuseMisspellings(visit);
        }
        SearchText text = recipients.isEmpty() ? SearchText.of(visit).exact(visit) : SearchText.to(recipients);
        EmailQuery query = Search.query(visit, text);
        return isBySubject(visit) ? query.between(0, Search.newestInWindow(visit, query)) : query;
    }

    /** Refuses an unknown field, because ignoring a filter would discard more than was meant. */
    private static void refuseMisspellings(Visit visit) {
        if (!DISCARD.matcher(visit.parameters().first("do")).matches()) {
            throw ConsoleError.invalid("fault.unreadable", "do");
        }
        List<String> confirmation = isAboutQueue(visit) ? List.of("upTo", "matched") : List.of("before");
        unknownField(visit, confirmation).ifPresent(field -> {
            throw ConsoleError.invalid("fault.unreadable", field);
        });
    }

    /** Returns a field of the request that is neither a filter nor one of these. */
    static Optional<String> unknownField(Visit visit, List<String> expected) {
        return visit.parameters().values().keySet().stream()
                .filter(field -> !Search.FIELDS.contains(field)
                        && !expected.contains(field)
                        && !OTHER_FIELD.matcher(field).matches()
                        && !visit.hiddenFields().containsKey(field))
                .findFirst();
    }

    private static List<UUID> ids(List<String> texts) {
        try {
            return texts.stream().map(UUID::fromString).toList();
        } catch (IllegalArgumentException e) {
            throw ConsoleError.invalid("fault.unreadable", "id");
        }
    }

    /** Returns the prefix of this action's texts. */
    public String key() {
        return discards ? "check.discard" : "check.requeue";
    }

    /** Returns the question that the page asks. */
    public String title() {
        return visit.text(key(), willBeDone() == 0 ? 0 : plan.result().matched());
    }

    /** Returns how many emails the action will change. */
    public int willBeDone() {
        return plan.result().done();
    }

    /** Returns the link to the list of these emails. */
    public String back() {
        return visit.link("/mails")
                + visit.search()
                        .with("state", isAboutQueue(visit) ? Tab.WAITING : Tab.DEAD)
                        .queryString();
    }

    /** Returns what will happen to how many emails. */
    public List<String> outcomes() {
        List<String> lines = new ArrayList<>();
        if (isRepeated) {
            lines.add(visit.text("check.discard.stale"));
        }
        if (plan.first().isEmpty()) {
            lines.add(visit.text("check.none"));
        }
        if (!visit.parameters().first("q").isEmpty()
                && visit.parameters().all("id").isEmpty()) {
            lines.add(visit.text("check.exact"));
        }
        if (isBySubject(visit)) {
            lines.add(visit.text("check.subject", SubjectSearch.textOf(visit)));
        }
        lines.addAll(effects());
        plan.result().skipped().forEach((why, emails) -> lines.add(visit.text("objection." + why + ".many", emails)));
        return lines;
    }

    private List<String> effects() {
        List<String> lines = new ArrayList<>();
        if (willBeDone() > 0) {
            lines.add(visit.text(key() + ".will", willBeDone()));
            if (isAboutQueue(visit)) {
                lines.add(visit.text("check.discard.queued"));
            }
        }
        if (unblocks()) {
            lines.add(visit.text("check.requeue.lifts"));
        }
        return lines;
    }

    private boolean unblocks() {
        return !discards
                && plan.result().matched() > 0
                && visit.parameters().first("reason").equals(Reason.NO_SUCH_ADDRESS.name());
    }

    /** Returns the label of the button that confirms, unless the action would change nothing. */
    public Optional<String> button() {
        if (willBeDone() > 0) {
            return Optional.of(visit.text(key() + ".button", willBeDone()));
        }
        return unblocks() ? Optional.of(visit.text("check.requeue.unblock")) : Optional.empty();
    }

    /** Returns why one of the first emails will be skipped. */
    public Optional<ActionResult> objectionTo(TrackedMail email) {
        return Optional.ofNullable(plan.skipped().get(email.id()));
    }
}
