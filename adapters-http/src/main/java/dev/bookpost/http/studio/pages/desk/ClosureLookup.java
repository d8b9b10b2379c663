package dev.bookpost.http.studio.pages.desk;

import dev.bookpost.domain.studio.hours.Closure;
import dev.bookpost.domain.studio.time.Slot;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Finds the closure that explains why a time is closed. */
@NullMarked
record ClosureLookup(List<Closure> closures, ZoneId zone) {
    Optional<Closure> covering(Slot period) {
        return closures.stream()
                .filter(closure -> !closure.from().atZone(zone).toInstant().isAfter(period.start())
                        && !closure.to().atZone(zone).toInstant().isBefore(period.end()))
                .findFirst();
    }
}
