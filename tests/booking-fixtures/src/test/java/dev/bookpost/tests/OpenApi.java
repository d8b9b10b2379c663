package dev.bookpost.tests;

import static java.util.Comparator.comparing;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.networknt.schema.Error;
import com.networknt.schema.InputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SchemaRegistryConfig;
import com.networknt.schema.dialect.Dialect;
import com.networknt.schema.dialect.Dialects;
import com.networknt.schema.keyword.NonValidationKeyword;
import dev.bookpost.db.schema.Scripts;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.Yaml;

/** Holds what tests send to the API and what they get against the description that the service serves. */
final class OpenApi {

    static final String TEXT = Scripts.read("dev/bookpost/http/studio/api/openapi.yaml");
    static final JsonNode FILE = read(TEXT);

    private static final SchemaRegistry SCHEMAS = SchemaRegistry.withDialect(
            Dialect.builder(Dialects.getOpenApi31()).keyword(new NonValidationKeyword("components")).build(),
            registry -> registry.schemaRegistryConfig(
                    SchemaRegistryConfig.builder().formatAssertionsEnabled(true).build()));

    /** Compiling a schema takes far longer than checking a body with it. */
    private static final Map<JsonNode, Schema> COMPILED = new ConcurrentHashMap<>();
    private static final Map<String, Pattern> PATHS = new ConcurrentHashMap<>();

    private OpenApi() {}

    static JsonNode read(String yaml) {
        JsonNode file = new JsonMapper().valueToTree(new Yaml().load(yaml));
        close(file);
        return file;
    }

    /** Clients have to bear fields that are new, but we have to describe them. */
    private static void close(JsonNode node) {
        if (node instanceof ObjectNode schema && schema.has("type") && schema.has("properties")) {
            schema.put("unevaluatedProperties", false);
        }
        node.forEach(OpenApi::close);
    }

    static void check(HttpResponse<String> answer) {
        boolean fromApi = answer.uri().getPath().startsWith("/api/");
        if (!fromApi || operation(answer).isMissingNode() && answer.statusCode() / 100 == 4) {
            return;
        }
        JsonNode responses = operation(answer).path("responses");
        JsonNode response = responses.path(String.valueOf(answer.statusCode()));
        JsonNode described = response.isMissingNode() ? responses.path("default") : response;
        String reference = described.path("$ref").asText();
        JsonNode content = (reference.isEmpty() ? described : FILE.at(reference.substring(1))).path("content");
        String mediaType = answer.headers().firstValue("Content-Type").orElse("").replaceFirst(";.*", "");
        assertThat(answer.body().isEmpty() ? content.isMissingNode() : content.has(mediaType))
                .as("%s is described with %s", answer, mediaType)
                .isTrue();
        if (mediaType.endsWith("json") && answer.statusCode() != 304) {
            assertThat(faults(content.path(mediaType), answer.body())).as("%s %s", answer, answer.body()).isEmpty();
        }
    }

    /** What was accepted is described, too. Null counts as not given. */
    static void checkRequest(String body, HttpResponse<String> answer) {
        if (answer.statusCode() < 300 && !body.isEmpty()) {
            assertThat(faults(operation(answer).at("/requestBody/content/application~1json"), body))
                    .as("%s %s", answer, body)
                    .allMatch(fault -> fault.getInstanceNode().isNull());
        }
    }

    private static List<Error> faults(JsonNode content, String body) {
        assertThat(content.has("schema")).as("described: %s", body).isTrue();
        return COMPILED.computeIfAbsent(content.path("schema"), OpenApi::compile).validate(body, InputFormat.JSON);
    }

    private static Schema compile(JsonNode described) {
        ObjectNode schema = described.deepCopy();
        schema.set("components", FILE.path("components")); // where its references lead
        return SCHEMAS.getSchema(schema.toString(), InputFormat.JSON);
    }

    private static JsonNode operation(HttpResponse<String> answer) {
        return FILE.path("paths").properties().stream()
                .filter(path -> PATHS.computeIfAbsent(path.getKey(), key -> Pattern.compile(key.replaceAll("\\{\\w+}", "[^/]+")))
                        .matcher(answer.uri().getPath()).matches())
                .min(comparing(path -> path.getKey().contains("{"))) // "me" is no id
                .map(Map.Entry::getValue)
                .orElse(FILE)
                .path(answer.request().method().toLowerCase(Locale.ROOT));
    }
}
