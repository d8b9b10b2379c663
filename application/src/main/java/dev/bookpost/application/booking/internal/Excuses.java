package dev.bookpost.application.booking.internal;

import dev.bookpost.application.booking.BookingLifecycle;
import dev.bookpost.application.booking.BookingLocks;
import dev.bookpost.domain.booking.Booking;
import dev.bookpost.domain.booking.Resource;
import dev.bookpost.domain.member.Member;
import dev.bookpost.domain.notice.Notice;
import dev.bookpost.domain.notice.internal.SummaryNotice;
import dev.bookpost.domain.outbox.NewMail;
import dev.bookpost.domain.text.Texts;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;

/** Excuses locked bookings, which returns their visits. */
@NullMarked
public record Excuses(BookingLifecycle lifecycle, BookingLocks locks) {

    /** A member who cancelled late was told that it counts, and so is told that it no longer does. */
    public Booking grant(Booking booking) {
        if (booking.details().waived()) {
            return booking;
        }
        Booking excused = lifecycle.annotate(locks, booking, booking.details().asWaived());
        if (booking.details().cancelledLate() && !locks.isErased(booking.memberId())) {
            Member member = locks.member(booking.memberId());
            if (member.hasEmail()) {
                locks.tx().outbox().add(email(excused, member));
            }
        }
        return excused;
    }

    private NewMail email(Booking booking, Member member) {
        Resource resource = locks.resource(booking.resourceId());
        Locale locale = member.locale();
        Texts texts = new Texts(locale);
        boolean closed = resource.rules().isClosed(booking.slot());
        List<String> sentences = new ArrayList<>();
        sentences.add(texts.get(closed ? "cancellation-excused.closed" : "cancellation-excused.staff"));
        sentences.addAll(new Remarks(new BookingFacts(locks.tx()), texts).cost(List.of(booking)));
        Notice notice = new Notice(
                resource.studio().letterhead(locale),
                resource.name().in(locale),
                resource.rules().zone(),
                List.of(booking.slot()),
                String.join(" ", sentences),
                "/bookings/" + booking.id(),
                null);
        // The booking's group keeps this email behind the cancellation that it corrects.
        return new NewMail(
                SummaryNotice.CANCELLATION_EXCUSED,
                booking.id(),
                booking.id().toString(),
                member.email(),
                locale,
                new SummaryNotice(notice, List.of()),
                null,
                null);
    }
}
