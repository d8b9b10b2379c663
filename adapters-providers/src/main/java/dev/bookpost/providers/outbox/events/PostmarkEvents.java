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
import java.util.regex.Pattern;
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

    private static final Pattern LISTED = Pattern.compile("(?i)inactive recipient|recipient.*\\binactive");
    private static final Pattern OWN_QUOTA = Pattern.compile("(?i)out of credits");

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
        JsonNode event = EventBatch.readOne(body);
        JsonNode none = MissingNode.getInstance();
        ReportedEmail email = ReportedEmail.of(event.path("MessageID"), event.path("Metadata"), none, none);
        JsonNode recipient = event.has("Email") ? event.path("Email") : event.path("Recipient");
        JsonNode time = Stream.of("DeliveredAt", "BouncedAt", "ChangedAt", "ReceivedAt")
                .map(event::path)
                .filter(JsonNode::isTextual)
                .findFirst()
                .orElse(none);
        String given = textOf(event.path("Details"));
        String details =
                textOf(event.path("Type")).equals("BadEmailAddress") ? ReportedEmail.ofInvalidAddress(given) : given;
        // Each stream has its own suppression list. Leaving a newsletter must not stop password resets.
        boolean isOurStream = event.path("MessageStream").asText(stream).equals(stream);
        Type type = switch (event.path("RecordType").asText("")) {
            case "Delivery" -> Type.DELIVERED;
            case "SpamComplaint" -> Type.COMPLAINT;
            case "Bounce" -> bounceType(event, details);
            case "SubscriptionChange" -> subscriptionType(event, isOurStream);
            default -> Type.ACCEPTED;
        };
        // A bounce's description is the same for its whole type, and lists possible causes.
        String reason = details.isEmpty() && type.isFailure() ? textOf(event.path("Description")) : details;
        return type == Type.ACCEPTED
                ? email.accepted(recipient, time)
                : email.events(
                        type == Type.SUPPRESSED && !isOurStream ? Type.FAILED : type,
                        recipient,
                        time,
                        reason,
                        textOf(event.path("Type")));
    }

    /** Postmark reports a complaint or a hard bounce twice: as itself, and as the subscription change that it causes. */
    private static Type subscriptionType(JsonNode event, boolean isOurStream) {
        if (!isOurStream || !event.path("SuppressSending").asBoolean()) {
            return Type.ACCEPTED;
        }
        return switch (event.path("SuppressionReason").asText("")) {
            case "SpamComplaint" -> Type.COMPLAINT;
            // Only the bounce's own event has its words, and they may show that the address exists.
            case "HardBounce" -> Type.ACCEPTED;
            default -> Type.HARD_BOUNCE;
        };
    }

    private static Type whyNotSent(String reason) {
        if (ReportedEmail.says(reason, LISTED)) {
            return Type.SUPPRESSED;
        }
        return ReportedEmail.says(reason, OWN_QUOTA) ? Type.OVER_QUOTA : Type.FAILED;
    }

    private static Type bounceType(JsonNode event, String details) {
        return switch (event.path("Type").asText("")) {
            case "HardBounce", "BadEmailAddress" -> ReportedEmail.permanentBounce(details);
            case "SpamComplaint" -> Type.COMPLAINT;
            case "ManuallyDeactivated" -> Type.SUPPRESSED;
            case "SMTPApiError", "TemplateRenderingFailed" ->
                whyNotSent(textOf(event.path("Details"), event.path("Description")));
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
