package dev.bookpost.domain.studio.booking;

import dev.bookpost.domain.studio.hours.TimeRules;
import dev.bookpost.domain.studio.profile.Studio;
import dev.bookpost.domain.studio.time.Slot;
import java.time.Instant;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** When teachers and rooms are in use. It is a snapshot for one request and is not thread-safe. */
@NullMarked
public final class SharedSchedule {
    public static final SharedSchedule EMPTY = new SharedSchedule(List.of(), Map.of(), List.of());

    private record ClassDay(UUID resourceId, LocalDate day) {}

    private final List<Resource> resources;
    private final Map<UUID, List<TimeInUse>> booked;
    private final List<Substitution> substitutions;
    private final Map<ClassDay, List<Slot>> classes = new HashMap<>();
    /** Takes the resources that name a teacher or room, and their booked times including breaks. */
    public SharedSchedule(
            List<Resource> resources, Map<UUID, List<TimeInUse>> booked, List<Substitution> substitutions) {
        this.resources = resources;
        this.booked = booked;
        this.substitutions = substitutions;
    }

    /** Returns the schedule as it would be with this studio's closures. */
    public SharedSchedule withStudio(Studio studio) {
        return new SharedSchedule(
                resources.stream().map(resource -> resource.withStudio(studio)).toList(), booked, substitutions);
    }
    /** Returns the substitute at that moment, or else the regular teacher, or else an empty string. */
    public String teacherAt(Resource resource, Instant moment) {
        return substitutions.stream()
                .filter(change -> change.resourceId().equals(resource.id()))
                .filter(change -> !moment.isBefore(change.slot().start())
                        && moment.isBefore(change.slot().end()))
                .map(Substitution::teacher)
                .findFirst()
                .orElse(resource.requirements().teacher());
    }

    /**
     * Whether another resource has the teacher or room, for a booking that is not called off or for held seats. Two empty classes do not
     * block each other, because neither could ever be booked; the first booking decides.
     */
    public boolean blocks(Resource resource, Slot slot, Instant now) {
        return collides(resource, slot, !resource.isClass(), now);
    }

    /** Like {@link #blocks}, but also reports two empty classes that overlap. */
    public boolean clashes(Resource resource, Slot slot, Instant now) {
        return collides(resource, slot, true, now);
    }

    /** Returns the resources for which {@link #clashes} is true. */
    public List<Resource> rivals(Resource resource, Slot slot, Instant now) {
        Slot needed = resource.ownRules().withBreak(slot);
        return resources.stream()
                .filter(other -> compete(resource, other, needed) && takes(other, resource, needed, true, now))
                .toList();
    }

    private boolean collides(Resource resource, Slot slot, boolean withEmptyClasses, Instant now) {
        if (!resource.requirements().isShared()) {
            return false;
        }
        Slot needed = resource.ownRules().withBreak(slot);
        return resources.stream().anyMatch(other -> takes(other, resource, needed, withEmptyClasses, now));
    }

    /** Whether another resource has the teacher or room that this one needs. */
    private boolean takes(Resource other, Resource resource, Slot needed, boolean withEmptyClasses, Instant now) {
        if (other.id().equals(resource.id())) {
            return false;
        }
        Stream<TimeInUse> scheduled = withEmptyClasses && other.isClass()
                ? classesAround(other, needed).map(session -> new TimeInUse(session, null))
                : Stream.empty();
        return Stream.concat(timesOf(other.id()), scheduled)
                .filter(time -> needed.overlaps(time.during()))
                .filter(time -> !time.held() || !isInUse(resource, needed))
                .filter(time -> compete(resource, other, needed.intersection(time.during())))
                .anyMatch(time -> !time.isCalledOff(other, now));
    }

    /** Held seats do not block a session that has bookings or held seats of its own, or else both would be blocked. */
    private boolean isInUse(Resource resource, Slot session) {
        return timesOf(resource.id()).anyMatch(time -> time.during().equals(session));
    }

    private Stream<TimeInUse> timesOf(UUID resourceId) {
        return booked.getOrDefault(resourceId, List.of()).stream();
    }

    private Stream<Slot> classesAround(Resource resource, Slot period) {
        TimeRules rules = resource.ownRules();
        return LocalDate.ofInstant(period.start(), rules.zone())
                .minusDays(1)
                .datesUntil(LocalDate.ofInstant(period.end(), rules.zone()).plusDays(1))
                .map(day -> classes.computeIfAbsent(new ClassDay(resource.id(), day), key -> resource.scheduledOn(day)))
                .flatMap(List::stream)
                .map(rules::withBreak);
    }

    /** Whether two resources need the same teacher or room at some moment of the period. */
    public boolean compete(Resource one, Resource other, Slot period) {
        Stream<Instant> handovers = substitutions.stream()
                .flatMap(
                        change -> Stream.of(change.slot().start(), change.slot().end()))
                .filter(moment -> moment.isAfter(period.start()) && moment.isBefore(period.end()));
        return same(one.requirements().room(), other.requirements().room())
                || Stream.concat(Stream.of(period.start()), handovers)
                        .anyMatch(moment -> same(teacherAt(one, moment), teacherAt(other, moment)));
    }

    private static boolean same(String name, String other) {
        return !name.isEmpty() && name.equalsIgnoreCase(other);
    }
}
