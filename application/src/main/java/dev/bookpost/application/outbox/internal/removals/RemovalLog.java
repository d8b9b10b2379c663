package dev.bookpost.application.outbox.internal.removals;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs every erasure, discard and dismissal. A restore undoes them, together with the action log, so this is the only record from which
 * they can be repeated. It never names an address, not even the operator's.
 */
public final class RemovalLog {

    /** The manual names this logger. */
    private static final Logger log = LoggerFactory.getLogger("dev.bookpost.removals");

    /** As many as an operator can tick on one page. */
    private static final int MOST_IDS = 50;

    private RemovalLog() {}

    /** Takes the emails that the action was given, and how many of them it discarded. */
    public static void discarded(List<UUID> ids, int emails) {
        if (emails > 0) {
            log.info("Discarded {}", describe(ids, emails));
        }
    }

    public static void dismissed(List<UUID> ids) {
        if (!ids.isEmpty()) {
            log.info("Dismissed {}", describe(ids, ids.size()));
        }
    }

    private static String describe(List<UUID> ids, int emails) {
        String which = ids.size() <= MOST_IDS
                ? ids.stream().map(UUID::toString).collect(Collectors.joining(", "))
                : "from " + ids.getFirst() + " to " + ids.getLast();
        return (emails == ids.size() ? "" : emails + " of ")
                + ids.size()
                + (ids.size() == 1 ? " email: " : " emails: ")
                + which;
    }

    /** Takes the address's oldest email, which is the most likely to be in a backup, and names the address there. */
    public static void erasedAddress(Optional<UUID> oldestEmail) {
        log.info(
                "Erased {}",
                oldestEmail
                        .map(id -> "the recipient of email " + id)
                        .orElse("an address for which no email was found"));
    }

    public static void erasedMember(UUID id) {
        log.info("Erased member {}", id);
    }
}
