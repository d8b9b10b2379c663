package dev.bookpost.application.studio.events;

import dev.bookpost.application.studio.access.Access;
import dev.bookpost.domain.Page;
import dev.bookpost.domain.studio.Transactions;
import dev.bookpost.domain.studio.events.EventCursor;
import dev.bookpost.domain.studio.events.EventRepository;
import dev.bookpost.domain.studio.events.EventRepository.Entry;
import dev.bookpost.domain.studio.events.StudioEvent;
import dev.bookpost.domain.studio.events.WebhookRepository;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.refusal.Refusal;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/** Reads the events after a cursor, and removes those that have expired. */
@NullMarked
public record EventFeed(Transactions transactions, Clock clock) {
    /** The most events that one transaction numbers or deletes. It is more than a page holds. */
    private static final int BATCH = 1_000;

    private static final Duration RETENTION = Duration.ofDays(30);

    /** Returns a page that always has a next cursor, or nothing if the request's cursor may have missed an event. */
    public Optional<Page<StudioEvent>> read(Member reader, Page.Request request) {
        Access.toRead(reader);
        if ("latest".equals(request.after())) {
            return Optional.of(new Page<>(List.of(), latest().text()));
        }
        Optional<EventCursor> cursor = Optional.ofNullable(request.after())
                .map(text -> EventCursor.parse(text).orElseThrow(() -> new Refusal(Map.of("cursor", "fault.cursor"))));
        // The first entry is the cursor's own, or the mark for the start of the feed.
        List<Entry> entries = call(events -> {
            events.assignPositions(BATCH);
            return events.from(cursor.map(EventCursor::position).orElse(0L), request.limit() + 1);
        });
        if (cursor.isPresent() && !startsWith(entries, cursor.get())) {
            return Optional.empty();
        }
        return Optional.of(new Page<>(
                entries.stream().skip(1).map(Entry::event).toList(),
                entries.getLast().cursor().text()));
    }

    static boolean startsWith(List<Entry> entries, EventCursor cursor) {
        return !entries.isEmpty() && entries.getFirst().cursor().equals(cursor);
    }

    /** Returns a cursor after every event that has been committed. */
    EventCursor latest() {
        numberAll();
        return call(EventRepository::newest);
    }

    /** Deletes the expired events except the newest, which keeps the cursor of a reader who has missed nothing valid. */
    public void removeExpired() {
        numberAll();
        Instant oldestKept = clock.instant().minus(RETENTION);
        repeatWhileFull(events -> {
            List<Entry> expired = events.from(0, BATCH).stream()
                    .takeWhile(entry -> entry.event().occurredAt().isBefore(oldestKept))
                    .toList();
            if (expired.size() > 1) {
                events.removeBefore(expired.getLast().cursor().position());
            }
            return expired.size();
        });
    }

    void numberAll() {
        repeatWhileFull(events -> events.assignPositions(BATCH));
    }

    private void repeatWhileFull(Function<EventRepository, Integer> batch) {
        int size;
        do {
            size = call(batch);
        } while (size == BATCH);
    }

    /** Runs the work in a transaction of its own. */
    <R> R call(Function<EventRepository, R> work) {
        return transactions.call(tx -> work.apply(tx.events()));
    }

    void updateWebhook(Consumer<WebhookRepository> work) {
        transactions.run(tx -> work.accept(tx.events().webhook()));
    }
}
