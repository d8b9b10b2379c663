package dev.bookpost.tests.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.application.outbox.dispatch.DispatchObserver;
import dev.bookpost.application.outbox.dispatch.Dispatcher;
import dev.bookpost.application.outbox.dispatch.DispatcherSettings;
import dev.bookpost.application.outbox.dispatch.Providers;
import dev.bookpost.application.outbox.dispatch.TestDispatch;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailGateway;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.health.HeartbeatReply;
import dev.bookpost.domain.outbox.rules.MailRules;
import dev.bookpost.domain.outbox.store.ClaimLimits;
import dev.bookpost.domain.outbox.store.ClaimSource;
import dev.bookpost.domain.outbox.store.OutboxRepository;
import dev.bookpost.domain.outbox.store.OutboxTransactions;
import dev.bookpost.testkit.InMemoryOutbox;
import dev.bookpost.tests.Eventually;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A running dispatcher in a host whose memory, clock or other outboxes misbehave. */
class DispatcherResilienceTest {

    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final Duration MOMENT = Duration.ofMillis(20);
    private static final long BUDGET = Runtime.getRuntime().maxMemory() / 32;

    private final InMemoryOutbox outbox = new InMemoryOutbox();
    private final FakeGateway gateway = new FakeGateway();
    private final List<Dispatcher> running = new ArrayList<>();

    /** Logging it runs out of memory too. */
    private static final class NoMemoryLeft extends OutOfMemoryError {
        @Override
        public synchronized Throwable getCause() {
            throw new NoMemoryLeft();
        }
    }

    @AfterEach
    void stop() {
        running.forEach(Dispatcher::close);
    }

    private Dispatcher start(OutboxTransactions store, MailGateway through, Duration lease) {
        return start(store, Providers.unnamed(through), lease);
    }

    private Dispatcher start(OutboxTransactions store, Providers through, Duration lease) {
        DispatcherSettings settings = new DispatcherSettings(1, 20, MOMENT, lease.dividedBy(3), MOMENT);
        Dispatcher dispatcher = TestDispatch.dispatcher(
                store, new MailRules(lease, 3, MINUTE), settings, new DispatchObserver() {}, through);
        running.add(dispatcher);
        dispatcher.start();
        return dispatcher;
    }

    private UUID add() {
        return outbox.add(OutboxContract.greeting("greeting", null));
    }

    private boolean isSent(UUID id) {
        return outbox.get(id).progress().state() == MailState.SENT;
    }

    @Test
    void an_error_while_handling_an_error_does_not_end_the_dispatcher() {
        AtomicInteger errors = new AtomicInteger(5);
        OutboxTransactions failing = new OutboxTransactions() {
            @Override
            public Optional<HeartbeatReply> renewHeartbeat(UUID dispatcher, Instant retryAt, Duration extraLifetime) {
                return Optional.empty();
            }

            @Override
            public <R> R call(Function<OutboxRepository, R> work) {
                if (errors.getAndDecrement() > 0) {
                    throw new NoMemoryLeft();
                }
                return outbox.call(work);
            }
        };
        UUID id = add();
        Dispatcher dispatcher = start(failing, gateway, MINUTE);

        Eventually.until(() -> isSent(id));
        assertThat(dispatcher.isAlive()).isTrue();
        dispatcher.close();
        assertThat(dispatcher.isAlive()).isFalse();
    }

    @Test
    void errors_that_lose_a_result_end_no_sender_and_strand_no_email() {
        AtomicInteger errors = new AtomicInteger(3); // as many as there are sender threads
        gateway.answerWith(mail -> {
            if (errors.getAndDecrement() > 0) {
                throw new NoMemoryLeft();
            }
            return new FakeGateway().send(mail);
        });
        List<UUID> ids = List.of(add(), add(), add(), add());
        start(outbox, gateway, Duration.ofMillis(500));

        Eventually.until(() -> {
            outbox.advance(Duration.ofSeconds(5));
            return ids.stream().allMatch(this::isSent);
        });
    }

    @Test
    void a_jump_of_the_databases_clock_does_not_make_a_process_repeat_its_own_email() {
        Semaphore reply = new Semaphore(0);
        AtomicInteger searches = new AtomicInteger();
        UUID id = add();
        MailGateway slow = mail -> {
            outbox.advance(MINUTE.multipliedBy(2));
            searches.set(0);
            reply.acquireUninterruptibly();
            return gateway.send(mail);
        };
        ClaimSource counting = new ClaimSource() {
            @Override
            public List<Mail> lockDue(OutboxRepository repository, int limit) {
                return repository.lockDue(limit);
            }

            @Override
            public Optional<Mail> lockAbandoned(OutboxRepository repository) {
                searches.incrementAndGet();
                return repository.lockAbandoned();
            }
        };
        start(outbox, Providers.unnamed(slow).claimingFrom(counting), MINUTE);

        Eventually.until(() -> reply.hasQueuedThreads() && searches.get() >= 1);
        reply.release(2);

        Eventually.until(() -> isSent(id));
        assertThat(gateway.given()).hasSize(1);
        assertThat(outbox.get(id).progress().uncertain()).isFalse();
    }

    @Test
    void an_outbox_that_cannot_settle_its_large_emails_leaves_memory_for_another() {
        InMemoryOutbox stopped = new InMemoryOutbox();
        stopped.add(OutboxContract.greeting("greeting", null));
        start(
                asLarge(stopped),
                mail -> {
                    stopped.setAway(true);
                    return gateway.send(mail);
                },
                MINUTE);
        Eventually.until(() -> gateway.given().size() == 1);

        UUID id = add();
        start(asLarge(outbox), gateway, MINUTE);

        try {
            Eventually.until(() -> isSent(id));
        } finally {
            stopped.setAway(false);
        }
    }

    /** Returns a store whose emails each ask for more memory than a whole budget. */
    private static OutboxTransactions asLarge(InMemoryOutbox store) {
        return new OutboxTransactions() {
            @Override
            public Optional<HeartbeatReply> renewHeartbeat(UUID dispatcher, Instant retryAt, Duration extraLifetime) {
                return Optional.empty();
            }

            @Override
            public <R> R call(Function<OutboxRepository, R> work) {
                return store.call(repository -> work.apply(asLarge(repository, null)));
            }
        };
    }

    private static OutboxRepository asLarge(OutboxRepository repository, ClaimLimits limits) {
        return (OutboxRepository) Proxy.newProxyInstance(
                OutboxRepository.class.getClassLoader(),
                new Class<?>[] {OutboxRepository.class},
                (self, method, arguments) -> switch (method.getName()) {
                    case "within" -> asLarge(repository, (ClaimLimits) arguments[0]);
                    case "skippingDomains" -> self;
                    case "lockDue" ->
                        repository.lockDue(1).stream()
                                .filter(mail -> limits.admit(mail.id(), BUDGET) == ClaimLimits.Admission.LOAD)
                                .toList();
                    default -> method.invoke(repository, arguments);
                });
    }
}
