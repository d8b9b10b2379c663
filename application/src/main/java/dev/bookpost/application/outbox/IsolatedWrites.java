package dev.bookpost.application.outbox;

import dev.bookpost.domain.outbox.Attempt;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailRules;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.OutboxRepository;
import dev.bookpost.domain.outbox.OutboxTransactions;
import dev.bookpost.domain.outbox.Reply;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes one email at a time, after an error that a row caused. If the database rejects the write, simpler forms of it
 * are tried. Any other error is an outage, and is thrown.
 */
@NullMarked
final class IsolatedWrites {

    private static final Logger log = LoggerFactory.getLogger(IsolatedWrites.class);

    /** Data, constraint, trigger, check option, size limit, PL/pgSQL and corruption errors. Poolers use XX000 for outages. */
    private static final Pattern ROW_ERROR = Pattern.compile("(22|23|27|44|54|P0)...|XX00[12]");

    /** The ways to write an email, from the most complete to the last resort. */
    enum Form {
        COMPLETE,
        /** For a database whose encoding cannot hold a reply. */
        ASCII,
        WITHOUT_HISTORY,
        DEAD
    }

    static final List<Form> LOSSLESS = List.of(Form.COMPLETE, Form.ASCII);
    static final List<Form> ALL = List.of(Form.values());

    private final OutboxTransactions transactions;

    IsolatedWrites(OutboxTransactions transactions) {
        this.transactions = transactions;
    }

    static boolean isCausedByRow(RuntimeException error) {
        return rowError(error).isPresent();
    }

    private static Optional<SQLException> rowError(RuntimeException error) {
        for (Throwable cause = error; cause != null; cause = cause.getCause()) {
            if (cause instanceof SQLException sql
                    && ROW_ERROR.matcher(String.valueOf(sql.getSQLState())).matches()) {
                return Optional.of(sql);
            }
        }
        return Optional.empty();
    }

    /**
     * The outcome of {@link #write}.
     *
     * @param written the email as it was written; null if it could not be locked or written
     * @param rejected whether the database rejected every form
     */
    record Outcome(@Nullable Mail written, boolean rejected) {}

    /** Runs a transaction for each form until one commits. The function locks the email and returns its new state. */
    Outcome write(List<Form> forms, Function<OutboxRepository, Optional<Mail>> lock) {
        String reason = "";
        for (Form form : forms) {
            try {
                String cause = reason;
                Optional<Mail> written =
                        transactions.call(outbox -> lock.apply(outbox).map(mail -> write(outbox, mail, form, cause)));
                if (!LOSSLESS.contains(form)) {
                    written.ifPresent(mail -> logLoss(mail, cause));
                }
                return new Outcome(written.orElse(null), false);
            } catch (RuntimeException e) {
                SQLException rejection = rowError(e).orElseThrow(() -> e);
                if (reason.isEmpty()) { // later lines can quote the whole row
                    reason = String.valueOf(rejection.getMessage())
                            .lines()
                            .findFirst()
                            .orElse("");
                }
            }
        }
        return new Outcome(null, true);
    }

    private static Mail write(OutboxRepository outbox, Mail mail, Form form, String cause) {
        if (form == Form.WITHOUT_HISTORY && isFinished(mail) && outbox.deleteWithoutHistory(mail.id())) {
            return mail;
        }
        Mail simplified = switch (form) {
            case COMPLETE -> mail;
            case ASCII -> inAscii(mail);
            case WITHOUT_HISTORY, DEAD -> inAscii(asDead(mail, cause));
        };
        outbox.save(List.of(simplified));
        return simplified;
    }

    static boolean isFinished(Mail mail) {
        return switch (mail.progress().state()) {
            case SENT, WITHDRAWN, EXPIRED, DISCARDED -> true;
            case PENDING, SENDING, PUBLISHED, DEAD -> false;
        };
    }

    private static Mail asDead(Mail mail, String cause) {
        String what = mail.progress().state() == MailState.SENT
                ? "The mail server accepted this email, so do not requeue it. The database could not record that: "
                : "The database could not update this email: ";
        return mail.with(MailRules.onUnusable(mail), new Reply(0, what + cause));
    }

    private static Mail inAscii(Mail mail) {
        List<Attempt> log = mail.log().stream()
                .map(attempt -> new Attempt(attempt.at(), attempt.code(), inAscii(String.valueOf(attempt.text()))))
                .toList();
        return new Mail(
                mail.id(),
                mail.kind(),
                mail.reference(),
                mail.recipient(),
                mail.locale(),
                mail.contents(),
                mail.dueAt(),
                mail.expiresAt(),
                mail.suppressed(),
                mail.readAt(),
                mail.progress(),
                log,
                mail.trackingId(),
                mail.publication());
    }

    static String inAscii(String text) {
        return text.replaceAll("[^ -~]", "?");
    }

    private static void logLoss(Mail mail, String cause) {
        log.atError()
                .addKeyValue("mail", mail.id())
                .log(
                        isFinished(mail)
                                ? "Email {} ended as {}, but has no history, because the database rejected it: {}"
                                : "Email {} is now {}, because the database rejected its update: {}",
                        mail.id(),
                        mail.progress().state(),
                        cause);
    }
}
