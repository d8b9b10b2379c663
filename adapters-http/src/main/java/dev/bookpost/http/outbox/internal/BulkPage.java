package dev.bookpost.http.outbox.internal;

import static java.util.Objects.requireNonNullElse;

import dev.bookpost.application.outbox.internal.Operations;
import dev.bookpost.domain.outbox.MailDesk.DeadCount;
import dev.bookpost.domain.outbox.MailDesk.DeadFilter;
import dev.bookpost.domain.outbox.MailDesk.DeadMail;
import dev.bookpost.domain.outbox.MailDesk.Objection;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.TrackedMail;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Says what retrying or discarding many dead emails will do, before it is done.
 *
 * @param fields select the same emails again when the visitor confirms
 */
@NullMarked
public record BulkPage(
        Visit visit,
        boolean discards,
        Operations.Preview preview,
        DeadCount count,
        Map<String, String> names,
        Map<String, List<String>> fields) {

    static ConsoleResponse show(Visit visit) {
        DeadFilter selected = selection(visit);
        Operations.Preview preview = visit.operations().preview(selected);
        DeadCount count = visit.operations()
                .countDead(new DeadFilter(selected.mails(), selected.ids(), selected.reason(), preview.at()));
        Map<String, List<String>> fields = new LinkedHashMap<>();
        Stream.of("do", "q", "reference", "kind", "since", "reason", "id")
                .forEach(field -> fields.put(field, visit.parameters().all(field)));
        fields.put("recipient", requireNonNullElse(selected.mails().recipients(), List.of()));
        fields.put("before", List.of(preview.at().toString()));
        BulkPage page = new BulkPage(
                visit, isDiscard(visit), preview, count, visit.host().names(preview.first()), fields);
        return visit.page("bulk", page.title(), page);
    }

    static ConsoleResponse act(Visit visit) {
        DeadFilter selected = selection(visit);
        return visit.redirect(
                isDiscard(visit)
                        ? "/mails?discarded="
                                + visit.operations()
                                        .discardAll(selected, false, Integer.MAX_VALUE)
                                        .done()
                        : "/mails?requeued="
                                + visit.operations()
                                        .requeueAll(selected, false, Integer.MAX_VALUE)
                                        .done());
    }

    private static boolean isDiscard(Visit visit) {
        return visit.parameters().first("do").startsWith("discard");
    }

    private static DeadFilter selection(Visit visit) {
        Parameters given = visit.parameters();
        boolean isAll = given.first("do").endsWith("-all");
        List<String> recipients = given.all("recipient"); // as they were found for the confirmation
        if (recipients.isEmpty()) {
            recipients = given.first("q").isEmpty() ? null : visit.host().recipients(given.first("q"), isAll);
        }
        return new DeadFilter(
                Search.filter(visit, recipients),
                isAll ? null : ids(given.all("id")),
                given.parse("reason", "fault.unreadable", Reason::valueOf),
                given.parse("before", "fault.moment", time -> Search.inRange(Instant.parse(time))));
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
        return visit.text(key(), count.total());
    }

    /** Returns how many emails the action will change. */
    public int willBeDone() {
        return discards ? count.total() : count.requeueable();
    }

    /** Returns what will happen to how many emails. */
    public List<String> outcomes() {
        List<String> lines = new ArrayList<>();
        if (preview.dead().isEmpty()) {
            lines.add(visit.text("check.none"));
        }
        if (!visit.parameters().first("q").isEmpty()
                && visit.parameters().all("id").isEmpty()) {
            lines.add(visit.text("check.exact"));
        }
        if (willBeDone() > 0) {
            lines.add(visit.text(key() + ".will", willBeDone()));
            if (!discards && visit.parameters().first("reason").equals(Reason.NO_SUCH_ADDRESS.name())) {
                lines.add(visit.text("check.requeue.lifts"));
            }
        }
        if (!discards) {
            count.byObjection()
                    .forEach((objection, emails) -> lines.add(visit.text("objection." + objection + ".many", emails)));
        }
        return lines;
    }

    /** Returns why one of the first emails will be skipped. */
    public Optional<Objection> objectionTo(TrackedMail email) {
        return preview.dead().stream()
                .filter(dead -> !discards && dead.id().equals(email.id()))
                .findFirst()
                .flatMap(DeadMail::objection);
    }
}
