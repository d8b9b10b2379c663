package dev.bookpost.http.outbox.console.overview;

import dev.bookpost.application.outbox.operations.Operations;
import dev.bookpost.domain.outbox.Relay;
import dev.bookpost.domain.outbox.RelayState;
import dev.bookpost.domain.outbox.actionlog.LoggedAction;
import dev.bookpost.domain.outbox.health.Headline;
import dev.bookpost.domain.outbox.health.Impact;
import dev.bookpost.domain.outbox.health.MailFlow;
import dev.bookpost.domain.outbox.health.Overview;
import dev.bookpost.domain.outbox.replies.AccountProblem;
import dev.bookpost.domain.outbox.replies.NoServer;
import dev.bookpost.http.outbox.console.visit.Visit;
import dev.bookpost.http.outbox.console.visit.Words;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Says whether emails are being sent, from what the dispatchers have reported.
 *
 * <p>It says "Sending normally" only if the fallback is not in use, no email is delayed, none has died or expired
 * in the last 24 hours, any undelivered emails of that period are routine, and no serious loss is open.
 */
record FlowPanel(Visit visit, Overviews.Figures figures, MailFlow flow) implements StatePanel {

    static FlowPanel of(Visit visit, Overviews.Figures figures) {
        return new FlowPanel(visit, figures, flowOf(visit, figures));
    }

    /** Emails that are refused while others are accepted show as delayed, not as a stop. */
    private static MailFlow flowOf(Visit visit, Overviews.Figures figures) {
        MailFlow flow = MailFlow.of(figures.now());
        boolean blamesServerOrDatabase = flow == MailFlow.DATABASE_BEHIND || flow == MailFlow.RELAY_SLOW;
        if (blamesServerOrDatabase && figures.origins().explainsDelay()) {
            return MailFlow.OTHER_ORIGIN;
        }
        if (blamesServerOrDatabase && wasJustReleased(visit.operations())) {
            return MailFlow.FLOWING;
        }
        return flow == MailFlow.REJECTING && figures.impact() == Impact.SOME_EMAILS ? MailFlow.FLOWING : flow;
    }

    /** Emails that waited through a pause, or for a hand-over, look overdue, although the dispatchers have had no time to take them. */
    private static boolean wasJustReleased(Operations operations) {
        Instant since = operations.now().minus(Duration.ofMinutes(1));
        Set<String> releases = Set.of(LoggedAction.RESUMED.name(), LoggedAction.HANDED_OVER.name());
        return operations.log().latest().stream()
                .anyMatch(change ->
                        releases.contains(change.kind()) && change.at().isAfter(since));
    }

    @Override
    public String tone() {
        if (showsDelayed()) {
            return "wait";
        }
        return switch (flow) {
            case FLOWING -> isAllWell() ? "ok" : "wait";
            case PAUSED, THROTTLED, OTHER_ORIGIN -> "wait";
            default -> figures.impact() == Impact.ALL_EMAILS ? "bad" : "wait";
        };
    }

    @Override
    public String summaryKey() {
        if (isAllWell()) {
            return "console.flows";
        }
        if (showsDelayed()) {
            return "console.delayed";
        }
        return switch (flow) {
            case FLOWING -> usesFallback() ? "console.fallback" : "console.lost";
            case PAUSED -> "console.paused";
            case OTHER_ORIGIN -> "console.delayed";
            case THROTTLED -> "console.throttled";
            case KAFKA_BEHIND, RELAY_SLOW, DATABASE_BEHIND -> "console.stands";
            default -> figures.impact() == Impact.ONE_PROCESS ? "console.partial" : "console.down";
        };
    }

    @Override
    public String headline() {
        Overview now = figures.now();
        Instant since = now.stats().relay().since();
        Words words = visit.words();
        return stoppingProblem()
                .map(problem -> sentencesOf(problem).getFirst())
                .orElseGet(() -> words.text(
                        flowKey(),
                        words.number(now.sent()),
                        words.duration(now.slowestSeconds()),
                        since == null ? "" : words.recent(since)));
    }

    @Override
    public Optional<String> advice() {
        if (showsDelayed()) {
            return Optional.of(visit.text(AccountProblem.in(figures.delayed().reply())
                    .map(AccountProblem::textKey)
                    .orElse("flow.delayed.do")));
        }
        int stillQueued = figures.queuedAfterRestore().orElse(0);
        if (stillQueued > 0) {
            return Optional.of(visit.text("flow.RESTORED.queued", visit.words().number(stillQueued)) + " "
                    + visit.text("flow.RESTORED.do"));
        }
        return flow == MailFlow.FLOWING
                ? Optional.empty()
                : stoppingProblem()
                        .map(problem -> sentencesOf(problem).getLast())
                        .or(() -> Optional.of(visit.text(flowKey() + ".do")));
    }

    private Optional<AccountProblem> stoppingProblem() {
        return AccountProblem.of(figures.now().stats().relay())
                .filter(any -> flow != MailFlow.FLOWING && showsLastError());
    }

    /** Returns the cause without its full stop, and the remedy. */
    private List<String> sentencesOf(AccountProblem problem) {
        return List.of(visit.text(problem.textKey()).split("\\. ", 2));
    }

    /** Returns the key of the headline's text. Its advice has the same key, followed by {@code .do}. */
    private String flowKey() {
        if (flow == MailFlow.PAUSED && figures.queuedAfterRestore().isPresent()) {
            return "flow.RESTORED";
        }
        return "flow." + (lacksServer() ? "NO_SERVER" : flow.name());
    }

    @Override
    public boolean showsPause() {
        return flow == MailFlow.PAUSED;
    }

    @Override
    public boolean isAllWell() {
        return worstNews().isAllWell() && figures.setAside().isEmpty();
    }

    @Override
    public boolean showsDelayed() {
        return worstNews().showsDelayed();
    }

    @Override
    public Optional<LossLines.Line> leadingLoss() {
        LossLines losses = new LossLines(visit, figures.losses());
        return flow == MailFlow.FLOWING && !showsDelayed()
                ? figures.setAside().map(losses::restored).or(() -> losses.worst(worstNews()))
                : Optional.empty();
    }

    /** While the server is reachable, its last error concerns some earlier email. */
    @Override
    public boolean showsLastError() {
        Relay relay = figures.now().stats().relay();
        return relay.lastError() != null
                && relay.state() != RelayState.REACHABLE
                && flow != MailFlow.PAUSED
                && flow != MailFlow.NO_DISPATCHER
                && !lacksServer();
    }

    @Override
    public boolean showsEstimate() {
        return flow == MailFlow.THROTTLED || flow == MailFlow.RELAY_SLOW;
    }

    @Override
    public boolean offersRetry() {
        return visit.mayChange()
                && switch (flow) {
                    case FLOWING, THROTTLED -> usesFallback() || showsDelayed();
                    case NO_DISPATCHER, KEY_MISSING, OTHER_ORIGIN -> false;
                    default -> true;
                };
    }

    private Headline worstNews() {
        return new Headline(
                flow,
                figures.delayed(),
                figures.losses().recent(),
                figures.losses().open(),
                usesFallback());
    }

    /** Whether new emails go to the fallback. */
    private boolean usesFallback() {
        return figures.providers().size() > 1 && figures.providers().getLast().active();
    }

    /** Whether sending has stopped because the application has not configured a mail server. */
    private boolean lacksServer() {
        return flow == MailFlow.UNREACHABLE
                && NoServer.isReportedBy(figures.now().stats().relay());
    }
}
