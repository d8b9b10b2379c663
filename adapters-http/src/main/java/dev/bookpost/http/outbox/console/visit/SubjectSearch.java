package dev.bookpost.http.outbox.console.visit;

import dev.bookpost.application.outbox.operations.SubjectFilter;
import dev.bookpost.domain.Page;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.domain.outbox.search.EmailQuery;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Finds the emails whose kept subject contains a text. The database cannot compare encrypted subjects, so this reads those of
 * a limited range of emails. The list and its export use the same range. A bulk action continues with all older emails.
 */
public final class SubjectSearch {
    public static final int WINDOW = 10_000;

    private static final int BATCH = 1_000;

    private SubjectSearch() {}

    /** Returns the text that the visitor is looking for, or an empty string. */
    public static String textOf(Visit visit) {
        return visit.parameters().first("subject");
    }

    /** Returns null if the visitor is not searching by subject. */
    public static @Nullable SubjectFilter filterOf(Visit visit) {
        return textOf(visit).isEmpty()
                ? null
                : new SubjectFilter(textOf(visit), visit.host().preview());
    }

    /** Limits a query to the ids of the emails with that subject. Without a text, it returns the query unchanged. */
    public static EmailQuery narrow(Visit visit, EmailQuery query) {
        SubjectFilter subject = filterOf(visit);
        if (subject == null) {
            return query;
        }
        EmailQuery range = Search.window(visit, query, WINDOW);
        List<UUID> ids = new ArrayList<>();
        String cursor = null;
        do {
            Page<TrackedMail> batch = visit.operations().emails().search(range, new Page.Request(cursor, BATCH));
            subject.apply(visit.operations(), batch.items()).forEach(email -> ids.add(email.id()));
            cursor = batch.next();
        } while (cursor != null);
        return range.among(ids);
    }
}
