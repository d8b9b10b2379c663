package dev.bookpost.application.studio.emails;

import dev.bookpost.application.studio.bookingfacts.BookingFacts;
import dev.bookpost.domain.outbox.contents.NewMail;
import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.notice.Notice;
import dev.bookpost.domain.studio.text.Texts;
import dev.bookpost.domain.studio.text.Times;
import dev.bookpost.domain.studio.time.Slot;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;

/** The email that offers a waiting member a seat. */
@NullMarked
public record OfferEmail(BookingFacts facts) {

    /** Queues it for an offer that is still open. */
    public void send(Booking offer, Resource resource, Member member) {
        Locale locale = member.locale();
        ZoneId zone = resource.rules().zone();
        Notice notice = new Notice(
                resource.studio().letterhead(locale),
                title(resource, offer.slot(), locale),
                zone,
                List.of(offer.slot()),
                new Times(new Texts(locale), zone).dayAndClock(offer.state().holdUntil()),
                "/bookings/" + offer.id(),
                offer.createdAt());
        facts.tx()
                .outbox()
                .add(new NewMail(
                        Notice.WAITLIST_OFFER,
                        offer.id(),
                        null,
                        member.email(),
                        locale,
                        notice,
                        null,
                        offer.slot().end()));
    }

    /** The text's one argument is the deadline, so the teacher is named beside the resource. */
    public String title(Resource resource, Slot slot, Locale locale) {
        String teacher = facts.teacher(resource, slot);
        return resource.name().in(locale) + (teacher.isEmpty() ? "" : " · " + teacher);
    }
}
