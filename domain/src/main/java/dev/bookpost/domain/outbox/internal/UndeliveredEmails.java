package dev.bookpost.domain.outbox.internal;

import dev.bookpost.domain.outbox.MailDesk;
import dev.bookpost.domain.outbox.ProblemRepository;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Finds the emails that were lost without dying or expiring. The built-in stores' {@link ProblemRepository} implements it. */
@NullMarked
public interface UndeliveredEmails {
    /**
     * Returns the emails whose first bounce, or failure at the provider, was recorded after this time. Complaints are left out. It reads
     * only the newest {@link ProblemRepository#MOST_SEARCHED} bounces and complaints.
     */
    List<UndeliveredEmail> bouncedAfter(Instant time);

    /** Returns the emails that were discarded after this time because their address is suppressed. */
    List<UndeliveredEmail> suppressedAfter(Instant time);

    /** Returns the recipients of these dead emails, so that all losses to one address can be counted as one mailbox. */
    Map<UUID, String> recipientsOfDead(List<UUID> ids);

    /** Counts the emails that were sent in this period and have not bounced, up to the limit. */
    int countDelivered(Instant from, Instant to, int limit);

    /** Returns both kinds, each limited to the newest {@link MailDesk#MOST_COUNTED}. Other stores know of none. */
    static List<UndeliveredEmail> after(ProblemRepository problems, Instant time) {
        return problems instanceof UndeliveredEmails store
                ? Stream.concat(store.bouncedAfter(time).stream(), store.suppressedAfter(time).stream())
                        .toList()
                : List.of();
    }
}
