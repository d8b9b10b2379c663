package dev.bookpost.application.outbox.bounces;

import static java.util.Objects.requireNonNullElse;

import dev.bookpost.domain.outbox.providers.DeliveryEvent;
import dev.bookpost.domain.outbox.providers.EventParser;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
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

    /** What to answer. */
    public enum Result {
        /** Also for repeated events, and for those about emails that we do not know. */
        STORED(200),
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
    private final BiPredicate<String, DeliveryEvent> record;
    private final Runnable onUnmatched;
    private final InstantSource clock;
    private final BodyBudget budget = new BodyBudget(4L * WebhookBody.MAX_BYTES, Integer.MAX_VALUE);
    private final LogThrottle refusals;
    private final LogThrottle unmatchedEvents;

    /**
     * Takes one parser for each configured account.
     *
     * @param record stores an event of the named provider, and returns whether it matched an email
     */
    public ReceiveEventsUseCase(
            List<EventParser> parsers,
            BiPredicate<String, DeliveryEvent> record,
            Runnable onUnmatched,
            InstantSource clock) {
        this.parsers = List.copyOf(parsers);
        this.record = record;
        this.onUnmatched = onUnmatched;
        this.clock = clock;
        refusals = new LogThrottle(Duration.ofMinutes(1), clock);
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
            log.warn("Could not store a {} event. The provider was asked to send it again", provider, e);
        }
        return accounts.getFirst().retriesOnlyAfter429() ? Result.TOO_MANY_REQUESTS : Result.UNAVAILABLE;
    }

    /** The primary and the fallback can be two accounts with one provider. */
    private Result receive(List<EventParser> accounts, Function<String, @Nullable String> header, byte[] body)
            throws IOException {
        String refusal = "";
        for (EventParser account : accounts) {
            try {
                recordAll(account.provider(), account.parse(header, body));
                return Result.STORED;
            } catch (EventParser.NotAuthenticException e) {
                refusal = String.valueOf(e.getMessage());
            }
        }
        warn("Refused a request to the {} webhook: {}", accounts.getFirst().provider(), refusal);
        return Result.NOT_AUTHENTIC;
    }

    /**
     * An event can fail by itself, for example in the application's {@code onComplaint}, and would then do so in every retry. So the rest of
     * the batch is stored before that is thrown. In an outage every event fails, which the time limit cuts short.
     */
    private void recordAll(String provider, List<DeliveryEvent> events) {
        RuntimeException failure = null;
        Duration spentFailing = Duration.ZERO;
        for (int i = 0; i < events.size() && spentFailing.compareTo(MOST_TIME_FOR_FAILURES) < 0; i++) {
            Instant start = clock.instant();
            try {
                record(provider, events.get(i));
            } catch (RuntimeException e) {
                failure = e;
                spentFailing = spentFailing.plus(Duration.between(start, clock.instant()));
            }
        }
        if (failure != null) {
            throw failure;
        }
    }

    /** Another application on the same account causes these all the time, so the warning is rare. */
    private void record(String provider, DeliveryEvent event) {
        if (record.test(provider, event)) {
            return;
        }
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
