package dev.bookpost.tests.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.bookpost.db.schema.Scripts;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.yaml.snakeyaml.Yaml;

/** What a generated client needs from the document. Other tests check every request and response against it. */
class OpenApiDocumentTest {
    private static final JsonNode FILE =
            new JsonMapper().valueToTree(new Yaml().load(Scripts.read("dev/bookpost/http/studio/api/openapi.yaml")));

    @Test
    void every_operation_has_its_own_id() {
        assertThat(FILE.path("paths")
                        .valueStream()
                        .flatMap(JsonNode::valueStream)
                        .filter(operation -> operation.has("responses"))
                        .map(operation -> operation.path("operationId").asText()))
                .doesNotContain("")
                .doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @ValueSource(strings = {"Member", "Resource", "Booking", "Mail", "WaitlistEntry", "Series", "Pass", "Feed"})
    void a_response_requires_its_id_where_generators_look_for_it(String name) {
        JsonNode schema = FILE.at("/components/schemas/" + name);
        assertThat(schema.has("$ref"))
                .as("generators ignore what stands beside a reference")
                .isFalse();
        assertThat(schema.path("required").valueStream().map(JsonNode::asText)).contains("id");
    }

    @Test
    void hours_are_nullable_so_that_generated_clients_do_not_default_to_an_empty_object() {
        assertThat(FILE.at("/components/schemas/ResourceForm/properties/hours/type")
                        .valueStream()
                        .map(JsonNode::asText))
                .contains("null");
    }

    @Test
    void a_new_booking_offers_only_the_fields_that_the_service_accepts() {
        assertThat(FILE.at("/components/schemas/BookingForm/properties")
                        .propertyStream()
                        .filter(field -> !field.getValue().path("readOnly").asBoolean())
                        .map(field -> field.getKey()))
                .containsExactly(
                        "resourceId",
                        "memberId",
                        "override",
                        "memberAsked",
                        "allowOverlap",
                        "note",
                        "start",
                        "end",
                        "passId");
    }

    @ParameterizedTest
    @CsvSource({"ResourceForm,ResourceChange", "Studio,StudioChange"})
    void every_field_can_be_reset_with_null(String form, String change) {
        assertThat(FILE.at("/components/schemas/" + change + "/properties").fieldNames())
                .toIterable()
                .containsExactlyElementsOf(FILE.at("/components/schemas/" + form + "/properties")::fieldNames);
    }
}
