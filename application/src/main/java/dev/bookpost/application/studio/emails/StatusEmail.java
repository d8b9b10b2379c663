package dev.bookpost.application.studio.emails;

import dev.bookpost.application.studio.bookingfacts.BookingFacts;
import dev.bookpost.domain.outbox.contents.NewMail;
import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.booking.BookingState;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.emails.BookingMails;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.member.Token;
import dev.bookpost.domain.studio.time.Slot;
import java.time.Instant;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The email that tells a member the status of one booking.
 *
 * @param needsAddress whether the booking waits for its member to confirm their address, so that the email needs a link
 */
@NullMarked
public record StatusEmail(ConfirmationLinks links, Booking booking, Member member, boolean needsAddress) {

    /** Takes whether the member's own requests wait for their address. */
    public static StatusEmail of(
            BookingFacts facts, Booking booking, Member member, boolean waitsForAddress, Instant now) {
        boolean needsAddress = booking.state().status() == BookingState.Status.PENDING
                && waitsForAddress
                && !facts.isVouchedFor(booking);
        return new StatusEmail(new ConfirmationLinks(facts.tx(), now), booking, member, needsAddress);
    }

    /** Returns the member with the address that the email goes to. */
    public Member recipient() {
        return needsAddress ? member.withUnconfirmed(links.addressOf(member)) : member;
    }

    /** Issues the link, if one is needed, so the member must be locked. */
    public NewMail write(Resource resource, @Nullable Slot movedFrom, boolean fromWaitlist) {
        Member recipient = recipient();
        Token confirmation = needsAddress ? links.issue(member, recipient.email()) : null;
        return BookingMails.about(booking, movedFrom, resource, recipient, confirmation, fromWaitlist);
    }
}
