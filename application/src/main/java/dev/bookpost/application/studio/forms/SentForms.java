package dev.bookpost.application.studio.forms;

import dev.bookpost.domain.studio.Transaction;
import dev.bookpost.domain.studio.Transactions;
import dev.bookpost.domain.studio.member.Token;
import dev.bookpost.domain.studio.refusal.Refusal;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides which of several identical requests handles a form, also across processes.
 *
 * <p>For example, a member taps Change password twice. The first request gets its turn, changes the password and keeps its answer. The
 * second waits for that answer, and holds no connection meanwhile. If the first is refused, it gives the turn to the second.
 */
@NullMarked
public record SentForms(Transactions transactions) {
    private static final Logger log = LoggerFactory.getLogger(SentForms.class);

    /** After this time, the process that was handling the form is taken to have crashed. */
    private static final Duration LEASE = Duration.ofMinutes(1);

    private static final Duration ANSWER_LIFETIME = Duration.ofMinutes(5);
    private static final Duration LAST_FORM_LIFETIME = Duration.ofDays(30);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
    private static final int MAX_POLLS = 200;

    /**
     * The answer to an earlier request.
     *
     * @param isSimultaneous whether that was still being handled when this one arrived
     */
    @SuppressWarnings("ArrayRecordComponent") // It is only handed over, and never compared.
    public record Earlier(byte[] answer, boolean isSimultaneous) {}

    /** Returns an earlier request's answer. If there is none, it is the caller's turn, which {@link #keep} or {@link #release} ends. */
    public Optional<Earlier> answerOrTurn(byte[] id) {
        for (int poll = 0; poll < MAX_POLLS; poll++) {
            if (transactions.call(tx -> tx.sentForms().claim(id, LEASE))) {
                return Optional.empty();
            }
            Optional<byte[]> answer = transactions.call(tx -> tx.sentForms().answer(id));
            if (answer.isPresent()) {
                return Optional.of(new Earlier(answer.get(), poll > 0));
            }
            pause();
        }
        throw stillBeingHandled();
    }

    /** Keeps an answer, and notes in the same transaction that this is its member's last form, unless it is a visitor's. */
    public void keep(byte[] id, byte[] answer, @Nullable UUID member, LastForm form) {
        endTurn(tx -> {
            tx.sentForms().keep(id, answer, ANSWER_LIFETIME);
            if (member != null) {
                tx.sentForms().keep(lastFormId(member), form.toBytes(), LAST_FORM_LIFETIME);
            }
        });
    }

    public Optional<LastForm> lastOf(@Nullable UUID member) {
        return Optional.ofNullable(member)
                .flatMap(known -> transactions.call(tx -> tx.sentForms().answer(lastFormId(known))))
                .map(LastForm::of);
    }

    private static byte[] lastFormId(UUID member) {
        return Token.digest("last form of " + member);
    }

    public void release(byte[] id) {
        endTurn(tx -> tx.sentForms().remove(id));
    }

    public void removeExpired() {
        transactions.run(tx -> tx.sentForms().removeExpired());
    }

    /** The form's own change may be committed, so a failure here must not replace its answer. */
    private void endTurn(Consumer<Transaction> work) {
        try {
            transactions.run(work);
        } catch (RuntimeException e) {
            log.warn(
                    "Could not record the answer to a form. If it is sent again, it has to wait for up to a minute.",
                    e);
        }
    }

    private static void pause() {
        try {
            Thread.sleep(POLL_INTERVAL);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw stillBeingHandled();
        }
    }

    private static Refusal stillBeingHandled() {
        return Refusal.because(Refusal.Code.UNAVAILABLE, "fault.form.busy");
    }
}
