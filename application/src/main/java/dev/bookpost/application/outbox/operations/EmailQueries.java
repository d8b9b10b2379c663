package dev.bookpost.application.outbox.operations;

import dev.bookpost.domain.Page;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.domain.outbox.contents.TrackingCode;
import dev.bookpost.domain.outbox.health.Overview;
import dev.bookpost.domain.outbox.replies.QuotedLinks;
import dev.bookpost.domain.outbox.search.EmailQuery;
import dev.bookpost.domain.outbox.store.OperatorTransactions;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/** Finds and counts emails. The links in replies are masked unless the operator may read contents. */
@NullMarked
public record EmailQueries(OperatorTransactions transactions, Operator operator) {

    /** Returns the matching emails, newest first. */
    public Page<TrackedMail> search(EmailQuery query, Page.Request page) {
        return transactions.manage(repository -> repository.search(query, page)).map(this::masked);
    }

    /** Returns the email without its contents. */
    public Optional<TrackedMail> find(UUID id) {
        return transactions.manage(repository -> repository.find(id)).map(this::masked);
    }

    private TrackedMail masked(TrackedMail email) {
        return operator.mayReadContents() ? email : QuotedLinks.mask(email);
    }

    /** Returns the id of the oldest email to an address. */
    public Optional<UUID> oldestTo(EmailAddress address) {
        EmailQuery query = EmailQuery.ANY.to(List.of(address.value()));
        Optional<UUID> oldest = Optional.empty();
        String cursor = null;
        do {
            Page<TrackedMail> page = search(query, new Page.Request(cursor, Operations.BATCH));
            oldest = page.items().isEmpty()
                    ? oldest
                    : Optional.of(page.items().getLast().id());
            cursor = page.next();
        } while (cursor != null);
        return oldest;
    }

    /** Returns the ids of the emails that have this id at their provider. */
    public List<UUID> idsAtProvider(String providerId) {
        return transactions.manage(
                repository -> repository.deliveries().findCodes(List.of(providerId)).values().stream()
                        .flatMap(List::stream)
                        .map(TrackingCode::emailId)
                        .toList());
    }

    /** Counts the matching emails, up to the limit. */
    public int count(EmailQuery query, int limit) {
        return transactions.manage(repository -> repository.count(query, limit));
    }

    /** Counts up to {@link Overview#MOST_COUNTED} emails for each tab that an index serves. */
    public Map<Tab, Integer> countByTab(EmailQuery query) {
        return transactions.manage(repository -> {
            Map<Tab, Integer> counts = new EnumMap<>(Tab.class);
            for (Tab tab : EnumSet.range(Tab.ALL, Tab.DEAD)) {
                // A search without results is the most expensive one, so it is not repeated for each tab.
                boolean isEmpty = tab != Tab.ALL && counts.getOrDefault(Tab.ALL, 0) == 0;
                counts.put(tab, isEmpty ? 0 : repository.count(query.in(tab.states()), Overview.MOST_COUNTED));
            }
            return counts;
        });
    }

    /** Limits a query to the emails that exist now. */
    public EmailQuery upToNow(EmailQuery query) {
        long newest = search(EmailQuery.ANY, new Page.Request(null, 1)).items().stream()
                .mapToLong(TrackedMail::seq)
                .max()
                .orElse(0);
        return query.between(query.afterSeq(), Math.min(newest, query.upToSeq()));
    }
}
