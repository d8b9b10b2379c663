package dev.bookpost.application.outbox.internal.blame;

import dev.bookpost.domain.outbox.Mail;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/**
 * The newest emails that were held without a try, one for each recipient. They make the best probes: if only one recipient or
 * some messages are failing, the queue's own order would try all of those first.
 */
@NullMarked
final class UntriedEmails {
    private static final int MEMORY = 50;

    private final SequencedMap<String, UUID> byRecipient = new LinkedHashMap<>();
    private final SequencedSet<String> failedRecipients = new LinkedHashSet<>();

    void add(Mail mail) {
        if (!failedRecipients.contains(mail.recipient())) {
            byRecipient.putLast(mail.recipient(), mail.id());
        }
        if (byRecipient.size() > MEMORY) {
            byRecipient.pollFirstEntry();
        }
    }

    void onAccepted(Mail mail) {
        failedRecipients.remove(mail.recipient());
        byRecipient.remove(mail.recipient(), mail.id());
    }

    void onFailure(Mail mail) {
        byRecipient.remove(mail.recipient());
        failedRecipients.addLast(mail.recipient());
        if (failedRecipients.size() > MEMORY) {
            failedRecipients.removeFirst();
        }
    }

    Optional<UUID> takeNewest() {
        return Optional.ofNullable(byRecipient.pollLastEntry()).map(Map.Entry::getValue);
    }
}
