package dev.bookpost.tests.spring.job;

import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** What becomes of an email that cannot join its caller's transaction. This is the table of docs/transactions.md. */
public enum RollbackCase {
    SEND_BEFORE_THE_ROLLBACK(
            "ROLLED_BACK", it -> it.rollBack(() -> it.async(it::send).join())),
    SEND_DURING_THE_ROLLBACK("ROLLED_BACK", it -> it.rollBack(it::sendAsTheTransactionEnds)),
    SEND_AFTER_THE_ROLLBACK("ROLLED_BACK", it -> it.sendAfter(it::rollBack)),
    SEND_BEFORE_THE_COMMIT(
            "SENT",
            it -> it.commit(() -> {
                it.async(it::send).join();
                it.requireNotDue();
            })),
    SEND_DURING_THE_COMMIT("SENT", it -> it.commit(it::sendAsTheTransactionEnds)),
    SEND_AFTER_THE_COMMIT("SENT", it -> it.sendAfter(it::commit)),
    METHOD_STILL_RUNS_AFTER_THE_COMMIT("SENT", it -> {
        CompletableFuture<String> hasSent = new CompletableFuture<>();
        it.commit(() -> {
            it.async(() -> {
                it.send();
                hasSent.complete("");
                it.await("SENT");
            });
            hasSent.join();
        });
    }),
    ONE_METHOD_CALLS_ANOTHER(
            "ROLLED_BACK",
            it -> it.rollBack(() -> it.async(() -> it.async(it::send).join()).join())),

    RETRY_WITH_THE_SAME_KEY("ROLLED_BACK SENT", it -> {
        it.rollBack(() -> it.async(it::sendWithKey).join());
        it.commit(() -> it.async(it::sendWithKey).join());
    }),
    RETRY_WHILE_THE_FIRST_CALL_RUNS(
            "ROLLED_BACK SENT",
            it -> it.rollBack(() -> it.async(() -> {
                        it.sendWithKey();
                        it.onNewThread(() -> it.commit(
                                        () -> it.async(it::sendWithKey).join()))
                                .join();
                    })
                    .join())),
    REPEAT_WITH_THE_SAME_KEY(
            "SENT WITHDRAWN",
            it -> it.commit(() -> it.async(it::sendWithKey, it::sendWithKey).join())),

    METHOD_WRITES_AND_SENDS(
            "SENT",
            it -> it.rollBack(() -> it.asyncInTransaction(it::write, it::send).join())),
    METHOD_SENDS_AND_WRITES(
            "SENT",
            it -> it.rollBack(() -> it.asyncInTransaction(it::send, it::write).join())),
    METHOD_WRITES_IN_AN_EARLIER_TRANSACTION(
            "SENT",
            it -> it.rollBack(
                    () -> it.async(() -> it.commit(it::write), it::send).join())),
    METHOD_WRITES_IN_A_LATER_TRANSACTION(
            "SENT",
            it -> it.rollBack(
                    () -> it.async(it::send, () -> it.commit(it::write)).join())),
    METHOD_ROLLS_ITS_WRITES_BACK(
            "ROLLED_BACK",
            it -> it.rollBack(
                    () -> it.async(() -> it.rollBack(it::write), it::send).join())),
    METHOD_ONLY_READS("ROLLED_BACK ROLLED_BACK", it -> {
        it.commit(it::write); // an earlier transaction on the same connection must not count
        it.rollBack(() -> it.asyncInTransaction(it::read, it::send, it::read, it::sendWithKey)
                .join());
    }),
    METHOD_ONLY_READS_AND_THE_CALLER_COMMITS(
            "SENT",
            it -> it.commit(() -> {
                it.asyncInTransaction(it::read, it::send).join();
                it.requireNotDue();
            })),

    NO_TRANSACTION("SENT", it -> it.async(it::send)),
    READ_ONLY_TRANSACTION(
            "SENT", it -> it.rollBackReadOnly(() -> it.async(it::send).join())),
    AFTER_COMMIT_LISTENER(
            "SENT",
            it -> it.commit(() -> it.afterCompletion(() -> it.async(it::send).join()))),
    AFTER_ROLLBACK_LISTENER(
            "SENT",
            it -> it.rollBack(() -> it.afterCompletion(() -> it.async(it::send).join()))),
    OWN_THREAD("SENT", it -> it.rollBack(() -> it.onNewThread(it::send).join())),

    /** Without JTA, these two join the transaction, whose rollback leaves nothing. */
    PLAIN_SEND(Rollbacks.JOINS, it -> {
        it.rollBack(it::send);
        it.commit(it::send);
    }),
    EXECUTOR_RUNS_THE_CALL_ITSELF(Rollbacks.JOINS, it -> {
        it.rollBack(() -> it.onCallersThread(it::send));
        it.commit(() -> it.onCallersThread(it::send));
    }),
    EXECUTOR_IS_FULL(
            "SENT",
            it -> it.commit(() -> {
                it.callFullExecutor(it::send);
                it.async(it::send);
            })),
    CALLERS_FILL_THE_POOL("ROLLED_BACK ROLLED_BACK ROLLED_BACK SENT SENT SENT", Rollbacks.Run::fillThePool);

    /** The state of each email in the end, or the reason of a dead one, in alphabetical order. */
    final String result;

    @SuppressWarnings("ImmutableEnumChecker") // the steps have no state
    final Consumer<Rollbacks.Run> steps;

    RollbackCase(String result, Consumer<Rollbacks.Run> steps) {
        this.result = result;
        this.steps = steps;
    }
}
