package dev.bookpost.outbox;

import dev.bookpost.application.outbox.DispatchObserver;
import dev.bookpost.application.outbox.Dispatcher;
import dev.bookpost.application.outbox.DispatcherSettings;
import dev.bookpost.application.outbox.RecordBounceUseCase;
import dev.bookpost.application.outbox.SendDueUseCase;
import dev.bookpost.domain.outbox.BounceSource;
import dev.bookpost.domain.outbox.MailDesk;
import dev.bookpost.domain.outbox.MailGateway;
import dev.bookpost.persistence.outbox.JooqOutboxStore;
import dev.bookpost.smtp.outbox.ImapBounceSource;
import dev.bookpost.smtp.outbox.SmtpMailGateway;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The threads and connections of a running outbox. */
@NullMarked
final class OutboxWorkers implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(OutboxWorkers.class);
    private static final int RETENTION_BATCH = 500;

    private final MailOutboxBuilder config;
    private final JooqOutboxStore store;
    private final DispatchObserver observer;
    private final List<Dispatcher> dispatchers = new ArrayList<>();
    private final Deque<Runnable> closeActions = new ArrayDeque<>();

    OutboxWorkers(MailOutboxBuilder config, JooqOutboxStore store, DispatchObserver observer) {
        this.config = config;
        this.store = store;
        this.observer = observer;
    }

    void start(RecordBounceUseCase recordBounce) {
        if (config.kafka == null) {
            dispatch(gateway(), config.settings());
        } else {
            config.kafka.start(this, config.settings());
        }
        every(Duration.ofHours(1), this::applyRetention);
        MailServer imap = config.bounceMailbox;
        if (imap != null) {
            BounceSource mailbox =
                    new ImapBounceSource(imap.relay(), "INBOX", imap.options(), () -> store.manage(MailDesk::now));
            every(Duration.ofMinutes(1), () -> mailbox.read(recordBounce::record));
        }
    }

    int sendDue() {
        return new SendDueUseCase(store, gateway(), config.rules(), config.settings(), observer).run();
    }

    MailGateway gateway() {
        if (config.gateway != null) {
            return config.gateway;
        }
        SmtpMailGateway smtp = config.smtpGateway()
                .orElseThrow(() -> new IllegalStateException(
                        "No mail server is configured. Call smtp(...) on the builder, or set spring.mail.host."));
        onClose(smtp::close);
        return smtp;
    }

    void dispatch(MailGateway gateway, DispatcherSettings settings) {
        Dispatcher dispatcher = new Dispatcher(store, gateway, config.rules(), settings, observer);
        dispatchers.add(dispatcher);
        onClose(dispatcher::close);
        dispatcher.start();
    }

    /** Registers an action. They run in reverse order. */
    void onClose(Runnable action) {
        closeActions.push(action);
    }

    private void applyRetention() {
        int removed;
        do {
            removed = store.manage(desk -> desk.forget(desk.now().minus(config.retention), RETENTION_BATCH));
        } while (removed == RETENTION_BATCH && !Thread.currentThread().isInterrupted());
    }

    private interface Job {
        void run() throws IOException;
    }

    @SuppressWarnings("FutureReturnValueIgnored") // The task logs its own failures.
    private void every(Duration period, Job job) {
        ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(
                Thread.ofPlatform().daemon().name("outbox-maintenance").factory());
        onClose(timer::shutdownNow);
        Runnable task = () -> {
            try {
                job.run();
            } catch (IOException | RuntimeException | Error e) {
                if (!timer.isShutdown()) {
                    log.warn("Outbox maintenance failed and will be retried", e);
                }
            }
        };
        timer.scheduleWithFixedDelay(task, 0, period.toMillis(), TimeUnit.MILLISECONDS);
    }

    void wakeUp() {
        dispatchers.forEach(Dispatcher::wakeUp);
    }

    boolean isStuck() {
        return dispatchers.stream().anyMatch(Dispatcher::isStuck);
    }

    @Override
    public void close() {
        while (!closeActions.isEmpty()) {
            closeActions.pop().run();
        }
    }
}
