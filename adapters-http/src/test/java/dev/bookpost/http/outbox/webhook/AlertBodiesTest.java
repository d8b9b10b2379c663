package dev.bookpost.http.outbox.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Builds bodies only. Nothing connects to these URLs. */
class AlertBodiesTest {
    private static JsonNode bodyFor(String url) throws IOException {
        return new JsonMapper().readTree(AlertBodies.of(URI.create(url), "Hello"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "https://discord.com/api/webhooks/1/token",
                "https://canary.discordapp.com/api/v10/webhooks/1/token?thread_id=2"
            })
    void discord_gets_content_that_mentions_nobody(String url) throws IOException {
        assertThat(bodyFor(url).at("/content")).hasToString("\"Hello\"");
        assertThat(bodyFor(url).at("/allowed_mentions/parse")).hasToString("[]");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "https://prod-1.westus.logic.azure.com:443/workflows/a/triggers/manual/paths/invoke?sig=b",
                "https://a.b.environment.api.powerplatform.com/powerautomate/automations/direct/workflows/a/triggers/manual"
            })
    void a_teams_workflow_gets_an_adaptive_card_beside_the_text(String url) throws IOException {
        assertThat(List.of("/text", "/attachments/0/content/body/0/text"))
                .map(path -> bodyFor(url).at(path).toString())
                .containsOnly("\"Hello\"");
        assertThat(bodyFor(url).at("/attachments/0/contentUrl").isNull()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "https://hooks.slack.com/services/a/b/c",
                "https://discord.com/api/webhooks/1/token/slack",
                "https://relay.example/discord.com/api/webhooks/1/token"
            })
    void every_other_url_gets_only_the_text(String url) throws IOException {
        assertThat(bodyFor(url)).hasToString("{\"text\":\"Hello\"}");
    }
}
