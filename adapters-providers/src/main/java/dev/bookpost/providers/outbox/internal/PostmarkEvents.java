package dev.bookpost.providers.outbox.internal;

import static dev.bookpost.providers.outbox.internal.ReportedEmail.textOf;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.bookpost.domain.outbox.internal.DeliveryEvent;
import dev.bookpost.domain.outbox.internal.DeliveryEvent.Type;
import dev.bookpost.domain.outbox.internal.EventParser;
import dev.bookpost.domain.outbox.internal.EventParser.NotAuthenticException;
import dev.bookpost.domain.outbox.internal.Provider;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Reads Postmark's webhooks. They are not signed, so the password in the webhook's URL is their only proof. */
@NullMarked
final class PostmarkEvents implements EventParser {

    private static final Pattern BASIC = Pattern.compile("(?i)Basic +(\\S+) *");

    private final byte[] secret;

    PostmarkEvents(String secret) {
        this.secret = secret.getBytes(UTF_8);
    }

    @Override
    public String provider() {
        return Provider.POSTMARK.id();
    }

    @Override
    public List<DeliveryEvent> parse(Function<String, @Nullable String> header, byte[] body)
            throws NotAuthenticException {
        // The time this takes depends only on the length of its first argument.
        if (!MessageDigest.isEqual(passwordIn(header.apply("Authorization")), secret)) {
            throw new NotAuthenticException("The Basic password is missing or does not match webhookSecret.");
        }
        JsonNode event = ReportedEmail.read(Provider.POSTMARK, body);
        JsonNode none = MissingNode.getInstance();
        ReportedEmail email = ReportedEmail.of(event.path("MessageID"), event.path("Metadata"), none, none);
        return switch (event.path("RecordType").asText("")) {
            case "Delivery" -> email.events(Type.DELIVERED, event.path("Recipient"), event.path("DeliveredAt"), "");
            case "SpamComplaint" -> email.events(Type.COMPLAINT, event.path("Email"), event.path("BouncedAt"), "");
            case "Bounce" -> {
                String details = textOf(event.path("Details"));
                String reason = details.isEmpty() ? textOf(event.path("Description")) : details;
                yield bounceType(event.path("Type").asText(""), details)
                        .map(type -> email.events(type, event.path("Email"), event.path("BouncedAt"), reason))
                        .orElse(List.of());
            }
            default -> List.of();
        };
    }

    private static Optional<Type> bounceType(String type, String details) {
        return switch (type) {
            case "HardBounce", "BadEmailAddress" -> Optional.of(ReportedEmail.permanentBounce(details));
            case "SpamComplaint" -> Optional.of(Type.COMPLAINT);
            case "SMTPApiError", "TemplateRenderingFailed" -> Optional.of(Type.FAILED);
            // Delay notices and automatic replies.
            case "Transient",
                    "AutoResponder",
                    "AddressChange",
                    "ChallengeVerification",
                    "Subscribe",
                    "Unsubscribe",
                    "OpenRelayTest",
                    "InboundError",
                    "" -> Optional.empty();
            default -> Optional.of(Type.SOFT_BOUNCE);
        };
    }

    private static byte[] passwordIn(@Nullable String authorization) {
        Matcher basic = BASIC.matcher(requireNonNullElse(authorization, ""));
        try {
            String login = basic.matches() ? new String(Base64.getDecoder().decode(basic.group(1)), UTF_8) : "";
            return login.contains(":") ? login.substring(login.indexOf(':') + 1).getBytes(UTF_8) : new byte[0];
        } catch (IllegalArgumentException notBase64) {
            return new byte[0];
        }
    }
}
