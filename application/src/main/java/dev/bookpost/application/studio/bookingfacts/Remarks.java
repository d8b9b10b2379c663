package dev.bookpost.application.studio.bookingfacts;

import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.booking.BookingRepository.Filter;
import dev.bookpost.domain.studio.booking.BookingState.Status;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.changepolicy.BookingTerms;
import dev.bookpost.domain.studio.changepolicy.ChangePolicy;
import dev.bookpost.domain.studio.emails.CalendarEntry;
import dev.bookpost.domain.studio.pass.Pass;
import dev.bookpost.domain.studio.text.Texts;
import dev.bookpost.domain.studio.text.Times;
import dev.bookpost.domain.studio.time.Slot;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Writes the sentences that tell a member who teaches and what a booking costs, for pages and emails. */
@NullMarked
public record Remarks(BookingFacts facts, Texts texts) {

    /** Names the teacher of one date, or for several dates the regular teacher and each substitute. */
    public List<String> teachers(Resource resource, List<Slot> slots) {
        Times times = new Times(texts, resource.rules().zone());
        String regular = resource.requirements().teacher();
        if (regular.isEmpty()) {
            return List.of();
        }
        if (slots.size() == 1) {
            return List.of(texts.get("remark.teacher", facts.teacher(resource, slots.getFirst())));
        }
        List<String> sentences = new ArrayList<>(List.of(texts.get("remark.teacher", regular)));
        for (Slot slot : slots) {
            String teacher = facts.teacher(resource, slot);
            if (!teacher.equals(regular)) {
                sentences.add(texts.get("remark.substitute", teacher, times.day(slot.start())));
            }
        }
        return sentences;
    }

    /** Points out that one date's teacher is a substitute, for an email whose news would otherwise make her seem the regular one. */
    public List<String> substituting(Resource resource, Slot slot) {
        String regular = resource.requirements().teacher();
        String teacher = facts.teacher(resource, slot);
        return teacher.equalsIgnoreCase(regular)
                ? List.of()
                : List.of(texts.get("remark.substituting", teacher, regular));
    }

    /** Like {@link #substituting}, for an email that names only what the booking's page does. */
    public List<String> onlyThisDate(Resource resource, Slot slot) {
        return substituting(resource, slot).isEmpty()
                ? List.of()
                : List.of(texts.get("remark.onlyThisDate", facts.teacher(resource, slot)));
    }

    /** For the emails that list dates, which have no row for the place. */
    public List<String> teachersAndPlace(Resource resource, List<Slot> slots) {
        String place = place(resource, texts.locale());
        return Stream.concat(
                        teachers(resource, slots).stream(),
                        place.isEmpty() ? Stream.empty() : Stream.of(texts.get("remark.place", place)))
                .toList();
    }

    /** Tells a member who has booked only one date of a course that it has others, if any of them is still to come. */
    public List<String> restOfCourse(Booking booking, Resource resource, Instant now) {
        Instant start = booking.slot().start();
        Times times = new Times(texts, resource.rules().zone());
        if (resource.isCourse() && facts.holdsCourse(booking)) {
            return heldCourse(booking.slot(), resource, now);
        }
        return Course.at(resource, start)
                .filter(course -> course.sessions().stream()
                        .map(Slot::start)
                        .anyMatch(other -> other.isAfter(now) && !other.equals(start)))
                .filter(course -> facts.tx()
                                .bookings()
                                .countLive(new Filter(
                                        null,
                                        resource.id(),
                                        booking.memberId(),
                                        course.span().start(),
                                        course.span().end()))
                        <= 1)
                .map(course -> texts.get(
                        "remark.course",
                        course.sessions().size(),
                        times.format(
                                "day.month", course.sessions().getLast().start().atZone(times.zone()))))
                .stream()
                .toList();
    }

    private List<String> heldCourse(Slot held, Resource resource, Instant now) {
        List<Slot> others = Course.at(resource, held.start())
                .map(course -> course.otherTimes(held, now, date -> false))
                .orElse(List.of());
        return others.isEmpty()
                ? List.of(texts.get("remark.course.held"))
                : List.of(
                        texts.get("remark.course.held.weekly", weeklyTimes(resource, List.of(held))),
                        texts.get("remark.course.times", weeklyTimes(resource, others)));
    }

    /**
     * Names what a member lacks of a course, or returns an empty string: the upcoming dates at the weekly times that she has booked, and
     * the other weekly times.
     */
    public String missingDates(OwnCourse own, Instant now) {
        Resource resource = own.resource();
        Times times = new Times(texts, resource.rules().zone());
        Map<Boolean, List<Slot>> missing =
                own.missing(now).stream().collect(Collectors.partitioningBy(own::hasWeeklyTimeOf));
        String days = missing.getOrDefault(true, List.of()).stream()
                .map(date -> times.day(date.start()))
                .distinct()
                .collect(Collectors.joining(", "));
        String others = weeklyTimes(resource, missing.getOrDefault(false, List.of()));
        return String.join(
                        " ",
                        days.isEmpty() ? "" : texts.get("remark.course.missing", days),
                        others.isEmpty() ? "" : texts.get("remark.course.times", others))
                .strip();
    }

    private String weeklyTimes(Resource resource, List<Slot> sessions) {
        Times times = new Times(texts, resource.rules().zone());
        return sessions.stream()
                .map(session -> times.format("class-moved.time", session.start().atZone(times.zone())))
                .distinct()
                .collect(Collectors.joining(", "));
    }

    /** Says how long a class runs now, if these booked times still have its old length. */
    public List<String> newLength(Resource resource, List<Slot> booked) {
        String spans = booked.stream()
                .map(slot -> ChangePolicy.currentTime(resource, slot))
                .filter(session -> !booked.contains(session))
                .map(new Times(texts, resource.rules().zone())::span)
                .distinct()
                .collect(Collectors.joining(", "));
        return spans.isEmpty() ? List.of() : List.of(texts.get("remark.length", spans));
    }

    /** Names the member's bookings elsewhere that overlap these, whose time the studio has chosen. They have one member and resource. */
    public List<String> overlaps(List<Booking> bookings, Instant now) {
        if (bookings.isEmpty()) {
            return List.of();
        }
        Booking first = bookings.getFirst();
        OwnOverlaps own = new OwnOverlaps(facts.tx(), facts.tx().bookings().findAhead(first.memberId(), now), now);
        return bookings.stream()
                .flatMap(booking -> own.overlapping(first.memberId(), booking.slot()))
                .filter(other -> !other.resourceId().equals(first.resourceId()))
                .distinct()
                .map(other -> {
                    Resource resource = own.resourceOf(other);
                    String when = new Times(texts, resource.rules().zone()).dayAndSpan(other.slot());
                    return texts.get("remark.overlap", resource.name().in(texts.locale()), when);
                })
                .toList();
    }

    public static String place(Resource resource, Locale locale) {
        return CalendarEntry.place(
                resource.place(locale), resource.studio().address().in(locale));
    }

    /** Names the confirmed time that the member gave up for a request that is open or has failed. */
    public List<String> releasedTime(Booking booking, Resource resource) {
        Status status = booking.state().status();
        if (booking.revision() == 0 || (status != Status.PENDING && status != Status.FAILED)) {
            return List.of();
        }
        Times times = new Times(texts, resource.rules().zone());
        return facts
                .releasedStart(booking)
                .map(start -> texts.get("remark.released", times.dayAndClock(start)))
                .stream()
                .toList();
    }

    /** Says what bookings of one member with the same status cost, and what is left on their passes at a moment. */
    public List<String> cost(List<Booking> bookings, Resource resource, Instant now) {
        List<String> sentences = new ArrayList<>();
        Times times = new Times(texts, resource.rules().zone());
        long late = count(bookings, Remarks::isCharged);
        if (late > 0) {
            sentences.add(bookings.size() == 1 ? texts.get("mail.cancelled.late") : texts.get("remark.late", late));
        }
        List<Booking> onPass = bookings.stream()
                .filter(booking -> booking.details().passId() != null)
                .toList();
        long lost = count(onPass, Remarks::isCharged);
        long used = count(
                onPass,
                booking -> booking.state().isLive() && !booking.details().waived());
        List<Pass> charged = facts.passes(onPass);
        addCount(sentences, "remark.lost", lost);
        addCount(sentences, "remark.used", charged.stream().allMatch(Remarks::isUsedSingleVisit) ? 0 : used);
        List<Pass> passes = charged.stream()
                .filter(pass -> !pass.hasEnded(LocalDate.ofInstant(now, times.zone())))
                .toList();
        boolean allEnded = passes.isEmpty() && !onPass.isEmpty();
        long reused = count(onPass, this::isReused);
        addCount(sentences, "remark.reused", reused);
        addCount(sentences, "remark.returned", allEnded ? 0 : onPass.size() - lost - used - reused);
        if (late == 0 && onPass.isEmpty() && bookings.getFirst().state().status() == Status.CANCELLED) {
            sentences.add(texts.get("remark.free"));
        }
        sentences.addAll(allEnded ? List.of(texts.get("remark.pass.ended")) : balance(passes, times));
        return sentences;
    }

    private List<String> balance(List<Pass> all, Times times) {
        List<Pass> passes =
                all.stream().filter(pass -> !isUsedSingleVisit(pass)).toList();
        if (passes.isEmpty()) {
            return List.of();
        }
        String balance = texts.get(
                passes.size() == 1 ? "remark.balance" : "remark.balances",
                passes.stream().mapToInt(Pass::remaining).sum(),
                passes.stream().mapToInt(Pass::visits).sum());
        LocalDate lastDay = passes.getFirst().validUntil();
        return lastDay == null
                ? List.of(balance)
                : List.of(
                        balance,
                        texts.get(
                                passes.size() == 1 ? "remark.lastDay" : "remark.lastDays",
                                times.format("day.year", lastDay)));
    }

    /** Warns about bookings of one resource that can no longer be cancelled for free at a moment. */
    public List<String> deadline(Resource resource, List<Booking> bookings, Instant now) {
        List<Booking> binding = bookings.stream()
                .filter(booking -> booking.state().status() == Status.CONFIRMED)
                // A booking's own terms are never stricter than the resource's, so most need no query.
                .filter(booking -> resource.isLateToChange(booking, now))
                .filter(booking -> facts.policy(booking, resource).isLate(now))
                .toList();
        if (binding.isEmpty()) {
            return List.of();
        }
        Times times = new Times(texts, resource.rules().zone());
        String days = binding.stream()
                .map(booking -> times.day(booking.slot().start()))
                .collect(Collectors.joining(", "));
        boolean onPass = binding.stream().anyMatch(booking -> booking.details().passId() != null);
        return List.of(
                bookings.size() == 1 ? texts.get("remark.deadline") : texts.get("remark.deadline.dates", days),
                texts.get(onPass ? "remark.deadline.pass" : "remark.deadline.late"));
    }

    /** A pass for one visit is how a site or the desk sells a single booking, and its buyer may not know that she has a pass. */
    private static boolean isUsedSingleVisit(Pass pass) {
        return pass.visits() == 1 && pass.remaining() == 0;
    }

    private boolean isReused(Booking booking) {
        return booking.details().cancelledLate()
                && booking.details().waived()
                && facts.terms(booking.id()).has(BookingTerms.Mark.VISIT_REUSED);
    }

    private static boolean isCharged(Booking booking) {
        return booking.details().cancelledLate() && !booking.details().waived();
    }

    private static long count(List<Booking> bookings, Predicate<Booking> condition) {
        return bookings.stream().filter(condition).count();
    }

    private void addCount(List<String> sentences, String key, long count) {
        if (count > 0) {
            sentences.add(texts.get(key, count));
        }
    }
}
