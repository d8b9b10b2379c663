package dev.bookpost.http.outbox.console.overview;

import dev.bookpost.application.outbox.alerts.WebhookEvidence;
import dev.bookpost.application.outbox.console.OwnProcess;
import dev.bookpost.application.outbox.operations.QueueControl;
import dev.bookpost.domain.outbox.Stats;
import dev.bookpost.domain.outbox.actionlog.LogEntry;
import dev.bookpost.domain.outbox.health.MailFlow;
import dev.bookpost.domain.outbox.health.Overview;
import dev.bookpost.domain.outbox.providers.Provider;
import dev.bookpost.http.outbox.console.visit.ConsoleResponse;
import dev.bookpost.http.outbox.console.visit.Visit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Shows whether emails are being sent, and if not, why.
 *
 * @param acts none when the page only refreshes itself
 */
public record OverviewPage(Visit visit, Overviews.Figures figures, StatePanel panel, List<LogEntry> acts) {

    public static ConsoleResponse show(Visit visit, Overviews overviews) {
        Overviews.Figures figures = overviews.of(visit);
        List<LogEntry> acts =
                visit.isRefresh() ? List.of() : visit.operations().log().latest();
        return visit.livePage(
                "overview",
                visit.text("nav.console"),
                new OverviewPage(visit, figures, panelFor(visit, figures), acts));
    }

    private static StatePanel panelFor(Visit visit, Overviews.Figures figures) {
        FlowPanel reported = FlowPanel.of(visit, figures);
        OwnProcess process = visit.host().process();
        // On a read-only server, no dispatcher can report that it is running.
        return process.writes()
                .failure()
                .or(() -> reported.flow() == MailFlow.NO_DISPATCHER
                        ? process.connections().call(process.writes()::probe)
                        : Optional.empty())
                .<StatePanel>map(failure -> new WriteFailurePanel(visit, failure))
                .orElse(reported);
    }

    public static ConsoleResponse act(Visit visit) {
        QueueControl control = visit.operations().control();
        switch (visit.parameters().first("do")) {
            case "pause" -> control.setPaused(true);
            case "resume" -> control.setPaused(false);
            default -> control.retryNow();
        }
        return visit.redirect("");
    }

    /** Whether the provider is capture://default. */
    public boolean capturesAll() {
        return figures.providers().stream().anyMatch(provider -> provider.name().equals(Provider.CAPTURE.id()));
    }

    /** Returns what the page says about lost emails. */
    public LossLines losses() {
        return new LossLines(visit, figures.losses());
    }

    /** Whether "Undelivered 0" would mean anything. Another process may read a mailbox, which shows once a bounce is stored. */
    public boolean seesBounces() {
        return refusingWebhooks().isEmpty()
                && (figures.losses().hasBounces()
                        || figures.bounces()
                                .areEnoughForPrimary(figures.mailboxFailure().isPresent()));
    }

    public List<WebhookEvidence> refusingWebhooks() {
        return figures.bounces().refusing(visit.words().now());
    }

    /** Says why bounces are unknown, unless a warning about a webhook does. */
    public Optional<String> whyBouncesAreUnknown() {
        if (seesBounces() || !refusingWebhooks().isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(figures.bounces()
                .unproven()
                .map(provider -> visit.text("console.bounces.unproven", provider.title(), provider.id()))
                .orElseGet(() -> visit.text("console.bounces.unseen") + " " + howToSeeBounces()));
    }

    private String howToSeeBounces() {
        Optional<Provider> known = figures.bounces().provider();
        return known.filter(Provider::hasWebhook)
                .map(provider -> visit.text(
                        "console.bounces.webhook",
                        provider.title(),
                        provider.webhookSecret().isPresent() ? "webhookSecret" : "topicArn",
                        provider.id(),
                        provider.title().toLowerCase(Locale.ROOT).replace(' ', '-')))
                .orElseGet(() -> visit.text(known.isPresent() ? "console.bounces.mailbox" : "console.bounces.either"));
    }

    /** Whether the Waiting tab has more emails than are waiting now. */
    public boolean hasScheduled() {
        Stats stats = figures.now().stats();
        return stats.pending() + stats.sending() + stats.published()
                        > figures.now().waiting()
                && figures.now().waiting() < Overview.MOST_COUNTED;
    }

    /** Whether sending is paused, although the headline is about something worse. */
    public boolean needsPauseBanner() {
        return figures.now().stats().paused() && !panel.showsPause();
    }

    public MinuteChart chart() {
        return new MinuteChart(figures.now().lastHour(), visit.words().now());
    }

    public LossTasks tasks() {
        return new LossTasks(visit, figures);
    }

    public boolean offersTestAlert() {
        return visit.mayChange() && visit.host().alerts().isPresent();
    }

    /** Returns when the queue will be empty, and whether sends are waiting for slow replies. */
    public List<String> notes() {
        Overview now = figures.now();
        List<String> notes = new ArrayList<>();
        if (panel.showsEstimate()) {
            String key = now.waiting() < Overview.MOST_COUNTED ? "console.estimate" : "console.estimate.more";
            now.delivery()
                    .timeToSend(now.waiting())
                    .ifPresent(time -> notes.add(visit.text(key, visit.words().duration((int) time.toSeconds()))));
        }
        if (now.delivery().slowSends() > 0) {
            notes.add(visit.text("console.slow", now.delivery().slowSends()));
        }
        return notes;
    }
}
