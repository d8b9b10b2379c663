package dev.bookpost.domain.outbox.resend;

import static java.util.Objects.requireNonNullElse;

import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.MessageContent;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.capture.Captures;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Which finished emails keep their contents, and for how long. Zero keeps nothing.
 *
 * @param applicationPeriod for the emails that applications enqueue
 * @param servicePeriod for the booking service's own emails
 * @param skippedPeriod replaces both for an email that is skipped for a suppression, because that was never sent
 * @param serviceKinds the service's kinds that may be kept. It is empty in any other host, which leaves those emails alone
 * @param isExplicit whether {@code keep-contents} is set. Only then do the periods also apply to what is already kept
 */
@NullMarked
public record KeepPolicy(
        Duration applicationPeriod,
        Duration servicePeriod,
        Duration skippedPeriod,
        Set<String> serviceKinds,
        boolean isExplicit) {

    /** The size of the largest contents that are kept, in their stored form. */
    public static final int MAX_BYTES = 1024 * 1024;

    public static final KeepPolicy NOTHING =
            new KeepPolicy(Duration.ZERO, Duration.ZERO, Duration.ZERO, Set.of(), false);

    private static final Duration SERVICE_DEFAULT = Duration.ofDays(7);

    /** Takes the option {@code keep-contents}, or null if it is not set. */
    public static KeepPolicy of(@Nullable Duration option, Duration retention, Set<String> serviceKinds) {
        Duration servicePeriod = serviceKinds.isEmpty() ? Duration.ZERO : requireNonNullElse(option, SERVICE_DEFAULT);
        return new KeepPolicy(
                Collections.min(List.of(requireNonNullElse(option, Duration.ZERO), retention)),
                Collections.min(List.of(servicePeriod, retention)),
                option != null && option.isZero() ? Duration.ZERO : retention,
                serviceKinds,
                option != null);
    }

    /** Returns the policy whose two periods apply to this email. */
    public KeepPolicy forEmail(Mail email) {
        return email.progress().reason() == Reason.SUPPRESSED
                ? new KeepPolicy(
                        skippedPeriod,
                        serviceKinds.isEmpty() ? Duration.ZERO : skippedPeriod,
                        skippedPeriod,
                        serviceKinds,
                        isExplicit)
                : this;
    }

    /** Whether to offer this email to the store. The store has the last word, because the contents may not be loaded here. */
    public boolean mayKeep(Mail email) {
        boolean hasPeriod =
                applicationPeriod.isPositive() || (servicePeriod.isPositive() && !MessageContent.isPayloadOf(email));
        return hasPeriod
                && isSentOrSkipped(email.progress().state(), email.progress().reason())
                && !Captures.wasCaptured(email);
    }

    /** Whether an email has ended in one of the two ways that keep its contents. */
    public static boolean isSentOrSkipped(MailState state, @Nullable Reason reason) {
        return state == MailState.SENT || (state == MailState.DISCARDED && reason == Reason.SUPPRESSED);
    }
}
