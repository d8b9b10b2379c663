package dev.bookpost.application.studio.emails;

import dev.bookpost.application.studio.bookingfacts.BookingFacts;
import dev.bookpost.application.studio.bookingfacts.Remarks;
import dev.bookpost.domain.outbox.contents.NewMail;
import dev.bookpost.domain.studio.Transaction;
import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.notice.Notice;
import dev.bookpost.domain.studio.notice.SummaryNotice;
import dev.bookpost.domain.studio.text.Texts;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;

/** Tells a member that a cancellation which was recorded as late no longer counts. */
@NullMarked
public record ExcuseEmail(Transaction tx, Instant now) {

    public void send(Booking excused, Resource resource, Member member) {
        if (member.hasEmail()) {
            tx.outbox().add(compose(excused, resource, member));
        }
    }

    private NewMail compose(Booking booking, Resource resource, Member member) {
        Locale locale = member.locale();
        Texts texts = new Texts(locale);
        boolean closed = resource.isCalledOff(booking.slot());
        List<String> sentences = new ArrayList<>();
        sentences.add(texts.get(closed ? "cancellation-excused.closed" : "cancellation-excused.staff"));
        sentences.addAll(new Remarks(new BookingFacts(tx), texts).cost(List.of(booking), resource, now));
        Notice notice = BookingEmails.notice(
                resource,
                locale,
                List.of(booking.slot()),
                String.join(" ", sentences),
                "/bookings/" + booking.id(),
                now);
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
