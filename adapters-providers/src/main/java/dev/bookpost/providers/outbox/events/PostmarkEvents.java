package dev.bookpost.providers.outbox.events;

import static dev.bookpost.providers.outbox.events.ReportedEmail.textOf;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.bookpost.domain.outbox.providers.DeliveryEvent;
import dev.bookpost.domain.outbox.providers.DeliveryEvent.Type;
import dev.bookpost.domain.outbox.providers.EventParser;
import dev.bookpost.domain.outbox.providers.EventParser.NotAuthenticException;
import dev.bookpost.domain.outbox.providers.Provider;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Reads Postmark's webhooks. They are not signed, so the password in the webhook's URL is their only proof.
 *
 * <p>Postmark keeps a suppression list for each message stream, and only the stream in the provider URL counts. Someone who
 * leaves a newsletter's stream therefore still gets password resets.
 */
@NullMarked
public final class PostmarkEvents implements EventParser {

    private final String secret;
    private final String stream;

    public PostmarkEvents(String secret, String stream) {
        this.stream = stream;
        this.secret = secret;
    }

    @Override
    public String provider() {
        return Provider.POSTMARK.id();
    }

    @Override
    public List<DeliveryEvent> parse(Function<String, @Nullable String> header, byte[] body)
            throws NotAuthenticException {
        WebhookProofs.requirePassword(header.apply("Authorization"), secret);
        JsonNode event = ReportedEmail.read(Provider.POSTMARK, body);
        JsonNode none = MissingNode.getInstance();
        ReportedEmail email = ReportedEmail.of(event.path("MessageID"), event.path("Metadata"), none, none);
        JsonNode recipient = event.has("Email") ? event.path("Email") : event.path("Recipient");
        JsonNode time = Stream.of("DeliveredAt", "BouncedAt", "ChangedAt", "ReceivedAt")
                .map(event::path)
                .filter(JsonNode::isTextual)
                .findFirst()
                .orElse(none);
        String details = textOf(event.path("Details"));
        String reason = details.isEmpty() ? textOf(event.path("Description")) : details;
        // Each stream has its own suppression list. Leaving a newsletter must not stop password resets.
        boolean isOurStream = event.path("MessageStream").asText(stream).equals(stream);
        Type type = switch (event.path("RecordType").asText("")) {
            case "Delivery" -> Type.DELIVERED;
            case "SpamComplaint" -> Type.COMPLAINT;
            case "Bounce" -> bounceType(event, details);
            case "SubscriptionChange" -> subscriptionType(event, isOurStream);
            default -> Type.ACCEPTED;
        };
        return type == Type.ACCEPTED
                ? email.accepted(recipient, time)
                : email.events(
                        type == Type.SUPPRESSED && !isOurStream ? Type.FAILED : type,
                        recipient,
                        time,
                        reason,
                        textOf(event.path("Type")));
    }

    /** Postmark reports a complaint twice: as itself, and as the subscription change that it causes. */
    private static Type subscriptionType(JsonNode event, boolean isOurStream) {
        if (!isOurStream || !event.path("SuppressSending").asBoolean()) {
            return Type.ACCEPTED;
        }
        return event.path("SuppressionReason").asText("").equals("SpamComplaint") ? Type.COMPLAINT : Type.HARD_BOUNCE;
    }

    private static Type bounceType(JsonNode event, String details) {
        return switch (event.path("Type").asText("")) {
            case "HardBounce", "BadEmailAddress" -> ReportedEmail.permanentBounce(details);
            case "SpamComplaint" -> Type.COMPLAINT;
            case "ManuallyDeactivated" -> Type.SUPPRESSED;
            case "SMTPApiError", "TemplateRenderingFailed" ->
                ReportedEmail.failure(textOf(event.path("Details"), event.path("Description")));
            // Delay notices and automatic replies.
            case "Transient",
                    "AutoResponder",
                    "AddressChange",
                    "ChallengeVerification",
                    "Subscribe",
                    "Unsubscribe",
                    "OpenRelayTest",
                    "InboundError",
                    "" -> Type.ACCEPTED;
            default -> Type.SOFT_BOUNCE;
        };
    }
}
