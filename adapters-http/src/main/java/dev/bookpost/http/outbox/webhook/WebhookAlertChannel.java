package dev.bookpost.http.outbox.webhook;

import dev.bookpost.domain.outbox.AlertChannel;
import java.io.IOException;
import java.net.URI;
import org.jspecify.annotations.NullMarked;

/**
 * Posts alerts as {@code {"text": "..."}}, which Slack and compatible services accept. Discord and Teams Workflows are recognised by
 * their URLs, and get their own formats. Mentions and URLs in a message are made inert, and a long message is shortened. The webhook's
 * URL is never logged.
 */
@NullMarked
public final class WebhookAlertChannel implements AlertChannel {
    private final AlertChannel webhook;

    public WebhookAlertChannel(URI url, String consoleUrl) {
        webhook = new AlertWebhook(url, consoleUrl);
    }

    @Override
    public void post(String message) throws IOException {
        webhook.post(message);
    }
}
