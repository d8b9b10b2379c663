package dev.bookpost.tests.providers;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;

/** Postmark. It accepts a repeated request again. */
public final class PostmarkStandIn extends StandIn {

    public static final String TOKEN = "11111111-2222-3333-4444-555555555555";
    public static final String WEBHOOK_SECRET = "hook/pass+word@1=";

    PostmarkStandIn() {}

    public static Response error(int status, int code, String message) {
        return new Response(
                status,
                JSON.createObjectNode()
                        .put("ErrorCode", code)
                        .put("Message", message)
                        .toString());
    }

    @Override
    public String name() {
        return "postmark";
    }

    @Override
    public String url() {
        return "postmark://" + TOKEN + "@default?endpoint=" + origin() + "&" + eventParameters();
    }

    @Override
    public String eventParameters() {
        return "stream=outbound&webhookSecret=" + WEBHOOK_SECRET;
    }

    @Override
    public Response rateLimited() {
        return new Response(429, "");
    }

    @Override
    public Response quotaExceeded() {
        return error(422, 405, "Not allowed to send: the account has run out of credits.");
    }

    @Override
    public Response badKey() {
        return error(401, 10, "Request does not contain a valid Server token.");
    }

    @Override
    public Response unverifiedSender() {
        return error(422, 400, "The 'From' address you supplied is not a Sender Signature on your account.");
    }

    @Override
    boolean isAuthorized(Request request) {
        return TOKEN.equals(request.headers().get("X-Postmark-Server-Token"));
    }

    @Override
    String sendPath() {
        return "/email";
    }

    @Override
    List<String> recipientsOf(JsonNode request) {
        return addressesIn(request.path("To"), request.path("Cc"), request.path("Bcc"));
    }

    @Override
    String tagOf(JsonNode request) {
        return request.at("/Metadata/bookpost-id").asText("");
    }

    @Override
    Response success(String id) {
        return new Response(
                200,
                JSON.createObjectNode()
                        .put("MessageID", id)
                        .put("ErrorCode", 0)
                        .put("Message", "OK")
                        .toString());
    }

    @Override
    public ObjectNode eventJson(Event event, Email email, Instant at) {
        ObjectNode json = JSON.createObjectNode().put("MessageID", email.id()).put("MessageStream", "outbound");
        json.putObject("Metadata").put("bookpost-id", email.tag());
        if (event == Event.DELIVERED) {
            return json.put("RecordType", "Delivery")
                    .put("Recipient", email.recipient())
                    .put("DeliveredAt", at.toString());
        }
        json.put("RecordType", "Bounce")
                .put("ID", 42)
                .put("Email", email.recipient())
                .put("BouncedAt", at.toString());
        return switch (event) {
            case HARD_BOUNCE -> json.put("Type", "HardBounce").put("Details", "smtp; 550 5.1.1 user unknown");
            case SOFT_BOUNCE -> json.put("Type", "SoftBounce").put("Details", "smtp; 552 5.2.2 mailbox full");
            case FAILED -> json.put("Type", "SMTPApiError").put("Details", "The message has an invalid header.");
            case SUPPRESSED -> json.put("Type", "SMTPApiError").put("Details", "The recipient is inactive.");
            case ACCEPTED -> json.put("Type", "Transient");
            default -> json.put("RecordType", "SpamComplaint").put("Type", "SpamComplaint");
        };
    }

    @Override
    public Webhook sign(String event, Instant at) {
        String login = Base64.getEncoder().encodeToString(("postmark:" + WEBHOOK_SECRET).getBytes(UTF_8));
        return new Webhook(
                name(), Map.of("Authorization", "Basic " + login, "Content-Type", "application/json"), event);
    }
}
