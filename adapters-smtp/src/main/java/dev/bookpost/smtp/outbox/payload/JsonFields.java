package dev.bookpost.smtp.outbox.payload;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The fields of a stored JSON object. A null counts as missing, and reading a field as the wrong type throws {@link IOException}. */
@NullMarked
public final class JsonFields {

    /** Makes a value from an object. */
    public interface Reader<T> {
        T read(JsonFields fields) throws IOException;
    }

    private final Map<String, Object> values = new HashMap<>();

    private JsonFields() {}

    /** Reads the object at which the parser stands. The fields named in {@code binary} are decoded from Base64, at any depth. */
    static JsonFields parse(JsonParser json, Set<String> binary) throws IOException {
        if (!json.hasToken(JsonToken.START_OBJECT)) {
            throw new IOException("The payload has " + json.currentToken() + " in place of an object");
        }
        JsonFields fields = new JsonFields();
        while (json.nextToken() == JsonToken.FIELD_NAME) {
            String name = json.currentName();
            if (json.nextToken() != JsonToken.VALUE_NULL) {
                fields.values.put(name, binary.contains(name) ? json.getBinaryValue() : parseValue(json, binary));
            }
        }
        return fields;
    }

    private static Object parseValue(JsonParser json, Set<String> binary) throws IOException {
        if (json.hasToken(JsonToken.START_ARRAY)) {
            List<Object> items = new ArrayList<>();
            while (json.nextToken() != JsonToken.END_ARRAY) {
                items.add(parseValue(json, binary));
            }
            return items;
        }
        return json.hasToken(JsonToken.START_OBJECT) ? parse(json, binary) : json.getText();
    }

    /** Returns a string, or the text of a number or boolean. */
    public @Nullable String string(String name) throws IOException {
        return optional(name, String.class);
    }

    /** Returns a field as a {@code String}, or as a {@code byte[]} if it was decoded. */
    public <T> @Nullable T optional(String name, Class<T> type) throws IOException {
        return values.containsKey(name) ? required(name, type) : null;
    }

    /** Like {@link #optional}, but it throws if the field is missing. */
    public <T> T required(String name, Class<T> type) throws IOException {
        return cast(name, values.get(name), type);
    }

    /** Reads an array of objects. A missing one is empty. */
    public <T> List<T> list(String name, Reader<T> reader) throws IOException {
        List<T> items = new ArrayList<>();
        for (Object item : cast(name, values.getOrDefault(name, List.of()), List.class)) {
            items.add(reader.read(cast(name, item, JsonFields.class)));
        }
        return items;
    }

    /** Reads an object of strings. A missing one is empty. */
    Map<String, String> map(String name) throws IOException {
        JsonFields object = cast(name, values.getOrDefault(name, new JsonFields()), JsonFields.class);
        Map<String, String> texts = new HashMap<>();
        for (String key : object.values.keySet()) {
            texts.put(key, object.required(key, String.class));
        }
        return texts;
    }

    boolean isTrue(String name) throws IOException {
        return Boolean.parseBoolean(string(name));
    }

    private static <T> T cast(String name, @Nullable Object value, Class<T> type) throws IOException {
        if (value == null || !type.isInstance(value)) {
            throw new IOException("The payload's field '" + name + "' is missing or has the wrong type");
        }
        return type.cast(value);
    }
}
