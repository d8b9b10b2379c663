package dev.bookpost.tests.outbox;

import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailProgress;
import dev.bookpost.domain.outbox.store.OutboxRepository;
import dev.bookpost.domain.outbox.store.OutboxTransactions;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Runs one transaction while another has locked its emails but has not written them yet. */
@NullMarked
final class OverlappingTransactions {

    /** A store may make the second transaction wait for the first, so the first cannot wait for it indefinitely. */
    private static final long OVERLAP_MILLIS = 500;

    private static final long TIMEOUT_SECONDS = 30;

    /** A transaction that locks emails and gives them a new state. */
    record Change(OutboxTransactions store, Function<OutboxRepository, List<Mail>> lock, MailProgress progress) {

        private List<Mail> commit(Runnable whileLocked) {
            return store.call(tx -> {
                List<Mail> emails = lock.apply(tx);
                whileLocked.run();
                tx.save(emails.stream().map(email -> email.with(progress)).toList());
                return emails;
            });
        }
    }

    private OverlappingTransactions() {}

    /** Returns the emails that each transaction changed. A store may run either one again after a conflict. */
    static List<Mail> run(Change first, Change second) {
        CompletableFuture<Boolean> firstHasLocked = new CompletableFuture<>();
        CompletableFuture<Boolean> secondHasStarted = new CompletableFuture<>();
        CompletableFuture<List<Mail>> ofSecond = firstHasLocked.thenApplyAsync(
                locked -> {
                    secondHasStarted.complete(true);
                    return second.commit(() -> {});
                },
                task -> Thread.ofPlatform().daemon().name("outbox-contract").start(task));
        List<Mail> ofFirst = first.commit(() -> {
            firstHasLocked.complete(true);
            secondHasStarted.join();
            ofSecond.copy()
                    .completeOnTimeout(List.of(), OVERLAP_MILLIS, TimeUnit.MILLISECONDS)
                    .join();
        });
        return Stream.concat(ofFirst.stream(), ofSecond.orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS).join().stream())
                .toList();
    }
}
