package dev.bookpost.tests.forms;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.bookpost.tests.Browser;
import dev.bookpost.tests.Client;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Map.Entry;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A form as a browser without JavaScript has it: with the values that its page showed.
 *
 * @param marker some text in the form's HTML that tells it from the others on its page
 */
record PageForm(
        Client client,
        String page,
        String marker,
        String action,
        boolean multipart,
        List<Entry<String, String>> fields) {
    private static final Pattern FORM = Pattern.compile("(?s)<form [^>]*method=\"post\".*?</form>");
    private static final Pattern CONTROL = Pattern.compile("(?s)<input [^>]*>|<(select|textarea) [^>]*>(.*?)</\\1>");

    static PageForm open(Client client, String page, String marker) {
        return parse(client, page, marker, client.get(page).response().body());
    }

    PageForm openAgain() {
        return open(client, page, marker).sentTo(action);
    }

    /** Returns the same form on the page that a refusal has given back. */
    PageForm in(Client.Answer answer) {
        return in(answer, marker);
    }

    PageForm in(Client.Answer answer, String otherMarker) {
        return parse(client, action, otherMarker, answer.response().body());
    }

    /** Presses a button that has its own {@code formaction}. */
    PageForm sentTo(String otherAction) {
        return new PageForm(client, page, marker, otherAction, multipart, fields);
    }

    PageForm sentBy(Client other) {
        return new PageForm(other, page, marker, action, multipart, fields);
    }

    private static PageForm parse(Client client, String page, String marker, String html) {
        String form = FORM.matcher(html)
                .results()
                .map(MatchResult::group)
                .filter(each -> each.contains(marker))
                .findFirst()
                .orElseThrow(() -> new AssertionError("No form with " + marker + " on " + page));
        String tag = form.substring(0, form.indexOf('>'));
        String action = attribute(tag, "action").orElse("").replaceFirst("#.*", "");
        String target = action.startsWith("?") ? page.replaceFirst("\\?.*", "") + action : action;
        List<Entry<String, String>> fields = CONTROL.matcher(form)
                .results()
                .flatMap(control -> field(control).stream())
                .toList();
        return new PageForm(client, page, marker, target.isEmpty() ? page : target, tag.contains("multipart"), fields);
    }

    private static Optional<Entry<String, String>> field(MatchResult control) {
        String tag = control.group().substring(0, control.group().indexOf('>'));
        if (tag.contains("type=\"file\"")
                || (tag.matches("(?s).*type=\"(checkbox|radio)\".*") && !tag.contains(" checked"))) {
            return Optional.empty();
        }
        String value = switch (String.valueOf(control.group(1))) {
            case "textarea" -> unescape(control.group(2)).replace("\n", "\r\n");
            case "select" -> chosenOption(control.group(2));
            default -> attribute(tag, "value").orElse("");
        };
        return attribute(tag, "name").map(name -> Map.entry(name, value));
    }

    private static String chosenOption(String options) {
        List<String> tags = Pattern.compile("<option[^>]*>[^<]*")
                .matcher(options)
                .results()
                .map(MatchResult::group)
                .toList();
        String chosen = tags.stream()
                .filter(tag -> tag.contains(" selected"))
                .findFirst()
                .orElse(tags.getFirst());
        return attribute(chosen, "value").orElse(chosen.substring(chosen.indexOf('>') + 1));
    }

    private static Optional<String> attribute(String tag, String name) {
        return Pattern.compile("\\s" + name + "=\"([^\"]*)\"")
                .matcher(tag)
                .results()
                .findFirst()
                .map(found -> unescape(found.group(1)));
    }

    private static String unescape(String html) {
        return html.replace("&#34;", "\"")
                .replace("&#39;", "'")
                .replace("&lt;", "<")
                .replace("&gt;", ">")
                .replace("&amp;", "&");
    }

    /** Types into fields or presses a button, as in {@code name=Ann}. */
    PageForm with(String... changes) {
        List<Entry<String, String>> changed = new ArrayList<>(fields);
        for (String change : changes) {
            String[] parts = change.split("=", 2);
            changed.removeIf(field -> field.getKey().equals(parts[0]));
            changed.add(Map.entry(parts[0], parts[1]));
        }
        return new PageForm(client, page, marker, action, multipart, changed);
    }

    /** Presses the first button of this name in the page, whose value the test does not know. */
    PageForm press(String button) {
        return with(button + "="
                + Browser.valueOf(button, client.get(page).response().body()));
    }

    List<String> values() {
        return fields.stream()
                .map(field -> field.getKey() + "=" + field.getValue())
                .toList();
    }

    Client.Answer send() {
        return sendTo(client.url());
    }

    /** Does not follow a redirect. */
    Client.Answer sendTo(String server) {
        return sendTo(server, "", new byte[0]);
    }

    Client.Answer sendWithFile(String field, byte[] file) {
        return sendTo(client.url(), field, file);
    }

    private Client.Answer sendTo(String server, String fileField, byte[] file) {
        HttpRequest.Builder request = client.request(action).uri(URI.create(server + action));
        String boundary = UUID.randomUUID().toString();
        String body = multipart
                ? fields.stream()
                        .map(field -> "--%s\r\nContent-Disposition: form-data; name=\"%s\"\r\n\r\n%s\r\n"
                                .formatted(boundary, field.getKey(), field.getValue()))
                        .collect(Collectors.joining("", "", "--" + boundary + "--\r\n"))
                : fields.stream()
                        .map(field -> URLEncoder.encode(field.getKey(), UTF_8) + "="
                                + URLEncoder.encode(field.getValue(), UTF_8))
                        .collect(Collectors.joining("&"));
        String type = multipart ? "multipart/form-data; boundary=" + boundary : "application/x-www-form-urlencoded";
        BodyPublisher upload = fileField.isEmpty()
                ? BodyPublishers.noBody()
                : BodyPublishers.concat(
                        BodyPublishers.ofString(
                                "--%s\r\nContent-Disposition: form-data; name=\"%s\"; filename=\"file\"\r\n\r\n"
                                        .formatted(boundary, fileField)),
                        BodyPublishers.ofByteArray(file),
                        BodyPublishers.ofString("\r\n"));
        return Client.send(request.header("Content-Type", type)
                .POST(BodyPublishers.concat(upload, BodyPublishers.ofString(body))));
    }
}
