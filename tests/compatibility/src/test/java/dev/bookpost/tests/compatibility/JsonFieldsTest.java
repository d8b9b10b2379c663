package dev.bookpost.tests.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.bookpost.db.schema.Scripts;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.Yaml;

/** Compares the OpenAPI file with the released one. The API tests check real responses against the current file. */
class JsonFieldsTest {

    private static final String CURRENT = Scripts.read("dev/bookpost/http/studio/api/openapi.yaml");

    @Test
    void released_parameters_and_fields_keep_their_names_types_and_values() throws IOException {
        assertThat(new Contract(CURRENT).offers).contains("post /api/sessions 201.member.email type string");
        Released.assertKept("openapi.yaml", CURRENT, yaml -> new Contract(yaml).offers);
    }

    @Test
    void released_requests_need_nothing_new() {
        Contract released = new Contract(Scripts.read("released/openapi.yaml"));
        assertThat(new Contract(CURRENT).demands)
                .contains(new Demand("post /api/members request", "name"))
                .filteredOn(demand -> released.offers.contains(demand.place()) && !released.demands.contains(demand))
                .as("newly required")
                .isEmpty();
    }

    private record Demand(String place, String name) {}

    /** What an OpenAPI file offers to clients and demands of them, with all references resolved. */
    private static final class Contract {
        final Set<String> offers = new TreeSet<>();
        final Set<Demand> demands = new HashSet<>();
        private final JsonNode file;

        Contract(String yaml) {
            file = new JsonMapper().valueToTree(new Yaml().load(yaml));
            for (var path : file.path("paths").properties()) {
                for (var method : path.getValue().properties()) {
                    if (method.getValue().has("responses")) {
                        String place = method.getKey() + " " + path.getKey();
                        addParameters(place, path.getValue());
                        addOperation(place, method.getValue());
                    }
                }
            }
        }

        private void addOperation(String place, JsonNode operation) {
            offers.add(place);
            addParameters(place, operation);
            addBody(place + " request", operation.path("requestBody"));
            operation.path("responses").forEachEntry((status, response) -> addBody(place + " " + status, response));
        }

        private void addParameters(String place, JsonNode owner) {
            for (JsonNode reference : owner.path("parameters")) {
                JsonNode parameter = resolve(reference);
                String name = parameter.path("in").asText() + " "
                        + parameter.path("name").asText();
                addSchema(place + " " + name, parameter.path("schema"));
                if (parameter.path("required").asBoolean()) {
                    demands.add(new Demand(place, name));
                }
            }
        }

        private void addBody(String place, JsonNode body) {
            offers.add(place);
            resolve(body).path("content").forEach(content -> addSchema(place, content.path("schema")));
        }

        private void addSchema(String place, JsonNode reference) {
            JsonNode schema = resolve(reference);
            offers.add(place);
            for (String keyword : List.of("type", "format", "enum")) {
                values(schema.path(keyword)).forEach(value -> offers.add(place + " " + keyword + " " + value));
            }
            for (String name : values(schema.path("required"))) {
                if (place.contains(" request")) {
                    demands.add(new Demand(place, name));
                } else {
                    offers.add(place + " always has " + name);
                }
            }
            schema.path("properties").forEachEntry((name, field) -> addSchema(place + "." + name, field));
            Stream.of("items", "additionalProperties")
                    .filter(schema::has)
                    .forEach(keyword -> addSchema(place + "[]", schema.get(keyword)));
            Stream.of("allOf", "anyOf", "oneOf")
                    .flatMap(keyword -> schema.path(keyword).valueStream())
                    .forEach(part -> addSchema(place, part));
        }

        private JsonNode resolve(JsonNode node) {
            return node.has("$ref") ? resolve(file.at(node.get("$ref").asText().substring(1))) : node;
        }

        private static List<String> values(JsonNode node) {
            return node.isValueNode()
                    ? List.of(node.asText())
                    : node.valueStream().map(JsonNode::asText).toList();
        }
    }
}
