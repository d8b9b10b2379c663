package dev.bookpost.application.outbox.routing;

import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.store.WaitRepository;
import dev.bookpost.domain.outbox.store.WaitRepository.Position;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The positions of one claim's emails. They are read together, and only if one is needed, so a usual claim costs nothing. */
@NullMarked
final class Positions {
    private final @Nullable WaitRepository waits;
    private final List<Mail> claimed;
    private @Nullable Map<UUID, Position> byId;

    Positions(@Nullable WaitRepository waits, List<Mail> claimed) {
        this.waits = waits;
        this.claimed = claimed;
    }

    Position of(Mail mail) {
        if (byId == null) {
            List<UUID> ids =
                    claimed.stream().filter(Mail::isLeased).map(Mail::id).toList();
            byId = waits == null ? Map.of() : waits.positionsOf(ids);
        }
        return byId.getOrDefault(mail.id(), Position.UNKNOWN);
    }
}
