package dev.bookpost.tests.operations;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.domain.outbox.bounces.SuppressedAddress;
import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.outbox.OutboxEvent;
import dev.bookpost.outbox.OutboxListener;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.jdbc.Jdbc;
import dev.bookpost.tests.jdbc.OnDatabases;
import dev.bookpost.tests.providers.StandIn;
import dev.bookpost.tests.providers.StandIn.Event;
import dev.bookpost.tests.providers.Webhook;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** SendGrid posts up to a few thousand events in one request, and repeats it if the answer is late. */
@Tag("slow")
@OnDatabases
class WebhookBatchContract extends WebhookFixture {

    private final List<OutboxEvent> bounces = new CopyOnWriteArrayList<>();

    /** Sends the emails through a gateway, which is quicker, and names them as SendGrid would. */
    private List<StandIn.Email> sendEmails(int count) {
        provider = start("sendgrid");
        commitAll(count);
        assertThat(outbox.sendDue()).isEqualTo(count);
        return gateway.given().stream()
                .map(mail ->
                        new StandIn.Email(mail.id().toString(), mail.recipient(), mail.id() + "_" + mail.trackingId()))
                .toList();
    }

    private void commitAll(int count) {
        try (Connection connection = Jdbc.begin(database.pool)) {
            for (int i = 0; i < count; i++) {
                outbox.enqueue(connection, welcome("reader" + i + "@mail.example"));
            }
            connection.commit();
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    private Webhook batch(List<StandIn.Email> emails, Event... eventsOfEach) {
        Instant now = Instant.now();
        return provider.sign(
                emails.stream()
                        .flatMap(email -> Stream.of(eventsOfEach)
                                .map(event ->
                                        provider.eventJson(event, email, now).toString()))
                        .collect(Collectors.joining(",")),
                now);
    }

    private JdbcMailOutbox receiver(DataSource pool) {
        return receiver(pool, event -> {
            if (event.type() == OutboxEvent.Type.BOUNCED) {
                bounces.add(event);
            }
        });
    }

    private JdbcMailOutbox receiver(DataSource pool, OutboxListener listener) {
        return MailOutbox.builder(pool)
                .skipMigrations()
                .url(provider.url())
                .listener(listener)
                .build();
    }

    @AfterEach
    void forgetBounces() {
        bounces.clear();
    }

    @Test
    void two_thousand_events_take_few_round_trips_and_their_repeat_fewer() {
        List<StandIn.Email> emails = sendEmails(1_000);
        Webhook batch = batch(emails, Event.DELIVERED, Event.HARD_BOUNCE);
        try (CountingPool pool = new CountingPool(database.url);
                JdbcMailOutbox receiver = receiver(pool)) {
            int first =
                    pool.roundTripsOf(() -> assertThat(receive(receiver, batch)).isEqualTo(200));
            int repeat =
                    pool.roundTripsOf(() -> assertThat(receive(receiver, batch)).isEqualTo(200));
            receiver.drain(Eventually.LONGEST);

            assertThat(first)
                    .isLessThanOrEqualTo(
                            database.url.startsWith("jdbc:h2") ? 1_500 : 500); // H2 inserts each suppression alone
            assertThat(repeat).isLessThanOrEqualTo(100);
        }
        Set<String> suppressed = database
                .store
                .manage(repository -> repository
                        .suppressions()
                        .among(emails.stream().map(StandIn.Email::recipient).toList()))
                .stream()
                .map(SuppressedAddress::address)
                .collect(Collectors.toSet());
        assertThat(bounces).map(OutboxEvent::recipient).hasSize(1_000).doesNotHaveDuplicates();
        assertThat(emails).allMatch(email -> suppressed.contains(email.recipient()));
        assertThat(outbox.delivery(bounces.getFirst().id()).orElseThrow().deliveredAt())
                .isNotNull();
    }

    @Test
    void telling_listeners_of_deliveries_takes_no_round_trip_for_each() {
        List<StandIn.Email> emails = sendEmails(600);
        Webhook batch = batch(emails, Event.DELIVERED);
        List<OutboxEvent> heard = new CopyOnWriteArrayList<>();
        try (CountingPool pool = new CountingPool(database.url);
                JdbcMailOutbox receiver = receiver(pool, heard::add)) {
            int roundTrips = pool.roundTripsOfAllThreadsDuring(() -> {
                assertThat(receive(receiver, batch)).isEqualTo(200);
                Eventually.until(() -> heard.size() >= emails.size());
            });

            assertThat(roundTrips).isLessThanOrEqualTo(emails.size() / 4);
        }
        assertThat(heard).map(OutboxEvent::type).containsOnly(OutboxEvent.Type.DELIVERED);
        assertThat(heard)
                .map(OutboxEvent::recipient)
                .containsExactlyInAnyOrderElementsOf(
                        emails.stream().map(StandIn.Email::recipient).toList());
    }

    @Test
    void batches_that_overlap_in_two_processes_count_each_bounce_once() {
        List<StandIn.Email> emails = sendEmails(40);
        List<Webhook> batches = List.of(
                batch(emails, Event.HARD_BOUNCE, Event.HARD_BOUNCE),
                batch(emails.reversed(), Event.DELIVERED, Event.HARD_BOUNCE));
        try (HikariDataSource pool = Jdbc.pool(database.url, 6);
                JdbcMailOutbox one = receiver(pool);
                JdbcMailOutbox other = receiver(pool);
                ExecutorService requests = Executors.newCachedThreadPool()) {
            List<CompletableFuture<Integer>> answers = Stream.of(one, other)
                    .flatMap(receiver -> batches.stream()
                            .map(batch -> CompletableFuture.supplyAsync(() -> receive(receiver, batch), requests)))
                    .toList();

            assertThat(answers).map(CompletableFuture::join).containsOnly(200);
            Stream.of(one, other).forEach(receiver -> receiver.drain(Eventually.LONGEST));
        }
        assertThat(bounces).map(OutboxEvent::recipient).hasSize(40).doesNotHaveDuplicates();
        assertThat(suppressed()).hasSize(40);
    }

    @Test
    void a_delivery_in_the_same_batch_undoes_a_soft_bounce_also_when_the_batch_is_repeated() {
        Webhook batch = batch(sendEmails(3), Event.SOFT_BOUNCE, Event.DELIVERED);
        try (JdbcMailOutbox receiver = receiver(database.pool)) {
            assertThat(List.of(receive(receiver, batch), receive(receiver, batch)))
                    .containsOnly(200);
            receiver.drain(Eventually.LONGEST);
        }
        assertThat(bounces).isEmpty();
        assertThat(losses.undelivered()).isEmpty();
    }

    @Test
    void a_bounce_after_the_delivery_that_undoes_an_earlier_one_is_recorded() {
        StandIn.Email email = sendEmails(1).getFirst();
        Instant now = Instant.now();
        String first = provider.eventJson(Event.SOFT_BOUNCE, email, now.minusSeconds(120))
                .toString();
        String later = provider.eventJson(Event.DELIVERED, email, now.minusSeconds(60)) + ","
                + provider.eventJson(Event.SOFT_BOUNCE, email, now);
        try (JdbcMailOutbox receiver = receiver(database.pool)) {
            Stream.of(first, later)
                    .forEach(events -> assertThat(receive(receiver, provider.sign(events, now)))
                            .isEqualTo(200));
            receiver.drain(Eventually.LONGEST);
        }
        assertThat(bounces).hasSize(2);
        assertThat(losses.undelivered()).hasSize(1);
    }

    @Test
    void a_soft_bounce_and_its_later_delivery_can_arrive_at_once() {
        List<StandIn.Email> emails = sendEmails(20);
        Instant now = Instant.now();
        try (JdbcMailOutbox receiver = receiver(database.pool);
                ExecutorService requests = Executors.newCachedThreadPool()) {
            for (StandIn.Email email : emails) {
                List<CompletableFuture<Integer>> answers = Stream.of(
                                provider.eventJson(Event.SOFT_BOUNCE, email, now.minusSeconds(60)),
                                provider.eventJson(Event.DELIVERED, email, now))
                        .map(event -> provider.sign(event.toString(), now))
                        .toList()
                        .stream()
                        .map(request -> CompletableFuture.supplyAsync(() -> receive(receiver, request), requests))
                        .toList();
                assertThat(answers).map(CompletableFuture::join).containsOnly(200);
            }
            receiver.drain(Eventually.LONGEST);
        }
        assertThat(losses.undelivered()).isEmpty();
    }

    @Test
    void a_listener_that_hangs_does_not_hold_up_the_answer() {
        List<StandIn.Email> emails = sendEmails(3);
        Semaphore turns = new Semaphore(0);
        try (JdbcMailOutbox receiver = receiver(database.pool, event -> turns.acquireUninterruptibly())) {
            try {
                for (Event event : List.of(Event.DELIVERED, Event.COMPLAINT, Event.HARD_BOUNCE)) {
                    assertThat(CompletableFuture.supplyAsync(() -> receive(receiver, batch(emails, event))))
                            .succeedsWithin(Eventually.LONGEST)
                            .isEqualTo(200);
                    Eventually.until(turns::hasQueuedThreads);
                }
                assertThat(database.events()).isEqualTo(6);
            } finally {
                turns.release(1_000);
                receiver.drain(Eventually.LONGEST);
            }
        }
    }
}
