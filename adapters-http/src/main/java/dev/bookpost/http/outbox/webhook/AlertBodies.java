package dev.bookpost.http.outbox.webhook;

import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Builds the JSON that a chat service expects. The service is recognised by its webhook's URL.
 *
 * <p>Discord gets the alert in the field {@code content}, with mentions turned off. Teams gets an Adaptive Card.
 * Every other service, including Slack, Google Chat and Telegram, gets the alert in the field {@code text}.
 */
final class AlertBodies {
    private static final JsonMapper JSON = new JsonMapper();

    /** It does not match a URL that ends in {@code /slack}, which takes the usual body. */
    private static final Pattern DISCORD =
            Pattern.compile("(?i)([^/]+\\.)?discord(app)?\\.com/api(/v\\d+)?/webhooks/[^/]+/[^/]+/?");

    private static final Pattern TEAMS =
            Pattern.compile("(?i)[^/]+\\.(logic\\.azure|api\\.powerplatform)\\.com(/.*)?/workflows/.*");

    private AlertBodies() {}

    static String of(URI url, String text) throws IOException {
        String address = url.getHost() + url.getRawPath();
        if (DISCORD.matcher(address).matches()) {
            return JSON.writeValueAsString(Map.of("content", text, "allowed_mentions", Map.of("parse", List.of())));
        }
        return JSON.writeValueAsString(TEAMS.matcher(address).matches() ? adaptiveCard(text) : Map.of("text", text));
    }

    /** The message also has the usual field, because a custom workflow at such a URL may read it. */
    private static Map<String, Object> adaptiveCard(String text) {
        Map<String, Object> block = Map.of("type", "TextBlock", "text", text, "wrap", true);
        Map<String, Object> card = Map.of("type", "AdaptiveCard", "version", "1.2", "body", List.of(block));
        // Microsoft's schema requires contentUrl, and requires it to be null.
        Map<String, Object> attachment = Map.of(
                "contentType",
                "application/vnd.microsoft.card.adaptive",
                "contentUrl",
                JSON.nullNode(),
                "content",
                card);
        return Map.of("type", "message", "text", text, "attachments", List.of(attachment));
    }
}
