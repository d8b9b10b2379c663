package dev.bookpost.application.studio.desk;

import static java.util.Comparator.comparing;
import static java.util.Comparator.naturalOrder;

import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.booking.SharedSchedule;
import dev.bookpost.domain.studio.booking.Visit;
import dev.bookpost.domain.studio.hours.TimeRules;
import dev.bookpost.domain.studio.time.Overlaps;
import dev.bookpost.domain.studio.time.Slot;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * What happens with a resource on one day.
 *
 * @param visits those that take their place
 */
public record Agenda(Resource resource, List<Visit> visits, Slot day, Instant now, SharedSchedule shared) {

    public enum Kind { BOOKED, CLOSED, FREE, NOTHING }

    /**
     * @param visits none unless it is booked
     * @param reason why it is closed; null: nobody gave one
     */
    public record Piece(Kind kind, Instant from, Instant to, List<Visit> visits, String reason) {

        /** The highest number of bookings at one moment. */
        public int peak() {
            Overlaps overlaps = new Overlaps(visits.stream().map(visit -> visit.booking().slot()).toList());
            return overlaps.peak(new Slot(from, to));
        }

        public boolean contains(Instant moment) {
            return !moment.isBefore(from) && moment.isBefore(to);
        }
    }

    /** When it is open or booked, also beyond this day. */
    public List<Slot> hours() {
        Stream<Slot> openings = days().flatMap(date -> rules().hours().on(date, rules().zone()).stream())
                .filter(opening -> rules().isWithinDays(opening.start())
                        || rules().isWithinDays(opening.end().minusSeconds(1)));
        return Stream.concat(openings, visits.stream().map(visit -> visit.booking().slot()))
                .filter(day::overlaps)
                .toList();
    }

    /** Without gaps and overlaps, so that it can be drawn piece by piece. */
    public List<Piece> pieces(Instant from, Instant to) {
        List<Piece> known = Stream.of(booked(), closed(), free(), open()).flatMap(pieces -> pieces).toList();
        List<Piece> pieces = new ArrayList<>();
        for (Instant start = from; start.isBefore(to); start = pieces.getLast().to()) {
            pieces.add(pieceAt(start, to, known));
        }
        return pieces;
    }

    /** @param known each hides those behind it in this list */
    private static Piece pieceAt(Instant start, Instant last, List<Piece> known) {
        Piece here = known.stream()
                .filter(piece -> piece.contains(start))
                .findFirst()
                .orElse(new Piece(Kind.NOTHING, start, last, List.of(), null));
        Stream<Instant> covered = known.stream().takeWhile(piece -> piece != here).map(Piece::from);
        Instant end = Stream.concat(Stream.of(here.to(), last), covered.filter(start::isBefore))
                .min(naturalOrder())
                .orElseThrow();
        return new Piece(here.kind(), start, end, here.visits(), here.reason());
    }

    private Stream<Piece> booked() {
        return merge(visits.stream().map(visit -> visit.booking().slot()), Duration.ZERO).stream()
                .map(span -> new Piece(Kind.BOOKED, span.start(), span.end(), visits.stream()
                        .filter(visit -> visit.booking().slot().overlaps(span))
                        .toList(), null));
    }

    /** Separates open time that cannot be booked from closed time. */
    private Stream<Piece> open() {
        return merge(hours().stream(), Duration.ZERO).stream()
                .map(span -> new Piece(Kind.NOTHING, span.start(), span.end(), List.of(), null));
    }

    private Stream<Piece> closed() {
        return rules().closures().stream().map(closure -> new Piece(
                Kind.CLOSED, closure.from().atZone(rules().zone()).toInstant(),
                closure.to().atZone(rules().zone()).toInstant(), List.of(), closure.reason()));
    }

    /** A pause that is too short for a booking does not divide what is free. */
    private Stream<Piece> free() {
        TimeRules rules = rules();
        int minutes = rules.shortestLength();
        List<Slot> taken = visits.stream().map(visit -> rules.withBreak(visit.booking().slot())).toList();
        Stream<Slot> free = days()
                .flatMap(date -> rules.slotsOn(date, minutes, now).stream())
                .filter(slot -> !resource.archived() && !slot.end().isAfter(day.end()))
                .filter(slot -> !shared.blocks(resource, slot, now))
                .filter(slot -> taken.stream().noneMatch(rules.withBreak(slot)::overlaps));
        return merge(free, resource.isClass() ? Duration.ZERO : Duration.ofMinutes(minutes)).stream()
                .map(span -> new Piece(Kind.FREE, span.start(), span.end(), List.of(), null));
    }

    /** Makes one of those between which there is less than the pause. */
    private static List<Slot> merge(Stream<Slot> slots, Duration pause) {
        List<Slot> merged = new ArrayList<>();
        slots.sorted(comparing(Slot::start)).forEach(slot -> {
            if (merged.isEmpty() || !slot.start().isBefore(merged.getLast().end().plus(pause))) {
                merged.add(slot);
            } else if (slot.end().isAfter(merged.getLast().end())) {
                merged.add(new Slot(merged.removeLast().start(), slot.end()));
            }
        });
        return merged;
    }

    /** With the neighbours: the resource may open overnight, or be in another time zone. */
    private Stream<LocalDate> days() {
        LocalDate date = LocalDate.ofInstant(day.start(), rules().zone());
        return Stream.of(date.minusDays(1), date, date.plusDays(1));
    }

    private TimeRules rules() {
        return resource.rules();
    }
}
