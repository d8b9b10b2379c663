package dev.bookpost.bootstrap;

import static java.util.Objects.requireNonNullElse;

import dev.bookpost.application.outbox.AlertOperatorUseCase;
import dev.bookpost.application.outbox.DecryptingGateway;
import dev.bookpost.application.outbox.DispatchObserver;
import dev.bookpost.application.outbox.Dispatcher;
import dev.bookpost.application.outbox.DispatcherSettings;
import dev.bookpost.application.outbox.RecordBounceUseCase;
import dev.bookpost.bootstrap.Settings.ProcessRole;
import dev.bookpost.domain.Transactions;
import dev.bookpost.domain.outbox.BounceSource;
import dev.bookpost.domain.outbox.MailGateway;
import dev.bookpost.domain.outbox.MailRules;
import dev.bookpost.domain.outbox.RetryPolicy;
import dev.bookpost.http.outbox.WebhookAlertChannel;
import dev.bookpost.kafka.outbox.KafkaMailConsumer;
import dev.bookpost.kafka.outbox.KafkaMailPublisher;
import dev.bookpost.kafka.outbox.Topic;
import dev.bookpost.persistence.Database;
import dev.bookpost.persistence.outbox.AesPayloadCipher;
import dev.bookpost.smtp.outbox.Composer;
import dev.bookpost.smtp.outbox.ImapBounceSource;
import dev.bookpost.smtp.outbox.SmtpMailGateway;
import dev.bookpost.smtp.outbox.SmtpOptions;
import java.io.IOException;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Wires the dispatchers of this process, the bounce mailbox and the operator's alerts. */
@NullMarked
final class DeliveryService {

    private static final Logger log = LoggerFactory.getLogger(DeliveryService.class);

    private final Settings settings;
    private final Database database;
    private final Running running;
    private final SmtpOptions smtpOptions;
    private final List<Dispatcher> dispatchers = new ArrayList<>();

    DeliveryService(Settings settings, Database database, Running running) {
        this.settings = settings;
        this.database = database;
        this.running = running;
        smtpOptions = settings.delivery.smtpOptions(settings);
    }

    MailGateway smtpGateway(Composer composer) {
        return running.add(new SmtpMailGateway(
                settings.relay(), settings.mailFrom, composer, settings.outboxSendDeadline, smtpOptions));
    }

    /** Adds one dispatcher for each role that handles emails. */
    void addDispatchers(MailGateway gateway, DispatchObserver observer) {
        RetryPolicy policy = new RetryPolicy(
                settings.delivery.outboxCountAllFailures,
                settings.delivery.outboxBackoff,
                settings.legacy.outboxHoldUncertain);
        Duration checkAfter =
                requireNonNullElse(settings.legacy.kafkaRepublishAfter, MailRules.CHECK_PUBLICATION_AFTER);
        MailRules rules = new MailRules(
                settings.outboxLease, settings.outboxMaxAttempts, settings.outboxRetryDelay, policy, checkAfter);
        MailGateway sender =
                new DecryptingGateway(gateway, new AesPayloadCipher(settings.secretKey), settings.outboxRetryDelay);
        Map<ProcessRole, MailGateway> gateways = new EnumMap<>(ProcessRole.class);
        gateways.put(ProcessRole.DISPATCHER, sender);
        if (settings.useKafka()) {
            Topic topic = running.add(settings.topic());
            gateways.put(ProcessRole.PUBLISHER, running.add(new KafkaMailPublisher(topic, checkAfter)));
            gateways.put(ProcessRole.CONSUMER, running.add(new KafkaMailConsumer(topic, sender)));
        }
        gateways.keySet().retainAll(settings.roles);
        gateways.forEach((role, ofRole) -> dispatchers.add(running.add(
                new Dispatcher(database.outboxTransactions(), ofRole, rules, dispatcherSettings(role), observer))));
    }

    private DispatcherSettings dispatcherSettings(ProcessRole role) {
        DispatcherSettings base = settings.dispatching(role);
        if (role == ProcessRole.PUBLISHER) {
            // Each record takes a thread, and a publisher usually holds two batches.
            int senders = Math.min(requireNonNullElse(settings.legacy.kafkaInFlight, base.senders()), 2 * base.batch());
            return new DispatcherSettings(senders, base.batch(), base.poll(), base.sendDeadline(), base.margin());
        }
        Double limit = settings.delivery.smtpMaxPerSecond;
        return limit == null ? base : base.withMaxPerSecond(limit / sendingRoles());
    }

    private long sendingRoles() {
        return Stream.of(ProcessRole.DISPATCHER, ProcessRole.CONSUMER)
                .filter(settings.roles::contains)
                .count();
    }

    /** Call it after everything that can fail, so that a failed start leaves no email claimed. */
    void start(RecordBounceUseCase recordBounce, Clock clock) {
        dispatchers.forEach(Dispatcher::start);
        settings.delivery.bounceServer().ifPresent(server -> {
            BounceSource mailbox = new ImapBounceSource(server, settings.delivery.bounceImapFolder, smtpOptions, clock);
            running.everyUntilShutdown(settings.delivery.bouncePoll, () -> readBounces(mailbox, recordBounce));
        });
        String webhook = settings.delivery.alertWebhookUrl;
        if (webhook != null) {
            Transactions transactions = database.transactions(() -> {});
            AlertOperatorUseCase alerts = new AlertOperatorUseCase(
                    since -> transactions.call(tx -> tx.mailDesk().overview(since)),
                    database.alerts(),
                    new WebhookAlertChannel(URI.create(webhook), settings.publicUrl + "/console"),
                    clock);
            running.every(Duration.ofSeconds(5), alerts::check);
        }
    }

    private static void readBounces(BounceSource source, RecordBounceUseCase recordBounce) {
        try {
            source.read(recordBounce::record);
        } catch (IOException e) {
            log.warn("{}", e.getMessage());
        }
    }

    void wakeUp() {
        dispatchers.forEach(Dispatcher::wakeUp);
    }

    boolean isResponsive() {
        return dispatchers.stream().noneMatch(Dispatcher::isStuck);
    }
}
