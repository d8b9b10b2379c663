package dev.bookpost.outbox;

import dev.bookpost.application.outbox.DispatchObserver;
import dev.bookpost.application.outbox.RecordBounceUseCase;
import dev.bookpost.db.schema.Migrator;
import dev.bookpost.domain.outbox.BounceReport;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.MailDesk;
import dev.bookpost.domain.outbox.MessageContent;
import dev.bookpost.domain.outbox.NewMessage;
import dev.bookpost.domain.outbox.References;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.persistence.outbox.JooqOutboxStore;
import dev.bookpost.smtp.outbox.BounceParser;
import java.io.IOException;
import java.io.InputStream;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jooq.Log;
import org.jooq.tools.JooqLogger;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The outbox in PostgreSQL. Any number of processes can share one. It adds lifecycle and operations to the interface. */
@NullMarked
public final class PostgresMailOutbox implements MailOutbox {

    /** Appears as the operator in the console's log of actions. */
    private static final EmailAddress APPLICATION = new EmailAddress("application@localhost.localdomain");

    static {
        // Silences our relocated jOOQ, not the host's. It prints a banner, and warns about all but the newest
        // PostgreSQL.
        JooqLogger.globalThreshold(Log.Level.ERROR);
    }

    private final MailOutboxBuilder config;
    private final JooqOutboxStore store;
    private final RecordBounceUseCase recordBounce;
    private final DispatchObserver observer;
    private volatile @Nullable OutboxWorkers workers;

    PostgresMailOutbox(MailOutboxBuilder config) {
        this.config = config;
        if (config.migrate) {
            Migrator.migrateOutbox(config.dataSource, config.schema);
        }
        store = new JooqOutboxStore(config.dataSource, config.schema);
        recordBounce = new RecordBounceUseCase(store.bounces(), address -> config.onComplaint.accept(address.value()));
        observer = config.metrics == null ? new DispatchObserver() {} : config.metrics.observe(this::stats);
    }

    /** Starts sending in the background, unless it is already running. It can be started again after {@link #close}. */
    public synchronized void start() {
        if (workers != null) {
            return;
        }
        OutboxWorkers started = new OutboxWorkers(config, store, observer);
        try {
            started.start(recordBounce);
        } catch (RuntimeException e) {
            started.close();
            throw e;
        }
        workers = started;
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
        if (config.from == null) {
            throw new IllegalArgumentException(
                    "The email has no sender. Set from(...) on the email, or a default sender on the outbox");
        }
        if (config.usesSmtp()) {
            return message;
        }
        MessageContent withDefault = new MessageContent(
                config.from.value(),
                config.fromName,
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
        return store.manage(desk -> desk.find(id));
    }

    @Override
    public List<TrackedMail> findByReference(String reference) {
        return store.findByReference(References.toId(reference));
    }

    @Override
    public boolean requeue(UUID id) {
        MailDesk.DeadFilter only =
                new MailDesk.DeadFilter(new MailDesk.Filter(null, null, null, null), List.of(id), null, null);
        return store.manage(desk -> desk.findDead(only, 0, 1).stream()
                        .anyMatch(dead -> dead.objection().isEmpty())
                && desk.requeue(List.of(id), UUID.randomUUID(), APPLICATION) > 0);
    }

    /** Allows emails to an address that was reported not to exist. Returns false if it was not suppressed. */
    public boolean liftSuppression(String address) {
        return store.manage(desk -> desk.liftSuppression(EmailLimits.address("address", address)));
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
        return store.manage(MailDesk::stats);
    }

    /** Whether this process is sending in the background. */
    public boolean isRunning() {
        return workers != null;
    }

    /** Whether a call to the database has been blocking the dispatcher for more than 20 seconds. */
    public boolean isStuck() {
        OutboxWorkers current = workers;
        return current != null && current.isStuck();
    }

    @Override
    public void wakeUp() {
        OutboxWorkers current = workers;
        if (current != null) {
            current.wakeUp();
        }
    }

    @Override
    public int sendDue() {
        try (OutboxWorkers once = new OutboxWorkers(config, store, observer)) {
            return once.sendDue();
        }
    }

    @Override
    public synchronized void close() {
        OutboxWorkers current = workers;
        workers = null;
        if (current != null) {
            current.close();
        }
    }
}
