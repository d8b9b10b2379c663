package dev.bookpost.providers.outbox.api;

import static dev.bookpost.providers.outbox.api.ReplyTable.rule;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.SendReceipt;
import dev.bookpost.domain.outbox.SendRequest;
import dev.bookpost.domain.outbox.providers.ComposedEmails;
import dev.bookpost.domain.outbox.providers.ComposedEmails.Attachment;
import dev.bookpost.domain.outbox.providers.ComposedEmails.UnsendableException;
import dev.bookpost.domain.outbox.providers.Provider;
import dev.bookpost.domain.outbox.providers.ProviderUrl;
import dev.bookpost.domain.outbox.providers.TrackingTag;
import dev.bookpost.providers.outbox.api.ReplyTable.Answer;
import dev.bookpost.providers.outbox.api.ReplyTable.Meaning;
import dev.bookpost.providers.outbox.api.ReplyTable.Rule;
import java.io.IOException;
import java.net.URI;
import java.net.URLConnection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/**
 * Sends through Resend, which recognises a repeated request by its idempotency key for 24 hours.
 *
 * <p>The contents must be identical. If the sender changes after a lost reply, Resend answers 409, and the email stays
 * uncertain until an event arrives or its attempts run out.
 */
@NullMarked
public final class ResendApi implements ProviderApi {

    private static final int MAX_MEBIBYTES = 40;
    private static final List<Rule> RULES = List.of(
            rule(
                    Meaning.QUOTA,
                    "^\\d+ (daily|monthly)_quota_exceeded",
                    "Wait for the quota to reset, or upgrade the Resend plan."),
            rule(
                    Meaning.SENDER,
                    "domain is not verified|only send testing emails|verify (a|your) domain|not authorized to send",
                    "Verify the sender's domain in Resend, and use an API key that may send from it."),
            rule(
                    Meaning.BAD_KEY,
                    "^\\d+ (\\w+_api_key|invalid_permission)|API key is (invalid|not active|suspended)",
                    "Put a Resend API key with sending access in the provider URL."),
            rule(Meaning.SENDER, "invalid_from_address|Invalid .from. field", "Correct the sender's address or name."),
            rule(Meaning.BAD_RECIPIENT, "Invalid .to. field", "Correct the recipient's address."),
            rule(
                    Meaning.BAD_MESSAGE,
                    "^\\d+ (invalid_attachment|missing_required_field)",
                    "Correct the email and enqueue it again."));

    private final ComposedEmails emails;
    private final URI uri;
    private final String authorization;
    private final ReplyTable replies;

    public ResendApi(ProviderUrl url, ComposedEmails emails) {
        this.emails = emails;
        uri = URI.create(url.endpoint().map(URI::toString).orElse("https://api.resend.com") + "/emails");
        authorization = "Bearer " + url.user().orElseThrow();
        replies = new ReplyTable(url, RULES);
    }

    @Override
    public SendReceipt send(SendRequest request, HttpExchange exchange) throws UnsendableException, IOException {
        HttpReply reply = JsonBody.of(toJson(request.mail()), Provider.RESEND, MAX_MEBIBYTES)
                .post(
                        exchange,
                        uri,
                        Map.of("Authorization", authorization, "Idempotency-Key", request.idempotencyKey()));
        JsonNode json = reply.json();
        return replies.receipt(
                reply,
                new Answer(
                        json.path("id").asText(""),
                        json.path("name").asText(""),
                        json.path("message").asText("")));
    }

    private ObjectNode toJson(Mail mail) throws UnsendableException {
        ComposedEmails.Parts email = emails.parts(mail);
        ObjectNode json = JsonBody.object().put("from", email.from()).put("subject", email.subject());
        json.putArray("to").add(email.to());
        email.replyTo().forEach(address -> json.withArrayProperty("reply_to").add(address));
        Optional.ofNullable(email.text()).ifPresent(text -> json.put("text", text));
        Optional.ofNullable(email.html()).ifPresent(html -> json.put("html", html));
        Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        email.headers()
                .forEach(header -> headers.merge(header.name(), header.value(), (first, next) -> first + ", " + next));
        headers.forEach(json.putObject("headers")::put);
        email.attachments()
                .forEach(file -> json.withArrayProperty("attachments").add(toJson(file)));
        TrackingTag.valueFor(mail)
                .ifPresent(tag -> json.putArray("tags")
                        .addObject()
                        .put("name", TrackingTag.NAME)
                        .put("value", tag));
        return json;
    }

    private static ObjectNode toJson(Attachment file) {
        ObjectNode json = JsonBody.object().put("filename", file.name()).put("content", file.content());
        // Resend is reported to drop an email if a type contradicts its file's extension. Without one, it uses the
        // extension.
        String usualType = URLConnection.guessContentTypeFromName(file.name());
        if (usualType == null || file.contentType().startsWith(usualType)) {
            json.put("content_type", file.contentType());
        }
        return file.contentId() == null ? json : json.put("content_id", file.contentId());
    }
}
