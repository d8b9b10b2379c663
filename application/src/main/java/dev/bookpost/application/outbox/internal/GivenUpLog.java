package dev.bookpost.application.outbox.internal;

import dev.bookpost.application.outbox.DispatchObserver;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.SendOutcome;
import java.time.Duration;
import java.util.Collection;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs every email that ends without being sent, and passes all events on to another observer. */
@NullMarked
record GivenUpLog(DispatchObserver next) implements DispatchObserver {

    private static final Logger log = LoggerFactory.getLogger(GivenUpLog.class);

    @Override
    public void claimed(Collection<Mail> mails, Duration time) {
        mails.forEach(GivenUpLog::logIfGivenUp);
        next.claimed(mails, time);
    }

    @Override
    public void attempted(SendOutcome outcome) {
        next.attempted(outcome);
    }

    @Override
    public void settled(Collection<Mail> mails, Duration time) {
        mails.forEach(GivenUpLog::logIfGivenUp);
        next.settled(mails, time);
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
