package dev.bookpost.http.outbox.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.bookpost.application.outbox.internal.Operations.Tab;
import dev.bookpost.domain.outbox.MailDesk.Filter;
import dev.bookpost.domain.outbox.References;
import java.net.URLEncoder;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** What the visitor has typed into the search form, by the name of each field. */
@NullMarked
public record Search(Map<String, String> fields) {

    private static final int LAST_YEAR = 9_999;

    static Search of(Parameters parameters) {
        Map<String, String> fields = new LinkedHashMap<>();
        Stream.of("q", "reference", "kind", "since").forEach(field -> fields.put(field, parameters.first(field)));
        return new Search(fields);
    }

    /** Takes the recipients that the host has found for {@code q}, or null for any. */
    static Filter filter(Visit visit, @Nullable List<String> recipients) {
        Parameters given = visit.parameters();
        return new Filter(
                given.parse("kind", "fault.unreadable", Function.identity()),
                recipients,
                given.parse("reference", "fault.unreadable", References::toId),
                given.parse(
                        "since", "fault.moment", day -> inRange(visit.words().startOf(LocalDate.parse(day)))));
    }

    /** Refuses times that a database could not compare. */
    static Instant inRange(Instant time) {
        int year = time.atZone(ZoneOffset.UTC).getYear();
        if (year < 0 || year > LAST_YEAR) {
            throw new IllegalArgumentException("The year is out of range");
        }
        return time;
    }

    /** Returns the query string of the same search in a tab. Takes an empty cursor for its first page. */
    public String query(Tab tab, String cursor) {
        return Stream.concat(fields.entrySet().stream(), Stream.of(Map.entry("cursor", cursor)))
                .filter(field -> !field.getValue().isEmpty())
                .map(field -> "&" + field.getKey() + "=" + URLEncoder.encode(field.getValue(), UTF_8))
                .collect(Collectors.joining("", "?state=" + tab, ""));
    }
}
