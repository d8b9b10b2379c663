package dev.bookpost.application.outbox.bounces;

import static java.util.Objects.requireNonNullElse;

import dev.bookpost.domain.outbox.providers.DeliveryEvent;
import dev.bookpost.domain.outbox.providers.EventParser;
import dev.bookpost.domain.outbox.runtime.LogThrottle;
import dev.bookpost.domain.outbox.store.Portions;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles a provider's webhook request, for any HTTP framework. Several threads may call it at once.
 *
 * <p>Anybody can call it, so a body may have 1 MiB and take 15 seconds, and all bodies over 8 KiB share 4 MiB. In the
 * starter and the library, a client that stops sending still occupies a request thread until the server's read timeout.
 */
@NullMarked
public final class ReceiveEventsUseCase {
    private static final Logger log = LoggerFactory.getLogger(ReceiveEventsUseCase.class);

    private static final Duration MOST_TIME_FOR_FAILURES = Duration.ofSeconds(2);

    /** The events that are stored together. */
    private static final int PORTION = 500;

    /** A provider may post hundreds of requests at once, and the application needs its other connections. */
    private static final int CONNECTIONS = 2;

    private static final Duration LONGEST_WAIT_FOR_TURN = Duration.ofSeconds(8);

    /** What the requests lead to. */
    public interface Recorder {
        /** Stores events of the named provider, and returns those that match no email. */
        List<DeliveryEvent> record(String provider, List<DeliveryEvent> events);

        /** Notes a request that did not prove that it is from this provider. */
        void onRefusal(String provider);
    }

    /** What to answer. */
    public enum Result {
        /** Also for repeated events, and for those about emails that we do not know. */
        STORED(200),
        /** The events before the error are stored. */
        UNREADABLE(400),
        NOT_AUTHENTIC(401),
        NOT_CONFIGURED(404),
        TOO_LARGE(413),
        UNAVAILABLE(503),
        /** Takes the place of {@link #UNAVAILABLE} for a provider that would drop the event after that. */
        TOO_MANY_REQUESTS(429);

        private final int status;

        Result(int status) {
            this.status = status;
        }

        public int httpStatus() {
            return status;
        }
    }

    private final List<EventParser> parsers;
    private final Recorder recorder;
    private final Semaphore turns = new Semaphore(CONNECTIONS, true);
    private final Runnable onUnmatched;
    private final InstantSource clock;
    private final BodyBudget budget = new BodyBudget(4L * WebhookBody.MAX_BYTES, Integer.MAX_VALUE);
    private final LogThrottle refusals;
    private final LogThrottle failures;
    private final LogThrottle unmatchedEvents;

    /** Takes one parser for each configured account. */
    public ReceiveEventsUseCase(
            List<EventParser> parsers, Recorder recorder, Runnable onUnmatched, InstantSource clock) {
        this.parsers = List.copyOf(parsers);
        this.recorder = recorder;
        this.onUnmatched = onUnmatched;
        this.clock = clock;
        refusals = new LogThrottle(Duration.ofMinutes(1), clock);
        failures = new LogThrottle(Duration.ofMinutes(1), clock);
        unmatchedEvents = new LogThrottle(Duration.ofHours(1), clock);
    }

    /** Takes the last segment of the path, a lookup of the request's headers, and its body. */
    public Result receive(String provider, Function<String, @Nullable String> header, InputStream body) {
        List<EventParser> accounts = parsers.stream()
                .filter(parser -> parser.provider().equals(provider))
                .toList();
        if (accounts.isEmpty()) {
            return Result.NOT_CONFIGURED;
        }
        try (WebhookBody upload = new WebhookBody(budget, clock)) {
            Optional<byte[]> bytes = upload.read(body);
            return bytes.isEmpty() ? Result.TOO_LARGE : receive(accounts, header, bytes.get());
        } catch (IOException e) {
            warn("Could not read or verify a {} event: {}", provider, String.valueOf(e.getMessage()));
        } catch (RuntimeException e) {
            if (failures.allows()) {
                log.warn(
                        "Could not store {} events. The provider was asked to send them again. This is logged at most once a minute",
                        provider,
                        e);
            }
        }
        return accounts.getFirst().retriesOnlyAfter429() ? Result.TOO_MANY_REQUESTS : Result.UNAVAILABLE;
    }

    /** The primary and the fallback can be two accounts with one provider. */
    private Result receive(List<EventParser> accounts, Function<String, @Nullable String> header, byte[] body)
            throws IOException {
        String refusal = "";
        for (EventParser account : accounts) {
            try {
                recordInTurn(account.provider(), account.parse(header, body));
                return Result.STORED;
            } catch (EventParser.UnreadableException e) {
                recordInTurn(account.provider(), e.readable());
                warn(
                        "A request to the {} webhook is not valid JSON. Events stored before the error: {}",
                        account.provider(),
                        String.valueOf(e.readable().size()));
                return Result.UNREADABLE;
            } catch (EventParser.NotAuthenticException e) {
                refusal = String.valueOf(e.getMessage());
            }
        }
        warn("Refused a request to the {} webhook: {}", accounts.getFirst().provider(), refusal);
        recorder.onRefusal(accounts.getFirst().provider());
        return Result.NOT_AUTHENTIC;
    }

    private void recordInTurn(String provider, List<DeliveryEvent> events) {
        try {
            if (!turns.tryAcquire(LONGEST_WAIT_FOR_TURN.toSeconds(), TimeUnit.SECONDS)) {
                throw new IllegalStateException("Earlier requests to the webhook are still waiting for the database");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
        try {
            recordAll(provider, events);
        } finally {
            turns.release();
        }
    }

    /**
     * An event can fail by itself, for example if the database rejects its row, and would then do so in every retry. So a portion that fails
     * is split, and the rest of the batch is stored before the failure is thrown. In an outage every event fails, which the time limit cuts
     * short.
     */
    private void recordAll(String provider, List<DeliveryEvent> events) {
        Deque<List<DeliveryEvent>> portions = new ArrayDeque<>(Portions.ofSize(events, PORTION));
        RuntimeException failure = null;
        Duration spentFailing = Duration.ZERO;
        while (!portions.isEmpty()) {
            List<DeliveryEvent> portion = portions.removeFirst();
            Instant start = clock.instant();
            try {
                recorder.record(provider, portion).forEach(event -> ignore(provider, event));
            } catch (RuntimeException e) {
                spentFailing = spentFailing.plus(Duration.between(start, clock.instant()));
                if (spentFailing.compareTo(MOST_TIME_FOR_FAILURES) >= 0) {
                    throw e;
                }
                if (portion.size() == 1) {
                    failure = e;
                } else {
                    portions.addFirst(portion.subList(portion.size() / 2, portion.size()));
                    portions.addFirst(portion.subList(0, portion.size() / 2));
                }
            }
        }
        if (failure != null) {
            throw failure;
        }
    }

    /** Another application on the same account causes these all the time, so the warning is rare. */
    private void ignore(String provider, DeliveryEvent event) {
        onUnmatched.run();
        if (unmatchedEvents.allows()) {
            log.warn(
                    "Ignored a {} event about message {}, which matches no email. {} This is logged at most once an hour",
                    provider,
                    requireNonNullElse(event.providerId(), "(no id)"),
                    event.codes().isEmpty()
                            ? "It has no tracking code. If the email is ours, check that the sending process has the same provider URL, and that the provider includes tags or headers in its events."
                            : "Its email is from another outbox, has been deleted, or has another recipient.");
        }
    }

    /** Anybody can send these requests, so they must not be able to fill the log. */
    private void warn(String format, String provider, String reason) {
        if (refusals.allows()) {
            log.warn(format, provider, reason);
        }
    }
}
