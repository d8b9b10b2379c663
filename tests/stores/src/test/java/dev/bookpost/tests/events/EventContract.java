package dev.bookpost.tests.events;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.bookpost.application.outbox.events.DeliverEventsUseCase;
import dev.bookpost.application.outbox.events.EventListeners;
import dev.bookpost.domain.outbox.ActionResult;
import dev.bookpost.domain.outbox.AlertChannel;
import dev.bookpost.domain.outbox.BounceType;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.SendOutcome;
import dev.bookpost.domain.outbox.origins.Origin;
import dev.bookpost.domain.outbox.origins.SenderSetup;
import dev.bookpost.domain.outbox.origins.WayOut;
import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.outbox.MailOutboxBuilder;
import dev.bookpost.outbox.OutboxEvent;
import dev.bookpost.outbox.OutboxEvent.Type;
import dev.bookpost.outbox.OutgoingEmail;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.http.LogRecorder;
import dev.bookpost.tests.jdbc.OnDatabases;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What an application's listeners hear of its emails, on every database. */
@OnDatabases
class EventContract extends StoredEventContract {

    private static final String UNKNOWN = "550 5.1.1 사용자 unknown";

    private final List<OutboxEvent> heard = new CopyOnWriteArrayList<>();
    private final Semaphore turns = new Semaphore(0);
    private final List<JdbcMailOutbox> others = new ArrayList<>();

    @AfterEach
    void closeOthers() {
        turns.release(1_000);
        others.forEach(JdbcMailOutbox::close);
        outbox.drain(Eventually.LONGEST);
        turns.drainPermits();
        others.clear();
        heard.clear();
    }

    private void waitForTurn(OutboxEvent event) {
        heard.add(event);
        turns.acquireUninterruptibly();
    }

    private UUID refused(OutgoingEmail email) {
        gateway.answerWith(
                mail -> new SendOutcome.Rejected(new Reply(550, UNKNOWN), Reason.NO_SUCH_ADDRESS, true, false));
        UUID id = commit(email);
        outbox.sendDue();
        gateway.answerWith(mail -> new SendOutcome.Delivered(new Reply(250, "250 ok"), false));
        return id;
    }

    private UUID send(OutgoingEmail email) {
        UUID id = commit(email);
        outbox.sendDue();
        return id;
    }

    private void failEachWay() {
        UUID dead = refused(welcome("dead@mail.example").reference("order:1"));
        outbox.discard(dead);
        outbox.recordBounce(send(welcome(ANN).reference("order:2")), BounceType.HARD, "550 5.1.1 No such user");
        send(welcome(ANN).reference("order:3"));
        outbox.recordBounce(send(welcome("bob@mail.example")), BounceType.COMPLAINT, null);
        commit(welcome("late@mail.example")
                .reference("주문:4")
                .expiresAt(Instant.now().plusSeconds(600)));
        database.backdate("expires_at", Duration.ofHours(1));
        outbox.sendDue();
    }

    @Test
    void each_failure_reaches_the_listener_with_its_reference_and_explanation() {
        outbox = builder().listener(heard::add).build();

        failEachWay();
        outbox.drain(Eventually.LONGEST);

        assertThat(heard)
                .extracting(OutboxEvent::type, OutboxEvent::reference, OutboxEvent::reason, OutboxEvent::explanation)
                .containsExactlyInAnyOrder(
                        tuple(Type.DEAD, "order:1", Reason.NO_SUCH_ADDRESS, UNKNOWN),
                        tuple(Type.DISCARDED, "order:1", Reason.OPERATOR, UNKNOWN),
                        tuple(Type.SENT, "order:2", null, "250 ok"),
                        tuple(Type.BOUNCED, "order:2", null, "550 5.1.1 No such user"),
                        tuple(Type.DISCARDED, "order:3", Reason.SUPPRESSED, null),
                        tuple(Type.SENT, null, null, "250 ok"),
                        tuple(Type.COMPLAINED, null, null, null),
                        tuple(Type.EXPIRED, "주문:4", null, null));
        assertThat(outbox.findByReference("order:2").getFirst().bounce().explanation())
                .isEqualTo("550 5.1.1 No such user");
        assertThat(database.events()).isZero();
    }

    @Test
    void without_listeners_no_event_is_stored() {
        failEachWay();

        assertThat(database.events()).isZero();
    }

    @Test
    void a_listener_that_hangs_stops_nothing_and_the_next_process_gets_its_failures() {
        outbox = builder().listener(this::waitForTurn).build();
        failEachWay();
        assertThat(status(send(welcome("eve@mail.example"))).state()).isEqualTo(MailState.SENT);
        assertThat(database.events()).isEqualTo(6);
        outbox.close();

        List<OutboxEvent> afterRestart = new CopyOnWriteArrayList<>();
        others.add(builder().listener(afterRestart::add).open());

        Eventually.until(() -> database.events() == 0);
        assertThat(afterRestart).hasSize(6);
    }

    @Test
    void a_failure_does_not_wait_behind_the_events_of_sent_emails() {
        outbox = builder().listener(this::waitForTurn).build();
        List<UUID> sent = Stream.generate(() -> send(welcome(ANN))).limit(3).toList();
        Eventually.until(() -> heard.size() == 1);

        outbox.recordBounce(sent.getLast(), BounceType.SOFT, "");
        turns.release(4);
        outbox.drain(Eventually.LONGEST);

        assertThat(heard).extracting(OutboxEvent::type).containsExactly(Type.SENT, Type.BOUNCED, Type.SENT, Type.SENT);
    }

    @Test
    void a_complaint_is_recorded_although_its_listener_throws_and_other_listeners_still_hear_it() {
        outbox = builder()
                .onComplaint(address -> {
                    throw new NoClassDefFoundError(address);
                })
                .listener(heard::add)
                .build();

        assertThat(outbox.recordBounce(send(welcome(ANN)), BounceType.COMPLAINT, null))
                .isTrue();
        outbox.drain(Eventually.LONGEST);

        assertThat(heard).extracting(OutboxEvent::type).contains(Type.COMPLAINED);
        assertThat(database.events()).isOne();
        outbox.close();
    }

    @Test
    void an_idle_process_takes_what_a_crash_has_left_only_if_it_could_claim_those_emails() {
        MailOutboxBuilder shop = MailOutbox.builder(database.pool)
                .sendsFor("shop")
                .gateway(gateway)
                .from(ANN);
        outbox = shop.listener(heard::add).open();
        Origin own = database.originOf(commit(welcome(ANN).dueAt(Instant.now().plusSeconds(3_600))));
        Origin blog = new SenderSetup(
                        "blog", "other", new WayOut(WayOut.Kind.UNKNOWN, "gateway", "", ANN, false, false))
                .origin();
        UUID ofShop = leave(own, "order:1");
        leave(blog, "post:1");

        database.ageEvents(LEASE);

        Eventually.until(() -> database.events() == 1);
        assertThat(heard).extracting(OutboxEvent::id).containsExactly(ofShop);
    }

    @Test
    void an_event_that_nobody_takes_is_logged_and_deleted_after_the_retention() {
        UUID old = leave(Origin.UNMARKED, "order:1");
        database.ageEvents(Duration.ofDays(2));
        leave(Origin.UNMARKED, "order:2");
        database.ageEvents(Duration.ofDays(29));

        try (LogRecorder log = new LogRecorder(DeliverEventsUseCase.class.getName())) {
            outbox.start();
            Eventually.until(() -> !log.messages().isEmpty());

            assertThat(log.messages()).singleElement().asString().contains("DEAD", old.toString());
        }
        assertThat(database.events()).isOne();
    }

    @Test
    void erasing_an_address_deletes_its_events_and_its_mentions_in_others() {
        leave(Origin.UNMARKED, "order:1");
        store(Origin.UNMARKED, event("bob@mail.example", "invite:" + ANN, "550 <Ann@Mail.example> is unknown"));

        outbox.erase(ANN);

        assertThat(database.events()).isOne();
        assertThat(database.dump()).doesNotContainIgnoringCase(ANN);
    }

    @Test
    void the_application_can_dismiss_a_loss_once() {
        UUID dead = refused(welcome("dead@mail.example"));
        UUID sent = send(welcome(ANN));
        UUID bounced = send(welcome(ANN));
        outbox.recordBounce(bounced, BounceType.SOFT, "");

        assertThat(Stream.of(bounced, bounced, dead, sent, UUID.randomUUID()).map(outbox::dismiss))
                .containsExactly(
                        ActionResult.DONE,
                        ActionResult.WRONG_STATE,
                        ActionResult.WRONG_STATE,
                        ActionResult.WRONG_STATE,
                        ActionResult.NOT_FOUND);
        assertThat(status(bounced).state()).isEqualTo(MailState.SENT);
    }

    @Test
    void a_hand_over_also_moves_the_events_of_a_stopped_setup() {
        Origin blog = new SenderSetup(
                        "blog", "other", new WayOut(WayOut.Kind.UNKNOWN, "gateway", "", ANN, false, false))
                .origin();
        commit(welcome(ANN));
        database.setOrigin(blog);
        UUID left = leave(blog, "post:1");
        database.ageEvents(LEASE);
        outbox = MailOutbox.builder(database.pool)
                .sendsFor("shop")
                .gateway(gateway)
                .from(ANN)
                .listener(heard::add)
                .open();

        Eventually.until(() -> !outbox.waitingOrigins().isEmpty());
        assertThat(outbox.handOver()).isOne();

        Eventually.until(() -> database.events() == 0);
        assertThat(heard).extracting(OutboxEvent::id).contains(left);
    }

    @Test
    void a_process_whose_listener_hangs_says_so_and_takes_no_more_events() {
        AtomicReference<Instant> now = new AtomicReference<>(Instant.now());
        EventListeners hanging = new EventListeners(
                database.store, event -> waitForTurn(null), LEASE, () -> Origin.UNMARKED, null, now::get);
        leave(Origin.UNMARKED, "order:1");
        database.ageEvents(LEASE);
        hanging.adopt((origins, repository) -> origins);
        Eventually.until(() -> !heard.isEmpty());
        database.ageEvents(LEASE);
        now.updateAndGet(time -> time.plus(LEASE));

        try (LogRecorder log = new LogRecorder(EventListeners.class.getName())) {
            hanging.adopt((origins, repository) -> origins);

            assertThat(log.messages()).singleElement().asString().contains("A listener has not returned");
        }
        assertThat(database.store.<Set<Origin>>call(outbox -> outbox.events().originsOfFree()))
                .isNotEmpty();
        turns.release();
        hanging.stop(Eventually.LONGEST);
    }

    /** Returns a process whose listener throws on the event of {@code order:1}, and hangs on any other. Its clock stands still. */
    private EventListeners afterDroppingAnEvent(AlertChannel alerts) {
        EventListeners job = new EventListeners(
                database.store,
                event -> {
                    if ("order:1".equals(event.reference())) {
                        throw new IllegalStateException("Broken");
                    }
                    waitForTurn(null);
                },
                LEASE,
                () -> Origin.UNMARKED,
                alerts,
                () -> Instant.EPOCH);
        job.adopt((origins, repository) -> origins);
        Eventually.until(() -> database.events() == 0);
        return job;
    }

    @Test
    void a_job_that_drops_an_event_posts_the_alert_before_it_exits() {
        UUID id = leaveFailingForADay();
        List<String> alerts = new CopyOnWriteArrayList<>();

        afterDroppingAnEvent(alerts::add).stop(Eventually.LONGEST);

        assertThat(alerts).singleElement().asString().contains("failed for a day", id.toString());
    }

    @Test
    void the_alert_at_shutdown_waits_for_no_hanging_listener_and_shutdown_for_no_hanging_channel() {
        leaveFailingForADay();
        List<String> alerts = new CopyOnWriteArrayList<>();
        EventListeners job = afterDroppingAnEvent(alert -> {
            alerts.add(alert);
            turns.acquireUninterruptibly();
        });
        leave(Origin.UNMARKED, "order:2");
        database.ageEvents(LEASE);
        job.adopt((origins, repository) -> origins);
        Eventually.until(() -> !heard.isEmpty());

        CompletableFuture<Void> shutdown = CompletableFuture.runAsync(() -> job.stop(Duration.ZERO));

        Eventually.until(() -> shutdown.isDone() && !alerts.isEmpty());
        shutdown.join();
        turns.release(2);
        job.stop(Eventually.LONGEST);
        assertThat(alerts).hasSize(1);
    }
}
