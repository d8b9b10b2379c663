package dev.bookpost.application.outbox;

import dev.bookpost.domain.outbox.BounceReport;
import dev.bookpost.domain.outbox.BounceRepository;
import dev.bookpost.domain.outbox.BounceType;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.TrackingCode;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/** Records a bounce or complaint, if it proves that it is about an email that we sent to that recipient. */
@NullMarked
public final class RecordBounceUseCase {

    private final BounceRepository bounces;
    private final Consumer<EmailAddress> onComplaint;

    /** Takes what to do about a complaint. After a crash, it can be called again for the same one. */
    public RecordBounceUseCase(BounceRepository bounces, Consumer<EmailAddress> onComplaint) {
        this.bounces = bounces;
        this.onComplaint = onComplaint;
    }

    /** Returns whether the report was recorded. Unmatched, forged and repeated reports change nothing. */
    public boolean record(BounceReport report) {
        Optional<EmailAddress> recipient =
                Optional.ofNullable(report.recipient()).flatMap(EmailAddress::parse);
        if (report.type() == BounceType.NONE || recipient.isEmpty()) {
            return false;
        }
        Optional<TrackingCode> match = report.codes().stream()
                .filter(code -> bounces.awaits(code, recipient.get(), report.type()))
                .findFirst();
        if (match.isEmpty()) {
            return false;
        }
        if (report.type() == BounceType.COMPLAINT) {
            onComplaint.accept(recipient.get()); // first, because a recorded report is never handled again
        }
        return bounces.add(match.get().emailId(), report.type(), report.status());
    }
}
