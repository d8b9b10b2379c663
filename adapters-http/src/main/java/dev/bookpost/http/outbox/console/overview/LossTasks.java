package dev.bookpost.http.outbox.console.overview;

import dev.bookpost.application.outbox.operations.LossQueries;
import dev.bookpost.application.outbox.operations.Tab;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.health.LossCause;
import dev.bookpost.domain.outbox.health.ResendDeadlines;
import dev.bookpost.domain.outbox.restore.DetectedRestore;
import dev.bookpost.http.outbox.console.bulk.BulkAction;
import dev.bookpost.http.outbox.console.visit.Search;
import dev.bookpost.http.outbox.console.visit.Visit;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The overview's rows of lost emails, with what the operator can still do about each. */
public record LossTasks(Visit visit, Overviews.Figures figures) {

    /**
     * The emails of one tab that were lost for one cause.
     *
     * @param key the value of the search field that selects them
     * @param deadlines null if they are not known
     * @param outdated how many are known to be out of date
     */
    public record Task(
            Tab tab,
            String key,
            String name,
            int emails,
            Instant latest,
            int possibleArrivals,
            List<String> replies,
            @Nullable ResendDeadlines deadlines,
            int outdated) {

        public String field() {
            return tab == Tab.DEAD ? "reason" : "cause";
        }

        public String elementId() {
            return (tab == Tab.DEAD ? "dead-" : "cause-") + key;
        }

        public String queryString() {
            return LossLines.search(tab, field(), key).queryString();
        }

        /** Whether their cause has suppressed their addresses. */
        public boolean mayNeedUnblocking() {
            return tab == Tab.UNDELIVERED
                    && mayBeResent()
                    && Set.of(LossCause.HARD, LossCause.LISTED, LossCause.SUPPRESSED)
                            .contains(new LossCause(key));
        }

        public boolean mayBeResent() {
            return outdated < emails && (deadlines == null || deadlines.emails() > 0);
        }

        /** Dead emails are discarded only from their list. Resending unknown addresses also unblocks them, so that is always offered. */
        public List<BulkAction> actions() {
            boolean offersResend = mayBeResent() || key.equals(Reason.NO_SUCH_ADDRESS.name());
            return BulkAction.offeredIn(tab).stream()
                    .filter(action -> action.sends() ? offersResend : action == BulkAction.DISMISS)
                    .toList();
        }
    }

    /** Returns a restore's emails first. */
    public List<Task> dead() {
        LossLines lines = new LossLines(visit, figures.losses());
        LossQueries.DeadCause restore = new LossQueries.DeadCause(DetectedRestore.REASON, true);
        Stream<Task> restored = figures.setAside().stream()
                .map(setAside -> new Task(
                        Tab.DEAD,
                        Search.RESTORED,
                        visit.text("reason.RESTORED"),
                        setAside.emails(),
                        setAside.restoredAt(),
                        setAside.emails(),
                        List.of(),
                        figures.deadlinesOfDead().get(restore),
                        figures.outdated().count(restore)));
        Stream<Task> others = figures.now().dead().stream()
                .map(group -> new Task(
                        Tab.DEAD,
                        group.reason().name(),
                        lines.nameOf(group.reason()),
                        group.mails(),
                        group.latest(),
                        lines.possibleArrivals(group.reason()),
                        figures.deadReplies().describe(group, visit),
                        figures.deadlinesOfDead().get(new LossQueries.DeadCause(group.reason(), false)),
                        figures.outdated().count(new LossQueries.DeadCause(group.reason(), false))));
        return Stream.concat(restored, others).toList();
    }

    public List<Task> undelivered() {
        return figures.losses().open().undelivered().stream()
                .map(group -> new Task(
                        Tab.UNDELIVERED,
                        group.cause().key(),
                        visit.words().cause(group.cause()),
                        group.emails(),
                        group.latest(),
                        0,
                        List.of(),
                        deadlinesOf(group.cause()),
                        figures.outdated().count(group.cause())))
                .toList();
    }

    /** If the list was cut, older emails may have contents although the listed ones have none. */
    private @Nullable ResendDeadlines deadlinesOf(LossCause cause) {
        ResendDeadlines found = figures.losses().deadlines().getOrDefault(cause, ResendDeadlines.NONE);
        return found.emails() == 0 && figures.losses().open().isCut() ? null : found;
    }

    /** Says until when the emails can be resent. */
    public String timeLeft(Task task) {
        if (task.outdated() == 0) {
            return deadlineOf(task);
        }
        String outdated = visit.text("console.deadline.outdated", task.outdated());
        return task.mayBeResent() ? deadlineOf(task) + " " + outdated : outdated + othersOver(task);
    }

    private String othersOver(Task task) {
        return task.outdated() < task.emails() ? " " + visit.text("console.deadline.outdated.others") : "";
    }

    private String deadlineOf(Task task) {
        ResendDeadlines deadlines = task.deadlines();
        if (deadlines == null) {
            return visit.text("console.deadline.unknown." + task.tab());
        }
        if (deadlines.emails() == 0) {
            return visit.text("console.deadline.over." + task.tab());
        }
        if (deadlines.first().equals(Instant.MAX)) {
            return visit.text(
                    deadlines.emails() + task.outdated() < task.emails()
                            ? "console.deadline.none.some"
                            : "console.deadline.none",
                    deadlines.emails());
        }
        String key = deadlines.emails() < task.emails() ? "console.deadline.some" : "console.deadline";
        String text = visit.text(key, visit.words().dateAndClock(deadlines.first()), deadlines.emails());
        if (deadlines.last().equals(Instant.MAX)) {
            return text + " " + visit.text("console.deadline.last.none");
        }
        return Duration.between(deadlines.first(), deadlines.last()).toHours() == 0
                ? text
                : text + " " + visit.text("console.deadline.last", visit.words().dateAndClock(deadlines.last()));
    }
}
