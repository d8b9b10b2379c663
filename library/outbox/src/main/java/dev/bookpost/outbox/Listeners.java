package dev.bookpost.outbox;

import dev.bookpost.application.outbox.dispatch.DispatchObserver;
import dev.bookpost.application.outbox.runtime.WrittenEmails;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.capture.Captures;
import dev.bookpost.domain.outbox.store.OutboxStore;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Turns what the outbox has committed into events, and passes them to the application's listeners. */
@NullMarked
final class Listeners {

    private static final Logger log = LoggerFactory.getLogger(Listeners.class);
    private static final int MAX_WAITING_EVENTS = 10_000;
    private static final Duration WAIT_AT_SHUTDOWN = Duration.ofSeconds(2);

    private final List<OutboxListener> listeners;
    private final OutboxStore store;
    private final AtomicBoolean isDropping = new AtomicBoolean();
    private final ThreadPoolExecutor thread = new ThreadPoolExecutor(
            1,
            1,
            10,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(MAX_WAITING_EVENTS),
            Thread.ofPlatform()
                    .daemon()
                    .name("outbox-listeners")
                    .inheritInheritableThreadLocals(false)
                    .factory());

    Listeners(List<OutboxListener> listeners, OutboxStore store) {
        this.listeners = listeners;
        this.store = store;
        thread.allowCoreThreadTimeOut(true); // so it never has to be shut down
    }

    /** Returns an observer that reports finished emails, and passes everything on to the given one. */
    DispatchObserver observing(DispatchObserver next) {
        return new WrittenEmails(this::onWritten, next);
    }

    private void onWritten(Mail mail) {
        OutboxEvent.Type type = switch (mail.progress().state()) {
            case SENT -> OutboxEvent.Type.SENT;
            case DEAD -> OutboxEvent.Type.DEAD;
            case DISCARDED -> OutboxEvent.Type.DISCARDED;
            case EXPIRED -> OutboxEvent.Type.EXPIRED;
            case PENDING, SENDING, PUBLISHED, WITHDRAWN -> null;
        };
        if (Captures.wasCaptured(mail)) {
            OutboxEvent captured =
                    new OutboxEvent(OutboxEvent.Type.CAPTURED, mail.id(), mail.kind(), mail.recipient(), null);
            submit(() -> tell(captured));
        }
        if (type != null) {
            OutboxEvent event = new OutboxEvent(
                    type,
                    mail.id(),
                    mail.kind(),
                    mail.recipient(),
                    mail.progress().reason());
            submit(() -> tell(event));
        }
    }

    /** Reports an event about an email that has to be looked up first. */
    void publish(OutboxEvent.Type type, UUID id) {
        submit(() -> {
            try {
                store.find(id)
                        .filter(mail -> type != OutboxEvent.Type.DISCARDED || mail.state() == MailState.DISCARDED)
                        .ifPresent(
                                mail -> tell(new OutboxEvent(type, id, mail.kind(), mail.recipient(), mail.reason())));
            } catch (RuntimeException e) {
                log.warn("Could not read email {} for its {} event", id, type, e);
            }
        });
    }

    private void submit(Runnable task) {
        if (listeners.isEmpty()) {
            return;
        }
        try {
            thread.execute(task);
            if (thread.getQueue().size() < MAX_WAITING_EVENTS / 2) {
                isDropping.set(false);
            }
        } catch (RejectedExecutionException e) {
            if (!isDropping.getAndSet(true)) {
                log.warn(
                        "Outbox events are being dropped, because {} are waiting for a slow listener",
                        MAX_WAITING_EVENTS);
            }
        }
    }

    private void tell(OutboxEvent event) {
        for (OutboxListener listener : listeners) {
            try {
                listener.onEvent(event);
            } catch (RuntimeException | Error e) {
                log.warn("A listener failed on the {} event of email {}", event.type(), event.id(), e);
            }
        }
    }

    /** Waits briefly for the events so far to be handled. */
    void flush() {
        CountDownLatch reached = new CountDownLatch(listeners.isEmpty() ? 0 : 1);
        submit(reached::countDown);
        try {
            if (!reached.await(WAIT_AT_SHUTDOWN.toMillis(), TimeUnit.MILLISECONDS)) {
                log.warn("Listeners are still handling outbox events, which may be lost");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
