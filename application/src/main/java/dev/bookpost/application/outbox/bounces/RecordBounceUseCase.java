package dev.bookpost.application.outbox.bounces;

import dev.bookpost.domain.outbox.BounceType;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.domain.outbox.bounces.BounceDetails;
import dev.bookpost.domain.outbox.bounces.BounceDiagnosis;
import dev.bookpost.domain.outbox.bounces.BounceReport;
import dev.bookpost.domain.outbox.bounces.BounceRepository;
import dev.bookpost.domain.outbox.contents.TrackingCode;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiConsumer;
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
    private final BiConsumer<UUID, BounceType> onRecorded;

    /** Takes what to do about a complaint. After a crash, it can be called again for the same one. */
    public RecordBounceUseCase(BounceRepository bounces, Consumer<EmailAddress> onComplaint) {
        this(bounces, onComplaint, (id, type) -> {});
    }

    /** Also takes what to do once a report about an email has been recorded. */
    public RecordBounceUseCase(
            BounceRepository bounces, Consumer<EmailAddress> onComplaint, BiConsumer<UUID, BounceType> onRecorded) {
        this.bounces = bounces;
        this.onComplaint = onComplaint;
        this.onRecorded = onRecorded;
    }

    /** Returns whether the report was recorded, or why not. Unmatched, forged and repeated reports change nothing. */
    public Result process(BounceReport report) {
        if (report.type() == BounceType.NONE) {
            return Result.NOT_A_BOUNCE;
        }
        Optional<EmailAddress> recipient =
                Optional.ofNullable(report.recipient()).flatMap(EmailAddress::parseAnyHost);
        if (report.type() == BounceType.COMPLAINT && !report.codes().isEmpty() && isHidden(recipient)) {
            recipient = report.codes().stream()
                    .flatMap(code -> bounces.recipientOf(code).stream())
                    .findFirst();
            return recipient.map(address -> process(report, address)).orElse(Result.UNMATCHED);
        }
        return recipient.map(address -> process(report, address)).orElse(Result.NO_RECIPIENT);
    }

    /** Records what the application itself has learned about an email, and so needs no proof. Returns whether that was new. */
    public boolean recordTrusted(TrackedMail email, BounceType type, String explanation) {
        Optional<EmailAddress> recipient = EmailAddress.parseAnyHost(email.recipient()); // none once it is erased
        if (type == BounceType.NONE || recipient.isEmpty() || bounces.has(email.id(), type)) {
            return false;
        }
        boolean isComplaint = type == BounceType.COMPLAINT;
        if (isComplaint) {
            onComplaint.accept(recipient.get()); // first, because a recorded report is never handled again
        }
        String words = new Reply(0, explanation).withoutAddresses();
        String stated = isComplaint ? null : BounceDiagnosis.status(words);
        String status = type == BounceType.SOFT ? BounceDiagnosis.refine(stated, words) : stated;
        BounceReport report = new BounceReport(
                email.recipient(),
                type,
                status,
                List.of(),
                BounceDetails.of(isComplaint ? "" : explanation, false, false));
        return add(email.id(), type, report) == Result.RECORDED;
    }

    /** Mailbox providers often remove or mask the address of the person who complained. */
    private static boolean isHidden(Optional<EmailAddress> recipient) {
        return recipient.isEmpty() || recipient.get().value().startsWith("redacted@");
    }

    private Result process(BounceReport report, EmailAddress recipient) {
        if (report.codes().isEmpty()) {
            return Result.NO_TRACKING_CODE;
        }
        Optional<TrackingCode> match = report.codes().stream()
                .filter(code -> bounces.awaits(code, recipient, report.type()))
                .findFirst();
        if (match.isEmpty()) {
            return report.codes().stream()
                    .filter(code -> bounces.matches(code, recipient))
                    .findFirst()
                    .map(code -> processRepeated(code.emailId(), report))
                    .orElseGet(() -> processCombined(report, recipient));
        }
        if (report.type() == BounceType.COMPLAINT) {
            onComplaint.accept(recipient); // first, because a recorded report is never handled again
        }
        return add(match.get().emailId(), report.type(), report);
    }

    /** The email has a report of this type. The store keeps the new one in its place if it is about a later attempt. */
    private Result processRepeated(UUID id, BounceReport report) {
        BounceType type = report.type();
        return type == BounceType.COMPLAINT ? Result.ALREADY_RECORDED : add(id, type, report);
    }

    /** Any recipient of a combined message could forge a report about another, so it is recorded without any effect. */
    private Result processCombined(BounceReport report, EmailAddress recipient) {
        BounceType type = report.type() == BounceType.HARD ? BounceType.SOFT : report.type();
        return report.codes().stream()
                .flatMap(code -> bounces.findCombined(code).stream())
                .filter(code -> bounces.matches(code, recipient))
                .findFirst()
                .map(code -> add(code.emailId(), type, report))
                .orElse(Result.UNMATCHED);
    }

    private Result add(UUID id, BounceType type, BounceReport report) {
        if (!bounces.add(id, type, report.status(), report.details())) {
            return Result.ALREADY_RECORDED;
        }
        onRecorded.accept(id, type);
        return Result.RECORDED;
    }
}
