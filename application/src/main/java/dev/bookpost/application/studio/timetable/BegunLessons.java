package dev.bookpost.application.studio.timetable;

import dev.bookpost.application.studio.availability.NoShows;
import dev.bookpost.domain.studio.Transaction;
import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.changepolicy.ChangePolicy;
import dev.bookpost.domain.studio.time.Slot;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * Corrects the sessions that have begun from their bookings, because the timetable as it is now cannot say what happened. A class
 * took place if someone was present or has paid for it, even if its time was closed afterwards, or its days were changed.
 */
@NullMarked
record BegunLessons(Transaction tx, Instant now) {

    private record Session(UUID resourceId, Slot slot) {}

    /** Takes the weekly sessions whatever their days. It needs one query at most, and usually none. */
    List<Timetable.Lesson> correct(List<Timetable.Lesson> lessons) {
        Map<UUID, List<Slot>> times = lessons.stream()
                .filter(this::needsBookings)
                .collect(Collectors.groupingBy(
                        lesson -> lesson.resource().id(),
                        Collectors.mapping(Timetable.Lesson::slot, Collectors.toList())));
        Map<Session, List<Booking>> bookings = times.isEmpty()
                ? Map.of()
                : tx.bookings().liveAtAny(times).keySet().stream()
                        .collect(Collectors.groupingBy(booking -> new Session(booking.resourceId(), booking.slot())));
        return lessons.stream()
                .flatMap(lesson ->
                        correct(
                                lesson,
                                bookings.getOrDefault(
                                        new Session(lesson.resource().id(), lesson.slot()), List.of()))
                                .stream())
                .toList();
    }

    private boolean needsBookings(Timetable.Lesson lesson) {
        return lesson.booked() > 0
                && !lesson.slot().start().isAfter(now)
                && (lesson.booked() > lesson.resource().capacity() || lesson.isCancelled() || !isWithinDays(lesson));
    }

    private Optional<Timetable.Lesson> correct(Timetable.Lesson lesson, List<Booking> bookings) {
        Resource resource = lesson.resource();
        boolean tookPlace = bookings.stream().anyMatch(booking -> !ChangePolicy.isCalledOff(booking, resource, now));
        if (!tookPlace && !isWithinDays(lesson)) {
            return Optional.empty();
        }
        int noShows = (int) bookings.stream()
                .filter(booking -> NoShows.isVacant(booking, now))
                .count();
        return Optional.of(new Timetable.Lesson(
                tookPlace ? resource.withoutClosures() : resource,
                lesson.slot(),
                lesson.teacher(),
                NoShows.headCount(lesson.booked(), noShows, resource.capacity()),
                lesson.waiting(),
                lesson.bookable(),
                lesson.clashes()));
    }

    private static boolean isWithinDays(Timetable.Lesson lesson) {
        return lesson.resource().ownRules().isWithinDays(lesson.slot().start());
    }
}
