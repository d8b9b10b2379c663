package dev.bookpost.application.studio.events;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.bookpost.domain.studio.events.EventCursor;
import dev.bookpost.domain.studio.events.EventRepository;
import dev.bookpost.domain.studio.events.EventRepository.Entry;
import dev.bookpost.domain.studio.events.StudioEvent;
import dev.bookpost.domain.studio.events.WebhookEndpoint;
import dev.bookpost.domain.studio.events.WebhookRepository;
import dev.bookpost.domain.studio.events.WebhookRepository.Alert;
import dev.bookpost.domain.studio.events.WebhookRepository.Attempt;
import dev.bookpost.domain.studio.events.WebhookRepository.State;
import dev.bookpost.domain.studio.text.Texts;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Posts the feed's events one at a time, in order and at least once. It holds no database connection while it posts. */
@NullMarked
public final class WebhookDelivery implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(WebhookDelivery.class);
    private static final Duration LEASE = WebhookEndpoint.TIMEOUT.multipliedBy(2);
    private static final Duration LONGEST_DELAY = Duration.ofMinutes(5);
    private static final Duration ALERT_AFTER = Duration.ofMinutes(10);

    /** An event to post, and the cursor to store once it is accepted. */
    private record Claim(State state, StudioEvent event, EventCursor after, boolean isGap) {}

    private final UUID holder = UUID.randomUUID();
    private final EventFeed feed;
    private final WebhookEndpoint endpoint;
    private final Clock clock;
    private volatile boolean isClosed;

    public WebhookDelivery(EventFeed feed, WebhookEndpoint endpoint) {
        this.feed = feed;
        this.endpoint = endpoint;
        clock = feed.clock();
    }

    /** Stores the first cursor, so call it before requests are served. A restart retries at once, as the URL may be new. */
    public void start() {
        EventCursor newest = feed.latest();
        feed.updateWebhook(webhook -> {
            webhook.start(newest);
            webhook.retryNow();
        });
    }

    /** Posts until there are no more events or one fails. Call it every second, from one thread. */
    public void deliverDue() {
        feed.numberAll();
        Optional<Claim> next = feed.call(events -> hasBacklog(events) ? claim(events) : Optional.empty());
        try {
            while (next.isPresent()) {
                Claim claim = next.get();
                WebhookEndpoint.Result result = endpoint.post(claim.event());
                logChange(claim.state(), result);
                Attempt attempt = new Attempt(clock.instant(), result);
                next = feed.call(events -> settle(events.webhook(), claim, attempt) && result.isAccepted()
                        ? claim(events)
                        : Optional.empty());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // The event is posted again when the lease expires.
        }
    }

    /** Checks before claiming, so that an idle webhook writes nothing. */
    private static boolean hasBacklog(EventRepository events) {
        return events.webhook()
                .find()
                .filter(state -> !state.cursor().equals(events.newest()))
                .isPresent();
    }

    private Optional<Claim> claim(EventRepository events) {
        if (isClosed) {
            return Optional.empty();
        }
        Instant now = clock.instant();
        return events.webhook().claim(holder, now, now.plus(LEASE)).flatMap(state -> {
            List<Entry> entries = events.from(state.cursor().position(), 2);
            if (!EventFeed.startsWith(entries, state.cursor())) {
                return Optional.of(gap(state, events.from(0, 1).getFirst()));
            }
            if (entries.size() == 1) {
                events.webhook().settle(holder, state);
                return Optional.empty();
            }
            return Optional.of(new Claim(
                    state, entries.getLast().event(), entries.getLast().cursor(), false));
        });
    }

    /** Replaces the expired events with one that means "list everything again". Its id is the same at each attempt. */
    private static Claim gap(State state, Entry startOfFeed) {
        UUID id = UUID.nameUUIDFromBytes(startOfFeed.cursor().text().getBytes(UTF_8));
        StudioEvent event = new StudioEvent(
                id, StudioEvent.Type.STUDIO_UPDATED, startOfFeed.event().occurredAt(), null, null, null);
        return new Claim(state, event, startOfFeed.cursor(), true);
    }

    /** Returns false if another process has taken over. */
    private boolean settle(WebhookRepository webhook, Claim claim, Attempt attempt) {
        State before = claim.state();
        boolean isAccepted = attempt.result().isAccepted();
        State after = isAccepted
                ? new State(claim.after(), 0, null, attempt)
                : new State(
                        before.cursor(),
                        before.failures() + 1,
                        attempt.at()
                                .plus(delay(before.failures(), attempt.result().retryAfter())),
                        attempt);
        if (!webhook.settle(holder, after)) {
            return false;
        }
        if (after.failures() == 1) {
            webhook.schedule(Alert.FAILING, attempt.at().plus(ALERT_AFTER));
        } else if (isAccepted && before.failures() > 0) {
            webhook.schedule(Alert.FAILING, null);
        }
        if (isAccepted && claim.isGap()) {
            webhook.schedule(Alert.GAP, attempt.at());
        }
        return true;
    }

    private static Duration delay(int earlierFailures, Duration requested) {
        long seconds = Math.max((long) Math.pow(2, earlierFailures), requested.toSeconds());
        return Duration.ofSeconds(Math.min(seconds, LONGEST_DELAY.toSeconds()));
    }

    private static void logChange(State before, WebhookEndpoint.Result result) {
        if (!result.isAccepted() && before.failures() == 0) {
            log.warn("The event webhook failed and will be retried: {}", result.describe(new Texts(Locale.ENGLISH)));
        } else if (result.isAccepted() && before.failures() > 0) {
            log.info("The event webhook is accepting events again");
        }
    }

    /** Lets the current POST finish, and starts no other. */
    @Override
    public void close() {
        isClosed = true;
    }
}
