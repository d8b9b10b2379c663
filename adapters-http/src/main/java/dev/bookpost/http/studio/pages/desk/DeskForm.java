package dev.bookpost.http.studio.pages.desk;

import dev.bookpost.application.studio.UseCases;
import dev.bookpost.application.studio.access.Access;
import dev.bookpost.application.studio.booking.BookingOptions;
import dev.bookpost.application.studio.booking.Bookings.Wish;
import dev.bookpost.domain.Page.Request;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.booking.Occupancy;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.changepolicy.Register;
import dev.bookpost.domain.studio.hours.BookingWindow;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.member.MemberQuery;
import dev.bookpost.domain.studio.refusal.Refusal;
import dev.bookpost.domain.studio.refusal.Refusal.Code;
import dev.bookpost.domain.studio.time.Slot;
import dev.bookpost.http.studio.pages.ClassListLink;
import dev.bookpost.http.studio.pages.Form;
import dev.bookpost.http.studio.pages.LocalTimeField;
import dev.bookpost.http.studio.pages.booking.SeriesPage;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The form with which staff book for a member. It asks instead of guessing who or when is meant. */
@NullMarked
public record DeskForm(UseCases useCases, Member operator, Form form) {
    private static final Request SUGGESTIONS = new Request(null, 10);

    /** Books, joins the waitlist or starts a series, and returns the path to go to. */
    String submit(UUID resourceId, Function<Booking, String> pathAfterBooking) {
        Access.toRunDesk(operator);
        Resource resource = useCases.resources().get(resourceId);
        Slot slot = slot(resource);
        if (form.has("weekly")) {
            return SeriesPage.path(resourceId, slot) + "&member=" + member().id();
        }
        if (resource.isClass()
                && !resource.isCalledOff(slot)
                && Register.isOpenForCorrections(slot, form.page().now())) {
            throw Refusal.because(Code.TOO_SOON, "fault.register.ended");
        }
        Member member = member();
        refuseIfSeatIsHeld(member, resourceId, slot);
        if (form.has("waitlist")) {
            useCases.waitlists().join(operator, member.id(), resourceId, slot, "");
            return ClassListLink.path(resourceId, slot) + "&done=waiting";
        }
        Booking booking = book(member, resourceId, slot);
        if (!booking.state().isLive()) { // an old form was sent again after its booking was cancelled
            throw new Refusal(Code.IDEMPOTENCY_CONFLICT);
        }
        return pathAfterBooking.apply(booking);
    }

    /** Whether the form adds someone to a session that has ended. */
    boolean isCorrection(Slot session) {
        return !form.has("weekly")
                && !form.has("waitlist")
                && !session.end().isAfter(form.page().now());
    }

    /** Adds someone who came. */
    void addAttendee(UUID resourceId, Slot session) {
        Access.toRunDesk(operator);
        if (!Register.isOpenForCorrections(session, form.page().now())) { // before a walk-in gets an account
            throw Refusal.because(Code.WRONG_STATE, "fault.register.closed");
        }
        useCases.corrections().addAttendee(operator, wish(member(), resourceId, session), includesSingleVisit());
    }

    /** Whether the form names a chosen member, a new walk-in, or exactly one member in full. */
    boolean isAboutOnePerson() {
        Access.toRunDesk(operator);
        return form.has("member") || form.has("walkIn") || isExact(search(form.typed("who")));
    }

    private boolean isExact(List<Member> found) {
        return found.size() == 1 && new MemberQuery(form.typed("who")).matchesExactly(found.getFirst());
    }

    /** Returns what was searched for if it can be a new member's name, and otherwise an empty string. */
    public String nameOfNewMember() {
        return form.typed("who").matches("[^@\\d]*") ? form.typed("who") : "";
    }
    /** Returns the member who was picked by a link or button instead of being searched for. */
    Optional<Member> chosen() {
        return form.has("member")
                ? Optional.of(useCases.accounts().get(operator, form.id("member")))
                : Optional.empty();
    }

    /** Returns the member who was just refused for lack of a pass. */
    public Optional<Member> withoutPass() {
        if (form.refusal() == null || form.refusal().code() != Code.PASS_REQUIRED) {
            return Optional.empty();
        }
        String name = form.typed(form.has("walkIn") ? "name" : "who");
        List<Member> found = search(form.has("email") ? form.typed("email") : name);
        return chosen().or(() -> found.size() == 1 ? Optional.of(found.getFirst()) : Optional.empty());
    }

    private void refuseIfSeatIsHeld(Member member, UUID resourceId, Slot slot) {
        if (form.has("again")) {
            return;
        }
        Occupancy occupancy = useCases.resources().occupancy(resourceId, slot);
        if (useCases.ownHeldSeats().in(occupancy, member.id()).containsKey(slot.start())) {
            throw new Refusal(Code.WRONG_STATE, Map.of("again", "book.held.seat"), List.of());
        }
    }

    private Booking book(Member member, UUID resourceId, Slot slot) {
        BookingOptions options = new BookingOptions(BookingWindow.OVERRIDDEN, includesSingleVisit(), true, null);
        return useCases.bookings()
                .book(operator.id(), operator, wish(member, resourceId, slot), options)
                .value()
                .booking();
    }

    private boolean includesSingleVisit() {
        return form.has("singleVisit") || form.has("walkIn");
    }

    private Wish wish(Member member, UUID resourceId, Slot slot) {
        boolean sendConfirmation = !form.typed("confirm").isEmpty();
        Wish request = new Wish(resourceId, member.id(), slot, "", form.key(), sendConfirmation);
        Optional<Booking> other =
                form.typed("again").isEmpty() ? useCases.bookings().atSameTime(operator, request) : Optional.empty();
        if (other.isPresent()) {
            boolean isListed = form.typed("action").equals("add")
                    && isCorrection(slot)
                    && other.get().resourceId().equals(resourceId);
            throw new Refusal(
                    Code.WRONG_STATE,
                    Map.of("again", isListed ? "fault.register.listed" : "book.held.member"),
                    List.of());
        }
        return request;
    }

    /** A name that is not exact is a search, not a mistake. Returns what to do next, or null if there was no search. */
    public @Nullable String searchResult() {
        return form.has("who") ? form.fault("who") : null;
    }

    /** Lists the members to choose from after the form was refused. */
    List<Member> suggestions() {
        return form.fault("who") == null && form.fault("email") == null ? List.of() : matches();
    }

    /** Lists the members who match the search, or who have the address that was refused. */
    public List<Member> matches() {
        return search(form.typed(form.fault("email") == null ? "who" : "email"));
    }

    private Slot slot(Resource resource) {
        Duration length = form.minutes(resource.rules().shortestLength());
        List<Slot> slots = new LocalTimeField("start", form.page().studio().zone())
                .read(form).stream()
                        .map(start -> resource.rules().slotAt(start, (int) length.toMinutes()))
                        .toList();
        if (slots.size() > 1) {
            throw new Refusal(Code.INVALID_REQUEST, Map.of("start", "fault.start.twice"), slots);
        }
        return slots.getFirst();
    }

    private Member member() {
        if (form.has("walkIn") && !form.has("email")) {
            return useCases.directory()
                    .add(operator, "", form.profile(), form.key())
                    .value();
        }
        return chosen().orElseGet(this::findOrInvite);
    }

    private Member findOrInvite() {
        String who = form.typed("who");
        List<Member> found = search(who);
        boolean inviting = !form.typed("email").isBlank();
        if (isExact(found) && (!inviting || EmailAddress.parse(who).isPresent())) {
            return found.getFirst();
        }
        if (inviting) {
            return invite();
        }
        throw noExactMatch(found);
    }

    private Refusal noExactMatch(List<Member> found) {
        return new Refusal(
                switch (found.size()) {
                    case 0 ->
                        form.typed("name").isBlank()
                                ? Map.of("who", "fault.who")
                                : Map.of("email", "fault.email.needed");
                    case 1 -> Map.of("who", "fault.who.inexact");
                    default -> Map.of("who", "fault.who.several");
                });
    }

    private Member invite() {
        String name = form.typed("name");

        try {
            return useCases.members().invite(operator, form.typed("email"), form.profile());
        } catch (Refusal refusal) {
            if (refusal.code() != Code.EMAIL_TAKEN) {
                throw refusal;
            }
            // The same name and address are the same person, for example after a double click.
            return search(form.typed("email")).stream()
                    .filter(new MemberQuery(name)::matchesExactly)
                    .findFirst()
                    .orElseThrow(() -> new Refusal(Map.of("email", "fault.email.other")));
        }
    }

    private List<Member> search(String text) {
        return text.isBlank()
                ? List.of()
                : useCases.accounts()
                        .search(operator, text.strip(), SUGGESTIONS)
                        .items();
    }
}
