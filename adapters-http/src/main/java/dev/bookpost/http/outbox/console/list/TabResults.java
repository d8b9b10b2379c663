package dev.bookpost.http.outbox.console.list;

import static java.util.Objects.requireNonNull;

import dev.bookpost.application.outbox.operations.LossQueries;
import dev.bookpost.application.outbox.operations.Tab;
import dev.bookpost.domain.outbox.health.LossCause;
import dev.bookpost.domain.outbox.health.Overview;
import dev.bookpost.domain.outbox.search.EmailQuery;
import dev.bookpost.http.outbox.console.visit.Search;
import dev.bookpost.http.outbox.console.visit.Visit;
import dev.bookpost.http.outbox.console.visit.Words;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * What a search finds in the selected tab, and how many emails it finds in each of the others.
 *
 * <p>The tabs by state search one {@linkplain SearchWindow part} of the outbox if they have to. Undelivered always searches all of it, and
 * has the newest 10,000 open losses that match.
 *
 * @param query selects the selected tab's emails, or at least those of the requested page
 * @param causes those by which the selected tab can be filtered, the commonest first
 * @param isPartial whether the selected tab has searched only one part
 * @param isCut whether there may be older undelivered emails than the selected tab lists
 */
public record TabResults(
        EmailQuery query,
        Map<Tab, LossQueries.Count> counts,
        List<LossCause> causes,
        boolean isPartial,
        boolean isCut) {

    /** Takes the search twice: over the whole outbox, and over the part to which {@link SearchWindow} has narrowed it. */
    static TabResults find(Visit visit, Tab selected, EmailQuery whole, EmailQuery part) {
        return selected == Tab.UNDELIVERED ? undelivered(visit, whole, part) : byState(visit, selected, part);
    }

    private static TabResults byState(Visit visit, Tab selected, EmailQuery part) {
        EmailQuery inTab = Search.inTab(visit, part);
        boolean isPartial = SearchWindow.isOnePart(visit, part);
        Map<Tab, LossQueries.Count> counts = countStates(visit, part, true);
        if (counts.containsKey(Tab.ALL)) {
            LossQueries.Count losses = visit.operations()
                    .losses()
                    .countUndelivered(part, counts.get(Tab.ALL).emails());
            // That tab will search all emails, so its count in one part is only a lower bound.
            counts.put(Tab.UNDELIVERED, new LossQueries.Count(losses.emails(), losses.isExact() && !isPartial));
        }
        if (!counts.containsKey(selected) || (selected == Tab.DEAD && inTab.ids() != null)) {
            counts.put(selected, count(visit, inTab));
        }
        return new TabResults(inTab, counts, List.of(), isPartial, false);
    }

    private static TabResults undelivered(Visit visit, EmailQuery whole, EmailQuery part) {
        UndeliveredResults found = UndeliveredResults.forList(visit, whole);
        EmailQuery inTab = whole.among(found.ids());
        // This tab shows no note that the other counts are for one part, so they must read as lower bounds.
        Map<Tab, LossQueries.Count> counts = countStates(visit, part, !SearchWindow.isOnePart(visit, part));
        counts.put(
                Tab.UNDELIVERED,
                counts.isEmpty()
                        ? count(visit, inTab)
                        : new LossQueries.Count(found.ids().size(), !found.isCut()));
        // A query with 10,000 ids would cost more than the rest of the first page.
        // The spare ids replace emails that are deleted meanwhile.
        EmailQuery onPage = visit.parameters().page(ListPage.ROWS).after() == null
                ? whole.among(found.ids().stream().limit(2L * ListPage.ROWS).toList())
                : inTab;
        return new TabResults(onPage, counts, found.causes(), false, found.isCut());
    }

    /** A search by reason belongs to one tab, so it has no counts for the others. */
    private static Map<Tab, LossQueries.Count> countStates(Visit visit, EmailQuery query, boolean areExact) {
        Map<Tab, LossQueries.Count> counts = new EnumMap<>(Tab.class);
        if (query.reason() == null) {
            visit.operations()
                    .emails()
                    .countByTab(query)
                    .forEach((tab, emails) -> counts.put(tab, new LossQueries.Count(emails, areExact)));
        }
        return counts;
    }

    private static LossQueries.Count count(Visit visit, EmailQuery query) {
        return new LossQueries.Count(visit.operations().emails().count(query, Overview.MOST_COUNTED), true);
    }

    /** Returns a tab's count, such as "12" or "100+", or an empty string if nothing is known. */
    public String countOf(Tab tab, Words words) {
        LossQueries.Count count = requireNonNull(counts.get(tab));
        if (count.isExact() || count.emails() >= Overview.MOST_COUNTED) {
            return words.number(count.emails());
        }
        return count.emails() == 0 ? "" : words.text("number.more", count.emails());
    }
}
