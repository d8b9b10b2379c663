package dev.bookpost.application.studio.notice;

import static java.util.Objects.requireNonNullElse;

import dev.bookpost.application.studio.changeemails.StoredCalls;
import dev.bookpost.application.studio.changeemails.Untold;
import dev.bookpost.domain.studio.Transaction;
import dev.bookpost.domain.studio.booking.BookingRepository.Filter;
import dev.bookpost.domain.studio.notice.CallRepository.Call;
import dev.bookpost.domain.studio.notice.CallRepository.Change;
import dev.bookpost.domain.studio.notice.CallRepository.EmailState;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Builds the call list: changes whose email has not been accepted, and news about near sessions that has no email yet.
 *
 * <p>The list shows up to 100 members, each with up to 60 changes whose email did not reach them. More appear as staff
 * mark those as told.
 *
 * <p>An entry is removed when its email is accepted, staff mark it as told, a later change replaces it, or the member
 * books that time again. Otherwise it stays for 30 days after the session.
 */
@NullMarked
record OpenCalls(Transaction tx, Instant now) {
    private static final Comparator<Change> BY_START =
            Comparator.comparing(change -> change.slot().start());

    List<Call> list(Filter filter, int limit) {
        Map<UUID, Call> calls = new LinkedHashMap<>();
        new StoredCalls(tx, now)
                .list(filter, limit)
                .forEach(call -> calls.put(call.member().id(), call));
        Instant from = Collections.max(List.of(now, requireNonNullElse(filter.from(), now)));
        Instant to = Collections.min(List.of(now.plus(Untold.LEAD), requireNonNullElse(filter.to(), Instant.MAX)));
        for (Untold.News news :
                new Untold(tx, now).find(new Filter(null, filter.resourceId(), filter.memberId(), from, to))) {
            calls.merge(
                    news.member().id(),
                    new Call(
                            news.member(),
                            news.changes(),
                            List.of(news.id()),
                            Set.of(EmailState.NOT_WRITTEN),
                            List.of()),
                    OpenCalls::join);
        }
        return calls.values().stream()
                .sorted(Comparator.comparing(this::nextStart))
                .limit(limit)
                .toList();
    }

    /** Calls about sessions that are over come last, so that they cannot hide an urgent one. */
    private Instant nextStart(Call call) {
        return call.changes().stream()
                .filter(change -> change.slot().end().isAfter(now))
                .flatMap(change -> Stream.concat(
                        Stream.of(change.slot().start()),
                        Stream.ofNullable(change.movedFrom()).filter(now::isBefore)))
                .min(Comparator.naturalOrder())
                .orElse(Instant.MAX);
    }

    private static Call join(Call one, Call other) {
        return new Call(
                one.member(),
                Stream.concat(one.changes().stream(), other.changes().stream())
                        .distinct()
                        .sorted(BY_START)
                        .toList(),
                Stream.concat(one.ids().stream(), other.ids().stream()).toList(),
                Stream.concat(one.emails().stream(), other.emails().stream()).collect(Collectors.toSet()),
                Stream.concat(one.bookingsToEmail().stream(), other.bookingsToEmail().stream())
                        .toList());
    }
}
