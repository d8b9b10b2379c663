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
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Sends through Postmark. Most of its errors have the status 422 and differ in their error code. */
@NullMarked
public final class PostmarkApi implements ProviderApi {

    private static final int MAX_MEBIBYTES = 10;
    private static final String REACTIVATE = "Remove the address from the stream's suppressions in Postmark.";
    private static final String METADATA = "x-pm-metadata-";
    private static final List<Rule> RULES = List.of(
            rule(Meaning.BAD_KEY, error("10"), "Put the server's API token, not the account's, in the provider URL."),
            rule(Meaning.BAD_KEY, error("1480"), "Allow this machine's IP address in Postmark."),
            rule(Meaning.UNAVAILABLE, error("100"), "Sending resumes when Postmark's maintenance ends."),
            rule(Meaning.QUOTA, error("405|413"), "Check the account's credits and approval in Postmark."),
            rule(Meaning.SENDER, error("400|401"), "Verify the sender's address or domain in Postmark."),
            rule(Meaning.SENDER, error("412"), "Ask Postmark to approve the account."),
            rule(Meaning.SENDER, error("300") + ".*'From'", "Correct the sender's address."),
            rule(
                    Meaning.BAD_SETTING,
                    error("1235|1236"),
                    "Set stream in the provider URL to the ID of a sending stream."),
            rule(Meaning.SUPPRESSED, error("406"), REACTIVATE),
            rule(Meaning.BAD_RECIPIENT, error("300") + ".*'To'", "Correct the recipient's address."),
            // This can be the configured address, which every email has.
            rule(Meaning.UNKNOWN, error("300") + ".*'Reply-?To'", "Correct the Reply-To address."),
            rule(Meaning.BAD_MESSAGE, error("300|411"), "Correct the email and enqueue it again."));

    /** What is wrong with an email's own stream, or suppressed in it, says nothing about other emails. */
    private static final List<Rule> OWN_STREAM_RULES = List.of(
            rule(Meaning.BAD_MESSAGE, error("1235|1236"), "Correct the email's X-PM-Message-Stream header."),
            rule(Meaning.BAD_RECIPIENT, error("406"), REACTIVATE));

    private final ProviderUrl url;
    private final ComposedEmails emails;
    private final URI uri;
    private final ReplyTable replies;
    private final ReplyTable ownStreamReplies;

    public PostmarkApi(ProviderUrl url, ComposedEmails emails) {
        this.url = url;
        this.emails = emails;
        uri = URI.create(url.endpoint().map(URI::toString).orElse("https://api.postmarkapp.com") + "/email");
        replies = new ReplyTable(url, RULES);
        ownStreamReplies = new ReplyTable(
                url, Stream.concat(OWN_STREAM_RULES.stream(), RULES.stream()).toList());
    }

    /** Returns the stream of the emails that name none. */
    public static String streamOf(ProviderUrl url) {
        return url.stream().orElse("outbound");
    }

    private static String error(String codes) {
        return "^\\d+ error (" + codes + ")\\b";
    }

    @Override
    public SendReceipt send(SendRequest request, HttpExchange exchange) throws UnsendableException, IOException {
        ObjectNode email = toJson(request.mail());
        boolean hasOwnStream =
                !email.path("MessageStream").asText(streamOf(url)).equals(streamOf(url));
        HttpReply reply = JsonBody.of(email, Provider.POSTMARK, MAX_MEBIBYTES)
                .post(
                        exchange,
                        uri,
                        Map.of("X-Postmark-Server-Token", url.user().orElseThrow()));
        JsonNode json = reply.json();
        int code = json.path("ErrorCode").asInt();
        return (hasOwnStream ? ownStreamReplies : replies)
                .receipt(
                        reply,
                        new Answer(
                                json.path("MessageID").asText(""),
                                code == 0 ? "" : "error " + code,
                                json.path("Message").asText("")));
    }

    private ObjectNode toJson(Mail mail) throws UnsendableException {
        ComposedEmails.Parts email = emails.parts(mail);
        ObjectNode json = JsonBody.object()
                .put("From", email.from())
                .put("To", email.to())
                .put("Subject", email.subject());
        if (!email.replyTo().isEmpty()) {
            json.put("ReplyTo", String.join(", ", email.replyTo()));
        }
        Optional.ofNullable(email.text()).ifPresent(text -> json.put("TextBody", text));
        Optional.ofNullable(email.html()).ifPresent(html -> json.put("HtmlBody", html));
        url.stream().ifPresent(stream -> json.put("MessageStream", stream));
        email.headers().forEach(header -> add(json, header.name(), header.value()));
        json.withArrayProperty("Headers").addObject().put("Name", "X-PM-KeepID").put("Value", "true");
        email.attachments()
                .forEach(file -> json.withArrayProperty("Attachments").add(toJson(file)));
        TrackingTag.valueFor(mail)
                .ifPresent(tag -> json.withObjectProperty("Metadata").put(TrackingTag.NAME, tag));
        return json;
    }

    /** The headers that control Postmark over SMTP are fields in its API. */
    private static void add(ObjectNode json, String name, String value) {
        String key = name.toLowerCase(Locale.ROOT);
        switch (key.startsWith(METADATA) ? METADATA : key) {
            case "x-pm-message-stream" -> json.put("MessageStream", value.strip());
            case "x-pm-tag" -> json.put("Tag", value);
            case "x-pm-trackopens" -> json.put("TrackOpens", Boolean.parseBoolean(value.strip()));
            case "x-pm-tracklinks" -> json.put("TrackLinks", value.strip());
            case METADATA -> json.withObjectProperty("Metadata").put(name.substring(METADATA.length()), value);
            case "x-pm-keepid" -> {}
            default ->
                json.withArrayProperty("Headers").addObject().put("Name", name).put("Value", value);
        }
    }

    private static ObjectNode toJson(Attachment file) {
        ObjectNode json = JsonBody.object()
                .put("Name", file.name())
                .put("Content", file.content())
                .put("ContentType", file.contentType());
        return file.contentId() == null ? json : json.put("ContentID", "cid:" + file.contentId());
    }
}
