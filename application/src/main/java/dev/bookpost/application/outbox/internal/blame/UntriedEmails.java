package dev.bookpost.application.outbox.internal.blame;

import dev.bookpost.domain.outbox.Mail;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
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
    private String failedRecipient = "";

    void add(Mail mail) {
        if (!mail.recipient().equals(failedRecipient)) {
            byRecipient.putLast(mail.recipient(), mail.id());
        }
        if (byRecipient.size() > MEMORY) {
            byRecipient.pollFirstEntry();
        }
    }

    void remove(Mail mail) {
        byRecipient.remove(mail.recipient(), mail.id());
    }

    void onFailure(Mail mail) {
        failedRecipient = mail.recipient();
        byRecipient.remove(failedRecipient);
    }

    Optional<UUID> takeNewest() {
        return Optional.ofNullable(byRecipient.pollLastEntry()).map(Map.Entry::getValue);
    }
}
