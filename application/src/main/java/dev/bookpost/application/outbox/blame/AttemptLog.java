package dev.bookpost.application.outbox.blame;

import dev.bookpost.domain.outbox.Attempt;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailProgress;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.replies.MailFrom;
import dev.bookpost.domain.outbox.replies.ReplyStatus;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * An email's attempts at one provider since it was queued or last requeued. They are read from the log that is stored
 * with the email, so every process knows them, even after a restart.
 *
 * <p>That log has lines for both providers, and notes that record no attempt. A prefix tells them apart, because
 * earlier releases cannot read a line with a new field. For example, {@code 554 Transaction failed} is the primary's
 * reply, {@code Fallback: 421 Try later} is the fallback's, and a line that starts with {@code Waiting for} is a note.
 */
@NullMarked
record AttemptLog(List<Attempt> attempts) {
    static final String AT_FALLBACK = "Fallback: ";
    static final String REFUSED_BY_FALLBACK = "Refused by the fallback: ";
    static final String FOR_FALLBACK = Attempt.NOTE + "the fallback, because the primary answered: ";

    /** Returns the attempts at the primary or at the fallback, without their prefixes. */
    static AttemptLog of(Mail mail, boolean atFallback) {
        return new AttemptLog(linesOf(mail)
                .filter(line -> !line.recordsNoAttempt()
                        && atFallback == !providerPrefixOf(line).isEmpty())
                .map(line -> new Attempt(
                        line.at(),
                        line.code(),
                        line.text().substring(providerPrefixOf(line).length())))
                .toList());
    }

    private static String providerPrefixOf(Attempt line) {
        if (line.text().startsWith(AT_FALLBACK)) {
            return AT_FALLBACK;
        }
        return line.text().startsWith(REFUSED_BY_FALLBACK) ? REFUSED_BY_FALLBACK : "";
    }

    /** Returns the latest line or note whose text has this start. */
    static Optional<Attempt> latest(String start, Mail mail) {
        return linesOf(mail).filter(line -> line.text().startsWith(start)).reduce((first, second) -> second);
    }

    /**
     * Returns the times of the attempts at either provider after this time, the earliest first. Failures to connect or
     * log in are left out, because the provider never saw the email.
     */
    static List<Instant> triesAfter(Instant time, Mail mail) {
        return linesOf(mail)
                .filter(line ->
                        !line.recordsNoAttempt() && !ReplyStatus.endedBeforeEmail(new Reply(line.code(), line.text())))
                .map(Attempt::at)
                .filter(time::isBefore)
                .toList();
    }

    private static Stream<Attempt> linesOf(Mail mail) {
        return mail.log().stream()
                .filter(line ->
                        line.text() != null && line.at() != null && !line.at().isBefore(mail.dueAt()));
    }

    /**
     * Returns the email with a new state and one more line. The log keeps only ten lines, so this drops the oldest,
     * unless that is the fallback's latest refusal, which {@link Fallback#refusalOf} still needs.
     */
    static Mail append(Mail mail, MailProgress progress, Reply reply) {
        Mail longer = mail.with(progress, reply);
        return latest(REFUSED_BY_FALLBACK, mail)
                .filter(refusal -> !longer.log().contains(refusal))
                .map(refusal -> longer.withLog(
                        Stream.concat(Stream.of(refusal), longer.log().stream().skip(1))
                                .toList()))
                .orElse(longer);
    }

    AttemptLog withCode(int code) {
        return new AttemptLog(
                attempts.stream().filter(line -> line.code() == code).toList());
    }

    /**
     * Returns the attempts that got a reply with the same {@link ReplyStatus#signature}, at the same step. The code
     * alone does not tell: a quota and a spam filter can both answer {@code 550}. The step matters because a server can
     * refuse a connection, a sender and a message with the same words.
     */
    AttemptLog withReply(Reply reply) {
        return new AttemptLog(attempts.stream()
                .filter(line -> isSame(new Reply(line.code(), line.text()), reply))
                .toList());
    }

    private static boolean isSame(Reply one, Reply other) {
        if (one.equals(other)) {
            return true; // the usual case, in which the patterns need not be searched
        }
        return ReplyStatus.endedBeforeEmail(one) == ReplyStatus.endedBeforeEmail(other)
                && MailFrom.failedIn(one) == MailFrom.failedIn(other)
                && ReplyStatus.signature(one).equals(ReplyStatus.signature(other));
    }

    /** Returns how many of the attempts came after this time. */
    long countAfter(Instant time) {
        return attempts.stream().filter(line -> line.at().isAfter(time)).count();
    }

    boolean isEmpty() {
        return attempts.isEmpty();
    }

    Attempt last() {
        return attempts.getLast();
    }

    /** Whether there was an attempt, and none after this time. */
    boolean wasLastTriedAtOrBefore(Instant time) {
        return !isEmpty() && !last().at().isAfter(time);
    }
}
