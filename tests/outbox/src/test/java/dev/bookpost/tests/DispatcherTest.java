package dev.bookpost.tests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bookpost.application.outbox.dispatch.ClaimEmailsUseCase;
import dev.bookpost.application.outbox.dispatch.ClaimedEmail;
import dev.bookpost.application.outbox.dispatch.DispatchObserver;
import dev.bookpost.application.outbox.dispatch.Dispatcher;
import dev.bookpost.application.outbox.dispatch.DispatcherClock;
import dev.bookpost.application.outbox.dispatch.DispatcherSettings;
import dev.bookpost.application.outbox.dispatch.Providers;
import dev.bookpost.application.outbox.dispatch.SendResult;
import dev.bookpost.application.outbox.dispatch.TestDispatch;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailProgress;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.RelayState;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.SendOutcome.Published;
import dev.bookpost.domain.outbox.SendOutcome.Rejected;
import dev.bookpost.domain.outbox.SendOutcome.Unreachable;
import dev.bookpost.domain.outbox.health.HeartbeatReply;
import dev.bookpost.domain.outbox.rules.MailRules;
import dev.bookpost.domain.outbox.store.ClaimSource;
import dev.bookpost.domain.outbox.store.OutboxRepository;
import dev.bookpost.domain.outbox.store.OutboxTransactions;
import dev.bookpost.testkit.InMemoryOutbox;
import dev.bookpost.tests.outbox.FakeGateway;
import dev.bookpost.tests.outbox.OutboxContract;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class DispatcherTest {

    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final Duration MOMENT = Duration.ofMillis(20);
    private static final MailRules RULES = new MailRules(MINUTE, 3, MINUTE);

    private final InMemoryOutbox outbox = new InMemoryOutbox();
    private final FakeGateway gateway = new FakeGateway();
    private Dispatcher dispatcher = dispatcher(RULES, MOMENT);

    private Dispatcher dispatcher(MailRules rules, Duration poll) {
        DispatcherSettings settings = new DispatcherSettings(4, 20, poll, Duration.ofSeconds(1), MOMENT);
        return TestDispatch.dispatcher(outbox, gateway, rules, settings, new DispatchObserver() {});
    }

    private DispatcherClock useSimulatedClock() {
        DispatcherSettings settings = new DispatcherSettings(4, 20, MOMENT, Duration.ofSeconds(30), MOMENT);
        DispatcherClock clock = new DispatcherClock(outbox, gateway, RULES, settings);
        dispatcher = clock.dispatcher();
        return clock;
    }

    @AfterEach
    void stop() {
        dispatcher.close();
    }

    @Test
    void a_hundred_mails_of_one_group_leave_in_order_without_waiting_for_a_poll() {
        dispatcher = dispatcher(RULES, Duration.ofDays(1));
        List<UUID> mails = add(100, "group");
        dispatcher.start();
        untilSent(mails);
        assertThat(gateway.given()).extracting(Mail::id).containsExactlyElementsOf(mails);
    }

    @Test
    void an_idle_check_that_always_fails_stops_nothing() {
        AtomicInteger checks = new AtomicInteger();
        DispatcherSettings settings = new DispatcherSettings(4, 20, MOMENT, Duration.ofSeconds(1), MOMENT);
        dispatcher = TestDispatch.dispatcher(outbox, RULES, settings, new DispatchObserver() {}, Providers.unnamed(gateway), () -> {
            throw new IllegalStateException("Check " + checks.incrementAndGet() + " failed");
        }, InstantSource.system());
        dispatcher.start();
        Eventually.until(() -> checks.get() > 0);

        untilSent(add(1, null));
    }

    @Test
    void an_unreachable_relay_costs_no_attempt_and_is_asked_again_with_one_mail() {
        DispatcherClock clock = useSimulatedClock();
        gateway.answerWith(mail -> new Unreachable(new Reply(0, "Connection refused")));
        List<UUID> mails = add(50, null);
        dispatcher.start();
        Eventually.until(() -> outbox.relay() == RelayState.UNREACHABLE);
        advanceUntilWaiting(mails, clock);
        clock.advance(Duration.ofMillis(300)); // as if writing had been slow, which lengthens the second pause
        int asked = gateway.given().size();
        assertThat(asked).isLessThanOrEqualTo(4); // as many as there are senders
        clock.advance(Duration.ofSeconds(1));
        Eventually.until(() -> gateway.given().size() > asked);
        advanceUntilWaiting(mails, clock);
        assertThat(gateway.given()).hasSize(asked + 1);

        gateway.answerWith(new FakeGateway()::send);
        // The second pause is a second plus the outage until then, which the steps above keep under three seconds.
        clock.advance(Duration.ofSeconds(4));
        untilSent(mails);
    }

    @Test
    void an_unreachable_relay_is_tried_at_once_when_an_operator_asks() {
        gateway.answerWith(mail -> new Unreachable(new Reply(0, "Connection refused")));
        add(1, null);
        dispatcher.start();
        for (int attempt = 1; attempt <= 8; attempt++) { // by itself it would wait a minute before the last
            int attempts = attempt;
            Eventually.until(() -> gateway.given().size() >= attempts);
            Eventually.until(() -> outbox.relay() == RelayState.UNREACHABLE);
            outbox.advance(MOMENT);
            outbox.askToRetry();
        }
    }

    @Test
    void a_result_is_kept_while_the_database_is_away() {
        AtomicInteger failures = new AtomicInteger();
        OutboxTransactions counting = new OutboxTransactions() {
@Override
public Optional<HeartbeatReply> renewHeartbeat(UUID dispatcher, Instant retryAt, Duration extraLifetime) {
 return Optional.empty();
}

            @Override
            public <R> R call(Function<OutboxRepository, R> work) {
                try {
                    return outbox.call(work);
                } catch (IllegalStateException e) {
                    failures.incrementAndGet();
                    throw e;
                }
            }
        };
        DispatcherSettings settings = new DispatcherSettings(4, 20, MOMENT, Duration.ofSeconds(1), MOMENT);
        dispatcher = TestDispatch.dispatcher(counting, gateway, RULES, settings, new DispatchObserver() {});
        gateway.answerWith(mail -> {
            outbox.setAway(true);
            return new FakeGateway().send(mail);
        });
        List<UUID> mails = add(1, null);
        dispatcher.start();
        Eventually.until(() -> failures.get() >= 5);
        assertThat(progress(mails)).allMatch(progress -> progress.state() == MailState.SENDING);
        outbox.setAway(false);
        untilSent(mails);
        assertThat(gateway.given()).hasSize(1);
    }

    @Test
    void an_observer_that_throws_does_not_affect_sending() {
        DispatchObserver broken = new DispatchObserver() {
            @Override
            public void claimed(Collection<Mail> mails, Duration time) {
                failFor(mails);
            }

            @Override
            public void settled(Collection<Mail> mails, Duration time) {
                failFor(mails);
            }

            private void failFor(Collection<Mail> mails) {
                if (!mails.isEmpty()) {
                    throw new NoClassDefFoundError("A broken observer");
                }
            }
        };
        dispatcher = TestDispatch.dispatcher(outbox, gateway, RULES, DispatcherSettings.DEFAULT, broken);
        List<UUID> mails = add(2, "group");
        dispatcher.start();
        untilSent(mails);
        assertThat(gateway.given()).hasSize(2);
    }

    @Test
    void mails_that_were_not_begun_go_back_when_it_stops() throws InterruptedException {
        useSimulatedClock();
        CountDownLatch begun = new CountDownLatch(4);
        CountDownLatch stopping = new CountDownLatch(1);
        gateway.answerWith(mail -> {
            begun.countDown();
            await(stopping);
            return new FakeGateway().send(mail);
        });
        List<UUID> mails = add(20, null);
        dispatcher.start();
        begun.await();
        Thread closer = Thread.ofPlatform().start(dispatcher::close);
        Eventually.until(() -> closer.getState() == Thread.State.TIMED_WAITING);
        stopping.countDown();
        closer.join();

        assertThat(gateway.given()).hasSize(4);
        assertThat(progress(mails)).filteredOn(progress -> progress.state() == MailState.SENT).hasSize(4);
        assertThat(progress(mails)).filteredOn(OutboxContract.waiting(Duration.ZERO)::equals).hasSize(16);
    }

    @Test
    void an_acknowledgement_that_comes_after_its_record_was_read_marks_nothing() {
        List<UUID> mails = add(2, null);
        Set<UUID> tried = ConcurrentHashMap.newKeySet();
        gateway.answerWith(mail -> {
            if (mail.id().equals(mails.getLast()) && tried.add(mail.id())) {
                return new Unreachable(new Reply(0, "no answer")); // the next mail is claimed when none is in hand
            }
            outbox.call(tx -> {
                tx.save(List.of(mail.with(OutboxContract.leased(UUID.randomUUID()))));
                return null;
            });
            return new Published(null);
        });
        dispatcher.start();
        Eventually.until(() -> gateway.given().size() == 3);
        assertThat(progress(mails)).allMatch(progress -> progress.state() == MailState.SENDING);
    }

    @Test
    void lost_mails_are_sent_again_one_at_a_time() {
        List<UUID> mails = add(5, null);
        outbox.call(tx -> { // a process that vanished
            tx.save(tx.lockDue(5).stream().map(mail -> mail.with(OutboxContract.leased(UUID.randomUUID()))).toList());
            return null;
        });
        outbox.advance(MINUTE);
        gateway.answerWith(mail -> {
            assertThat(progress(mails))
                    .filteredOn(progress -> progress.attempts() == 1 && progress.lease() != null)
                    .hasSize(1);
            return new FakeGateway().send(mail);
        });
        dispatcher.start();
        untilSent(mails);
        assertThat(progress(mails)).allMatch(progress -> progress.uncertain() && progress.attempts() == 1);
    }

    @Test
    void no_send_begins_that_could_outlast_its_lease() {
        MailRules tooShort = new MailRules(Duration.ofSeconds(1), 3, MINUTE);
        assertThatThrownBy(() -> dispatcher(tooShort, MOMENT)).hasMessageContaining("no send could start");

        add(1, null);
        DispatchObserver observer = new DispatchObserver() {};
        ClaimedEmail email = TestDispatch.claimDue(new ClaimEmailsUseCase(outbox, ClaimSource.QUEUE, tooShort, observer), 1).leased().getFirst();
        SendResult result = TestDispatch.sender(gateway, tooShort, DispatcherSettings.DEFAULT, observer).send(email);
        assertThat(result.mail().progress().state()).isEqualTo(MailState.PENDING);
        assertThat(gateway.given()).isEmpty();
    }

    @Test
    void a_mail_that_breaks_the_gateway_dies_of_it_and_the_others_leave() {
        List<UUID> mails = add(20, null);
        UUID broken = mails.getFirst();
        gateway.answerWith(mail -> {
            if (mail.id().equals(broken)) {
                throw new StackOverflowError();
            }
            return new FakeGateway().send(mail);
        });
        dispatcher.start();
        untilSent(mails.subList(1, 20));
        Eventually.until(() -> {
            MailState state = outbox.get(broken).progress().state();
            if (state == MailState.PENDING) {
                outbox.advance(MINUTE); // to the next attempt
            }
            return state == MailState.DEAD;
        });
    }

    @Test
    void an_address_that_does_not_exist_is_written_to_only_once() {
        Reply reply = new Reply(550, "550 5.1.1 no such user");
        gateway.answerWith(mail -> new Rejected(reply, Reason.NO_SUCH_ADDRESS, true, false));
        List<UUID> mails = add(2, "group");
        dispatcher.start();
        Eventually.until(() -> outbox.get(mails.getLast()).progress().reason() == Reason.SUPPRESSED);
        assertThat(outbox.get(mails.getFirst()).progress().state()).isEqualTo(MailState.DEAD);
        assertThat(gateway.given()).hasSize(1);
    }

    private List<UUID> add(int mails, String group) {
        return IntStream.range(0, mails).mapToObj(i -> outbox.add(OutboxContract.greeting("greeting", group))).toList();
    }

    /** For their first attempt, as far as they know. */
    private void advanceUntilWaiting(Collection<UUID> mails, DispatcherClock clock) {
        MailProgress waiting = OutboxContract.waiting(Duration.ZERO);
        // Results are written every 50 ms. The waits double, so that all steps together stay within a pause of 1 s.
        for (Duration wait = MOMENT; !progress(mails).stream().allMatch(waiting::equals); wait = wait.plus(wait)) {
            assertThat(wait).as("the wait for the emails to be returned").isLessThan(Eventually.LONGEST);
            LockSupport.parkNanos(wait.toNanos());
            clock.advance(Duration.ofMillis(50));
        }
    }

    private void untilSent(Collection<UUID> mails) {
        Eventually.until(() -> progress(mails).stream().allMatch(progress -> progress.state() == MailState.SENT));
    }

    private List<MailProgress> progress(Collection<UUID> mails) {
        return mails.stream().map(id -> outbox.get(id).progress()).toList();
    }

    private static void await(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}
