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
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Reads Mailjet's event notifications. They are not signed, so the password in the webhook's URL is their only proof. */
@NullMarked
public final class MailjetEvents implements EventParser {

    private static final Set<String> LISTED = Set.of("preblocked", "blacklisted", "spam reporter");

    /** The values of {@code error_related_to} with which a hard bounce can mean that the address does not exist. */
    private static final Set<String> ABOUT_ADDRESS = Set.of("", "recipient", "domain");

    /** The same for {@code error}. A domain's other errors say that its server refuses Mailjet, or does not answer. */
    private static final Set<String> MISSING_ADDRESS =
            Set.of("", "user unknown", "mailbox inactive", "invalid domain", "typofix");

    private final String secret;

    public MailjetEvents(String secret) {
        this.secret = secret;
    }

    @Override
    public String provider() {
        return Provider.MAILJET.id();
    }

    @Override
    public List<DeliveryEvent> parse(Function<String, @Nullable String> header, byte[] body)
            throws NotAuthenticException {
        WebhookProofs.requirePassword(header.apply("Authorization"), secret);
        return EventBatch.read(body, MailjetEvents::read);
    }

    private static List<DeliveryEvent> read(JsonNode event) {
        long id = event.path("MessageID").asLong();
        ReportedEmail email = ReportedEmail.tagged(
                event.path("Payload"), MissingNode.getInstance(), id > 0 ? String.valueOf(id) : "");
        JsonNode to = event.path("email");
        JsonNode time = event.path("time");
        String error = textOf(event.path("error"));
        return switch (textOf(event.path("event"))) {
            case "sent" -> email.events(Type.DELIVERED, to, time, "");
            case "spam" -> email.events(Type.COMPLAINT, to, time, "");
            case "bounce" -> error.equals("greylisted") ? email.accepted(to, time) : bounced(email, event);
            // A "quota exceeded" here is the recipient's, so it must not pause our account.
            case "blocked" -> email.events(LISTED.contains(error) ? Type.SUPPRESSED : Type.FAILED, to, time, error);
            default -> email.engaged(to, time);
        };
    }

    private static List<DeliveryEvent> bounced(ReportedEmail email, JsonNode event) {
        String reply = textOf(event.path("comment"));
        String error = textOf(event.path("error"));
        String diagnosis = reply.isEmpty() || error.isEmpty() ? reply + error : reply + " (" + error + ")";
        boolean mayBeMissing = event.path("hard_bounce").asBoolean()
                && MISSING_ADDRESS.contains(error)
                && ABOUT_ADDRESS.contains(textOf(event.path("error_related_to")));
        Type type = mayBeMissing ? ReportedEmail.permanentBounce(reply.isEmpty() ? error : reply) : Type.SOFT_BOUNCE;
        return event.path("blocked").asBoolean()
                ? email.listed(type, event.path("email"), event.path("time"), diagnosis)
                : email.events(type, event.path("email"), event.path("time"), diagnosis);
    }
}
