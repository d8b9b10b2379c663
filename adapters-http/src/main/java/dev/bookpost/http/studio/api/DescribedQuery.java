package dev.bookpost.http.studio.api;

import com.fasterxml.jackson.databind.JsonNode;
import dev.bookpost.http.server.Json;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.yaml.snakeyaml.Yaml;

/**
 * What {@code openapi.yaml} says about the query of one operation. The file is parsed when a request first has a query.
 *
 * @param parameters the query parameters that the operation reads
 * @param bodyFields the fields of its JSON body
 * @param filters for a bulk action, the names with which a client might try to narrow it ({@code x-filters})
 */
@NullMarked
record DescribedQuery(List<String> parameters, List<String> bodyFields, List<String> filters) {
    private static final Map<String, DescribedQuery> BY_ROUTE = describeAll(readFile());

    /** Returns nothing for a route that the file does not describe, such as that of an extension. */
    static Optional<DescribedQuery> of(String method, String path) {
        return Optional.ofNullable(BY_ROUTE.get(method.toLowerCase(Locale.ROOT) + " " + path));
    }

    private static JsonNode readFile() {
        try (InputStream file = DescribedQuery.class.getResourceAsStream("openapi.yaml")) {
            return Json.MAPPER.valueToTree(new Yaml().load(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Map<String, DescribedQuery> describeAll(JsonNode file) {
        Map<String, DescribedQuery> all = new HashMap<>();
        file.path("paths")
                .forEachEntry((path, methods) -> methods.forEachEntry(
                        (method, operation) -> all.put(method + " " + path, describe(file, operation))));
        return all;
    }

    private static DescribedQuery describe(JsonNode file, JsonNode operation) {
        JsonNode body = resolve(file, operation.at("/requestBody/content/application~1json/schema"));
        return new DescribedQuery(
                operation
                        .path("parameters")
                        .valueStream()
                        .map(parameter -> resolve(file, parameter))
                        .filter(parameter -> parameter.path("in").asText().equals("query"))
                        .map(parameter -> parameter.path("name").asText())
                        .toList(),
                body.path("properties").propertyStream().map(Map.Entry::getKey).toList(),
                operation.path("x-filters").valueStream().map(JsonNode::asText).toList());
    }

    private static JsonNode resolve(JsonNode file, JsonNode node) {
        return node.has("$ref") ? file.at(node.get("$ref").asText().substring(1)) : node;
    }
}
