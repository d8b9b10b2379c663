package dev.bookpost.application.outbox.writefailures;

import dev.bookpost.domain.outbox.Attempt;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.rules.MailRules;
import dev.bookpost.domain.outbox.runtime.EmailNames;
import dev.bookpost.domain.outbox.store.OutboxRepository;
import dev.bookpost.domain.outbox.store.OutboxTransactions;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes one email in a transaction of its own. If the database rejects the write, simpler forms of it are tried.
 *
 * <p>If a finished email cannot be recorded, it is deleted without history, and its deduplication key expires one retention
 * period after the enqueue. If that fails too, it becomes dead as {@code UNSENDABLE}. A row that rejects every change is
 * left as it is.
 */
@NullMarked
public final class IsolatedWrites {

    private static final Logger log = LoggerFactory.getLogger(IsolatedWrites.class);

    /** The ways to write an email, from the most complete to the last resort. */
    public enum Form {
        COMPLETE,
        /** For a database whose encoding cannot hold a reply. */
        ASCII,
        /** Leaves out the record of the provider, which only helps to match events and retries, and keeps no contents. */
        WITHOUT_DELIVERY,
        WITHOUT_HISTORY,
        DEAD
    }

    /** The forms that keep the email's state and history. */
    public static final List<Form> HARMLESS = List.of(Form.COMPLETE, Form.ASCII, Form.WITHOUT_DELIVERY);

    public static final List<Form> LAST_RESORTS = List.of(Form.WITHOUT_HISTORY, Form.DEAD);

    private final OutboxTransactions transactions;
    private final LongSupplier clock;

    public IsolatedWrites(OutboxTransactions transactions, LongSupplier clock) {
        this.transactions = transactions;
        this.clock = clock;
    }

    /**
     * Runs a transaction for each form until one commits, and returns the email as it was written.
     *
     * @param reason why the database rejected an earlier try, or empty
     * @param lock locks the email and returns its new state, or nothing if it cannot be locked
     * @param saveDelivery writes the provider's record of it
     * @throws RowWriteException if every form was rejected, or one timed out
     */
    public Optional<Mail> write(
            List<Form> forms,
            String reason,
            Function<OutboxRepository, Optional<Mail>> lock,
            Consumer<OutboxRepository> saveDelivery)
            throws RowWriteException {
        Form form = forms.getFirst();
        try {
            Optional<Mail> written = RowWriteException.attempt(
                    transactions,
                    clock,
                    (outbox, reached) -> lock.apply(outbox).map(mail -> {
                        reached.accept(mail.id());
                        if (keepsExtras(form)) {
                            saveDelivery.accept(outbox);
                        }
                        return write(outbox, mail, form, reason);
                    }));
            written.ifPresent(mail -> logLoss(mail, form, reason));
            return written;
        } catch (RowWriteException e) {
            if (e.isTimeout() || forms.size() == 1) {
                throw e;
            }
            return write(forms.subList(1, forms.size()), reason.isEmpty() ? e.reason() : reason, lock, saveDelivery);
        }
    }

    private Mail write(OutboxRepository outbox, Mail mail, Form form, String cause) {
        if (form == Form.WITHOUT_HISTORY && isFinished(mail) && outbox.deleteWithoutHistory(mail.id())) {
            transactions.beforeSaveWithoutContents(outbox, List.of(mail));
            return mail;
        }
        Mail simplified = switch (form) {
            case COMPLETE -> mail;
            case ASCII, WITHOUT_DELIVERY -> inAscii(mail);
            case WITHOUT_HISTORY, DEAD -> inAscii(asDead(mail, cause));
        };
        if (keepsExtras(form)) {
            transactions.beforeSave(outbox, List.of(simplified));
        } else {
            transactions.beforeSaveWithoutContents(outbox, List.of(simplified));
        }
        outbox.save(List.of(simplified));
        return simplified;
    }

    private static boolean keepsExtras(Form form) {
        return form == Form.COMPLETE || form == Form.ASCII;
    }

    public static boolean isFinished(Mail mail) {
        return switch (mail.progress().state()) {
            case SENT, WITHDRAWN, EXPIRED, DISCARDED -> true;
            case PENDING, SENDING, PUBLISHED, DEAD -> false;
        };
    }

    private static Mail asDead(Mail mail, String cause) {
        String what = mail.progress().state() == MailState.SENT
                ? "The mail server accepted this email, so do not requeue it. The database could not record that: "
                : "The database could not read or update this email: ";
        return mail.with(MailRules.onUnusable(mail), new Reply(0, what + cause));
    }

    private static Mail inAscii(Mail mail) {
        List<Attempt> log = mail.log().stream()
                .map(attempt -> new Attempt(attempt.at(), attempt.code(), inAscii(String.valueOf(attempt.text()))))
                .toList();
        return mail.withLog(log);
    }

    public static String inAscii(String text) {
        return text.replaceAll("[^ -~]", "?");
    }

    private static void logLoss(Mail mail, Form form, String cause) {
        if (form == Form.WITHOUT_DELIVERY) {
            log.atWarn()
                    .addKeyValue("mail", mail.id())
                    .log("Email {} was written without its provider's record: {}", EmailNames.of(mail), cause);
        }
        if (HARMLESS.contains(form)) {
            return;
        }
        log.atError()
                .addKeyValue("mail", mail.id())
                .log(
                        isFinished(mail)
                                ? "Email {} ended as {}, but has no history, because the database rejected it: {}"
                                : "Email {} is now {}, because the database rejected its update: {}",
                        EmailNames.of(mail),
                        mail.progress().state(),
                        cause);
    }
}
