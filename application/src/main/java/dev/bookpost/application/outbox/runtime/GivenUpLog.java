package dev.bookpost.application.outbox.runtime;

import dev.bookpost.application.outbox.dispatch.DispatchObserver;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.domain.outbox.rules.RecipientLimit;
import dev.bookpost.domain.outbox.runtime.EmailNames;
import dev.bookpost.domain.outbox.store.OutboxStore;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs every email that ends without being sent.
 *
 * @param traceIds gives the trace of the request that enqueued an email, so that a search of the log for it finds the warning
 */
@NullMarked
record GivenUpLog(OutboxStore store, Function<Mail, Optional<String>> traceIds) {

    private static final Logger log = LoggerFactory.getLogger(GivenUpLog.class);
    private static final String SUPPRESSION =
            "has a recipient that was reported not to exist, or that the provider has blocked, and stays suppressed until that is lifted. It ";

    /** Returns an observer that logs, and passes everything on to the given one. */
    DispatchObserver before(DispatchObserver next) {
        return new WrittenEmails(this::logIfGivenUp, next);
    }

    private void logIfGivenUp(Mail mail) {
        Reason reason = mail.progress().reason();
        switch (mail.progress().state()) {
            case DEAD ->
                warn(mail, "is dead: " + reason + (reason == RecipientLimit.REASON ? " (over max-per-recipient)" : ""));
            case DISCARDED -> warn(mail, (reason == Reason.SUPPRESSED ? SUPPRESSION : "") + "was discarded: " + reason);
            case EXPIRED -> warn(mail, "expired before it could be sent");
            default -> {}
        }
    }

    private void warn(Mail mail, String what) {
        log.atWarn()
                .addKeyValue("mail", mail.id())
                .addKeyValue("reference", mail.reference())
                .log(
                        "Email {} {}{}",
                        EmailNames.of(mail, referenceText(mail)),
                        what,
                        traceIds.apply(mail).map(id -> " (trace " + id + ")").orElse(""));
    }

    /** A claimed email has only the UUID under which its reference is indexed. */
    private @Nullable String referenceText(Mail mail) {
        try {
            return EmailNames.hasReference(mail)
                    ? store.find(mail.id()).map(TrackedMail::referenceText).orElse(null)
                    : null;
        } catch (RuntimeException e) {
            log.debug("Could not read the reference of email {}", mail.id(), e);
            return null;
        }
    }
}
