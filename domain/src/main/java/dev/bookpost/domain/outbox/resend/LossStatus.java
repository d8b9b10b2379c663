package dev.bookpost.domain.outbox.resend;

import static java.util.Objects.requireNonNull;

import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.domain.outbox.bounces.BounceDetails;
import dev.bookpost.domain.outbox.health.LossCause;
import dev.bookpost.domain.outbox.health.UndeliveredEmail;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Whether an email is undelivered, and what has been done about that.
 *
 * <p>Suppose that Ann's receipt bounces. It is now an open loss. An operator queues a copy for her, which repairs it at once. If that
 * copy bounces, is skipped or dies, the copy is the loss. If an operator discards the copy, the receipt is open again.
 *
 * @param loss null unless the email bounced or was skipped. A dead, erased or otherwise discarded email has none
 * @param bounce the details of its bounce, if it has one
 * @param hasUncertainCopy whether one of its later copies had an attempt without a reply
 * @param endedBeforeRestore whether a restored backup has it as finished or dead. Someone may have resent it since that backup
 */
@NullMarked
public record LossStatus(
        @Nullable UndeliveredEmail loss,
        BounceDetails bounce,
        @Nullable Instant dismissedAt,
        Repair repair,
        boolean hasUncertainCopy,
        boolean isCopy,
        boolean endedBeforeRestore) {

    /** That of an email about which nothing is known. */
    public static final LossStatus NONE =
            new LossStatus(null, BounceDetails.NONE, null, Repair.NONE, false, false, false);

    /** Whether it is undelivered, and neither repaired nor dismissed. Every count, list, report and action uses this rule. */
    public boolean isOpen() {
        return loss != null && dismissedAt == null && !isRepaired();
    }

    /** Returns its loss if that is open. */
    public Optional<UndeliveredEmail> openLoss() {
        return isOpen() ? Optional.ofNullable(loss) : Optional.empty();
    }

    /** Whether it is open, and already was at that time. */
    public boolean isOpenSince(Instant time) {
        return isOpen()
                && !requireNonNull(loss).at().isAfter(time)
                && !(repair instanceof Repair.Undone undone && undone.at().isAfter(time));
    }

    /** Whether the provider has put its recipient on the provider's own suppression list, as far as this email shows. */
    public boolean isListed() {
        return bounce.isListed() || (loss != null && loss.cause().equals(LossCause.LISTED));
    }

    /** Whether it was lost and is dismissed. An email can also be dismissed in case it bounces later. */
    public boolean isDismissedLoss() {
        return loss != null && dismissedAt != null;
    }

    /** Whether a later copy has taken its place. */
    public boolean isRepaired() {
        return repair instanceof Repair.Provisional || repair instanceof Repair.Final;
    }

    /** Whether it can never open again, so that a store may {@linkplain LossRepository#markClosed mark} it. */
    public boolean isClosed() {
        return dismissedAt != null || repair instanceof Repair.Final;
    }

    /** Whether the email with this status does not count as sent, although its recipient may have it, or a discarded copy of it. */
    public boolean mayHaveArrived(TrackedMail email) {
        boolean countsAsSent = email.state() == MailState.SENT && !email.bounced();
        return mayHaveArrived(email.uncertain() && !countsAsSent)
                || (endedBeforeRestore && email.state() == MailState.DEAD);
    }

    /** The same for an undelivered email. Takes whether it had an attempt without a reply. */
    public boolean mayHaveArrived(boolean isUncertain) {
        return isUncertain
                || (isOpen() && (hasUncertainCopy || endedBeforeRestore))
                || (loss != null && loss.cause().equals(LossCause.FORWARD));
    }
}
