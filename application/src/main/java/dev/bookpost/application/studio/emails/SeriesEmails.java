package dev.bookpost.application.studio.emails;

import dev.bookpost.application.studio.bookingfacts.BookingFacts;
import dev.bookpost.application.studio.bookingfacts.OwnCourse;
import dev.bookpost.application.studio.bookingfacts.Remarks;
import dev.bookpost.domain.outbox.contents.NewMail;
import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.booking.BookingState;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.emails.CalendarEntry;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.notice.CallRepository;
import dev.bookpost.domain.studio.notice.CallRepository.Change;
import dev.bookpost.domain.studio.notice.Notice;
import dev.bookpost.domain.studio.notice.SeriesNotice;
import dev.bookpost.domain.studio.notice.SummaryNotice;
import dev.bookpost.domain.studio.text.Texts;
import dev.bookpost.domain.studio.time.Slot;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Queues the one email that a member gets about several dates of a series. */
@NullMarked
public record SeriesEmails(BookingFacts facts) {

    /** The dates have the same status. If they were cancelled, {@code byDesk} says that staff did it for the member. */
    public void send(List<Booking> dates, Resource resource, Member member, boolean byDesk) {
        if (member.hasEmail()) {
            enqueue(dates, resource, member, byDesk);
        }
        facts.tx()
                .calls()
                .follow(
                        member,
                        dates.getFirst().id(),
                        dates.stream()
                                .flatMap(date -> Change.ofEnded(date).stream())
                                .toList());
    }

    /** Like {@link #send}, for the outcome of a request. */
    public void sendDecision(List<Booking> dates, Resource resource, Member member) {
        send(dates, resource, member, false);
        facts.tx()
                .calls()
                .follow(
                        member,
                        dates.getFirst().id(),
                        dates.stream()
                                .filter(date -> date.state().isLive())
                                .map(date -> Change.of(CallRepository.Topic.APPROVED, date))
                                .toList());
    }

    /** An email about a course lists all her dates that have this status, and names those that she lacks. */
    private void enqueue(List<Booking> changed, Resource resource, Member member, boolean byDesk) {
        Booking first = changed.getFirst();
        BookingState state = first.state();
        Texts texts = new Texts(member.locale());
        Remarks remarks = new Remarks(facts, texts);
        Optional<OwnCourse> course = resource.isCourse() && state.isLive()
                ? Optional.of(OwnCourse.read(facts.tx(), resource, member.id(), state.fixedAt()))
                : Optional.empty();
        List<Booking> dates = course.map(own -> own.alongWith(changed)).orElse(changed);
        List<Slot> slots = dates.stream().map(Booking::slot).toList();
        List<String> sentences = new ArrayList<>(
                state.isLive() ? remarks.teachersAndPlace(resource, slots) : List.of(cause(state, byDesk, texts)));
        sentences.addAll(remarks.cost(dates, resource, state.fixedAt()));
        sentences.addAll(remarks.deadline(resource, dates, state.fixedAt()));
        String missing =
                course.map(own -> remarks.missingDates(own, state.fixedAt())).orElse("");
        // A stranger may have typed the member's own reason.
        String reason = state.reason() == null || state.cancelledBy() == BookingState.Actor.MEMBER
                ? ""
                : "\n\n" + texts.get("remark.reason", state.reason());
        String detail = (missing + "\n\n" + String.join(" ", sentences)).strip() + reason;
        Notice notice = BookingEmails.notice(resource, member.locale(), slots, detail, "/bookings", state.fixedAt());
        String kind = switch (state.status()) {
            case PENDING -> Notice.SERIES_REQUESTED;
            case CONFIRMED -> Notice.SERIES_BOOKED;
            case CANCELLED -> Notice.SERIES_CANCELLED;
            case FAILED -> SummaryNotice.SERIES_FAILED;
        };
        Record ordinary =
                resource.isCourse() ? SeriesNotice.ofCourse(notice, calendar(dates, resource, member)) : notice;
        Record contents = kind.equals(SummaryNotice.SERIES_FAILED) ? new SummaryNotice(notice, List.of()) : ordinary;
        // Sharing a group keeps a cancellation from overtaking the confirmation. A course can have dates of several
        // series, or of none.
        String group = changed.stream()
                .filter(date -> date.details().seriesId() != null)
                .max(Comparator.comparing(Booking::createdAt))
                .map(date -> date.details().seriesId())
                .orElse(first.id())
                .toString();
        facts.tx()
                .outbox()
                .add(new NewMail(
                        kind,
                        first.id(),
                        group,
                        member.email(),
                        member.locale(),
                        contents,
                        null,
                        slots.getLast().end()));
    }

    /** A request is not in her calendar yet. */
    private static List<CalendarEntry> calendar(List<Booking> dates, Resource resource, Member member) {
        return dates.stream()
                .filter(date -> !date.awaitsDecision())
                .map(date -> BookingFacts.calendarEntry(date, resource, member.locale(), ""))
                .toList();
    }

    private static String cause(BookingState state, boolean byDesk, Texts texts) {
        if (byDesk) {
            return texts.get("series.cause.DESK");
        }
        return texts.get("series.cause." + (state.failure() != null ? state.failure() : state.cancelledBy()));
    }
}
