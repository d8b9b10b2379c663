package dev.bookpost.application.outbox.events;

import dev.bookpost.application.outbox.alerts.AlertPoster;
import dev.bookpost.application.outbox.alerts.DroppedEventsAlert;
import dev.bookpost.domain.Page;
import dev.bookpost.domain.outbox.AlertChannel;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.domain.outbox.bounces.NewBounce;
import dev.bookpost.domain.outbox.capture.Captures;
import dev.bookpost.domain.outbox.events.EmailEvent;
import dev.bookpost.domain.outbox.events.EventRepository;
import dev.bookpost.domain.outbox.origins.Origin;
import dev.bookpost.domain.outbox.origins.OriginRepository;
import dev.bookpost.domain.outbox.runtime.LogThrottle;
import dev.bookpost.domain.outbox.search.EmailQuery;
import dev.bookpost.domain.outbox.store.OperatorRepository;
import dev.bookpost.domain.outbox.store.OutboxRepository;
import dev.bookpost.domain.outbox.store.OutboxStore;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The listeners of one process. It turns what the outbox does into events, stores the failures, and has the listeners called. */
@NullMarked
public final class EventListeners implements FailureEvents {

    private static final Logger log = LoggerFactory.getLogger(EventListeners.class);

    private final OutboxStore store;
    private final Consumer<EmailEvent> listener;
    private final EventRepository.Holder holder;
    private final Supplier<Origin> origin;
    private final DeliverEventsUseCase delivery;
    private final ListenerCalls calls;
    private volatile boolean hasStored;

    /** The events that the database has refused, as without a grant. They pass through memory like those of sent emails. */
    private final Set<Map.Entry<UUID, EmailEvent.Type>> unstored = ConcurrentHashMap.newKeySet();

    private final LogThrottle refusals;
    private final LogThrottle hangs;
    private final InstantSource clock;
    private volatile @Nullable Instant callingSince;

    /**
     * @param lease how long other processes wait for this one to handle an event
     * @param origin gives the mark of this process's emails
     */
    public EventListeners(
            OutboxStore store,
            Consumer<EmailEvent> listener,
            Duration lease,
            Supplier<Origin> origin,
            @Nullable AlertChannel alerts,
            InstantSource clock) {
        this.store = store;
        this.clock = clock;
        this.listener = event -> timed(listener, event);
        refusals = new LogThrottle(Duration.ofDays(1), clock);
        hangs = new LogThrottle(Duration.ofHours(1), clock);
        this.origin = origin;
        holder = new EventRepository.Holder(UUID.randomUUID(), lease);
        DroppedEventsAlert alert = new DroppedEventsAlert(store.alerts(), new AlertPoster(alerts, clock), clock);
        delivery = new DeliverEventsUseCase(store, holder, this.listener, alert, clock);
        calls = new ListenerCalls(delivery, clock);
    }

    @Override
    public void storeFailures(OutboxRepository outbox, List<Mail> emails) {
        store(
                outbox::events,
                emails.stream()
                        .flatMap(email -> EmailEvent.ofFailure(email).stream())
                        .toList());
    }

    @Override
    public List<EmailEvent> storeDiscards(OperatorRepository repository, List<UUID> ids) {
        return store(
                repository::events,
                find(repository, ids).stream()
                        .filter(email -> email.state() == MailState.DISCARDED)
                        .map(email -> EmailEvent.of(EmailEvent.Type.DISCARDED, email))
                        .toList());
    }

    private record Recorded(List<NewBounce> bounces, List<EmailEvent> events) {}

    /** Records bounces together with their events, and returns those that were new. */
    public List<NewBounce> record(List<NewBounce> bounces) {
        Recorded recorded = store.manage(repository -> {
            List<NewBounce> added = repository.bounces().add(bounces);
            Map<UUID, List<NewBounce>> byEmail = added.stream().collect(Collectors.groupingBy(NewBounce::emailId));
            List<EmailEvent> events = find(repository, List.copyOf(byEmail.keySet())).stream()
                    .flatMap(email -> byEmail.getOrDefault(email.id(), List.of()).stream()
                            .map(bounce -> EmailEvent.of(bounce, email)))
                    .toList();
            return new Recorded(added, store(repository::events, events));
        });
        afterCommit(recorded.events());
        return recorded.bounces();
    }

    private static List<TrackedMail> find(OperatorRepository repository, List<UUID> ids) {
        return ids.isEmpty()
                ? List.of()
                : repository
                        .search(EmailQuery.ANY.among(ids), new Page.Request(null, ids.size()))
                        .items();
    }

    /** A user who may insert but not delete must store nothing, because each event would be repeated forever. */
    private List<EmailEvent> store(Supplier<EventRepository> transaction, List<EmailEvent> events) {
        if (events.isEmpty()) {
            return events;
        }
        EventRepository repository = transaction.get();
        Optional<String> error = (hasStored ? Optional.<String>empty() : repository.checkPrivileges())
                .or(() -> repository.add(events, holder, origin.get()));
        hasStored = error.isEmpty();
        events.stream().map(EventListeners::keyOf).forEach(error.isPresent() ? unstored::add : unstored::remove);
        if (error.isPresent() && refusals.allows()) {
            log.warn(
                    "Failure events are not stored, so a listener that fails or is stopped misses them. The cause: {}",
                    error.get());
        }
        return events;
    }

    @Override
    public void afterCommit(List<EmailEvent> events) {
        for (EmailEvent event : events) {
            if (unstored.remove(keyOf(event))) {
                pass(event);
            } else {
                calls.onStored();
            }
        }
    }

    private static Map.Entry<UUID, EmailEvent.Type> keyOf(EmailEvent event) {
        return Map.entry(event.emailId(), event.type());
    }

    /** Takes each email that a dispatcher has written, after the commit. */
    public void onWritten(Mail mail) {
        if (Captures.wasCaptured(mail)) {
            pass(EmailEvent.of(EmailEvent.Type.CAPTURED, mail));
        }
        if (mail.progress().state() == MailState.SENT) {
            pass(EmailEvent.of(EmailEvent.Type.SENT, mail));
        }
        EmailEvent.ofFailure(mail).map(List::of).ifPresent(this::afterCommit);
    }

    /** Takes the emails whose delivery a provider has reported, and reads them with one query on the calling thread. */
    public void onDelivered(List<UUID> ids) {
        try {
            store.manage(repository -> find(repository, ids))
                    .reversed() // oldest first
                    .forEach(email -> pass(EmailEvent.of(EmailEvent.Type.DELIVERED, email)));
        } catch (RuntimeException e) {
            log.warn("Could not read emails {} for their DELIVERED events", ids, e);
        }
    }

    private void pass(EmailEvent event) {
        calls.submit(() -> tell(event));
    }

    private void tell(EmailEvent event) {
        try {
            listener.accept(event);
        } catch (Throwable e) {
            log.warn("A listener failed on {}", event, e);
        } finally {
            Thread.interrupted(); // it must not reach the next call
        }
    }

    private void timed(Consumer<EmailEvent> application, EmailEvent event) {
        callingSince = clock.instant();
        try {
            application.accept(event);
        } finally {
            callingSince = null;
        }
    }

    /** Takes over the events that stopped processes have left, if this one could claim their emails and its listeners do not hang. */
    public void adopt(BiFunction<Set<Origin>, OriginRepository, Set<Origin>> allowedAmong) {
        Instant since = callingSince;
        if (since != null && !clock.instant().isBefore(since.plus(holder.lease()))) {
            if (hangs.allows()) {
                log.error(
                        "A listener has not returned since {}, so events are waiting. Look at the thread outbox-listeners. Another process can take them, and so can this one after a restart",
                        since);
            }
        } else if (delivery.adopt(allowedAmong)) {
            calls.onStored();
        }
    }

    /** Waits until the listeners have handled the events that are due. */
    public void await(Duration limit) {
        calls.await(limit);
    }

    /** Waits as {@link #await} does, and then leaves the remaining failures to the next process. */
    public void stop(Duration limit) {
        calls.stop(limit);
    }
}
