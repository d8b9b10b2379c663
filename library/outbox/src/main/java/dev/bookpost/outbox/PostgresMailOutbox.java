package dev.bookpost.outbox;

import dev.bookpost.application.outbox.DispatchObserver;
import dev.bookpost.application.outbox.RecordBounceUseCase;
import dev.bookpost.application.outbox.internal.OutboxAdapters;
import dev.bookpost.application.outbox.internal.OutboxOptions;
import dev.bookpost.application.outbox.internal.OutboxRuntime;
import dev.bookpost.application.outbox.internal.Running;
import dev.bookpost.domain.outbox.BounceReport;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.LibraryStore;
import dev.bookpost.domain.outbox.MailDesk;
import dev.bookpost.domain.outbox.MessageContent;
import dev.bookpost.domain.outbox.NewMessage;
import dev.bookpost.domain.outbox.References;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.smtp.outbox.BounceParser;
import java.io.IOException;
import java.io.InputStream;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/** The outbox in PostgreSQL, or in the store that its builder was given. Any number of processes can share one. It adds lifecycle and operations to the interface. */
@NullMarked
public final class PostgresMailOutbox implements MailOutbox {

    private final InstantSource clock = InstantSource.system();
    private final OutboxOptions options;
    private final LibraryStore store;
    private final LibraryWiring wiring;
    private final OutboxRuntime runtime;
    private final RecordBounceUseCase recordBounce;
    private final DispatchObserver observer;
    private final Running running = new Running();
    private volatile boolean started;

    PostgresMailOutbox(OutboxOptions options, LibraryStore store, LibraryWiring wiring) {
        this.options = options;
        this.store = store;
        this.wiring = wiring;
        runtime = new OutboxRuntime(options, store, clock);
        recordBounce = new RecordBounceUseCase(
                store.bounces(), address -> wiring.onComplaint().accept(address.value()));
        OutboxMetrics metrics = wiring.metrics();
        observer = metrics == null ? new DispatchObserver() {} : metrics.observe(runtime, store, clock);
    }

    /** Starts sending in the background, unless it is already running. It can be started again after {@link #close}. */
    public synchronized void start() {
        if (started) {
            return;
        }
        try {
            OutboxAdapters adapters = wiring.open(options, observer, recordBounce, clock, running);
            running.add(runtime).start(adapters);
        } catch (RuntimeException e) {
            running.close();
            throw e;
        }
        started = true;
    }

    @Override
    public UUID enqueue(Connection connection, OutgoingEmail email) throws SQLException {
        NewMessage message = withSender(email.validated());
        if (connection.getAutoCommit()) {
            throw new IllegalStateException(
                    "The connection is in auto-commit mode, so the email would be sent even if your"
                            + " other changes fail. Call setAutoCommit(false), and enqueue on the connection that makes them.");
        }
        return store.add(connection, message);
    }

    /**
     * Stores the default sender for a custom gateway or another process, which would not know it. Over SMTP it is added
     * when sending, so that correcting a rejected sender also corrects the queued emails.
     */
    private NewMessage withSender(NewMessage message) {
        MessageContent content = message.content();
        if (content.from() != null) {
            return message;
        }
        LibraryWiring.Sending sending = wiring.sending();
        EmailAddress from = sending.from();
        if (from == null) {
            throw new IllegalArgumentException(
                    "The email has no sender. Set from(...) on the email, or a default sender on the outbox");
        }
        if (sending.usesSmtp()) {
            return message;
        }
        MessageContent withDefault = new MessageContent(
                from.value(),
                sending.fromName(),
                content.replyTo(),
                content.subject(),
                content.text(),
                content.html(),
                content.headers(),
                content.attachments(),
                content.mime());
        return new NewMessage(
                message.recipient(),
                withDefault,
                message.kind(),
                message.reference(),
                message.group(),
                message.dueAt(),
                message.expiresAt(),
                message.dedupKey(),
                message.bulk());
    }

    @Override
    public boolean withdraw(Connection connection, UUID id) throws SQLException {
        return store.withdraw(connection, id);
    }

    @Override
    public Optional<TrackedMail> status(UUID id) {
        return store.find(id);
    }

    @Override
    public List<TrackedMail> findByReference(String reference) {
        return store.findByReference(References.toId(reference));
    }

    @Override
    public boolean requeue(UUID id) {
        return store.requeue(id);
    }

    /** Allows emails to an address that was reported not to exist. Returns false if it was not suppressed. */
    public boolean liftSuppression(String address) {
        return store.liftSuppression(EmailLimits.address("address", address));
    }

    /**
     * Deletes the queued emails to this address, and removes it from the history, bounces and suppressions. It runs in a
     * transaction of its own. An email that is in flight may still arrive.
     */
    public void erase(String address) {
        store.erase(EmailLimits.address("address", address));
    }

    /** Reads one incoming message, and returns whether it was a new bounce or complaint about one of our emails. */
    public boolean readBounce(InputStream message) throws IOException {
        boolean recorded = false;
        for (BounceReport report : BounceParser.parse(message)) {
            recorded |= recordBounce.record(report);
        }
        return recorded;
    }

    /** Returns the size of the queue and the state of the mail server, across all processes. */
    public MailDesk.Stats stats() {
        return store.stats();
    }

    /** Whether this process is sending in the background. */
    public boolean isRunning() {
        return started;
    }

    /** Whether a call to the database has been blocking the dispatcher for more than 20 seconds. */
    public boolean isStuck() {
        return runtime.isStuck();
    }

    /** Whether emails are waiting while this process has made no progress for a minute, for no known reason. */
    public boolean isStalled() {
        return runtime.isStalled();
    }

    @Override
    public void wakeUp() {
        runtime.wakeUp();
    }

    @Override
    public int sendDue() {
        try (Running once = new Running()) {
            return runtime.sendDue(wiring.sending().open(options, once), observer);
        }
    }

    @Override
    public synchronized void close() {
        started = false;
        running.close();
    }
}
