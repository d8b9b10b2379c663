package dev.bookpost.application.outbox.dispatch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bookpost.domain.outbox.health.HeartbeatReply;
import dev.bookpost.domain.outbox.store.OutboxRepository;
import dev.bookpost.domain.outbox.store.OutboxTransactions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class SettlementsTest {

    private final Map<UUID, UUID> storedLeases = new HashMap<>();
    private final BlockingQueue<SendResult> results = new LinkedBlockingQueue<>();
    private final List<ClaimedEmail> settled = new ArrayList<>();
    private CompletableFuture<Void> commit = new CompletableFuture<>();

    /** Each transaction waits for its commit, and then finds every lease unchanged. */
    private final OutboxTransactions transactions = new OutboxTransactions() {
        @Override
        public Optional<HeartbeatReply> renewHeartbeat(UUID dispatcher, Instant retryAt, Duration extraLifetime) {
            return Optional.empty();
        }

        @Override
        @SuppressWarnings("unchecked") // The settling transaction returns the stored leases.
        public <R> R call(Function<OutboxRepository, R> work) {
            commit.join();
            return (R) storedLeases;
        }
    };

    private final ExecutorService background = Executors.newSingleThreadExecutor();
    private final Settlements settlements =
            new Settlements(new SettleEmailsUseCase(transactions, new DispatchObserver() {}), settled::add, background);

    @AfterEach
    void close() {
        background.shutdown();
    }

    @Test
    void a_background_write_returns_before_its_commit_and_counts_after_it() {
        ClaimedEmail email = addResult();
        settlements.writeInBackground(results);
        assertThat(settled).isEmpty();
        assertThat(settlements.hasBackgroundWrite()).isTrue();

        commit.complete(null);
        settlements.write(results);

        assertThat(settled).containsExactly(email);
        assertThat(settlements.hasBackgroundWrite()).isFalse();
    }

    @Test
    void the_results_of_a_failed_background_write_are_written_with_the_next() {
        commit.completeExceptionally(new IllegalStateException("unavailable"));
        ClaimedEmail first = addResult();
        settlements.writeInBackground(results);
        assertThatThrownBy(() -> settlements.writeInBackground(results)).hasRootCauseMessage("unavailable");
        assertThat(settled).isEmpty();

        commit = CompletableFuture.completedFuture(null);
        ClaimedEmail second = addResult();
        settlements.write(results);

        assertThat(settled).containsExactly(first, second);
    }

    private ClaimedEmail addResult() {
        ClaimedEmail email = ClaimedEmails.create();
        storedLeases.put(email.mail().id(), email.lease().id());
        results.add(new SendResult(email, email.mail()));
        return email;
    }
}
