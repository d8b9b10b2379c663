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
import dev.bookpost.providers.outbox.api.JsonBody;
import java.security.MessageDigest;
import java.time.Clock;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Verifies and reads Mailgun's webhooks. The signature covers only a timestamp and a token, and a retry repeats all three, so it does not
 * protect the event itself. A forged event would still need its email's tracking code.
 *
 * <p>Mailgun's id for an email is our Message-ID, which holds that code, so no id is stored.
 */
@NullMarked
public final class MailgunEvents implements EventParser {

    /** Mailgun retries for eight hours. */
    private static final Duration TOLERANCE = Duration.ofHours(9);

    private final byte[] key;
    private final Clock clock;

    public MailgunEvents(String secret, Clock clock) {
        key = secret.getBytes(UTF_8);
        this.clock = clock;
    }

    @Override
    public String provider() {
        return Provider.MAILGUN.id();
    }

    @Override
    public List<DeliveryEvent> parse(Function<String, @Nullable String> header, byte[] body)
            throws NotAuthenticException {
        verify(body);
        return EventBatch.read(body, MailgunEvents::read);
    }

    /** A subaccount's event is also signed with its parent account's key. */
    private void verify(byte[] body) throws NotAuthenticException {
        String timestamp = proofIn(body, "timestamp");
        byte[] signed = (timestamp + proofIn(body, "token")).getBytes(UTF_8);
        byte[] expected =
                HexFormat.of().formatHex(WebhookProofs.hmac(key, signed)).getBytes(UTF_8);
        if (Stream.of("signature", "parent-signature")
                .noneMatch(field ->
                        MessageDigest.isEqual(expected, proofIn(body, field).getBytes(UTF_8)))) {
            throw new NotAuthenticException(
                    "The signature is missing or does not match webhookSecret, which must be the HTTP webhook signing key.");
        }
        WebhookProofs.requireRecent(timestamp, clock, TOLERANCE, "nine hours");
    }

    private static String proofIn(byte[] body, String field) {
        return JsonBody.untrustedTextAt(body, "/signature/" + field);
    }

    private static List<DeliveryEvent> read(JsonNode request) {
        JsonNode event = request.path("event-data");
        ReportedEmail email = ReportedEmail.tagged(
                event.path("user-variables").path(TrackingTag.NAME), event.at("/message/headers/message-id"), "");
        JsonNode to = event.path("recipient");
        JsonNode time = event.path("timestamp");
        return switch (textOf(event.path("event"))) {
            case "delivered" -> email.events(Type.DELIVERED, to, time, "");
            case "complained" -> email.events(Type.COMPLAINT, to, time, "");
            case "failed" ->
                textOf(event.path("severity")).equals("permanent") ? failed(email, event) : email.accepted(to, time);
            case "rejected" ->
                email.withoutRecipient(
                        Type.FAILED, time, textOf(event.at("/reject/reason"), event.at("/reject/description")));
            default -> email.accepted(to, time);
        };
    }

    private static List<DeliveryEvent> failed(ReportedEmail email, JsonNode event) {
        JsonNode to = event.path("recipient");
        JsonNode time = event.path("timestamp");
        JsonNode status = event.path("delivery-status");
        String words = textOf(status.path("message"), status.path("description"));
        String reason = textOf(event.path("reason"));
        if (reason.startsWith("suppress-")) {
            // Someone who has unsubscribed from one tag still gets the other emails.
            boolean mayBeOnlyTag =
                    reason.equals("suppress-unsubscribe") && !event.path("tags").isEmpty();
            return email.events(
                    mayBeOnlyTag ? Type.FAILED : Type.SUPPRESSED, to, time, words.isEmpty() ? reason : words);
        }
        String diagnosis = ReportedEmail.withStatus(status.path("enhanced-code"), words);
        // A hard bounce that comes after the delivery has the reason "generic".
        return reason.equals("bounce") || event.at("/flags/is-delayed-bounce").asBoolean()
                ? email.permanentlyBounced(to, time, diagnosis)
                : email.events(Type.SOFT_BOUNCE, to, time, diagnosis);
    }
}
