package dev.bookpost.http.outbox.console.list;

import dev.bookpost.application.outbox.operations.Tab;
import dev.bookpost.domain.outbox.health.LossCause;
import dev.bookpost.http.outbox.console.visit.ConsoleResponse;
import dev.bookpost.http.outbox.console.visit.Search;
import dev.bookpost.http.outbox.console.visit.SearchText;
import dev.bookpost.http.outbox.console.visit.Visit;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The form above a list of emails.
 *
 * @param foundCauses those of the undelivered results
 */
public record SearchForm(Visit visit, Tab tab, List<LossCause> foundCauses, boolean offersSubject) {

    /** The fields that a visitor types into. */
    public static final List<String> FIELDS = List.of("q", "subject", "reference", "kind", "since", "until");

    /** Shows it after a mistake. Results without the mistaken filter would invite an action on too many emails. */
    public static ConsoleResponse showAlone(Visit visit) {
        // Finds any further mistakes before the template does.
        Search.FIELDS.forEach(visit.parameters()::first);
        Search.query(visit, SearchText.ANY);
        return visit.page(
                "badsearch",
                visit.text("console.mails"),
                new SearchForm(visit, Search.tab(visit.parameters()), List.of(), true));
    }

    /** Returns the causes to choose from. */
    public List<LossCause> causes() {
        return Stream.concat(foundCauses.stream(), chosenCause().stream())
                .distinct()
                .toList();
    }

    public boolean isChosen(LossCause cause) {
        return chosenCause().equals(Optional.of(cause));
    }

    private Optional<LossCause> chosenCause() {
        return LossCause.parse(visit.parameters().first("cause"));
    }

    /** Whether a filter is in use that the form otherwise folds away. */
    public boolean hasMoreFilters() {
        return Stream.of("reference", "kind", "since", "until")
                .anyMatch(field -> !visit.parameters().first(field).isEmpty()
                        || visit.parameters().mistakes().containsKey(field));
    }

    /** Returns the value of a time field as a browser's input needs it. */
    public String localTime(String field) {
        Instant time = Search.time(visit, field);
        return time == null
                ? ""
                : LocalDateTime.ofInstant(time, visit.words().zone())
                        .truncatedTo(ChronoUnit.MINUTES)
                        .toString();
    }
}
