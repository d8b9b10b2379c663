package dev.bookpost.domain.studio.hours;

import dev.bookpost.domain.studio.time.Slot;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Recognises a class that has only one upcoming session. Such a class is postponed by date, and not by weekly time. */
@NullMarked
public final class Workshop {

    /** A weekly time has two upcoming sessions in this many weeks, even if today's is over and a clock change skips another. */
    private static final int WEEKS_TO_SEARCH = 4;

    private Workshop() {}

    /** Returns the start of the upcoming session, if there is exactly one. Closures are ignored. */
    public static Optional<Instant> onlySession(TimeRules rules, Instant now) {
        TimeRules open = rules.withOnlyClosures(List.of());
        LocalDate first = rules.days().startingFrom(LocalDate.ofInstant(now, rules.zone()));
        List<Instant> starts = first.datesUntil(first.plusWeeks(WEEKS_TO_SEARCH))
                .flatMap(day -> open.scheduledOn(day).stream())
                .map(Slot::start)
                .filter(now::isBefore)
                .limit(2)
                .toList();
        return starts.size() == 1 ? Optional.of(starts.getFirst()) : Optional.empty();
    }
}
