package dev.bookpost.application.outbox.internal.blame;

import dev.bookpost.domain.outbox.Attempt;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailProgress;
import dev.bookpost.domain.outbox.Reply;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Reads and writes the evidence in an email's log, which outlives a process. Earlier releases cannot read a line with a new
 * field, so a failure at the fallback is marked at the start of its text.
 */
@NullMarked
final class AttemptLog {
    static final String AT_FALLBACK = "Fallback: ";
    static final String REFUSED_BY_FALLBACK = "Refused by the fallback: ";
    static final String FOR_FALLBACK = Attempt.NOTE + "the fallback, because the primary answered: ";

    private AttemptLog() {}

    /** Returns the email's attempts since its last requeue. The operator may have changed something before that. */
    static List<Attempt> attemptsOf(Mail mail) {
        return mail.log().stream()
                .filter(attempt -> attempt.at() != null && !attempt.at().isBefore(mail.dueAt()))
                .filter(attempt -> !attempt.recordsNoAttempt())
                .toList();
    }

    /** Returns the email with its notes, and with only one provider's attempts. */
    static Mail seenBy(boolean isFallback, Mail mail) {
        if (mail.log().isEmpty()) {
            return mail;
        }
        return mail.withLog(mail.log().stream()
                .filter(line -> line.recordsNoAttempt()
                        || isFallback == (startsWith(line, AT_FALLBACK) || startsWith(line, REFUSED_BY_FALLBACK)))
                .map(line -> startsWith(line, AT_FALLBACK)
                        ? new Attempt(line.at(), line.code(), line.text().substring(AT_FALLBACK.length()))
                        : line)
                .toList());
    }

    /** Returns the latest line since the last requeue that starts like this. */
    static Optional<Attempt> latest(String start, Mail mail) {
        return mail.log().reversed().stream()
                .filter(line -> startsWith(line, start)
                        && line.at() != null
                        && !line.at().isBefore(mail.dueAt()))
                .findFirst();
    }

    /** Adds a line. The log keeps only ten, and the fallback's latest refusal stays among them. */
    static Mail append(Mail mail, MailProgress progress, Reply reply) {
        Mail longer = mail.with(progress, reply);
        return latest(REFUSED_BY_FALLBACK, mail)
                .filter(refusal -> !longer.log().contains(refusal))
                .map(refusal -> longer.withLog(
                        Stream.concat(Stream.of(refusal), longer.log().stream().skip(1))
                                .toList()))
                .orElse(longer);
    }

    static boolean lastFailedAtFallback(Mail mail) {
        List<Attempt> attempts = attemptsOf(mail);
        return !attempts.isEmpty() && startsWith(attempts.getLast(), AT_FALLBACK);
    }

    static boolean hasLostLastReply(Mail mail) {
        List<Attempt> attempts = attemptsOf(mail);
        return mail.progress().uncertain() && !attempts.isEmpty() && isLostReply(attempts.getLast());
    }

    static Optional<Instant> firstLostReply(Mail mail) {
        return attemptsOf(mail).stream()
                .filter(AttemptLog::isLostReply)
                .map(Attempt::at)
                .findFirst();
    }

    /** That is silence after the message, or an HTTP timeout or server error. SMTP refuses an email with 550 and up. */
    private static boolean isLostReply(Attempt attempt) {
        int code = attempt.code();
        return (code == 0 || code == 408 || (code >= 500 && code < 550))
                && Stream.of("Cannot ", "EHLO:", "MAIL FROM ", "RCPT:", "DATA:")
                        .noneMatch(step -> startsWith(attempt, step));
    }

    private static boolean startsWith(Attempt line, String start) {
        return line.text() != null && line.text().startsWith(start);
    }
}
