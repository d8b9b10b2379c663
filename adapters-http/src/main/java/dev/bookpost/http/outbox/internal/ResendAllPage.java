package dev.bookpost.http.outbox.internal;

import dev.bookpost.application.outbox.internal.operations.Operations;
import dev.bookpost.application.outbox.internal.resend.ResendEmailsUseCase;
import dev.bookpost.application.outbox.internal.resend.ResendSelection;
import dev.bookpost.domain.outbox.EmailQuery;
import dev.bookpost.domain.outbox.MailDesk;
import dev.bookpost.domain.outbox.ProblemRepository;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.domain.outbox.internal.resend.ResendRefusal;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Asks whether to resend the undelivered emails that a search finds, and afterwards says what was done.
 *
 * <p>A confirmed action continues even if a proxy ends the request before the action has finished.
 *
 * @param upTo the sequence number of the newest of them, or null if there is nothing to confirm
 * @param hasSuppressed whether some are skipped until their addresses are unblocked
 */
@NullMarked
public record ResendAllPage(
        Visit visit,
        String title,
        List<String> lines,
        @Nullable Long upTo,
        boolean hasSuppressed,
        List<Row> rows) {

    private static final int MOST_SHOWN = 20;
    private static final EmailQuery ALL = EmailQuery.of(MailDesk.Filter.ANY);

    /** One of the newest emails, and why it will be skipped, if it will. */
    public record Row(
            TrackedMail email,
            @Nullable String name,
            @Nullable String subject,
            @Nullable ResendRefusal refusal) {}

    static ConsoleResponse show(Visit visit) {
        ResendSelection selection = selection(visit, Long.MAX_VALUE);
        List<UUID> undelivered = visit.operations().undeliveredIds();
        ResendEmailsUseCase.Plan plan = visit.resending(resends -> resends.plan(selection, undelivered));
        Map<ResendRefusal, Integer> skipped = new EnumMap<>(ResendRefusal.class);
        plan.skipped().values().forEach(why -> skipped.merge(why, 1, Integer::sum));
        int sendable = plan.checked().size() - plan.skipped().size();
        boolean mayHaveOlder = mayHaveOlder(visit, undelivered);
        boolean isSample = plan.matched() > plan.checked().size();
        boolean maySend = mayHaveOlder || isSample || sendable > 0;
        List<String> lines = new ArrayList<>();
        if (mayHaveOlder) {
            lines.add(visit.text("resend.older", Math.min(plan.matched(), MailDesk.MOST_COUNTED - 1)));
        }
        if (isSample) {
            lines.add(visit.text("resend.sample", plan.checked().size()));
        }
        if (sendable > 0) {
            lines.add(visit.text("resend.will", sendable));
        }
        skipped.forEach((why, emails) -> lines.add(visit.text("resend.willSkip", emails, visit.text(why.textKey()))));
        String title = mayHaveOlder
                ? visit.text("resend.question.all")
                : visit.text("resend.question", maySend ? plan.matched() : 0);
        return new ResendAllPage(
                        visit,
                        title,
                        lines,
                        maySend ? newestSeq(visit, plan, mayHaveOlder) : null,
                        skipped.containsKey(ResendRefusal.SUPPRESSED),
                        rows(visit, plan))
                .render();
    }

    /** The list of undelivered emails has limits, but Resend all has none. */
    private static boolean mayHaveOlder(Visit visit, List<UUID> undelivered) {
        return undelivered.size() >= MailDesk.MOST_COUNTED
                || visit.operations().count(ALL, ProblemRepository.MOST_SEARCHED) == ProblemRepository.MOST_SEARCHED;
    }

    /** The list is cut by the time of the loss, so an email that it leaves out can have any sequence number. */
    private static long newestSeq(Visit visit, ResendEmailsUseCase.Plan plan, boolean mayHaveOlder) {
        return mayHaveOlder
                ? visit.operations().upToNow(ALL).upToSeq()
                : plan.checked().getFirst().seq();
    }

    private static List<Row> rows(Visit visit, ResendEmailsUseCase.Plan plan) {
        List<TrackedMail> shown = plan.checked().stream().limit(MOST_SHOWN).toList();
        Map<String, String> names = visit.host().names(shown);
        Map<UUID, String> subjects = visit.subjectsOf(shown);
        return shown.stream()
                .map(email -> new Row(
                        email,
                        names.get(email.recipient()),
                        subjects.get(email.id()),
                        plan.skipped().get(email.id())))
                .toList();
    }

    /** It needs no redirect, because submitting the form again queues no second copy. */
    static ConsoleResponse act(Visit visit) {
        visit.operations().operator().requireMayChange();
        Long upTo = visit.parameters().parse("upTo", "fault.unreadable", Long::valueOf);
        if (upTo == null) {
            throw ConsoleError.invalid("fault.unreadable", "upTo");
        }
        ResendSelection selection = selection(visit, upTo);
        ResendEmailsUseCase.Report report = visit.resending(resends -> resends.resendAll(selection));
        List<String> lines = new ArrayList<>();
        report.skipped()
                .forEach((why, emails) -> lines.add(visit.text("resend.skipped", emails, visit.text(why.textKey()))));
        return new ResendAllPage(
                        visit,
                        visit.text("resend.done", report.queued()),
                        lines,
                        null,
                        report.skipped().containsKey(ResendRefusal.SUPPRESSED),
                        List.of())
                .render();
    }

    /** Refuses an unknown field, because ignoring a filter would send more than was meant. */
    private static ResendSelection selection(Visit visit, long upTo) {
        BulkPage.unknownField(visit, List.of("upTo"))
                .or(() -> Stream.of("id", "recipient")
                        .filter(visit.parameters().values()::containsKey)
                        .findAny())
                .ifPresent(field -> {
                    throw ConsoleError.invalid("fault.unreadable", field);
                });
        return new ResendSelection(
                Search.query(visit, SearchText.of(visit).exact(visit)).between(0, upTo), SubjectSearch.filterOf(visit));
    }

    private ConsoleResponse render() {
        return visit.page("resend", title, this);
    }

    /** Returns the link to the list of these emails. */
    public String back() {
        return visit.link("/mails")
                + visit.search().with("state", Operations.Tab.UNDELIVERED).queryString();
    }
}
