package dev.bookpost.tests.providers;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** Resend. A repeated idempotency key gets the first reply if the body is the same, and a 409 otherwise. */
public final class ResendStandIn extends StandIn {

    public static final String API_KEY = "re_Test_0123456789";
    public static final String WEBHOOK_SECRET = "whsec_c3RhbmQtaW4gc2VjcmV0Pz8+Pj4/Pz8=";

    private record First(byte[] body, CompletableFuture<Response> response) {}

    private final Map<String, First> keys = new ConcurrentHashMap<>();

    ResendStandIn() {}

    /** Forgets all idempotency keys, as Resend does after 24 hours. */
    public void forgetKeys() {
        keys.clear();
    }

    public static Response error(int status, String name, String message) {
        return new Response(
                status,
                JSON.createObjectNode()
                        .put("statusCode", status)
                        .put("name", name)
                        .put("message", message)
                        .toString());
    }

    @Override
    public String name() {
        return "resend";
    }

    @Override
    public String url() {
        return "resend://" + API_KEY + "@default?endpoint=" + origin() + "&" + eventParameters();
    }

    @Override
    public String eventParameters() {
        return "webhookSecret=" + WEBHOOK_SECRET;
    }

    @Override
    public Response rateLimited() {
        return new Response(
                429, error(429, "rate_limit_exceeded", "Too many requests.").body(), Map.of("retry-after", "1"));
    }

    @Override
    public Response quotaExceeded() {
        return error(429, "daily_quota_exceeded", "You have reached your daily email sending quota.");
    }

    @Override
    public Response badKey() {
        return error(401, "validation_error", "API key is invalid");
    }

    @Override
    public Response unverifiedSender() {
        return error(403, "validation_error", "The shop.example domain is not verified.");
    }

    @Override
    boolean isAuthorized(Request request) {
        return ("Bearer " + API_KEY).equals(request.headers().get("Authorization"));
    }

    @Override
    String sendPath() {
        return "/emails";
    }

    @Override
    List<String> recipientsOf(JsonNode request) {
        return addressesIn(request.path("to"), request.path("cc"), request.path("bcc"));
    }

    @Override
    String tagOf(JsonNode request) {
        return request.at("/tags/0/value").asText("");
    }

    @Override
    Response success(String id) {
        return new Response(200, JSON.createObjectNode().put("id", id).toString());
    }

    @Override
    Response accept(Request request) {
        if (!tagOf(request.json()).matches("[\\w-]{0,256}")) {
            return error(422, "validation_error", "A tag has a forbidden character.");
        }
        String key = request.headers().get("Idempotency-Key");
        First mine = new First(hmac(request.body()), new CompletableFuture<>());
        First first = key == null ? null : keys.putIfAbsent(key, mine);
        if (first == null) {
            mine.response().complete(super.accept(request));
            return mine.response().join();
        }
        return Arrays.equals(first.body(), mine.body())
                ? first.response()
                        .getNow(error(409, "concurrent_idempotent_requests", "The first request is in progress."))
                : error(409, "invalid_idempotent_request", "This key was used with another body.");
    }

    @Override
    public ObjectNode eventJson(Event event, Email email, Instant at) {
        ObjectNode json = JSON.createObjectNode().put("created_at", at.toString());
        ObjectNode data = json.putObject("data").put("email_id", email.id());
        data.putArray("to").add(email.recipient());
        data.putObject("tags").put("bookpost-id", email.tag());
        String type = switch (event) {
            case DELIVERED -> "delivered";
            case COMPLAINT -> "complained";
            case HARD_BOUNCE -> bounce(data, "Permanent", "General", "smtp; 550 5.1.1 user unknown");
            case SOFT_BOUNCE -> bounce(data, "Transient", "MailboxFull", "smtp; 552 5.2.2 mailbox full");
            case FAILED -> {
                data.putObject("failed").put("reason", "invalid_attachment");
                yield "failed";
            }
            case SUPPRESSED -> "suppressed";
            case ACCEPTED -> "sent";
        };
        return json.put("type", "email." + type);
    }

    private static String bounce(ObjectNode data, String type, String subtype, String diagnosis) {
        data.putObject("bounce")
                .put("type", type)
                .put("subType", subtype)
                .put("message", "The email bounced.")
                .putArray("diagnosticCode")
                .add(diagnosis);
        return "bounced";
    }

    @Override
    public Webhook sign(String event, Instant at) {
        String id = "msg_" + UUID.randomUUID();
        String time = String.valueOf(at.getEpochSecond());
        String signature = Base64.getEncoder().encodeToString(hmac((id + "." + time + "." + event).getBytes(UTF_8)));
        return new Webhook(
                name(),
                Map.of(
                        "svix-id",
                        id,
                        "svix-timestamp",
                        time,
                        "svix-signature",
                        "v1," + signature,
                        "Content-Type",
                        "application/json"),
                event);
    }

    private static byte[] hmac(byte[] bytes) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(
                    Base64.getDecoder().decode(WEBHOOK_SECRET.substring("whsec_".length())), "HmacSHA256"));
            return mac.doFinal(bytes);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }
}
