package dev.bookpost.http.outbox.console.list;

import dev.bookpost.application.outbox.resend.LossFilter;
import dev.bookpost.domain.outbox.health.LossCause;
import dev.bookpost.domain.outbox.health.Overview;
import dev.bookpost.domain.outbox.health.UndeliveredEmail;
import dev.bookpost.domain.outbox.search.EmailQuery;
import dev.bookpost.http.outbox.console.visit.LossSearch;
import dev.bookpost.http.outbox.console.visit.Visit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * The open losses that a search finds. Every condition is applied before the list is cut short.
 *
 * @param ids newest first
 * @param causes the commonest first
 */
record UndeliveredResults(List<UUID> ids, List<LossCause> causes, boolean isCut) {

    static UndeliveredResults find(Visit visit, EmailQuery query, LossFilter filter, int limit) {
        List<UndeliveredEmail> losses =
                LossSearch.undelivered(visit, query, filter).losses(visit.operations(), limit);
        Map<LossCause, Integer> counts = new LinkedHashMap<>();
        losses.forEach(loss -> counts.merge(loss.cause(), 1, Integer::sum));
        return new UndeliveredResults(
                losses.stream().map(UndeliveredEmail::id).toList(),
                counts.entrySet().stream()
                        .sorted(Map.Entry.<LossCause, Integer>comparingByValue().reversed())
                        .map(Map.Entry::getKey)
                        .toList(),
                losses.size() == limit);
    }

    /** Returns the results of a list, with all the causes that its search could be filtered by. */
    static UndeliveredResults forList(Visit visit, EmailQuery query) {
        LossFilter filter = LossSearch.filterOf(visit);
        UndeliveredResults found = find(visit, query, filter, Overview.MOST_COUNTED);
        return filter.cause() == null
                ? found
                : new UndeliveredResults(
                        found.ids(),
                        find(visit, query, LossFilter.ANY, Overview.MOST_COUNTED)
                                .causes(),
                        found.isCut());
    }
}
