package dev.bookpost.http.outbox.console.visit;

import static java.util.Objects.requireNonNull;

import dev.bookpost.application.outbox.operations.EmailStatus;
import dev.bookpost.domain.outbox.Bounce;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.domain.outbox.bounces.BounceDiagnosis;
import dev.bookpost.domain.outbox.health.LossCause;
import dev.bookpost.domain.outbox.resend.LossStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What became of an email, in the words that a person would use. For example, an email whose state is {@code SENT} may have bounced.
 *
 * @param tone a CSS class
 * @param detail says why, or is empty
 */
public record Outcome(String name, String tone, String icon, String detail) {

    /** Names the outcome for one visitor. */
    public static Outcome of(EmailStatus email, Words words) {
        TrackedMail mail = email.mail();
        LossCause cause = email.cause();
        if (mail.state() == MailState.DEAD) {
            return new Outcome(
                    words.text("mail.state.DEAD"),
                    "bad",
                    "alert",
                    words.text(Words.keyOfDeath(mail, email.isSetAside()))
                            + (email.hasBouncedSinceBackup()
                                    ? " · " + words.text("outcome.bounced") + ": "
                                            + whyUndelivered(email, requireNonNull(cause), words)
                                    : ""));
        }
        if (mail.reason() == Reason.SUPPRESSED) {
            return new Outcome(words.text("outcome.skipped"), "bad", "x", words.text("reason.SUPPRESSED"));
        }
        if (mail.state() != MailState.SENT) {
            String icon = mail.finishedAt() == null ? "clock" : "x";
            return new Outcome(words.text("mail.state." + mail.state()), "off", icon, whyNotSent(email, words));
        }
        return cause == null ? accepted(email, words) : undelivered(email, cause, words);
    }

    private static Outcome undelivered(EmailStatus email, LossCause cause, Words words) {
        return new Outcome(
                words.text(email.failure() == null ? "outcome.bounced" : "outcome.notSent"),
                "bad",
                "alert",
                whyUndelivered(email, cause, words));
    }

    private static String whyUndelivered(EmailStatus email, LossCause cause, Words words) {
        return cause.equals(LossCause.NOT_SENT)
                ? words.text("mail.failed")
                : ownStatus(email)
                        .filter(any -> cause.isStatus())
                        .map(words::causeWithCode)
                        .orElseGet(() -> words.cause(cause));
    }

    /** Returns the code that the server gave. It is empty if the stored one may only be what the explanation's words imply. */
    private static Optional<String> ownStatus(EmailStatus email) {
        String explanation = email.loss().bounce().explanation();
        return Optional.ofNullable(email.mail().bounce())
                .map(Bounce::status)
                .filter(status -> !mayBeImplied(status, explanation, email.delivery() != null));
    }

    /** A provider's event can also imply a code by its category, such as "MailboxFull". */
    private static boolean mayBeImplied(String status, @Nullable String explanation, boolean hasProvider) {
        if (hasProvider && BounceDiagnosis.standsForOthers(status)) {
            return explanation == null || !explanation.contains(status);
        }
        return explanation != null && BounceDiagnosis.mayBeImplied(status, explanation);
    }

    private static Outcome accepted(EmailStatus email, Words words) {
        if (email.wasCaptured()) {
            return new Outcome(words.text("attempt.captured"), "off", "x", "");
        }
        String complaint = email.mail().bounce() == null ? "" : words.text("bounce.COMPLAINT");
        return new Outcome(
                words.text(email.deliveredAt() == null ? "mail.state.SENT" : "mail.delivered"), "ok", "ok", complaint);
    }

    private static String whyNotSent(EmailStatus email, Words words) {
        TrackedMail mail = email.mail();
        if (mail.reason() != null) {
            return email.loss().isRepaired() ? words.text("outcome.replaced") : words.text("reason." + mail.reason());
        }
        if (mail.bounce() != null) {
            return words.bounce(mail.bounce());
        }
        boolean isLater =
                mail.state() == MailState.PENDING && mail.nextAttemptAt().isAfter(words.now());
        return isLater ? words.text("mail.state.later", words.dayAndClock(mail.nextAttemptAt())) : "";
    }

    /** Says whether the email is a copy, and whether it was resent or dismissed. */
    public static String marksOf(EmailStatus email, Words words) {
        LossStatus loss = email.loss();
        List<String> keys = new ArrayList<>();
        if (loss.isCopy()) {
            keys.add("outcome.copy");
        }
        if (loss.isRepaired()) {
            keys.add("outcome.resent");
        } else if (loss.isDismissedLoss()) {
            keys.add("outcome.dismissed");
        }
        return keys.stream().map(words::text).collect(Collectors.joining(" · "));
    }
}
