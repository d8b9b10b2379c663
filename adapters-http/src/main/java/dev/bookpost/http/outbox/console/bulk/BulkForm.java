package dev.bookpost.http.outbox.console.bulk;

import static java.util.Objects.requireNonNullElse;

import dev.bookpost.application.outbox.operations.SubjectFilter;
import dev.bookpost.application.outbox.operations.Tab;
import dev.bookpost.domain.outbox.search.EmailQuery;
import dev.bookpost.http.outbox.console.visit.ConsoleError;
import dev.bookpost.http.outbox.console.visit.LossSearch;
import dev.bookpost.http.outbox.console.visit.Search;
import dev.bookpost.http.outbox.console.visit.SearchText;
import dev.bookpost.http.outbox.console.visit.SubjectSearch;
import dev.bookpost.http.outbox.console.visit.Visit;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Which emails a request for a bulk action selects, in any tab.
 *
 * @param isPicked whether the visitor has ticked each of them, instead of taking all results of a search
 */
public record BulkForm(Visit visit, BulkAction action, boolean isPicked) {

    /** The box that includes the emails that an action would leave out, such as those that may have arrived. */
    public static final String TAKES_LEFT_OUT = "arrived";

    /** The field that says how many emails those are. */
    static final String LEFT_OUT_COUNT = "uncertain";

    /** Frameworks start the names of their own fields with an underscore. */
    private static final Pattern OTHER_FIELD = Pattern.compile("do|id|recipient|language|_.*|");

    /** When the confirmation was shown. */
    private static final String SHOWN_AT = "_shown";

    static BulkForm of(Visit visit) {
        String text = visit.parameters().first("do");
        return new BulkForm(visit, BulkAction.parse(text), !text.endsWith("-all"));
    }

    EmailQuery query() {
        List<String> recipients = visit.parameters().all("recipient"); // as they were found for the confirmation
        if (isPicked) {
            return Search.query(visit, SearchText.ANY).among(pickedIds());
        }
        if (action != BulkAction.REQUEUE) {
            refuseIgnoredFilters();
        }
        SearchText text = recipients.isEmpty() ? SearchText.of(visit).exact(visit) : SearchText.to(recipients);
        EmailQuery query = Search.query(visit, text);
        EmailQuery inRange = subject() == null ? query : query.between(0, Search.newestInWindow(visit, query));
        return action.tab() == Tab.DEAD ? LossSearch.narrow(visit, Tab.DEAD, inRange) : inRange;
    }

    /** Refuses an unknown field, or a filter of another tab, because ignoring it would take more emails than were meant. */
    private void refuseIgnoredFilters() {
        List<String> confirmation = switch (action.tab()) {
            case WAITING -> List.of("upTo", "matched");
            case DEAD -> List.of("before", "matched", LEFT_OUT_COUNT, TAKES_LEFT_OUT);
            default -> List.of("before", "matched", TAKES_LEFT_OUT);
        };
        unknownField(
                        visit,
                        Stream.concat(confirmation.stream(), BulkProgress.FIELDS.stream())
                                .toList())
                .or(() -> LossSearch.fieldOfOtherTab(visit, action.tab()))
                .ifPresent(field -> {
                    throw ConsoleError.invalid("fault.unreadable", field);
                });
    }

    /** Returns a field of the request that is neither a filter nor one of these. */
    public static Optional<String> unknownField(Visit visit, List<String> expected) {
        return visit.parameters().values().keySet().stream()
                .filter(field -> !Search.FIELDS.contains(field)
                        && !expected.contains(field)
                        && !OTHER_FIELD.matcher(field).matches()
                        && !visit.hiddenFields().containsKey(field))
                .findFirst();
    }

    List<UUID> pickedIds() {
        try {
            return isPicked
                    ? visit.parameters().all("id").stream()
                            .map(UUID::fromString)
                            .distinct()
                            .toList()
                    : List.of();
        } catch (IllegalArgumentException e) {
            throw ConsoleError.invalid("fault.unreadable", "id");
        }
    }

    @Nullable
    SubjectFilter subject() {
        return isPicked ? null : SubjectSearch.filterOf(visit);
    }

    /** Returns the time up to which losses are selected. That is now, until the confirmation has put its own time in the form. */
    Instant before() {
        Instant now = visit.operations().now();
        Instant given = Search.time(visit, "before");
        return given != null && given.isBefore(now) ? given : now;
    }

    boolean takesLeftOut() {
        return visit.parameters().first(TAKES_LEFT_OUT).equals("true");
    }

    /** Returns a count that the confirmation has put in the form, or zero. */
    int confirmed(String field) {
        return requireNonNullElse(visit.parameters().parse(field, "fault.unreadable", Integer::valueOf), 0);
    }

    /** Returns the fields that select the same emails again when the visitor confirms, with these others. */
    Map<String, List<String>> fieldsFor(EmailQuery selected, Map<String, Object> others) {
        Map<String, List<String>> fields = new LinkedHashMap<>();
        fields.put("do", List.of(doValue()));
        fields.put("id", pickedIds().stream().map(UUID::toString).toList());
        Search.FIELDS.forEach(field -> fields.put(field, visit.parameters().all(field)));
        fields.put("recipient", requireNonNullElse(selected.recipients(), List.of()));
        if (subject() != null) { // new emails must not move the range before the visitor confirms
            fields.put("window", List.of(String.valueOf(selected.upToSeq())));
        }
        new TreeMap<>(others).forEach((field, value) -> fields.put(field, List.of(value.toString())));
        fields.put(SHOWN_AT, List.of(visit.operations().now().toString()));
        fields.putAll(BulkProgress.firstFields());
        return fields;
    }

    /** Whether the confirmation was shown before the latest restore. Its counts and sequence numbers are then those of other emails. */
    boolean isFromBeforeRestore() {
        Instant shownAt = visit.parameters().parse(SHOWN_AT, "fault.unreadable", Instant::parse);
        return shownAt != null
                && visit.operations()
                        .losses()
                        .latestRestore()
                        .filter(restore -> restore.restoredAt().isAfter(shownAt))
                        .isPresent();
    }

    /** Returns the value of the field {@code do}. */
    String doValue() {
        return action.formName() + (isPicked ? "" : "-all");
    }

    /** Returns what the confirmation says about the selection itself, if it has found this many emails. */
    List<String> remarks(int found) {
        List<String> lines = new ArrayList<>();
        if (isFromBeforeRestore()) {
            lines.add(visit.text("check.beforeRestore"));
        }
        int gone = pickedIds().size() - found;
        if (gone > 0) {
            lines.add(visit.text("check.gone", gone));
        } else if (found == 0 && isPicked) {
            lines.add(visit.text("check.none"));
        }
        if (!isPicked && !visit.parameters().first("q").isEmpty()) {
            lines.add(visit.text("check.exact"));
        }
        if (subject() != null) {
            lines.add(visit.text(
                    action.tab() == Tab.UNDELIVERED ? "check.subject.all" : "check.subject",
                    SubjectSearch.textOf(visit)));
        }
        return lines;
    }

    /** Returns the text of this action's confirmation with the given ending, such as {@code .will}. */
    String text(String ending, int emails) {
        return visit.text("check." + action.word() + ending, emails);
    }

    /** Returns the link to the list of these emails. */
    public String back() {
        return visit.link("/mails") + visit.search().with("state", action.tab()).queryString();
    }
}
