package dev.bookpost.domain.studio.emails;

import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.contents.NewMail;
import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.booking.BookingState;
import dev.bookpost.domain.studio.booking.BookingState.Actor;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.member.Token;
import dev.bookpost.domain.studio.profile.MailWords;
import dev.bookpost.domain.studio.profile.Studio;
import dev.bookpost.domain.studio.profile.Studio.Letterhead;
import dev.bookpost.domain.studio.text.Texts;
import dev.bookpost.domain.studio.time.Slot;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.Locale;
import java.util.UUID;

/** The mails about bookings. Those to the member leave in order, but for reminders. */
public final class BookingMails {

    public static final String RECEIVED = "booking-received";
    public static final String CONFIRMED = "booking-confirmed";
    public static final String FAILED = "booking-failed";
    public static final String CHANGED = "booking-changed";
    public static final String CANCELLED = "booking-cancelled";
    public static final String REMINDER = "booking-reminder";
    public static final String TO_APPROVE = "booking-to-approve";

    private static final Duration A_DAY = Duration.ofDays(1);

    /** What {@link #RECEIVED} says while the member's address is not confirmed. */
    public static final String TO_CONFIRM = "booking-to-confirm";

    /**
     * A booking as it was when the mail was written.
     *
     * @param memberName null: the address is not confirmed, and a stranger may have typed the name
     * @param before the time from which the booking was moved; null: it was not
     * @param token that confirms the address, or ends reminders; null: the mail has no such link
     * @param neverInCalendar only a request was withdrawn, so there is no calendar entry to remove
     */
    public record Contents(
            Letterhead studio, MailWords words, UUID bookingId, int revision, BookingState state, String memberName,
            String resource, String location, ZoneId zone, ZoneId memberZone, Slot slot, Slot before,
            Instant freeCancelUntil, String token, boolean neverInCalendar) {

        private Contents withoutCalendarEntry() {
            return new Contents(
                    studio, words, bookingId, revision, state, memberName, resource, location, zone, memberZone, slot,
                    before, freeCancelUntil, token, true);
        }
    }

    private BookingMails() {}

    /**
     * What has become of a booking.
     *
     * @param before the time from which it was moved; null: it was not
     * @param confirmation with which the member gets it; null: the studio decides, or has decided
     */
    public static NewMail about(Booking booking, Slot before, Resource resource, Member member, Token confirmation) {
        return about(booking, before, resource, member, confirmation, false);
    }

    /** Describes the booking, and mentions it if the member got the seat from the waitlist. */
    public static NewMail about(
            Booking booking, Slot before, Resource resource, Member member, Token confirmation, boolean fromWaitlist) {
        String kind = switch (booking.state().status()) {
            case PENDING -> RECEIVED;
            case CONFIRMED -> before == null ? CONFIRMED : CHANGED;
            case FAILED -> FAILED;
            case CANCELLED -> CANCELLED;
        };
        Instant end = booking.slot().end();
        Instant dayAfter = booking.state().fixedAt().plus(A_DAY); // a request can fail when its time has begun
        return new NewMail(
                kind, booking.id(), booking.id().toString(), member.email(), member.locale(),
                contents(kind, booking, resource, member, before, confirmation, fromWaitlist), null,
                booking.wasCancelledAfterwards() ? null : kind.equals(FAILED) && dayAfter.isAfter(end) ? dayAfter : end);
    }

    /** About a booking that was cancelled while it was still a request. */
    public static NewMail requestCancelled(Booking booking, Resource resource, Member member) {
        return new NewMail(
                CANCELLED, booking.id(), booking.id().toString(), member.email(), member.locale(),
                contents(CANCELLED, booking, resource, member, null, null, false).withoutCalendarEntry(), null,
                booking.slot().end());
    }

    /** Waits for no other mail, so that it can be withdrawn. */
    public static NewMail reminder(Booking booking, Resource resource, Member member, Token unsubscribe) {
        return new NewMail(
                REMINDER, booking.id(), null, member.email(), member.locale(),
                contents(REMINDER, booking, resource, member, null, unsubscribe, false),
                booking.slot().start().minus(resource.reminderLead()), booking.slot().start()).asBulk();
    }

    /** To the studio, which knows its members by name. */
    public static NewMail toApprove(
            Booking booking, Resource resource, Member member, EmailAddress operators, Locale locale) {
        Contents contents = new Contents(
                resource.studio().letterhead(locale), resource.studio().words(TO_APPROVE, locale), booking.id(),
                booking.revision(), booking.state(), member.name(), resource.name().in(locale),
                resource.place(locale), resource.rules().zone(), resource.rules().zone(), booking.slot(), null,
                booking.state().fixedAt(), null, false);
        return new NewMail(
                TO_APPROVE, booking.id(), null, operators, locale, contents, null, booking.state().holdUntil());
    }

    /** About a booking that nobody made, to somebody who writes what this mail says: see {@link Studio#words}. */
    public static NewMail sample(String mail, Studio studio, Member writer) {
        Locale locale = writer.locale();
        Texts texts = new Texts(locale);
        Instant start = LocalDateTime.parse("2027-12-17T19:00").atZone(studio.zone()).toInstant();
        Slot slot = Slot.of(start, Duration.ofMinutes(50));
        Slot before = Slot.of(start.minus(Duration.ofDays(1)), slot.length());
        Instant requestedAt = before.start().minus(A_DAY);
        BookingState state = BookingState.pending(before.start(), requestedAt); // so it enters no calendar
        Contents contents = new Contents(
                studio.letterhead(locale), studio.words(mail, locale), writer.id(), 0, state, writer.name(),
                texts.get("sample.what"), texts.get("sample.where"), studio.zone(), writer.zone(), slot, before,
                before.start(), mail.equals(RECEIVED) ? null : "sample", false);
        String kind = mail.equals(TO_CONFIRM) ? RECEIVED : mail.split("\\.")[0];
        return new NewMail(kind, writer.id(), null, writer.email(), locale, contents, null, null);
    }

    private static Contents contents(
            String kind, Booking booking, Resource resource, Member member, Slot before, Token token,
            boolean fromWaitlist) {
        Locale locale = member.locale();
        BookingState state = booking.state();
        Object cause = state.failure() != null ? state.failure() : state.cancelledBy();
        String text = kind.equals(RECEIVED) && token != null ? TO_CONFIRM : kind;
        MailWords words = resource.studio().words(cause == null ? text : text + "." + cause, locale);
        Texts texts = new Texts(locale);
        if (fromWaitlist) {
            words = words.withRemark(texts.get("waitlist.promoted"));
        }
        if (fromWaitlist && state.status() == BookingState.Status.CONFIRMED) {
            words = words.withSubject(texts.get("waitlist.promoted.subject", "{when}", "{what}"));
        }
        if (state.cancelledBy() == Actor.MEMBER) {
            state = BookingState.cancelled(Actor.MEMBER, null, state.fixedAt()); // a stranger may have typed the reason
        }
        boolean named = member.emailConfirmed();
        return new Contents(
                resource.studio().letterhead(locale), named ? words : words.nameless(texts),
                booking.id(), booking.revision(), state, named ? member.name() : null, resource.name().in(locale),
                resource.place(locale), resource.rules().zone(), member.zone(), booking.slot(), before,
                resource.freeCancelUntil(booking), token == null ? null : token.text(), false);
    }

    /** Whether emails of this kind go to staff, so that members must not see them listed. */
    public static boolean isForStaff(String kind) {
        return kind.equals(TO_APPROVE) || kind.startsWith("staff-");
    }
}
