package dev.bookpost.tests.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.application.outbox.alerts.AlertPoster;
import dev.bookpost.application.outbox.alerts.FloodAlert;
import dev.bookpost.application.outbox.dispatch.DispatchObserver;
import dev.bookpost.application.outbox.dispatch.DispatcherSettings;
import dev.bookpost.application.outbox.dispatch.Providers;
import dev.bookpost.application.outbox.dispatch.SendDueUseCase;
import dev.bookpost.application.outbox.events.FailureEvents;
import dev.bookpost.application.outbox.resend.ContentKeeper;
import dev.bookpost.application.outbox.runtime.DispatchTransactions;
import dev.bookpost.application.outbox.runtime.OutboxOptions;
import dev.bookpost.application.outbox.runtime.WrittenEmails;
import dev.bookpost.domain.outbox.AlertChannel;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.SendOutcome;
import dev.bookpost.domain.outbox.resend.KeepPolicy;
import dev.bookpost.domain.outbox.rules.RecipientLimit;
import dev.bookpost.domain.outbox.store.ClaimSource;
import dev.bookpost.domain.outbox.store.OutboxRepository;
import dev.bookpost.tests.jdbc.Dbms;
import dev.bookpost.tests.jdbc.OnDatabases;
import dev.bookpost.tests.store.StoreFixture;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A bug sends one email every three seconds for ten minutes of a simulated clock. Two processes take turns, and restart. */
@Tag("slow")
@OnDatabases(Dbms.H2)
class RunawayLoopTest extends StoreFixture {
    private static final Duration STEP = Duration.ofSeconds(3);

    private final List<Instant> alerts = new ArrayList<>();
    private Instant now;

    @ParameterizedTest
    @CsvSource({", false, 200", "100, true, 100"})
    void the_operator_is_alerted_once_and_a_limit_stops_the_excess(Integer max, boolean usesKafka, int copies) {
        RecipientLimit limit = RecipientLimit.NONE.withMax(max);
        now = Instant.EPOCH;
        alerts.clear();
        List<Runnable> processes = List.of();
        for (int step = 0; step < 200; step++) {
            if (step % 45 == 0) {
                processes = List.of(start(limit, usesKafka), start(limit, usesKafka));
            }
            commit(welcome(ANN));
            if (step % 20 == 0) {
                commit(welcome(step + "@mail.example"));
            }
            processes.get(step % 2).run();
            assertThat(gateway.given())
                    .as("other people's emails are sent at once")
                    .filteredOn(mail -> !mail.recipient().equals(ANN))
                    .hasSize(1 + step / 20);
            now = now.plus(STEP);
        }

        assertThat(gateway.given())
                .filteredOn(mail -> mail.recipient().equals(ANN))
                .hasSize(copies);
        assertThat(alerts).hasSize(1);
        assertThat(alerts.getFirst()).isBetween(Instant.ofEpochSecond(300), Instant.ofEpochSecond(360));
    }

    @Test
    void an_idle_process_does_not_count() {
        AtomicInteger queries = new AtomicInteger();
        FloodAlert alert = new FloodAlert(
                (emails, period) -> {
                    queries.incrementAndGet();
                    return List.of();
                },
                RecipientLimit.NONE,
                database.store.alerts(),
                new AlertPoster(null, () -> Instant.EPOCH),
                () -> Instant.EPOCH);
        commit(welcome(ANN));

        for (int poll = 0; poll < 3; poll++) {
            sendDue(RecipientLimit.NONE, Providers.unnamed(gateway), alert);
            alert.check();
        }

        assertThat(queries).hasValue(1);
    }

    @Test
    void a_process_that_only_logs_does_not_silence_one_with_a_webhook() {
        List<String> posted = new ArrayList<>();
        now = Instant.EPOCH;
        IntStream.range(0, 100).forEach(i -> commit(welcome(ANN)));

        for (AlertChannel channel : Arrays.<AlertChannel>asList(null, posted::add)) {
            FloodAlert alert = floodAlert(RecipientLimit.NONE, channel);
            commit(welcome(ANN));
            sendDue(RecipientLimit.NONE, Providers.unnamed(gateway), alert);
            alert.check();
        }

        assertThat(posted).singleElement().asString().startsWith("102 emails");
    }

    @ParameterizedTest
    @CsvSource({"100, true", "101, false"})
    void the_alert_says_whether_the_limit_stops_emails(int max, boolean isExceeded) {
        List<String> posted = new ArrayList<>();
        now = Instant.EPOCH;
        RecipientLimit limit = RecipientLimit.NONE.withMax(max);
        FloodAlert alert = floodAlert(limit, posted::add);
        IntStream.range(0, 101).forEach(i -> commit(welcome(ANN)));

        sendDue(limit, Providers.unnamed(gateway), alert);
        alert.check();

        assertThat(posted).singleElement().matches(text -> text.contains("max-per-recipient") == isExceeded);
    }

    private FloodAlert floodAlert(RecipientLimit limit, AlertChannel channel) {
        return new FloodAlert(
                (emails, period) -> database.store.manage(repository -> repository.busyRecipients(emails, period)),
                limit,
                database.store.alerts(),
                new AlertPoster(channel, () -> now),
                () -> now);
    }

    /** Returns one round of a new process. */
    private Runnable start(RecipientLimit limit, boolean usesKafka) {
        FloodAlert alert = floodAlert(limit, message -> alerts.add(now));
        return () -> {
            (usesKafka ? publisherAndConsumer() : List.of(Providers.unnamed(gateway)))
                    .forEach(role -> sendDue(limit, role, alert));
            alert.checkIfDue();
        };
    }

    private void sendDue(RecipientLimit limit, Providers role, FloodAlert alert) {
        new SendDueUseCase(
                        new DispatchTransactions(
                                database.store,
                                limit,
                                new ContentKeeper(KeepPolicy.NOTHING, System::nanoTime),
                                FailureEvents.NONE),
                        OutboxOptions.DEFAULT.rules(),
                        DispatcherSettings.DEFAULT,
                        new WrittenEmails(mail -> alert.onWritten(), new DispatchObserver() {}))
                .run(role, null);
    }

    /** They claim each email twice, as the Kafka adapters do. KafkaContract checks the limit with a broker. */
    private List<Providers> publisherAndConsumer() {
        Map<UUID, UUID> records = new HashMap<>();
        return List.of(
                Providers.unnamed(mail -> {
                    records.put(mail.id(), mail.progress().lease());
                    return new SendOutcome.Published(null);
                }),
                Providers.unnamed(gateway).claimingFrom(new ClaimSource() {
                    @Override
                    public List<Mail> lockDue(OutboxRepository store, int limit) {
                        return records.isEmpty() ? List.of() : store.lockPublished(records, limit);
                    }

                    @Override
                    public Optional<Mail> lockAbandoned(OutboxRepository store) {
                        return store.lockAbandoned();
                    }
                }));
    }
}
