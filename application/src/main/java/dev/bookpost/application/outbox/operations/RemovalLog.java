package dev.bookpost.application.outbox.operations;

import dev.bookpost.domain.outbox.bounces.SuppressedAddress;
import dev.bookpost.domain.outbox.store.Portions;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs every erasure, discard, dismissal and unblocking. A restore undoes them, together with the action log, so this is the only record from which
 * they can be repeated. It never names an address, not even the operator's.
 */
@NullMarked
public final class RemovalLog {

    /** The manual names this logger. */
    private static final Logger log = LoggerFactory.getLogger("dev.bookpost.removals");

    /** Keeps a line under 2 KB, because log collectors cut long ones. The console's search takes as many ids. */
    private static final int IDS_PER_LINE = 50;

    private RemovalLog() {}

    /** Takes the emails that the action was given, and how many of them it discarded. */
    public static void discarded(List<UUID> ids, int emails) {
        if (emails > 0) {
            logAll(emails == ids.size() ? "Discarded" : "Discarded some of", ids);
        }
    }

    public static void dismissed(List<UUID> ids) {
        logAll("Dismissed", ids);
    }

    /** Names each address by the email that got it suppressed. A stored suppression can lack that id, and is then only counted. */
    public static void unblocked(Collection<SuppressedAddress> addresses) {
        List<UUID> ids = addresses.stream()
                .map(address -> address.row().mailId())
                .filter(Objects::nonNull)
                .toList();
        logAll("Unblocked the recipients of", ids);
        if (ids.size() < addresses.size()) {
            log.info("Unblocked addresses for which no email was found: {}", addresses.size() - ids.size());
        }
    }

    private static void logAll(String action, List<UUID> ids) {
        for (List<UUID> line : Portions.ofSize(ids, IDS_PER_LINE)) {
            log.info(
                    "{} {} {}: {}",
                    action,
                    line.size(),
                    line.size() == 1 ? "email" : "emails",
                    line.stream().map(UUID::toString).collect(Collectors.joining(", ")));
        }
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
