package dev.bookpost.tests.booking;

import dev.bookpost.tests.Client.Answer;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.booking.TestStudio.Person;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import org.junit.jupiter.api.AutoClose;

/** Shows who waits for whom. A request for Ann is stopped at the lock on her account, and then a second one is sent. */
abstract class LockFixture extends StudioFixture {

    final Person ann = STUDIO.member("Ann");

    @AutoClose
    final ExecutorService threads = Executors.newCachedThreadPool();

    record Second(boolean waited, int status) {}

    Second during(Runnable forAnn, Supplier<Answer> other) {
        return STUDIO.db
                .transactionResult(transaction -> {
                    transaction
                            .dsl()
                            .fetch(
                                    "select 1 from member where id = ? for update",
                                    ann.member().id());
                    CompletableFuture<Void> first = CompletableFuture.runAsync(forAnn, threads);
                    Eventually.until(() -> waiting() == 1);
                    CompletableFuture<Answer> second = CompletableFuture.supplyAsync(other, threads);
                    Eventually.until(() -> second.isDone() || waiting() == 2);
                    boolean waited = !second.isDone();
                    return first.thenCombine(second, (ignored, answer) -> new Second(waited, answer.status()));
                })
                .join();
    }

    static int waiting() {
        return STUDIO.column(
                        "select pid from pg_stat_activity where datname = current_database() and wait_event_type = 'Lock'")
                .size();
    }
}
