package dev.bookpost.domain.studio.internal;

import dev.bookpost.domain.studio.internal.BookingTerms.Mark;
import java.time.Instant;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/** Stands in for a store that has nowhere to keep terms. */
@NullMarked
public final class UnrecordedTerms implements TermsRepository {
    @Override
    public Map<UUID, BookingTerms> findAll(Collection<UUID> bookingIds) {
        return Map.of();
    }

    @Override
    public Set<UUID> marked(Collection<UUID> bookingIds, Mark mark) {
        return Set.of();
    }

    @Override
    public void mark(UUID bookingId, Mark mark) {}

    @Override
    public void unmark(UUID bookingId, Mark mark) {}

    @Override
    public void keepDeadline(UUID resourceId, int freeCancelHours, Instant now) {}

    @Override
    public void recordArchived(UUID resourceId, Instant now) {}

    @Override
    public Map<UUID, Instant> archiveDates() {
        return Map.of();
    }

    @Override
    public Optional<Instant> lastClosureCheck() {
        return Optional.empty();
    }

    @Override
    public void recordClosureCheck(Instant now) {}

    @Override
    public void recordReleased(UUID bookingId, Instant start) {}

    @Override
    public Optional<Instant> releasedStart(UUID bookingId) {
        return Optional.empty();
    }
}
