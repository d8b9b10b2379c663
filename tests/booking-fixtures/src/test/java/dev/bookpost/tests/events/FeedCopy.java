package dev.bookpost.tests.events;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.bookpost.tests.Client;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A copy of the bookings, kept only as docs/booking/api.md tells a client to keep it. */
public final class FeedCopy {
    private final Client client;
    private final Map<String, JsonNode> bookings = new HashMap<>();
    private String cursor;

    public FeedCopy(Client client) {
        this.client = client;
        startAgain();
    }

    private void startAgain() {
        cursor = get("/api/events?cursor=latest").path("next").asText();
        replaceAll();
    }

    private void replaceAll() {
        bookings.clear();
        bookings.putAll(list(""));
    }

    /** Reads the feed as after a webhook's POST, and starts again if the cursor is refused. */
    void catchUp() {
        if (client.get("/api/events?limit=1&cursor=" + cursor).status() == 410) {
            startAgain();
        }
        follow();
    }

    /** Follows the feed, and compares the copy with a fresh listing. Once a booking has started, calledOff may differ. */
    public void assertExact(Instant now, String when) {
        follow();
        assertThat(promised(bookings, now))
                .as("the copy %s", when)
                .containsExactlyInAnyOrderElementsOf(promised(list(""), now));
    }

    private void follow() {
        JsonNode page;
        do {
            page = get("/api/events?limit=5&cursor=" + cursor);
            page.path("items").forEach(this::reread);
            cursor = page.path("next").asText();
        } while (!page.path("items").isEmpty());
    }

    private void reread(JsonNode event) {
        String id = event.at("/data/bookingId").asText();
        switch (event.path("type").asText()) {
            case "booking.created", "booking.updated" -> bookings.put(id, get("/api/bookings/" + id));
            case "resource.updated" ->
                bookings.putAll(
                        list("&resourceId=" + event.at("/data/resourceId").asText()));
            case "studio.updated" -> replaceAll();
            default -> throw new AssertionError(event);
        }
    }

    private Map<String, JsonNode> list(String filter) {
        Map<String, JsonNode> all = new HashMap<>();
        for (String after = ""; after != null; ) {
            JsonNode page = get("/api/bookings?limit=200" + filter + after);
            page.path("items").forEach(booking -> all.put(booking.path("id").asText(), booking));
            after = page.hasNonNull("next") ? "&cursor=" + page.path("next").asText() : null;
        }
        return all;
    }

    private static List<JsonNode> promised(Map<String, JsonNode> bookings, Instant now) {
        return bookings.values().stream()
                .map(booking -> Instant.parse(booking.path("start").asText()).isAfter(now)
                        ? booking
                        : booking.<ObjectNode>deepCopy().<JsonNode>without("calledOff"))
                .toList();
    }

    private JsonNode get(String path) {
        return client.get(path).expect(200).json();
    }
}
