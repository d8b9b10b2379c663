package dev.bookpost.http.outbox.console.overview;

import dev.bookpost.application.outbox.operations.LossSummary;
import dev.bookpost.application.outbox.operations.Tab;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.health.Headline;
import dev.bookpost.domain.outbox.health.LossCause;
import dev.bookpost.domain.outbox.health.Losses;
import dev.bookpost.domain.outbox.health.OpenLosses;
import dev.bookpost.domain.outbox.restore.RestoreRepository;
import dev.bookpost.http.outbox.console.visit.LossSearch;
import dev.bookpost.http.outbox.console.visit.Search;
import dev.bookpost.http.outbox.console.visit.Visit;
import dev.bookpost.http.outbox.console.visit.Words;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Puts the overview's losses into words. Each line links to exactly the emails that it counts. */
public record LossLines(Visit visit, LossSummary summary) {

    /**
     * A sentence about some emails.
     *
     * @param link lists them; null if they come from the action log, which does not record which emails they were
     */
    public record Line(String text, int emails, @Nullable String link) {}

    /** Returns a line for each way in which emails were lost in the last 24 hours. */
    public List<Line> recent() {
        Losses losses = summary.recent();
        List<Line> lines = new ArrayList<>();
        for (Losses.Dead group : losses.dead()) {
            String why = visit.text(Words.keyOfDeath(group.reason(), group.emails(), group.uncertain()));
            lines.add(line("flow.lost.dead", group.emails(), why, linkToRecent(Tab.DEAD, "reason", group.reason())));
        }
        for (Losses.Undelivered group : losses.undelivered()) {
            Line line = line(
                    "flow.lost." + group.type(),
                    group.emails(),
                    "",
                    linkToRecent(Tab.UNDELIVERED, "loss", group.type()));
            String why = group.details().stream().map(visit.words()::explain).collect(Collectors.joining("; "));
            lines.add(why.isEmpty() ? line : new Line(line.text() + " (" + why + ")", line.emails(), line.link()));
        }
        lines.add(expired());
        lines.add(line("flow.lost.discarded", losses.discarded(), "", null));
        lines.add(line("flow.lost.resent", losses.resent(), "", null));
        return lines.stream().filter(line -> line.emails() > 0).toList();
    }

    private Line expired() {
        return line("flow.lost.expired", summary.recent().expired(), "", linkToRecent(Tab.EXPIRED, "reason", ""));
    }

    /** Returns the largest of the losses that keep the headline from being green. */
    Optional<Line> worst(Headline headline) {
        Optional<Line> dead = headline.worstDead()
                .map(group -> line(
                        "flow.lost.dead",
                        group.emails(),
                        nameOf(group.cause()),
                        link(Tab.DEAD, "reason", group.cause())));
        Optional<Line> undelivered = headline.worstUndelivered()
                .map(group -> line(
                        "flow.lost.undelivered",
                        group.emails(),
                        visit.words().cause(group.cause()),
                        linkTo(group.cause())));
        return Stream.of(dead, undelivered, Optional.of(expired()))
                .flatMap(Optional::stream)
                .filter(line -> line.emails() > 0)
                .max(Comparator.comparingInt(Line::emails));
    }

    /** Returns the line for the emails that a restore has set aside. */
    public Line restored(RestoreRepository.SetAside setAside) {
        return line(
                "flow.lost.dead",
                setAside.emails(),
                visit.text("reason." + Search.RESTORED),
                link(Tab.DEAD, "reason", Search.RESTORED));
    }

    /** Says why the dead emails with this reason are dead. */
    public String nameOf(Reason reason) {
        return visit.text(groupOf(reason)
                .map(group -> Words.keyOfDeath(reason, group.emails(), group.uncertain()))
                .orElseGet(() -> Words.keyOfDeath(reason, 0, 0)));
    }

    /** Counts the dead emails with this reason that may have arrived. */
    public int possibleArrivals(Reason reason) {
        return groupOf(reason).map(OpenLosses.Group::possibleArrivals).orElse(0);
    }

    private Optional<OpenLosses.Group<Reason>> groupOf(Reason reason) {
        return summary.open().dead().stream()
                .filter(group -> group.cause() == reason)
                .findAny();
    }

    /** Returns the link to the open losses with this cause. */
    private String linkTo(LossCause cause) {
        return link(Tab.UNDELIVERED, "cause", cause.key());
    }

    private Line line(String key, int emails, String why, @Nullable String link) {
        return new Line(visit.text(key, visit.words().number(emails), emails, why), emails, link);
    }

    private String link(Tab tab, String field, Object value) {
        return visit.link("/mails") + search(tab, field, value).queryString();
    }

    private String linkToRecent(Tab tab, String field, Object value) {
        return visit.link("/mails")
                + search(tab, field, value)
                        .with(LossSearch.SINCE, summary.dayStart())
                        .queryString();
    }

    static Search search(Tab tab, String field, Object value) {
        return new Search(Map.of()).with("state", tab).with(field, value);
    }
}
