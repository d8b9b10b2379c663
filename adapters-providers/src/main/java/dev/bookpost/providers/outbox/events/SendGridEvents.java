package dev.bookpost.providers.outbox.events;

import static dev.bookpost.providers.outbox.events.ReportedEmail.textOf;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import dev.bookpost.domain.outbox.providers.DeliveryEvent;
import dev.bookpost.domain.outbox.providers.DeliveryEvent.Type;
import dev.bookpost.domain.outbox.providers.EventParser;
import dev.bookpost.domain.outbox.providers.EventParser.NotAuthenticException;
import dev.bookpost.domain.outbox.providers.Provider;
import dev.bookpost.domain.outbox.providers.TrackingTag;
import dev.bookpost.domain.outbox.providers.WebhookSecret;
import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.security.Signature;
import java.time.Clock;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Verifies and reads SendGrid's signed Event Webhook. A late bounce has neither our tag nor an id, so it matches no email. */
@NullMarked
public final class SendGridEvents implements EventParser {

    private static final String HEADER = "X-Twilio-Email-Event-Webhook-";

    /** SendGrid retries for 24 hours, and may keep the first timestamp. */
    private static final Duration TOLERANCE = Duration.ofHours(25);

    private static final Set<String> LISTED =
            Set.of("Bounced Address", "Spam Reporting Address", "Unsubscribed Address");

    private final PublicKey key;
    private final Clock clock;

    public SendGridEvents(String secret, Clock clock) {
        key = WebhookSecret.publicKeyOf(secret);
        this.clock = clock;
    }

    @Override
    public String provider() {
        return Provider.SENDGRID.id();
    }

    @Override
    public List<DeliveryEvent> parse(Function<String, @Nullable String> header, byte[] body)
            throws NotAuthenticException {
        verify(header, body);
        return EventBatch.read(body, SendGridEvents::read);
    }

    private void verify(Function<String, @Nullable String> header, byte[] body) throws NotAuthenticException {
        String signature = header.apply(HEADER + "Signature");
        String timestamp = header.apply(HEADER + "Timestamp");
        if (signature == null || timestamp == null) {
            throw new NotAuthenticException(
                    "The request is not signed. Turn on the webhook's signature verification at SendGrid.");
        }
        if (!isSigned(signature, timestamp, body)) {
            throw new NotAuthenticException("The signature does not match webhookSecret.");
        }
        WebhookProofs.requireRecent(timestamp, clock, TOLERANCE, "25 hours");
    }

    private boolean isSigned(String signature, String timestamp, byte[] body) {
        try {
            Signature check = Signature.getInstance("SHA256withECDSA");
            check.initVerify(key);
            check.update(timestamp.getBytes(UTF_8));
            check.update(body);
            return check.verify(Base64.getDecoder().decode(signature));
        } catch (GeneralSecurityException | IllegalArgumentException malformed) {
            return false;
        }
    }

    private static List<DeliveryEvent> read(JsonNode event) {
        // The part after the dot names one of SendGrid's servers.
        String id = textOf(event.path("sg_message_id")).split("\\.", 2)[0];
        ReportedEmail email = ReportedEmail.tagged(event.path(TrackingTag.NAME), event.path("smtp-id"), id);
        JsonNode to = event.path("email");
        JsonNode time = event.path("timestamp");
        String reason = textOf(event.path("reason"));
        return switch (textOf(event.path("event"))) {
            case "delivered" -> email.events(Type.DELIVERED, to, time, "");
            case "spamreport" -> email.events(Type.COMPLAINT, to, time, "");
            case "bounce" -> {
                String diagnosis = ReportedEmail.withStatus(event.path("status"), reason);
                yield event.path("type").asText("bounce").equals("bounce")
                        ? email.permanentlyBounced(to, time, diagnosis)
                        : email.events(Type.SOFT_BOUNCE, to, time, diagnosis);
            }
            case "dropped" -> email.events(whyDropped(event, reason), to, time, reason);
            case "processed", "deferred" -> email.accepted(to, time);
            default -> email.engaged(to, time);
        };
    }

    /** Someone who has left one unsubscribe group, such as a newsletter, must still get password resets. */
    private static Type whyDropped(JsonNode event, String reason) {
        boolean hasLeftGroup = reason.equals("Unsubscribed Address") && event.hasNonNull("asm_group_id");
        if (LISTED.contains(reason) && !hasLeftGroup) {
            return Type.SUPPRESSED;
        }
        return reason.equalsIgnoreCase("Recipient List over Package Quota") ? Type.OVER_QUOTA : Type.FAILED;
    }
}
