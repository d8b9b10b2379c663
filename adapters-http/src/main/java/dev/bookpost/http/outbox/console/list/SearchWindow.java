package dev.bookpost.http.outbox.console.list;

import dev.bookpost.application.outbox.operations.Tab;
import dev.bookpost.domain.outbox.health.Overview;
import dev.bookpost.domain.outbox.search.EmailQuery;
import dev.bookpost.http.outbox.console.visit.LossSearch;
import dev.bookpost.http.outbox.console.visit.Search;
import dev.bookpost.http.outbox.console.visit.SearchText;
import dev.bookpost.http.outbox.console.visit.SubjectSearch;
import dev.bookpost.http.outbox.console.visit.Visit;

/** Limits a search that no index serves to one part of the outbox, so that its cost does not grow with the history. */
final class SearchWindow {

    /** How many consecutive emails such a search reads at a time. */
    static final int SIZE = 50_000;

    private SearchWindow() {}

    /** Whether a query that {@link #narrow} has returned covers only one part. */
    static boolean isOnePart(Visit visit, EmailQuery searched) {
        return searched.afterSeq() > 0 || !visit.parameters().first("window").isEmpty();
    }

    static EmailQuery narrow(Visit visit, SearchText text, EmailQuery query) {
        if (!SubjectSearch.textOf(visit).isEmpty()) {
            return SubjectSearch.narrow(visit, query);
        }
        return needsWindow(visit, text, query) ? Search.window(visit, query, SIZE) : query;
    }

    private static boolean needsWindow(Visit visit, SearchText text, EmailQuery query) {

        if (query.ids() != null) {
            return false;
        }
        if (text.isDomain() || (Search.tab(visit.parameters()) == Tab.EXPIRED && !isByLoss(visit))) {
            return true;
        }
        if (query.recipients() == null && query.reference() == null) {
            return query.since() != null || query.before() != null || scansLongQueue(visit, query);
        }
        return isMany(visit, EmailQuery.ANY.to(query.recipients()).withReference(query.reference()));
    }

    /** Not every database has an index on the reason or the kind of an unfinished email. */
    private static boolean scansLongQueue(Visit visit, EmailQuery query) {

        if (query.reason() != null) {
            return isMany(visit, EmailQuery.ANY.in(Tab.DEAD.states()));
        }
        return query.kind() != null
                && (isMany(visit, EmailQuery.ANY.in(Tab.DEAD.states()))
                        || isMany(visit, EmailQuery.ANY.in(Tab.WAITING.states())));
    }

    private static boolean isMany(Visit visit, EmailQuery query) {
        return visit.operations().emails().count(query, Overview.MOST_COUNTED) == Overview.MOST_COUNTED;
    }

    private static boolean isByLoss(Visit visit) {
        return LossSearch.FIELDS.stream()
                .anyMatch(field -> !visit.parameters().first(field).isEmpty());
    }
}
