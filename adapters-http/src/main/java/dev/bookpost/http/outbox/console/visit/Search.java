package dev.bookpost.http.outbox.console.visit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import dev.bookpost.application.outbox.operations.Tab;
import dev.bookpost.domain.Page;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.contents.References;
import dev.bookpost.domain.outbox.restore.DetectedRestore;
import dev.bookpost.domain.outbox.search.EmailQuery;
import java.net.URLEncoder;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** What the visitor has typed into the search form, by the name of each field. */
public record Search(Map<String, String> fields) {

    public static final List<String> FIELDS = List.of(
            "state",
            "q",
            "subject",
            "reference",
            "kind",
            "since",
            "until",
            "reason",
            "cause",
            "loss",
            LossSearch.SINCE,
            "window",
            "cursor");

    /** The value of {@code reason} for the emails that a restore has set aside. */
    public static final String RESTORED = "RESTORED";

    private static final int LAST_YEAR = 9_999;

    public static Search of(Parameters parameters) {
        Map<String, String> fields = new LinkedHashMap<>();
        FIELDS.forEach(field -> fields.put(field, parameters.first(field)));
        return new Search(fields);
    }

    /** Returns the chosen tab. Only dead emails are searched by reason. */
    public static Tab tab(Parameters given) {
        if (!given.first("reason").isEmpty()) {
            return Tab.DEAD;
        }
        return requireNonNullElse(
                given.parse("state", "console.state.invalid", name -> Tab.valueOf(name.toUpperCase(Locale.ROOT))),
                Tab.ALL);
    }

    /** Returns the query for all tabs. */
    public static EmailQuery query(Visit visit, SearchText text) {
        Parameters given = visit.parameters();
        return EmailQuery.ANY
                .ofKind(given.parse("kind", "fault.unreadable", Function.identity()))
                .to(text.recipients())
                .withReference(
                        text.reference() == null
                                ? given.parse("reference", "fault.unreadable", References::toId)
                                : text.reference())
                .enqueuedSince(time(visit, "since"))
                .withRestored(restored(visit))
                .among(text.ids())
                .enqueuedBefore(time(visit, "until"))
                .withReason(given.parse(
                        "reason",
                        "console.reason.invalid",
                        name -> name.equals(RESTORED) ? DetectedRestore.REASON : Reason.valueOf(name)));
    }

    /** A restore's emails have the stored reason of a crashed sender's, but are listed apart. */
    public static EmailQuery.Restored restored(Visit visit) {
        String reason = visit.parameters().first("reason");
        if (reason.equals(RESTORED)) {
            return EmailQuery.Restored.SET_ASIDE;
        }
        return reason.equals(DetectedRestore.REASON.name()) ? EmailQuery.Restored.OTHERS : EmailQuery.Restored.ANY;
    }

    /** Limits a query to the chosen tab, which is not Undelivered. */
    public static EmailQuery inTab(Visit visit, EmailQuery query) {
        return LossSearch.narrow(visit, tab(visit.parameters()), query);
    }

    /** Limits a query to so many consecutive emails: the newest, or those that the field {@code window} chooses. */
    public static EmailQuery window(Visit visit, EmailQuery query, int size) {
        long newest = newestInWindow(visit, query);
        long after = Math.max(0, newest - size);
        // Retention has usually deleted the lowest numbers.
        boolean hasOlder = after > 0
                && !visit.operations()
                        .emails()
                        .search(EmailQuery.ANY.between(0, after), new Page.Request(null, 1))
                        .items()
                        .isEmpty();
        return query.between(hasOlder ? after : EmailQuery.BEFORE_OLDEST, newest);
    }

    /** Returns the highest sequence number of the part that the visitor is viewing. */
    public static long newestInWindow(Visit visit, EmailQuery query) {
        Long chosen = visit.parameters().parse("window", "fault.unreadable", Long::valueOf);
        return chosen == null ? visit.operations().emails().upToNow(query).upToSeq() : Math.max(0, chosen);
    }

    /** Reads a date or a time in the console's zone, or a time with an offset. */
    public static @Nullable Instant time(Visit visit, String field) {
        return visit.parameters()
                .parse(
                        field,
                        "fault.moment",
                        text -> inRange(Instant.from(DateTimeFormatter.ISO_DATE_TIME
                                .withZone(visit.words().zone())
                                .parse(text.contains("T") ? text : text + "T00:00"))));
    }

    /** Refuses times that a database could not compare. */
    private static Instant inRange(Instant time) {
        int year = time.atZone(ZoneOffset.UTC).getYear();
        if (year < 0 || year > LAST_YEAR) {
            throw new IllegalArgumentException("The year is out of range");
        }
        return time;
    }

    /** Returns the first page of this search with one field changed. An empty value removes it. */
    public Search with(String field, Object value) {
        Map<String, String> changed = new LinkedHashMap<>(fields);
        changed.put("cursor", "");
        changed.put(field, value.toString());
        return new Search(changed);
    }

    /** Returns the first page of this search in a tab, without the fields that select among losses. */
    public Search inWholeTab(Tab tab) {
        Search whole = with("state", tab);
        for (String field : LossSearch.FIELDS) {
            whole = whole.with(field, "");
        }
        return whole;
    }

    /** Returns the query string with its question mark, or nothing for an empty search. */
    public String queryString() {
        return fields.entrySet().stream()
                .filter(field -> !field.getValue().isEmpty())
                .map(field -> "&" + field.getKey() + "=" + URLEncoder.encode(field.getValue(), UTF_8))
                .collect(Collectors.joining())
                .replaceFirst("&", "?");
    }
}
