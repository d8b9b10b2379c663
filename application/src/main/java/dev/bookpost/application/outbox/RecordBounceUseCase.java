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

    /** Whether a report was recorded, or why not. */
    public enum Result {
        RECORDED,
        NOT_A_BOUNCE,
        NO_RECIPIENT,
        NO_TRACKING_CODE,
        UNMATCHED,
        ALREADY_RECORDED
    }

    private final BounceRepository bounces;
    private final Consumer<EmailAddress> onComplaint;

    /** Takes what to do about a complaint. After a crash, it can be called again for the same one. */
    public RecordBounceUseCase(BounceRepository bounces, Consumer<EmailAddress> onComplaint) {
        this.bounces = bounces;
        this.onComplaint = onComplaint;
    }

    /** Returns whether the report was recorded. Unmatched, forged and repeated reports change nothing. */
    public boolean record(BounceReport report) {
        return process(report) == Result.RECORDED;
    }

    /** Like {@link #record}, but also says why a report was not recorded. */
    public Result process(BounceReport report) {
        if (report.type() == BounceType.NONE) {
            return Result.NOT_A_BOUNCE;
        }
        Optional<EmailAddress> recipient =
                Optional.ofNullable(report.recipient()).flatMap(EmailAddress::parse);
        if (recipient.isEmpty()) {
            return Result.NO_RECIPIENT;
        }
        if (report.codes().isEmpty()) {
            return Result.NO_TRACKING_CODE;
        }
        Optional<TrackingCode> match = report.codes().stream()
                .filter(code -> bounces.awaits(code, recipient.get(), report.type()))
                .findFirst();
        if (match.isEmpty()) {
            boolean isOurs = report.codes().stream().anyMatch(code -> bounces.matches(code, recipient.get()));
            return isOurs ? Result.ALREADY_RECORDED : Result.UNMATCHED;
        }
        if (report.type() == BounceType.COMPLAINT) {
            onComplaint.accept(recipient.get()); // first, because a recorded report is never handled again
        }
        return bounces.add(match.get().emailId(), report.type(), report.status())
                ? Result.RECORDED
                : Result.ALREADY_RECORDED;
    }
}
