package dev.bookpost.application.outbox.internal.blame;

import dev.bookpost.domain.outbox.RejectionCause;
import dev.bookpost.domain.outbox.SendOutcome.Rejected;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/**
 * The refusals of recipients since an email was accepted. A stranger's domain can dictate the reply to RCPT, so these never
 * hold other emails. They only stop counting.
 */
@NullMarked
final class RecipientRefusals {
    /** A server that refuses so many emails in a row is at fault. */
    private static final int MANY = 5;
    /** A server that blames the recipients needs more. It may then be unable to look up their domains. */
    private static final int MANY_THAT_BLAME_RECIPIENTS = 20;

    // The recipient's domain, by email.
    private final SequencedMap<UUID, String> all = new LinkedHashMap<>();
    private final SequencedMap<UUID, String> withoutBlame = new LinkedHashMap<>();
    private final Set<String> domains = new HashSet<>();

    /** Adds a refusal, and returns whether the server is at fault although its reply does not say so. */
    boolean add(UUID email, Failure failure) {
        if (domains.size() < MANY) {
            domains.add(failure.recipientDomain());
        }
        if (!(failure.outcome() instanceof Rejected refusal)
                || (refusal.cause() != RejectionCause.OTHER && refusal.cause() != RejectionCause.GREYLISTING)) {
            return false;
        }
        keep(all, MANY_THAT_BLAME_RECIPIENTS, email, failure);
        if (refusal.namesRecipient()) {
            return all.size() == MANY_THAT_BLAME_RECIPIENTS;
        }
        keep(withoutBlame, MANY, email, failure);
        return areMany();
    }

    private static void keep(SequencedMap<UUID, String> latest, int most, UUID email, Failure failure) {
        latest.putLast(email, failure.recipientDomain());
        if (latest.size() > most) {
            latest.pollFirstEntry();
        }
    }

    boolean areMany() {
        return all.size() == MANY_THAT_BLAME_RECIPIENTS || withoutBlame.size() == MANY;
    }

    /** Whether operators may be told that sending has stopped. */
    boolean concernSeveralDomains() {
        return domains.size() > 1;
    }

    void clear(Predicate<String> domain) {
        all.values().removeIf(domain);
        withoutBlame.values().removeIf(domain);
        domains.removeIf(domain);
    }
}
