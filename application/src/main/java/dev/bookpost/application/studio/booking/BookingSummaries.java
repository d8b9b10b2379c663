package dev.bookpost.application.studio.booking;

import dev.bookpost.application.studio.bookingfacts.BookingFacts;
import dev.bookpost.application.studio.bookingfacts.BookingView;
import dev.bookpost.application.studio.bookingfacts.Remarks;
import dev.bookpost.application.studio.emails.BookingEmails;
import dev.bookpost.domain.studio.Transactions;
import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.booking.BookingState;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.changepolicy.ChangePolicy;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.pass.Pass;
import dev.bookpost.domain.studio.text.Texts;
import dev.bookpost.domain.studio.time.Slot;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Gathers what the pages about one booking, or one time to book, say besides the booking itself. */
@NullMarked
public record BookingSummaries(Transactions transactions, Clock clock) {

    /**
     * The facts about a booking, with its texts in one language.
     *
     * @param teacher empty if there is none
     * @param cost sentences addressed to the member, if there is anything to say
     */
    public record Summary(ChangePolicy policy, String teacher, Optional<Pass> pass, String cost) {}

    /** The caller has checked that its user may see the booking. */
    public Summary of(Booking booking, Resource resource, Texts texts) {
        return transactions.call(tx -> {
            BookingFacts facts = new BookingFacts(tx);
            Remarks remarks = new Remarks(facts, texts);
            List<String> sentences = new ArrayList<>(remarks.releasedTime(booking, resource));
            if (booking.isAhead(clock.instant()) && !resource.isCalledOff(booking.slot())) {
                sentences.addAll(remarks.newLength(resource, List.of(booking.slot())));
            }
            sentences.addAll(remarks.cost(List.of(booking), resource, clock.instant()));
            BookingView view = BookingView.of(facts, booking, resource, clock.instant());
            return new Summary(
                    view.policy(),
                    view.teacher(),
                    facts.passes(List.of(booking)).stream().findFirst(),
                    String.join(" ", sentences));
        });
    }

    public ChangePolicy policy(Booking booking, Resource resource) {
        return transactions.call(tx -> new BookingFacts(tx).policy(booking, resource));
    }

    /** Says which dates a decision on this booking covers. For a request to move, names the old time. It may be empty. */
    public String request(Booking booking, Resource resource, Texts texts) {
        if (booking.details().seriesId() == null && booking.revision() == 0) {
            return "";
        }
        return transactions.call(tx -> new BookingEmails(new BookingFacts(tx))
                .describeRequest(new BookingFacts(tx).requestOf(booking, resource, clock.instant()), resource, texts));
    }

    /** Whether staff vouched for the address behind this pending booking. */
    public boolean isVouchedFor(Booking booking) {
        return booking.state().status() == BookingState.Status.PENDING
                && transactions.call(tx -> new BookingFacts(tx).isVouchedFor(booking));
    }

    public String teacher(Resource resource, Slot slot) {
        return transactions.call(tx -> new BookingFacts(tx).teacher(resource, slot));
    }

    public Optional<Pass> usablePass(Member member, Resource resource, Slot slot) {
        return transactions.call(tx -> new BookingFacts(tx).usablePass(member.id(), resource, slot));
    }
}
