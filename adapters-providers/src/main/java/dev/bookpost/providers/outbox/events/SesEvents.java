package dev.bookpost.providers.outbox.events;

import static dev.bookpost.providers.outbox.events.ReportedEmail.each;
import static dev.bookpost.providers.outbox.events.ReportedEmail.textOf;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import dev.bookpost.domain.outbox.providers.DeliveryEvent;
import dev.bookpost.domain.outbox.providers.DeliveryEvent.Type;
import dev.bookpost.domain.outbox.providers.EventParser;
import dev.bookpost.domain.outbox.providers.EventParser.NotAuthenticException;
import dev.bookpost.domain.outbox.providers.Provider;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Reads the events of a configuration set, and the notifications of an identity, that SES publishes to SNS. */
@NullMarked
public record SesEvents(SnsMessages sns) implements EventParser {

    /** As in a complaint that arrives by email. Most complaints have no type. */
    private static final Set<String> COMPLAINT_TYPES = Set.of("", "abuse", "fraud", "opt-out");

    @Override
    public String provider() {
        return Provider.SES.id();
    }

    @Override
    public List<DeliveryEvent> parse(Function<String, @Nullable String> header, byte[] body)
            throws NotAuthenticException, IOException {
        return open(header, body)
                .map(text -> eventsIn(ReportedEmail.read(Provider.SES, text.getBytes(UTF_8))))
                .orElse(List.of());
    }

    private Optional<String> open(Function<String, @Nullable String> header, byte[] body)
            throws NotAuthenticException, IOException {
        if ("true".equalsIgnoreCase(header.apply("x-amz-sns-rawdelivery"))) {
            throw new NotAuthenticException(SnsMessages.RAW_DELIVERY);
        }
        return sns.open(body);
    }

    private static List<DeliveryEvent> eventsIn(JsonNode event) {
        JsonNode mail = event.path("mail");
        ReportedEmail email = ReportedEmail.of(
                mail.path("messageId"), mail.path("tags"), mail.path("headers"), mail.at("/commonHeaders/messageId"));
        JsonNode destination = mail.path("destination");
        JsonNode sentAt = mail.path("timestamp");
        List<DeliveryEvent> events = switch (event.path("eventType")
                .asText(event.path("notificationType").asText(""))) {
            case "Delivery" ->
                email.events(Type.DELIVERED, event.at("/delivery/recipients"), event.at("/delivery/timestamp"), "");
            case "Bounce" -> bounces(email, event.path("bounce"));
            case "Complaint" -> complaints(email, event.path("complaint"));
            case "Reject" ->
                email.events(
                        Type.FAILED,
                        destination,
                        sentAt,
                        event.at("/reject/reason").asText("SES rejected it."));
            case "Rendering Failure", "RenderingFailure" ->
                email.events(Type.FAILED, destination, sentAt, "SES could not render it.");
            default -> List.of();
        };
        // A bounce or a complaint can name the address that the email was forwarded to, or none.
        List<DeliveryEvent> accepted = email.accepted(destination, sentAt);
        boolean isCovered = events.stream()
                .anyMatch(read -> read.type().isFailure()
                        || accepted.stream().anyMatch(proof -> proof.recipient().equals(read.recipient())));
        return isCovered
                ? events
                : Stream.concat(events.stream(), accepted.stream()).toList();
    }

    private static List<DeliveryEvent> bounces(ReportedEmail email, JsonNode bounce) {
        JsonNode type = bounce.path("bounceType");
        JsonNode subtype = bounce.path("bounceSubType");
        String kind = textOf(type, subtype);
        List<DeliveryEvent> events = new ArrayList<>();
        for (JsonNode recipient : bounce.path("bouncedRecipients")) {
            String diagnosis = textOf(recipient.path("status"), recipient.path("diagnosticCode"));
            boolean isAutoReply = ReportedEmail.mayBeAutoReply(kind, diagnosis) && !recipient.has("action");
            if (!isAutoReply && !recipient.path("action").asText("").equalsIgnoreCase("delayed")) {
                events.addAll(email.events(
                        ReportedEmail.bounceType(type, subtype, diagnosis),
                        recipient.path("emailAddress"),
                        bounce.path("timestamp"),
                        diagnosis.isEmpty() ? kind : diagnosis,
                        kind));
            }
        }
        return events;
    }

    private static List<DeliveryEvent> complaints(ReportedEmail email, JsonNode complaint) {
        if (!COMPLAINT_TYPES.contains(complaint.path("complaintFeedbackType").asText(""))) {
            return List.of();
        }
        // SES also reports a complaint for an email that it held back because of an earlier one.
        String subtype = textOf(complaint.path("complaintSubType"));
        Type type = ReportedEmail.isListed(subtype) ? Type.SUPPRESSED : Type.COMPLAINT;
        return each(complaint.path("complainedRecipients"))
                .flatMap(recipient ->
                        email
                                .events(type, recipient.path("emailAddress"), complaint.path("timestamp"), subtype)
                                .stream())
                .toList();
    }
}
