package dev.bookpost.domain.studio.pass;

import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.text.Texts;
import dev.bookpost.domain.studio.time.Slot;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A number of visits. Both dates are inclusive and local to the resource. An empty list covers all resources. */
@NullMarked
public record Pass(
        UUID id,
        UUID memberId,
        int visits,
        int remaining,
        @Nullable LocalDate validFrom,
        @Nullable LocalDate validUntil,
        List<UUID> resourceIds,
        boolean revoked) {
    /** Whether the pass is valid for this visit, regardless of its balance. */
    public boolean covers(Resource resource, Slot slot) {
        LocalDate day = LocalDate.ofInstant(slot.start(), resource.rules().zone());
        return !hasEnded(day)
                && (validFrom == null || !day.isBefore(validFrom))
                && (resourceIds.isEmpty() || resourceIds.contains(resource.id()));
    }

    /** Returns the same pass with one more resource. */
    public Pass alsoFor(UUID resourceId) {
        List<UUID> ids =
                Stream.concat(resourceIds.stream(), Stream.of(resourceId)).toList();
        return new Pass(id, memberId, visits, remaining, validFrom, validUntil, ids, revoked);
    }

    public boolean hasEnded(LocalDate day) {
        return revoked || (validUntil != null && day.isAfter(validUntil));
    }

    /** Describes the balance. The visits of a pass that has ended are not "left", because they cannot be used. */
    public String describe(Texts texts, LocalDate today) {
        return texts.get(hasEnded(today) ? "pass.balance.ended" : "pass.balance", remaining, visits);
    }
}
