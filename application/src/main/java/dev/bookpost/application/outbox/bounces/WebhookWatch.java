package dev.bookpost.application.outbox.bounces;

import dev.bookpost.application.outbox.alerts.WebhookEvidence;
import dev.bookpost.domain.Page;
import dev.bookpost.domain.outbox.Delivery;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.domain.outbox.search.EmailQuery;
import dev.bookpost.domain.outbox.store.OutboxStore;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the {@link WebhookEvidence} of this process's webhooks.
 *
 * <p>For example, the secret is changed at the provider, and 30 bounces get 401. No authentic event has followed those 30 emails, so the
 * refusals are stored, and Overview and an alert report them. A scanner's requests are refused too. But they are stored only if there are
 * several, and if the provider has been silent since the latest email.
 *
 * <p>Anybody can cause a refusal, so one thread at a time looks into them. Each time is written at most once a minute.
 */
@NullMarked
public final class WebhookWatch {
    private static final Logger log = LoggerFactory.getLogger(WebhookWatch.class);

    private static final int SEVERAL = 3;
    private static final int LATEST_EMAILS = 50;
    private static final Duration COUNT_FOR = Duration.ofDays(1);
    private static final Duration WRITE_EVERY = Duration.ofMinutes(1);

    private final OutboxStore store;
    private final Runnable onChange;
    private final InstantSource clock;
    private final Map<String, Seen> seen = new ConcurrentHashMap<>();
    private final Lock checking = new ReentrantLock();

    /** What this process has seen of one webhook. */
    private static final class Seen {
        private Instant receivedAt = Instant.EPOCH;
        private Instant savedAt = Instant.EPOCH;
        private Instant refusedAt = Instant.EPOCH;
        private int refusals;

        /** Returns whether it is time to store that. */
        synchronized boolean addEvent(Instant now) {
            boolean isDue = refusals >= SEVERAL || hasPassed(WRITE_EVERY, savedAt, now);
            receivedAt = now;
            savedAt = isDue ? now : savedAt;
            refusals = 0;
            return isDue;
        }

        /** Returns when the last event arrived, if there have been several refusals since. */
        synchronized Optional<Instant> addRefusal(Instant now) {
            refusals = hasPassed(COUNT_FOR, refusedAt, now) ? 1 : Math.min(refusals + 1, SEVERAL);
            refusedAt = now;
            return refusals < SEVERAL ? Optional.empty() : Optional.of(receivedAt);
        }
    }

    /** @param onChange asks for a check of the alerts */
    public WebhookWatch(OutboxStore store, Runnable onChange, InstantSource clock) {
        this.store = store;
        this.onChange = onChange;
        this.clock = clock;
    }

    /** Notes that authentic events have been stored. */
    public void onEvents(String provider) {
        Instant now = clock.instant();
        if (seenOf(provider).addEvent(now)) {
            ignoringFailure(() -> {
                boolean wasRefusing = read(provider).isRefusing(now);
                WebhookEvidence.saveReceived(store.alerts(), provider, now);
                if (wasRefusing) {
                    onChange.run();
                }
            });
        }
    }

    public void onRefusal(String provider) {
        Instant now = clock.instant();
        Optional<Instant> lastEvent = seenOf(provider).addRefusal(now);
        if (lastEvent.isPresent() && checking.tryLock()) {
            try {
                ignoringFailure(() -> checkRefusals(provider, lastEvent.get(), now));
            } finally {
                checking.unlock();
            }
        }
    }

    private void checkRefusals(String provider, Instant lastEventHere, Instant now) {
        WebhookEvidence known = read(provider);
        boolean wasRefusing = known.isRefusing(now);
        if ((wasRefusing && !hasPassed(WRITE_EVERY, known.refusedAt(), now))
                || !wasSentAfter(provider, Collections.max(List.of(known.receivedAt(), lastEventHere)))) {
            return;
        }
        WebhookEvidence.saveRefused(store.alerts(), provider, now);
        if (!wasRefusing) {
            log.error(known.warning());
            onChange.run();
        }
    }

    /** With a fallback, an email's record names its provider. */
    private boolean wasSentAfter(String provider, Instant time) {
        return store.manage(repository -> {
            List<UUID> ids = repository
                    .search(EmailQuery.ANY.in(Set.of(MailState.SENT)), new Page.Request(null, LATEST_EMAILS))
                    .items()
                    .stream()
                    .filter(email -> email.finishedAt().isAfter(time))
                    .map(TrackedMail::id)
                    .toList();
            Map<UUID, Delivery> records =
                    ids.isEmpty() ? Map.of() : repository.deliveries().find(ids);
            return ids.stream()
                    .map(records::get)
                    .anyMatch(known -> known == null || known.provider().startsWith(provider));
        });
    }

    private WebhookEvidence read(String provider) {
        return WebhookEvidence.ofAll(store.alerts().values()).stream()
                .filter(each -> each.provider().id().equals(provider))
                .findFirst()
                .orElseThrow();
    }

    private Seen seenOf(String provider) {
        return seen.computeIfAbsent(provider, any -> new Seen());
    }

    /** The clock may have been set back. */
    private static boolean hasPassed(Duration time, Instant since, Instant now) {
        return Duration.between(since, now).abs().compareTo(time) >= 0;
    }

    /** The answer to the provider must not depend on this, and a later request tries again. */
    private static void ignoringFailure(Runnable work) {
        try {
            work.run();
        } catch (RuntimeException e) {
            log.debug("Could not store the state of a webhook", e);
        }
    }
}
