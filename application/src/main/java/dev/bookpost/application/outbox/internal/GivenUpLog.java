package dev.bookpost.application.outbox.internal;

import dev.bookpost.application.outbox.DispatchObserver;
import dev.bookpost.domain.outbox.Mail;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs every email that ends without being sent. */
@NullMarked
final class GivenUpLog {

    private static final Logger log = LoggerFactory.getLogger(GivenUpLog.class);

    private GivenUpLog() {}

    /** Returns an observer that logs, and passes everything on to the given one. */
    static DispatchObserver before(DispatchObserver next) {
        return new WrittenEmails(GivenUpLog::logIfGivenUp, next);
    }

    private static void logIfGivenUp(Mail mail) {
        switch (mail.progress().state()) {
            case DEAD -> warn(mail, "is dead: " + mail.progress().reason());
            case DISCARDED -> warn(mail, "was discarded: " + mail.progress().reason());
            case EXPIRED -> warn(mail, "expired before it could be sent");
            default -> {}
        }
    }

    private static void warn(Mail mail, String what) {
        log.atWarn()
                .addKeyValue("mail", mail.id())
                .addKeyValue("reference", mail.reference())
                .log("Email {} about {} {}", mail.id(), mail.reference(), what);
    }
}
