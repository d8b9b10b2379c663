package dev.bookpost.providers.outbox.events;

import static dev.bookpost.providers.outbox.events.ReportedEmail.textOf;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import dev.bookpost.domain.outbox.providers.DeliveryEvent;
import dev.bookpost.domain.outbox.providers.DeliveryEvent.Type;
import dev.bookpost.domain.outbox.providers.EventParser;
import dev.bookpost.domain.outbox.providers.EventParser.NotAuthenticException;
import dev.bookpost.domain.outbox.providers.Provider;
import dev.bookpost.domain.outbox.providers.WebhookSecret;
import java.security.MessageDigest;
import java.time.Clock;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Verifies and reads Resend's webhooks, which are signed as Standard Webhooks specifies. */
@NullMarked
public final class ResendEvents implements EventParser {

    /** Such as {@code reached_daily_quota}. */
    private static final Pattern OWN_QUOTA = Pattern.compile("(daily|monthly)_quota");

    private final byte[] key;
    private final Clock clock;

    public ResendEvents(String secret, Clock clock) {
        key = WebhookSecret.standardKeyOf(secret);
        this.clock = clock;
    }

    @Override
    public String provider() {
        return Provider.RESEND.id();
    }

    @Override
    public List<DeliveryEvent> parse(Function<String, @Nullable String> header, byte[] body)
            throws NotAuthenticException {
        verify(header, body);
        JsonNode event = EventBatch.readOne(body);
        JsonNode data = event.path("data");
        ReportedEmail email = ReportedEmail.of(
                data.path("email_id"), data.path("tags"), data.path("headers"), data.path("message_id"));
        JsonNode to = data.path("to");
        JsonNode time = event.path("created_at");
        return switch (event.path("type").asText("")) {
            case "email.delivered" -> email.events(Type.DELIVERED, to, time, "");
            case "email.complained" -> email.events(Type.COMPLAINT, to, time, "");
            case "email.bounced" -> bounces(email, data.path("bounce"), to, time);
            case "email.failed" -> {
                String reason = data.at("/failed/reason").asText("Resend could not send it.");
                yield email.events(
                        ReportedEmail.says(reason, OWN_QUOTA) ? Type.OVER_QUOTA : Type.FAILED, to, time, reason);
            }
            case "email.suppressed" ->
                email.events(
                        Type.SUPPRESSED,
                        to,
                        time,
                        data.at("/suppressed/message").asText("The address is on Resend's suppression list."));
            // This is about an email that somebody sent to the account.
            case "email.received" -> List.of();
            default -> email.accepted(to, time);
        };
    }

    private static List<DeliveryEvent> bounces(ReportedEmail email, JsonNode bounce, JsonNode to, JsonNode time) {
        JsonNode type = bounce.path("type");
        JsonNode subtype = bounce.path("subType");
        String kind = textOf(type, subtype);
        String diagnosis = textOf(bounce.path("diagnosticCode"));
        String reason = diagnosis.isEmpty() ? textOf(bounce.path("message")) : diagnosis;
        return ReportedEmail.mayBeAutoReply(kind, diagnosis) && ReportedEmail.softStatus(reason, kind) == null
                ? email.accepted(to, time)
                : email.events(ReportedEmail.bounceType(type, subtype, reason), to, time, reason, kind);
    }

    private void verify(Function<String, @Nullable String> header, byte[] body) throws NotAuthenticException {
        String timestamp = required(header, "timestamp");
        byte[] prefix = (required(header, "id") + "." + timestamp + ".").getBytes(UTF_8);
        byte[] expected =
                ("v1," + Base64.getEncoder().encodeToString(WebhookProofs.hmac(key, prefix, body))).getBytes(UTF_8);
        // There are several signatures while a secret is being replaced.
        if (Stream.of(required(header, "signature").split(" "))
                .noneMatch(signature -> MessageDigest.isEqual(expected, signature.getBytes(UTF_8)))) {
            throw new NotAuthenticException("The signature does not match webhookSecret.");
        }
        WebhookProofs.requireRecent(timestamp, clock, Duration.ofMinutes(5), "five minutes");
    }

    private static String required(Function<String, @Nullable String> header, String name)
            throws NotAuthenticException {
        return Optional.ofNullable(header.apply("svix-" + name))
                .or(() -> Optional.ofNullable(header.apply("webhook-" + name)))
                .orElseThrow(() -> new NotAuthenticException("The header svix-" + name + " is missing."));
    }
}
