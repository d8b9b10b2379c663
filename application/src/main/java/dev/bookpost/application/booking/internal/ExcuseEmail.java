package dev.bookpost.application.booking.internal;

import dev.bookpost.domain.Transaction;
import dev.bookpost.domain.booking.Booking;
import dev.bookpost.domain.booking.Resource;
import dev.bookpost.domain.member.Member;
import dev.bookpost.domain.notice.Notice;
import dev.bookpost.domain.notice.internal.SummaryNotice;
import dev.bookpost.domain.outbox.NewMail;
import dev.bookpost.domain.text.Texts;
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
