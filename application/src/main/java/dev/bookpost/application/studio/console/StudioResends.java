package dev.bookpost.application.studio.console;

import dev.bookpost.application.outbox.events.FailureEvents;
import dev.bookpost.application.outbox.operations.Operator;
import dev.bookpost.application.outbox.resend.CopyRequest;
import dev.bookpost.application.outbox.resend.ResendEmailsUseCase;
import dev.bookpost.application.outbox.resend.ResendTransactions;
import dev.bookpost.application.outbox.resend.ServiceEmails;
import dev.bookpost.application.studio.access.Access;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.domain.outbox.capture.MailPreview;
import dev.bookpost.domain.outbox.resend.ResendRefusedException;
import dev.bookpost.domain.outbox.store.OperatorRepository;
import dev.bookpost.domain.studio.Transactions;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.notice.DetailsNotice;
import dev.bookpost.domain.studio.notice.Notice;
import dev.bookpost.domain.studio.notice.SummaryNotice;
import dev.bookpost.domain.studio.refusal.Refusal;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Lets the studio's operators use {@link ResendEmailsUseCase}, with the rules for the studio's own emails. */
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
    public <R> R resending(BiFunction<OperatorRepository, ServiceEmails, R> work) {
        return transactions.call(tx -> work.apply(tx.emails(), new BookingEmailRules(tx)));
    }

    /** Returns the use case, with the studio's rules for its own emails. */
    public ResendEmailsUseCase as(Operator operator) {
        return new ResendEmailsUseCase(this, operator, preview, FailureEvents.NONE);
    }

    /** Queues a copy of any email, and returns the copy. */
    public TrackedMail resend(Member operator, UUID emailId) {
        Access.toChange(operator);
        try {
            return as(new Operator(operator.email().value(), true, false, true))
                    .sendCopy(emailId, CopyRequest.to(null));
        } catch (ResendRefusedException e) {
            Refusal.Code code = switch (e.reason()) {
                case NOT_FOUND -> Refusal.Code.NOT_FOUND;
                case SUPPRESSED -> Refusal.Code.SUPPRESSED;
                default -> Refusal.Code.WRONG_STATE;
            };
            throw Refusal.because(code, e.reason().textKey());
        }
    }
}
