package dev.bookpost.http.server;

import static java.util.stream.Collectors.joining;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.exc.InvalidDefinitionException;
import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import dev.bookpost.domain.Page;
import dev.bookpost.domain.outbox.BounceType;
import dev.bookpost.domain.outbox.Relay;
import dev.bookpost.domain.studio.refusal.Refusal;
import dev.bookpost.domain.studio.refusal.Refusal.Code;
import java.io.IOException;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/** JSON as the API and the command line speak it. */
public final class Json {

    private static final int MAX_DEPTH = 32;

    /** Jackson keeps thousands of the field names that it has read, whoever sent them. */
    private static final int MAX_NAME_LENGTH = 256;

    public static final JsonMapper MAPPER = JsonMapper.builder(JsonFactory.builder()
                    .streamReadConstraints(StreamReadConstraints.builder().maxNameLength(MAX_NAME_LENGTH).build())
                    .build())
            .addModule(new JavaTimeModule())
            .addMixIn(BounceType.class, Labelled.class)
            .disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS)
            .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT) // 1.5 would become 1
            .defaultPropertyInclusion(JsonInclude.Value.construct(Include.NON_NULL, Include.ALWAYS))
            .withConfigOverride(Relay.class, of -> of.setInclude(JsonInclude.Value.construct(Include.ALWAYS, null)))
            .withConfigOverride(Page.class, of -> of.setInclude(JsonInclude.Value.construct(Include.ALWAYS, null)))
            .build();

    private interface Labelled {

        @JsonValue
        String label();
    }

    private Json() {}

    /** @throws Refusal that names the field, if it is no JSON of this type */
    public static <T> T read(byte[] json, Class<T> type) {
        try {
            checkSyntax(json);
            return Optional.ofNullable(MAPPER.readValue(json, type))
                    .orElseThrow(() -> new Refusal(Code.INVALID_REQUEST));
        } catch (InvalidDefinitionException e) {
            throw new IllegalStateException(type + " cannot be read from JSON", e);
        } catch (JsonMappingException e) {
            String field = e.getPath().stream()
                    .map(part -> part.getFieldName() != null ? part.getFieldName() : "" + part.getIndex())
                    .collect(joining("."));
            String fault = switch (e) {
                case UnrecognizedPropertyException unknown -> "fault.unknown";
                case MismatchedInputException wrong when wrong.getTargetType() == Instant.class -> "fault.instant";
                default -> "fault.unreadable";
            };
            throw new Refusal(field.isEmpty() ? Map.of() : Map.of(field, fault));
        } catch (IOException e) {
            throw new Refusal(Code.INVALID_REQUEST);
        }
    }

    private static void checkSyntax(byte[] json) throws IOException {
        try (JsonParser parser = MAPPER.createParser(json)) {
            while (parser.nextToken() != null && !parser.getParsingContext().inRoot()) {
                if (parser.getParsingContext().getNestingDepth() > MAX_DEPTH) {
                    throw Refusal.because(Code.INVALID_REQUEST, "fault.json.depth|" + MAX_DEPTH);
                }
            }
            if (parser.nextToken() != null) {
                throw syntaxError(parser.currentTokenLocation());
            }
        } catch (JsonParseException e) {
            throw syntaxError(e.getLocation());
        }
    }

    private static Refusal syntaxError(JsonLocation at) {
        return Refusal.because(Code.INVALID_REQUEST, "fault.json|" + at.getLineNr() + "|" + at.getColumnNr());
    }
}
