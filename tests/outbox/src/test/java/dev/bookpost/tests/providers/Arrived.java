package dev.bookpost.tests.providers;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import jakarta.mail.MessagingException;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeMessage;
import jakarta.mail.internet.MimeUtility;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.simplejavamail.api.email.AttachmentResource;
import org.simplejavamail.api.email.Email;
import org.simplejavamail.converter.EmailConverter;

/**
 * An email as its recipient would see it, read from MIME or from a provider's JSON without Bookpost's code.
 *
 * @param files the contents of attachments, by name
 * @param images the contents of inline images, by id
 * @param calendar the inline invitation or the attachment of that type, or null
 */
record Arrived(
        InternetAddress from,
        String replyTo,
        String subject,
        String text,
        String html,
        Function<String, String> headers,
        Map<String, byte[]> files,
        Map<String, byte[]> images,
        String calendar) {

    static Arrived ofMime(byte[] source) throws MessagingException, IOException {
        MimeMessage message = new MimeMessage(null, new ByteArrayInputStream(source));
        Email email = EmailConverter.mimeMessageToEmail(message);
        Map<String, String> headers = new HashMap<>();
        Collections.list(message.getAllHeaders())
                .forEach(header -> headers.put(header.getName(), MimeUtility.unfold(header.getValue())));
        return new Arrived(
                (InternetAddress) message.getFrom()[0],
                headers.get("Reply-To"),
                message.getSubject(),
                email.getPlainText(),
                email.getHTMLText(),
                headers::get,
                contents(email.getAttachments()),
                contents(email.getEmbeddedImages()),
                email.getCalendarText());
    }

    private static Map<String, byte[]> contents(List<AttachmentResource> files) throws IOException {
        Map<String, byte[]> contents = new HashMap<>();
        for (AttachmentResource file : files) {
            contents.put(file.getName(), file.readAllBytes());
        }
        return contents;
    }

    static Arrived of(String provider, JsonNode json) throws MessagingException, IOException {
        if (provider.equals("ses")) {
            return ofMime(json.at("/Content/Raw/Data").binaryValue());
        }
        boolean isResend = provider.equals("resend");
        BiFunction<String, String, String> key = (resend, postmark) -> isResend ? resend : postmark;
        Map<String, String> headers = new HashMap<>();
        json.path("headers").forEachEntry((name, value) -> headers.put(name, value.asText()));
        json.path("Headers")
                .forEach(header -> headers.put(
                        header.get("Name").asText(), header.get("Value").asText()));
        Map<String, byte[]> files = new HashMap<>();
        Map<String, byte[]> images = new HashMap<>();
        String calendar = null;
        for (JsonNode file : json.path(key.apply("attachments", "Attachments"))) {
            byte[] content = file.get(key.apply("content", "Content")).binaryValue();
            String id = file.path(key.apply("content_id", "ContentID")).textValue();
            if (id == null) {
                files.put(file.get(key.apply("filename", "Name")).asText(), content);
            } else {
                images.put(id.substring(key.apply("", "cid:").length()), content);
            }
            if (file.path(key.apply("content_type", "ContentType"))
                    .asText()
                    .matches("text/calendar;.*method=REQUEST")) {
                calendar = new String(content, UTF_8);
            }
        }
        return new Arrived(
                new InternetAddress(json.get(key.apply("from", "From")).asText()),
                json.at(key.apply("/reply_to/0", "/ReplyTo")).textValue(),
                json.get(key.apply("subject", "Subject")).asText(),
                json.path(key.apply("text", "TextBody")).textValue(),
                json.path(key.apply("html", "HtmlBody")).textValue(),
                headers::get,
                files,
                images,
                calendar);
    }
}
