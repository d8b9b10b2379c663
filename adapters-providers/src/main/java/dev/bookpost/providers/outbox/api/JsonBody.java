package dev.bookpost.providers.outbox.api;

import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.bookpost.domain.outbox.providers.ComposedEmails.UnsendableException;
import dev.bookpost.domain.outbox.providers.Provider;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.net.URI;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** The JSON of a request. It is kept in chunks, so that a large email is never copied or needs one large array. */
@NullMarked
public final class JsonBody extends OutputStream {

    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(JsonWriteFeature.COMBINE_UNICODE_SURROGATES_IN_UTF8)
            .build();
    /** A tree takes many times the size of its text, and Jackson keeps the field names for later documents. */
    private static final JsonMapper UNTRUSTED = new JsonMapper(JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxTokenCount(200)
                    .maxNameLength(256)
                    .build())
            .build());

    /** It builds no tree, and keeps no field names. */
    private static final ObjectReader SKIMMING = new JsonMapper(JsonFactory.builder()
                    .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
                    .enable(JsonReadFeature.ALLOW_UNESCAPED_CONTROL_CHARS)
                    .enable(JsonReadFeature.ALLOW_BACKSLASH_ESCAPING_ANY_CHARACTER)
                    .build())
            .readerFor(String.class);

    private static final int MIB = 1024 * 1024;

    private final List<byte[]> chunks = new ArrayList<>();
    private long length;

    private JsonBody() {}

    static ObjectNode object() {
        return JSON.createObjectNode();
    }

    /** Returns a missing node if the bytes are not JSON, so that every field of it reads as empty. */
    public static JsonNode read(byte[] bytes) {
        return read(JSON, bytes);
    }

    /** Like {@link #read}, for a sender who is not yet authenticated. More than 200 tokens count as no JSON. */
    public static JsonNode readUntrusted(byte[] bytes) {
        return read(UNTRUSTED, bytes);
    }

    /** Returns one value of a document of any size from a sender who is not yet authenticated, or else an empty string. */
    public static String untrustedTextAt(byte[] bytes, String pointer) {
        try {
            return requireNonNullElse(SKIMMING.at(pointer).readValue(bytes), "");
        } catch (IOException e) {
            return "";
        }
    }

    private static JsonNode read(JsonMapper mapper, byte[] bytes) {
        try {
            return mapper.readTree(bytes);
        } catch (IOException e) {
            return MissingNode.getInstance();
        }
    }

    /** Byte arrays are written in Base64. */
    static JsonBody of(ObjectNode json, Provider provider, int maxMebibytes) throws UnsendableException, IOException {
        JsonBody body = new JsonBody();
        JSON.writeValue(body, json);
        checkSize(body.length, provider, maxMebibytes);
        return body;
    }

    static void checkSize(long bytes, Provider provider, int maxMebibytes) throws UnsendableException {
        if (bytes > (long) maxMebibytes * MIB) {
            throw new UnsendableException(String.format(
                    Locale.ROOT,
                    "The email is %.1f MB when encoded, and %s accepts %d MB. Send smaller attachments.",
                    Math.ceil(10.0 * bytes / MIB) / 10,
                    provider.title(),
                    maxMebibytes));
        }
    }

    HttpReply post(HttpExchange exchange, URI uri, Map<String, String> ownHeaders) throws IOException {
        Map<String, String> headers = new HashMap<>(ownHeaders);
        headers.put("Content-Type", "application/json");
        headers.put("Accept", "application/json");
        headers.put("User-Agent", "Bookpost");
        return exchange.post(
                uri,
                headers,
                length,
                () -> new SequenceInputStream(Collections.enumeration(
                        chunks.stream().map(ByteArrayInputStream::new).toList())));
    }

    @Override
    public void write(int value) {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int count) {
        chunks.add(Arrays.copyOfRange(bytes, offset, offset + count));
        length += count;
    }
}
