package dev.bookpost.http.outbox.console.email;

import dev.bookpost.application.outbox.operations.EmailStatus;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.bounces.SuppressedAddress;
import dev.bookpost.domain.outbox.health.LossCause;
import dev.bookpost.http.outbox.console.visit.CauseAdvice;
import dev.bookpost.http.outbox.console.visit.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Tells a support agent what to do about one email.
 *
 * @param correctedAddress the one that its recipient has now, if that is another
 * @param suppression that of the recipient's current address, or null
 * @param hasContents whether the console could send it again
 * @param isOutdated whether a newer email or a changed booking keeps it from being sent again
 */
record Advice(
        Words words,
        EmailStatus email,
        @Nullable String correctedAddress,
        @Nullable SuppressedAddress suppression,
        boolean hasContents,
        boolean isOutdated) {

    private static final Set<String> ABOUT_ADDRESS = Set.of(
            "advice.HARD", "advice.LISTED", "advice.SUPPRESSED", "advice.unblocked", "advice.noLongerSuppressed");

    /** Returns the next steps in order, or none if the email is queued or was ended on purpose. */
    List<String> lines() {
        if (email.loss().isRepaired()) {
            return List.of(words.text("advice.resent"));
        }
        List<String> lines = new ArrayList<>();
        if (email.loss().dismissedAt() != null) {
            lines.add(words.text("advice.dismissed"));
        }
        lines.addAll(aboutOutcome());
        keyForPossibleArrival().map(words::text).ifPresent(lines::add);
        if (email.loss().isOpen() && email.mail().finishedAt() != null && !hasContents) {
            lines.add(words.text("advice.noContents"));
        }

        if (suppression != null) {
            lines.add(words.text(
                    "advice.suppressed",
                    words.dayAndClock(suppression.row().suppressedAt()),
                    words.whySuppressed(suppression)));
        }
        if ((correctedAddress == null && email.loss().isListed()) || (suppression != null && suppression.isListed())) {
            lines.add(words.text("advice.listed"));
        }
        return lines;
    }

    /** Once the address has been corrected, what happened at the earlier one needs no remedy. */
    private List<String> aboutOutcome() {
        List<String> lines = new ArrayList<>();
        if (isOutdated && (email.loss().isOpen() || email.mail().state() == MailState.DEAD)) {
            lines.add(words.text("advice.outdated"));
        }
        Optional<String> key = keyForOutcome();
        key.filter(each -> correctedAddress == null || !ABOUT_ADDRESS.contains(each))
                .map(words::text)
                .ifPresent(lines::add);
        if (key.isPresent() && correctedAddress != null) {
            lines.add(words.text("advice.corrected", correctedAddress));
        }
        return lines;
    }

    private Optional<String> keyForPossibleArrival() {
        if (email.hasBouncedSinceBackup()) {
            return Optional.of("advice.restored.bounced");
        }
        if (!email.mayHaveArrived()) {
            return Optional.empty();
        }
        if (email.loss().endedBeforeRestore() && !email.mail().uncertain()) {
            return Optional.of("advice.beforeRestore");
        }
        return email.mail().state() == MailState.DEAD
                ? Optional.of(email.isSetAside() ? "advice.restored" : "advice.uncertain")
                : Optional.empty();
    }

    private Optional<String> keyForOutcome() {
        LossCause cause = email.cause();
        return switch (email.mail().state()) {
            case DEAD ->
                email.isSetAside() ? Optional.ofNullable(cause).map(CauseAdvice::keyFor) : Optional.of(keyForDeath());
            case EXPIRED -> Optional.of("advice.expired");
            case SENT -> cause == null ? keyForAccepted() : Optional.of(CauseAdvice.keyFor(cause));
            case DISCARDED ->
                email.mail().reason() == Reason.SUPPRESSED
                        ? Optional.of(suppression == null ? "advice.unblocked" : "advice.SUPPRESSED")
                        : Optional.empty();
            default -> Optional.empty();
        };
    }

    private String keyForDeath() {
        return switch (Words.keyOfDeath(List.of(email.mail()))) {
            case "reason.NO_SUCH_ADDRESS" -> suppression == null ? "advice.noLongerSuppressed" : "advice.HARD";
            case "reason.ROLLED_BACK" -> "advice.rolledBack";
            default -> "advice.dead";
        };
    }

    private Optional<String> keyForAccepted() {
        if (email.mail().bounce() != null) {
            return Optional.of("advice.complaint");
        }
        return email.wasCaptured()
                ? Optional.empty()
                : Optional.of(email.deliveredAt() == null ? "advice.sent" : "advice.delivered");
    }
}
