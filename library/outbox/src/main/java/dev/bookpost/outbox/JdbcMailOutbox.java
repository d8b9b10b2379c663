package dev.bookpost.outbox;

import static dev.bookpost.outbox.EmailLimits.require;
import static dev.bookpost.outbox.OutboxStoreException.translating;
import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import dev.bookpost.application.outbox.alerts.AlertChannelCheck;
import dev.bookpost.application.outbox.bounces.ReceiveEventsUseCase;
import dev.bookpost.application.outbox.bounces.RecordBounceUseCase;
import dev.bookpost.application.outbox.dispatch.DispatchObserver;
import dev.bookpost.application.outbox.operations.Operations;
import dev.bookpost.application.outbox.operations.Operator;
import dev.bookpost.application.outbox.provisional.ProvisionalEmails;
import dev.bookpost.application.outbox.runtime.OutboxAdapters;
import dev.bookpost.application.outbox.runtime.OutboxOptions;
import dev.bookpost.application.outbox.runtime.OutboxRuntime;
import dev.bookpost.application.outbox.runtime.Running;
import dev.bookpost.domain.Page;
import dev.bookpost.domain.outbox.ActionResult;
import dev.bookpost.domain.outbox.BounceType;
import dev.bookpost.domain.outbox.BulkResult;
import dev.bookpost.domain.outbox.CaptureMode;
import dev.bookpost.domain.outbox.CapturedEmail;
import dev.bookpost.domain.outbox.CapturedMessage;
import dev.bookpost.domain.outbox.DelayedEmails;
import dev.bookpost.domain.outbox.Delivery;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.ProviderStatus;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.Stats;
import dev.bookpost.domain.outbox.Suppression;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.domain.outbox.WaitingOrigin;
import dev.bookpost.domain.outbox.capture.CapturedEmails;
import dev.bookpost.domain.outbox.contents.References;
import dev.bookpost.domain.outbox.runtime.ContextLoader;
import dev.bookpost.domain.outbox.store.OutboxStore;
import dev.bookpost.smtp.outbox.capture.CaptureReader;
import dev.bookpost.smtp.outbox.payload.StoredTraces;
import dev.bookpost.wiring.outbox.ProviderWiring;
import java.io.IOException;
import java.io.InputStream;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * An outbox in PostgreSQL, MySQL, MariaDB or H2, with methods to inspect and operate it. {@link MailOutbox#builder}
 * creates one. It is thread-safe, and any number of processes can share its tables.
 *
 * <p>Only {@link #enqueue} and {@link #withdraw} use your transaction. The other methods that need the database borrow
 * a connection and commit their own work. If the database fails, they throw {@link OutboxStoreException}, except for
 * {@link #start}, {@link #drain} and {@link #receiveWebhook}. An invalid address, cursor or limit causes an {@link
 * IllegalArgumentException}.
 */
@NullMarked
public final class JdbcMailOutbox implements MailOutbox {

    private static final int MAX_PAGE = 200;

    /** The operator that the action log shows for an application's own calls. */
    private static final String APPLICATION = "application@localhost.localdomain";

    final InstantSource clock;
    private final OutboxOptions options;
    final OutboxStore store;
    final OutboxDatabase.Opened database;
    private final LibraryWiring wiring;
    final ProviderWiring providers;
    final OutboxRuntime runtime;
    private final RecordBounceUseCase recordBounce;
    private final DispatchObserver observer;
    private final ReceiveEventsUseCase events;
    final Listening listening;
    final EmailWriter writer;
    final ProvisionalEmails provisional;

    private final Running running = new Running();
    final FirstEnqueue firstEnqueue = new FirstEnqueue(Duration.ofSeconds(5));

    JdbcMailOutbox(OutboxOptions options, OutboxDatabase.Opened database, LibraryWiring wiring) {
        this.options = options;
        store = database.store();
        this.database = database;
        this.wiring = wiring;

        clock = wiring.clock();
        JavaxMailCheck.run(JdbcMailOutbox.class.getClassLoader());
        providers = MissingDependencies.explaining(() -> wiring.providers(options, store));
        listening = new Listening(options, database, wiring);
        runtime = new OutboxRuntime(options, store, clock, listening.listeners);
        writer = new EmailWriter(store, wiring, options.keepsSubjects());
        provisional = new ProvisionalEmails(store, clock, runtime::wakeUp, runtime::onRollback);
        recordBounce = listening.recordBounce();
        OutboxMetrics metrics = wiring.metrics();
        DispatchObserver measured =
                metrics == null ? new DispatchObserver() {} : metrics.observe(runtime.health(), store, clock);
        observer = listening.before(measured);
        events = runtime.events(
                providers.eventParsers(clock.withZone(ZoneOffset.UTC)), recordBounce, observer, listening::onDelivered);
    }

    /**
     * Starts sending in the background, unless it is already running. It can be started again after {@link #close}. Its
     * threads do not keep the JVM alive.
     *
     * @throws IllegalStateException if there is nothing to send through, or if a privilege, a setting of the database
     *     or a SQL firewall would stop sending
     */
    public synchronized void start() {
        if (isRunning()) {
            return;
        }
        running.close();
        database.writeCheck().run();
        ContextLoader.run(this::startAdapters);
    }

    private void startAdapters() {
        try {
            OutboxAdapters adapters = MissingDependencies.explaining(
                    () -> wiring.open(providers, database::setup, options, observer, recordBounce, running));
            database.origin().onStart();
            running.add(runtime).start(adapters);
            LoggerFactory.getLogger(JdbcMailOutbox.class)
                    .info(
                            "Emails are queued in the database, and {}",
                            wiring.sending().describe());
        } catch (RuntimeException | Error e) {
            running.close();
            throw e;
        }
    }

    @Override
    public UUID enqueue(Connection connection, OutgoingEmail email) throws SQLException {
        UUID id = firstEnqueue.run(() -> writer.enqueue(connection, email));
        runtime.onEnqueue(id, email.isDueAfter(clock.instant()));
        return id;
    }

    @Override
    public boolean withdraw(Connection connection, UUID id) throws SQLException {
        return store.withdraw(connection, id);
    }

    @Override
    public Optional<TrackedMail> status(UUID id) {
        return translating(() -> store.find(id));
    }

    @Override
    public List<TrackedMail> findByReference(String reference) {
        return translating(() -> store.findByReference(References.toId(reference)));
    }

    @Override
    public boolean requeue(UUID id) {
        return tryRequeue(id) == ActionResult.DONE;
    }

    /**
     * Returns one page of the emails in any of the states, newest first, without their contents. The page's
     * {@code next} is null on the last page.
     *
     * @param after the {@code next} of the previous page, or null for the first
     * @param limit the most emails to return, from 1 to 200
     */
    public Page<TrackedMail> list(Set<MailState> states, @Nullable String after, int limit) {
        return search(EmailFilter.all(), states, after, limit);
    }

    private static Page.Request page(@Nullable String after, int limit) {
        require(limit >= 1 && limit <= MAX_PAGE, "limit must be from 1 to " + MAX_PAGE);
        require(after == null || after.indexOf(0) < 0, "The cursor is invalid");
        return new Page.Request(after, limit);
    }

    /**
     * Returns one page of the emails that match the filter, newest first, without their contents.
     *
     * @param states the states to include, or null for all
     * @param after the {@code next} of the previous page, or null for the first
     * @param limit the most emails to return, from 1 to 200
     */
    public Page<TrackedMail> search(
            EmailFilter filter, @Nullable Set<MailState> states, @Nullable String after, int limit) {
        Page.Request page = page(after, limit);
        return own().operate(
                        operations -> operations.emails().search(filter.query().in(states), page));
    }

    /** Retries a dead email as {@link #requeue} does, and returns {@link ActionResult#DONE} or why it was refused. */
    public ActionResult tryRequeue(UUID id) {
        return own().tryRequeue(id);
    }

    /**
     * Queues a copy of a dead email, or of a finished one whose contents are {@linkplain MailOutboxBuilder#keepContents kept}. Each
     * call queues one, even if the email's group has a later email. A dead original is discarded.
     */
    public ResendResult resend(UUID id) {
        return own().resend(id);
    }

    /** Like {@link #resend(UUID)}, but to another address, whose owner can then use any link or code in the email. */
    public ResendResult resend(UUID id, String address) {
        return own().resend(id, address);
    }

    /**
     * Takes an email off the console's Undelivered list, for example because your application has sent it again by itself. It keeps its
     * state and contents. For a dead email, use {@link #discard} instead.
     *
     * @return {@link ActionResult#WRONG_STATE} if it is not on that list, or has not finished yet
     */
    public ActionResult dismiss(UUID id) {
        return own().dismiss(id);
    }

    /** Ends an email as {@link #discard} does, and returns {@link ActionResult#DONE} or why it was refused. */
    public ActionResult tryDiscard(UUID id) {
        return own().tryDiscard(id);
    }

    /**
     * Retries all dead emails that match, except those that {@link #requeue} would refuse. It uses many short transactions,
     * so call it again if it throws.
     *
     * @param reason why they died, or null for any. {@link Reason#NO_SUCH_ADDRESS} also lifts their suppressions.
     *     Emails over {@link MailOutboxBuilder#maxPerRecipient} are skipped unless it is {@link Reason#OPERATOR}, and
     *     those that were rolled back unless it is {@link Reason#ROLLED_BACK}
     * @param dryRun whether only to count them
     */
    public BulkResult requeueAll(EmailFilter filter, @Nullable Reason reason, boolean dryRun) {
        return own().requeueAll(filter, reason, dryRun);
    }

    /**
     * Discards all queued emails that match, including scheduled ones, and leaves those that are dead or in flight. It uses
     * many short transactions, so call it again if it throws. To ask someone first, use {@link OutboxActions#countQueued}.
     *
     * @param dryRun whether only to count them
     */
    public BulkResult discardQueued(EmailFilter filter, boolean dryRun) {
        return own().wakingUp(own().operate(
                        operations -> operations.queued(filter.query(), null).discardUnconfirmed(dryRun)));
    }

    /** Returns the setups whose queued emails no running process sends, such as a mail server that has been replaced. */
    public List<WaitingOrigin> waitingOrigins() {
        return translating(() -> store.queueByOrigin().waiting());
    }

    /** Does {@link OutboxActions#handOver} for the only one of the {@link #waitingOrigins}, and throws if there are several. */
    public int handOver() {
        return own().handOver(null);
    }

    /** Returns the methods that change this outbox, for a user whose name the console's action log should show. */
    public OutboxActions asOperator(String name) {
        return new OutboxActions(this, name);
    }

    /**
     * Returns one page of the suppressed addresses, in alphabetical order. An address is suppressed when a mail server
     * or a bounce says that it does not exist, or a provider has it on its own list. Emails to it are then discarded, unless a mail server has only refused it.
     *
     * @param after the {@code next} of the previous page, or null for the first
     * @param limit the most addresses to return, from 1 to 200
     */
    public Page<Suppression> suppressions(@Nullable String after, int limit) {
        Page.Request page = page(after, limit);
        return own().operate(operations -> operations.suppressed().list(page));
    }

    private OutboxActions own() {
        return asOperator(APPLICATION);
    }

    Operations operationsOf(Operator operator) {
        return new Operations(store, operator, listening.failures());
    }

    Optional<AlertChannelCheck> alertCheck() {
        return Optional.ofNullable(wiring.alerts())
                .map(channel -> new AlertChannelCheck(channel, store.alerts(), clock));
    }

    LibraryWiring wiring() {
        return wiring;
    }

    OutboxOptions options() {
        return options;
    }

    /** Ends a queued or dead email without sending it. Returns false if it is in flight, finished or unknown. */
    public boolean discard(UUID id) {
        return tryDiscard(id) == ActionResult.DONE;
    }

    /**
     * Stops sending in all processes until {@link #resume}, even across restarts. Emails are still enqueued, and those
     * that a process has already claimed may still be sent.
     */
    public void pause() {
        own().pause();
    }

    /** Ends a pause in all processes. It also makes them try an unavailable provider again at once. */
    public void resume() {
        own().resume();
    }

    /**
     * Waits up to the timeout until the due emails have been sent. Call it before {@link #close} in a program that
     * sends and exits. It returns early if this process is not sending, sending is paused, the login is refused or the mail server has
     * been unavailable for four seconds. It logs a warning with the number of emails that are left. If sends are still in flight,
     * {@link #close} logs that number after finishing them. If this process knows of no due email, it waits only a second for the database.
     * Listeners get the rest of the timeout, here and in {@link #close}.
     */
    public void drain(Duration timeout) {
        listening.drain(timeout, () -> {
            provisional.flush();
            runtime.drain(isRunning() ? timeout : Duration.ZERO);
        });
    }

    /** Allows emails to an address that was reported not to exist. Returns false if it was not suppressed. */
    public boolean liftSuppression(String address) {
        return own().liftSuppression(address);
    }

    /**
     * Deletes the queued emails to this address, and removes it from the history, bounces and suppressions. It uses many
     * short transactions of its own, so call it again if it throws. An email that is in flight may still arrive.
     */
    public void erase(String address) {
        own().erase(address);
    }

    /**
     * Records a bounce or complaint that you received yourself, for example through a pipe from your mail server.
     * {@link MailOutboxBuilder#bounceMailbox} does this for an IMAP account.
     *
     * @param message one complete message, with its headers
     * @return false if it is no report, matches none of this outbox's emails, or was recorded before
     * @throws IOException if the stream cannot be read
     */
    public boolean readBounce(InputStream message) throws IOException {
        return new ApplicationBounces(recordBounce, store, runtime).read(message);
    }

    /**
     * Records a bounce or complaint that your application has learned of, for example through a webhook of its own. It has the effects of
     * {@link #readBounce}: a hard bounce suppresses the address, and listeners are told. Nothing is verified here, so authenticate the
     * source first.
     *
     * @param id that of the recipient's own email: its {@code X-Bookpost-Id} header up to the dot. {@code enqueue} returns only the first recipient's
     * @param type is recorded as it is. Use {@code HARD} only if the address does not exist
     * @param explanation the server's reply, such as {@code 552 5.2.2 Mailbox full}, which gives the cause. It may be empty
     * @return false if the type is {@code NONE}, the email is unknown, erased or was never sent, or it already has a report of this type
     */
    public boolean recordBounce(UUID id, BounceType type, @Nullable String explanation) {
        requireNonNull(id, "id");
        requireNonNull(type, "type");
        return new ApplicationBounces(recordBounce, store, runtime)
                .record(id, type, requireNonNullElse(explanation, ""));
    }

    /**
     * Verifies and stores the delivery events in a provider's webhook request. It needs a {@code webhookSecret} or
     * {@code topicArn} in that provider's URL, and works whether or not this process sends.
     *
     * @param provider {@code ses}, {@code resend}, {@code postmark}, {@code sendgrid}, {@code brevo}, {@code mailgun} or {@code mailjet}
     * @param header looks up a request header by name, ignoring case, and returns null if there is none
     * @param body the request's body, exactly as it arrived
     * @return the HTTP status to answer with: 200 once stored, 400 if its JSON is broken, 401 if the request is not authentic, 404 if the provider
     *     has no webhook, 413 above 1 MiB, or 503 if the provider should try again. Brevo is asked for that with 429
     */
    public int receiveWebhook(String provider, Function<String, @Nullable String> header, InputStream body) {
        return events.receive(provider, header, body).httpStatus();
    }

    /** Returns the email's provider, its id there and when it arrived. Plain SMTP usually leaves no such record. */
    public Optional<Delivery> delivery(UUID id) {
        return Optional.ofNullable(deliveries(List.of(id)).get(id));
    }

    /** Returns the {@link #delivery} of up to 200 emails by id, leaving out those that have none. */
    public Map<UUID, Delivery> deliveries(Collection<UUID> ids) {
        require(ids.size() <= MAX_PAGE, "At most " + MAX_PAGE + " emails can be read at once");
        return translating(() -> store.call(outbox -> outbox.deliveries().find(ids)));
    }

    /** Returns which emails this process stores instead of sending them. */
    public CaptureMode captureMode() {
        return wiring.sending().providers().captureMode();
    }

    /**
     * Returns the emails that any process has captured, newest first, without their contents.
     *
     * @param after the {@code next} of the previous page, or null for the first
     * @param limit from 1 to 200
     */
    public Page<CapturedEmail> listCaptured(@Nullable String after, int limit) {
        Page.Request page = page(after, limit);
        return translating(() -> captured().list(page));
    }

    /**
     * Returns the text, HTML, attachments and source of an email, or nothing if it was not captured or is no longer kept.
     *
     * @throws IllegalStateException if it is encrypted with a key that this process does not have
     */
    public Optional<CapturedMessage> readCaptured(UUID id) {
        return translating(() -> captured().read(id));
    }

    private CapturedEmails captured() {
        return new CaptureReader(store.captures(), wiring.key());
    }

    /** Returns the state of the primary provider and then of the fallback, or nothing while no process sends. */
    public List<ProviderStatus> providers() {
        return translating(() -> store.providers());
    }

    /**
     * Returns the size of the queue and the state of the mail server, across all processes. The counts are exact, so
     * this takes longer with a large queue. The overview of {@link dev.bookpost.domain.outbox} explains the fields.
     */
    public Stats stats() {
        return translating(() -> store.stats());
    }

    /** Returns how many emails a failure has kept waiting for over two minutes, across all processes, and why. */
    public DelayedEmails delayed() {
        return translating(() -> store.delayed());
    }

    /** Returns whether this process is sending in the background. That stays true during a pause or an outage. */
    public boolean isRunning() {
        return runtime.health().isRunning();
    }

    /** Returns whether a call to the database has been blocking sending in this process for more than 20 seconds. */
    public boolean isStuck() {
        return runtime.health().isStuck();
    }

    /**
     * Returns whether emails are waiting while this process has made no progress for a minute, for no known reason. A
     * pause, or an outage of the provider or the database, is a known reason.
     */
    public boolean isStalled() {
        return runtime.health().isStalled();
    }

    @Override
    public void wakeUp() {
        runtime.wakeUp();
    }

    @Override
    public int sendDue() {
        provisional.flush();
        try (Running once = new Running()) {
            return translating(() -> runtime.sendDue(
                    MissingDependencies.explaining(() -> providers.open(once)),
                    database::setup,
                    observer,
                    StoredTraces::idOf));
        }
    }

    @Override
    public synchronized void close() {
        provisional.close();
        running.close();
        listening.stop();
    }
}
