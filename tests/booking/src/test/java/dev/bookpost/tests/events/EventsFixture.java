package dev.bookpost.tests.events;

import dev.bookpost.application.studio.events.EventFeed;
import dev.bookpost.domain.studio.Transaction;
import dev.bookpost.domain.studio.events.StudioEvent;
import dev.bookpost.tests.Client;
import dev.bookpost.tests.Client.Answer;
import dev.bookpost.tests.booking.MovableClock;
import dev.bookpost.tests.booking.TestStudio;
import java.time.Duration;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;

/** A studio whose feed starts empty in each test, on a clock that the test moves. */
abstract class EventsFixture {
    static final MovableClock CLOCK = new MovableClock();
    static final TestStudio STUDIO = new TestStudio("events", CLOCK, 1_000);
    static final Client READER = STUDIO.apiToken(STUDIO.operator, "'role': 'viewer'");
    static final EventFeed FEED = new EventFeed(STUDIO.transactions, CLOCK);

    @AfterEach
    void reset() {
        CLOCK.now = TestStudio.NOW;
        STUDIO.db.execute("""
        delete from event_webhook;
        delete from studio_event where position is distinct from (select min(position) from studio_event);
        update studio_event set occurred_at = 'epoch'
        """);
    }

    /** Commits an event, and returns its id. */
    static String addEvent() {
        return STUDIO.transactions.call(EventsFixture::addEvent);
    }

    static String addEvent(Transaction tx) {
        StudioEvent event = StudioEvent.resourceUpdated(UUID.randomUUID(), CLOCK.now);
        tx.events().add(event);
        return event.id().toString();
    }

    static void pass(Duration time) {
        CLOCK.now = CLOCK.now.plus(time);
    }

    static Answer read(String cursor) {
        return READER.get("/api/events?cursor=" + cursor);
    }

    static String latest() {
        return read("latest").expect(200).text("next");
    }
}
