package dev.bookpost.providers.outbox.events;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MappingIterator;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.bookpost.domain.outbox.providers.DeliveryEvent;
import dev.bookpost.domain.outbox.providers.EventParser;
import dev.bookpost.providers.outbox.api.JsonBody;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/** Reads an authentic request that has one event or an array of them. Only one event is in memory as a tree at a time. */
@NullMarked
final class EventBatch {

    /** Events quote other servers' replies and browsers' names, and one bad character in those must not cost the whole batch. */
    private static final ObjectReader LENIENT = JsonMapper.builder()
            .enable(JsonReadFeature.ALLOW_UNESCAPED_CONTROL_CHARS)
            .enable(JsonReadFeature.ALLOW_BACKSLASH_ESCAPING_ANY_CHARACTER)
            .build()
            .readerFor(JsonNode.class);

    private EventBatch() {}

    /** If the JSON breaks off, it throws an exception that has the events before that. */
    static List<DeliveryEvent> read(byte[] body, Function<JsonNode, List<DeliveryEvent>> readOne) {
        List<DeliveryEvent> events = new ArrayList<>();
        String text = new String(body, UTF_8); // replaces invalid bytes
        try (MappingIterator<JsonNode> each =
                LENIENT.readValues(text.startsWith("\uFEFF") ? text.substring(1) : text)) {
            while (each.hasNextValue()) {
                JsonNode event = each.nextValue();
                if (event != null && event.isObject()) {
                    events.addAll(readOne.apply(event));
                }
            }
        } catch (IOException e) {
            throw new EventParser.UnreadableException(events);
        }
        return events;
    }

    /** Reads the request of a provider that sends one event at a time. */
    static JsonNode readOne(byte[] body) {
        JsonNode json = JsonBody.read(body);
        if (json.isMissingNode()) {
            throw new EventParser.UnreadableException(List.of());
        }
        return json;
    }
}
