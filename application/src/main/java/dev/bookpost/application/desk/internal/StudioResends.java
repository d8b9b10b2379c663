package dev.bookpost.application.desk.internal;

import dev.bookpost.application.member.Access;
import dev.bookpost.application.outbox.internal.operations.Operator;
import dev.bookpost.application.outbox.internal.resend.CopyRequest;
import dev.bookpost.application.outbox.internal.resend.ResendEmailsUseCase;
import dev.bookpost.application.outbox.internal.resend.ResendTransactions;
import dev.bookpost.application.outbox.internal.resend.ServiceEmails;
import dev.bookpost.domain.Refusal;
import dev.bookpost.domain.Transaction;
import dev.bookpost.domain.Transactions;
import dev.bookpost.domain.booking.Booking;
import dev.bookpost.domain.booking.BookingRepository;
import dev.bookpost.domain.member.Member;
import dev.bookpost.domain.notice.Notice;
import dev.bookpost.domain.notice.internal.DetailsNotice;
import dev.bookpost.domain.notice.internal.SummaryNotice;
import dev.bookpost.domain.outbox.MailDesk;
import dev.bookpost.domain.outbox.MailPreview;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.domain.outbox.internal.resend.ResendRefusedException;
import dev.bookpost.domain.studio.StudioRepositories;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Lets the studio's staff use {@link ResendEmailsUseCase}. Operators can resend any email, and the front desk those about bookings. */
@NullMarked
public record StudioResends(Transactions transactions, MailPreview preview) implements ResendTransactions {

    /** Members' booking emails, except reminders. The last four can be read, but not resent, because nothing shows that they are still true. */
    public static final Set<String> KEPT_KINDS = Stream.of(
                    BookingEmailRules.OF_ONE_BOOKING,
                    BookingEmailRules.OF_SERIES.keySet(),
                    BookingEmailRules.OTHER_NOTICES.keySet(),
                    Set.of(
                            SummaryNotice.CLASS_MOVED,
                            DetailsNotice.KIND,
                            Notice.TEACHER_CHANGED,
                            Notice.WAITLIST_ENDED))
            .flatMap(Set::stream)
            .collect(Collectors.toUnmodifiableSet());

    @Override
    public <R> R resending(BiFunction<MailDesk, ServiceEmails, R> work) {
        return transactions.call(tx -> work.apply(tx.mailDesk(), new BookingEmailRules(tx)));
    }

    /** Returns the use case, with the studio's rules for its own emails. */
    public ResendEmailsUseCase as(Operator operator) {
        return new ResendEmailsUseCase(this, operator, preview, id -> {});
    }

    /** Queues a copy of any email, and returns the copy. */
    public TrackedMail resend(Member operator, UUID emailId) {
        Access.toChange(operator);
        return explainingRefusal(() -> asStaff(operator).sendCopy(emailId, CopyRequest.to(null)));
    }

    /** Queues a copy of the latest email that a member was sent about a booking, apart from reminders. */
    public void resendLatest(Member actor, UUID bookingId) {
        Access.toRunDesk(actor);
        Booking booking = transactions.call(tx -> tx.bookings().find(bookingId)).orElseThrow(Refusal::notFound);
        TrackedMail latest =
                transactions.call(tx -> tx.outbox().about(withRestOfSeries(tx, booking))).reversed().stream()
                        .filter(email -> KEPT_KINDS.contains(email.kind())
                                && email.referenceText() == null
                                && email.state() != MailState.WITHDRAWN)
                        .filter(email -> email.reference().equals(bookingId) || mightMentionDate(actor, email, booking))
                        .findFirst()
                        .orElseThrow(() -> Refusal.because(Refusal.Code.WRONG_STATE, "booking.resend.none"));
        explainingRefusal(() -> asStaff(actor).sendCopy(latest.id(), CopyRequest.FIRST));
    }

    /** An email about several dates of a series refers only to the first of them. */
    private static List<UUID> withRestOfSeries(Transaction tx, Booking booking) {
        UUID seriesId = booking.details().seriesId();
        return seriesId == null
                ? List.of(booking.id())
                : tx
                        .bookings()
                        .withMembers(new BookingRepository.Filter(
                                null, booking.resourceId(), booking.memberId(), null, null))
                        .keySet()
                        .stream()
                        .filter(other -> seriesId.equals(other.details().seriesId()))
                        .map(Booking::id)
                        .toList();
    }

    /** Whether an email about a series lists this date. One that cannot be read counts, so that staff are told why it cannot be resent. */
    private boolean mightMentionDate(Member actor, TrackedMail email, Booking booking) {
        return BookingEmailRules.OF_SERIES.get(email.kind()) == booking.state().status()
                && asStaff(actor)
                        .contents(email.id())
                        .map(contents -> transactions
                                .call(tx -> new BookingEmailRules(tx).timesIn(contents))
                                .contains(booking.slot()))
                        .orElse(true);
    }

    /** Queues copies of the failed emails behind these entries of the call list. An entry whose email is refused stays there. */
    public void resendCall(Member actor, UUID memberId, List<Long> entryIds) {
        Access.toRunDesk(actor);
        List<UUID> failed = transactions.call(tx -> StudioRepositories.of(tx)
                .calls()
                .map(calls -> calls.failedEmails(memberId, entryIds))
                .orElse(List.of()));
        List<Refusal> refusals = new ArrayList<>();
        for (UUID emailId : failed) {
            try {
                explainingRefusal(() -> asStaff(actor).sendCopy(emailId, CopyRequest.FIRST));
            } catch (Refusal refusal) {
                refusals.add(refusal);
            }
        }
        if (!failed.isEmpty() && refusals.size() == failed.size()) {
            throw refusals.getLast();
        }
    }

    private static TrackedMail explainingRefusal(Supplier<TrackedMail> resend) {
        try {
            return resend.get();
        } catch (ResendRefusedException e) {
            Refusal.Code code = switch (e.reason()) {
                case NOT_FOUND -> Refusal.Code.NOT_FOUND;
                case SUPPRESSED -> Refusal.Code.SUPPRESSED;
                default -> Refusal.Code.WRONG_STATE;
            };
            throw Refusal.because(code, e.reason().textKey());
        }
    }

    /** The caller has checked that this member may resend the email. */
    private ResendEmailsUseCase asStaff(Member actor) {
        return as(new Operator(actor.email().value(), true, false, true));
    }
}
