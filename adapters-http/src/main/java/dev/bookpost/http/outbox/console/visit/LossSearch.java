package dev.bookpost.http.outbox.console.visit;

import static java.util.Objects.requireNonNullElse;

import dev.bookpost.application.outbox.operations.LossQueries;
import dev.bookpost.application.outbox.operations.Tab;
import dev.bookpost.application.outbox.resend.LossFilter;
import dev.bookpost.application.outbox.resend.LossSelection;
import dev.bookpost.domain.outbox.health.LossCause;
import dev.bookpost.domain.outbox.health.UndeliveredEmail;
import dev.bookpost.domain.outbox.search.EmailQuery;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * The fields of a search that select emails by how and when they were lost. The links on the overview set them.
 *
 * <p>{@code lostSince} applies to dead, expired and undelivered emails. Only the last have a {@code cause}, which is the key of a
 * {@link LossCause}, and a {@code loss}, which is broader: {@code BOUNCED}, {@code NOT_SENT} or {@code SUPPRESSED}.
 */
public final class LossSearch {

    public static final String SINCE = "lostSince";
    public static final List<String> FIELDS = List.of("cause", "loss", SINCE);

    private LossSearch() {}

    public static LossFilter filterOf(Visit visit) {
        Parameters given = visit.parameters();
        return new LossFilter(
                given.parse(
                        "cause", "fault.unreadable", key -> LossCause.parse(key).orElseThrow()),
                given.parse("loss", "fault.unreadable", UndeliveredEmail.LossType::valueOf),
                requireNonNullElse(Search.time(visit, SINCE), Instant.EPOCH));
    }

    /** Returns one of these fields that is set, although it does not apply to the tab. */
    public static Optional<String> fieldOfOtherTab(Visit visit, Tab tab) {
        return FIELDS.stream()
                .filter(field -> !visit.parameters().first(field).isEmpty())
                .filter(field ->
                        tab != Tab.UNDELIVERED && !(field.equals(SINCE) && (tab == Tab.DEAD || tab == Tab.EXPIRED)))
                .findFirst();
    }

    /** Returns the open losses that a search finds, whenever they became open. */
    public static LossSelection undelivered(Visit visit, EmailQuery query, LossFilter filter) {
        return new LossSelection(query, SubjectSearch.filterOf(visit), filter, Instant.MAX);
    }

    /** Limits a query to a tab other than Undelivered, and to the losses that these fields select in it. */
    public static EmailQuery narrow(Visit visit, Tab tab, EmailQuery query) {
        LossQueries losses = visit.operations().losses();
        Instant since = Search.time(visit, SINCE);

        if (since != null && tab == Tab.EXPIRED) {
            return among(query, losses.expired(since));
        }
        return (since != null && tab == Tab.DEAD ? among(query, losses.died(since)) : query).in(tab.states());
    }

    /** Limits a query to these emails, or to those of them that it is already limited to. */
    private static EmailQuery among(EmailQuery query, List<UUID> ids) {
        Set<UUID> both = new HashSet<>(ids);
        if (query.ids() != null) {
            both.retainAll(Set.copyOf(query.ids()));
        }
        return query.among(both);
    }
}
