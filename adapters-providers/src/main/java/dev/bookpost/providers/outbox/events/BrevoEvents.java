package dev.bookpost.providers.outbox.events;

import static dev.bookpost.providers.outbox.events.ReportedEmail.textOf;

import com.fasterxml.jackson.databind.JsonNode;
import dev.bookpost.domain.outbox.providers.DeliveryEvent;
import dev.bookpost.domain.outbox.providers.DeliveryEvent.Type;
import dev.bookpost.domain.outbox.providers.EventParser;
import dev.bookpost.domain.outbox.providers.EventParser.NotAuthenticException;
import dev.bookpost.domain.outbox.providers.Provider;
import dev.bookpost.domain.outbox.providers.TrackingTag;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Reads Brevo's transactional webhooks. They are not signed, so the password in the webhook's URL is their only proof. */
@NullMarked
public final class BrevoEvents implements EventParser {

    private final String secret;

    public BrevoEvents(String secret) {
        this.secret = secret;
    }

    @Override
    public boolean retriesOnlyAfter429() {
        return true;
    }

    @Override
    public String provider() {
        return Provider.BREVO.id();
    }

    @Override
    public List<DeliveryEvent> parse(Function<String, @Nullable String> header, byte[] body)
            throws NotAuthenticException {
        WebhookProofs.requirePassword(header.apply("Authorization"), secret);
        return EventBatch.read(body, BrevoEvents::read);
    }

    private static List<DeliveryEvent> read(JsonNode event) {
        JsonNode messageId = event.path("message-id");
        ReportedEmail email =
                ReportedEmail.tagged(event.path("X-Mailin-custom"), messageId, ownIdIn(textOf(messageId)));
        JsonNode to = event.path("email");
        // The field "date" is in the account's time zone, and "ts_event" has been too.
        JsonNode time = event.path(event.hasNonNull("ts_epoch") ? "ts_epoch" : "ts_event");
        String reason = textOf(event.path("reason"));
        return switch (textOf(event.path("event"))) {
            case "delivered" -> email.events(Type.DELIVERED, to, time, "");
            case "spam", "complaint" -> email.events(Type.COMPLAINT, to, time, "");
            case "hard_bounce" -> email.permanentlyBounced(to, time, reason);
            case "invalid_email" -> email.permanentlyBounced(to, time, ReportedEmail.ofInvalidAddress(reason));
            case "soft_bounce" -> email.events(Type.SOFT_BOUNCE, to, time, reason);
            case "blocked" ->
                email.events(
                        Type.SUPPRESSED, to, time, reason.isEmpty() ? "The address is on Brevo's blocklist." : reason);
            // Without credits, Brevo queues emails. So a quota in this reason is the recipient's.
            case "error" -> email.events(Type.FAILED, to, time, reason);
            case "request", "deferred" -> email.accepted(to, time);
            default -> email.engaged(to, time);
        };
    }

    /** Brevo's id is the local part of the Message-ID that it gave the email. If it kept ours, that is a secret, and no id to show. */
    private static String ownIdIn(String messageId) {
        return TrackingTag.codesIn(messageId).isEmpty()
                ? messageId.replace("<", "").split("@", 2)[0]
                : "";
    }
}
