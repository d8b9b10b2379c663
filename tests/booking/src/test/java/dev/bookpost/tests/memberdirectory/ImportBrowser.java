package dev.bookpost.tests.memberdirectory;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.bookpost.tests.Browser;
import dev.bookpost.tests.Client;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.Charset;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Uses the import pages as a browser does: each button sends the preview's form with its current values. */
public final class ImportBrowser {
    private static final String PATH = "/studio/members/import";
    /** Only ends a test that hangs. On a busy machine, the largest file takes minutes. */
    static final Duration TIMEOUT = Duration.ofMinutes(15);

    private static final Pattern FIELD = Pattern.compile("(?s)<input type=\"hidden\" name=\"(\\w+)\" value=\"([^\"]*)\""
            + "|<select [^>]*name=\"(\\w+)\"(?:(?!</select>).)*?<option value=\"(\\w*)\" selected"
            + "|<input type=\"checkbox\" name=\"(\\w+)\" value=\"(\\w+)\" checked");

    private final Client client;
    private String html;

    public ImportBrowser(Client client, String csv) {
        this(client, csv, UTF_8);
    }

    ImportBrowser(Client client, String csv, Charset charset) {
        this.client = client;
        String body = "--edge\r\nContent-Disposition: form-data; name=\"file\"; filename=\"members.csv\"\r\n\r\n" + csv
                + "\r\n--edge--\r\n";
        html = Client.send(client.request(PATH)
                        .timeout(TIMEOUT)
                        .header("Content-Type", "multipart/form-data; boundary=edge")
                        .POST(BodyPublishers.ofString(body, charset)))
                .response()
                .body();
    }

    String html() {
        return html;
    }

    public String text() {
        return html.replaceAll("<[^>]*>", " ").replaceAll("\\s+", " ");
    }

    public Map<String, String> fields() {
        Map<String, String> fields = new LinkedHashMap<>();
        FIELD.matcher(html.replaceAll("(?s)^.*?<main|</main>.*", ""))
                .results()
                .forEach(field -> IntStream.of(1, 3, 5)
                        .filter(group -> field.group(group) != null)
                        .forEach(group -> fields.put(field.group(group), field.group(group + 1))));
        return fields;
    }

    /** Changes fields, such as {@code column1=NAME}, and updates the preview. */
    ImportBrowser choose(String... changes) {
        return press("?update=1", changes);
    }

    public ImportBrowser save(String... changes) {
        return press("?save=1", changes);
    }

    ImportBrowser press(String query, String... changes) {
        Map<String, String> fields = fields();
        Stream.of(changes).map(change -> change.split("=")).forEach(change -> fields.put(change[0], change[1]));
        html = new Browser(client, TIMEOUT)
                .send(
                        PATH + query,
                        fields.entrySet().stream().map(Object::toString).toArray(String[]::new));
        return this;
    }
}
