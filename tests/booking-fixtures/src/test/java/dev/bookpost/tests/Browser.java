package dev.bookpost.tests;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import dev.bookpost.tests.Client.Answer;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Somebody who reads pages and sends their forms: it keeps cookies and goes where it is sent. */
public final class Browser {

    private static final Pattern FOCUSABLE =
            Pattern.compile("<(a|button|select|summary|textarea|input(?! type=\"hidden))\\b[^>]*>");

    private final Map<String, String> cookies = new TreeMap<>();
    private final Client client;
    private final Duration timeout;
    private String path;
    private int status;

    public Browser() {
        this(Program.NOBODY);
    }

    public Browser(Client client) {
        this(client, Client.DEFAULT_TIMEOUT);
    }

    public Browser(Client client, Duration timeout) {
        this.client = client;
        this.timeout = timeout;
    }

    public String open(String link) {
        return read(link, client.request(link));
    }

    /** @param fields such as {@code name=Min-ji} */
    public String send(String link, String... fields) {
        String form = Arrays.stream(fields)
                .map(field -> field.split("=", 2))
                .map(field -> field[0] + "=" + URLEncoder.encode(field[1], UTF_8))
                .collect(joining("&"));
        return read(link, client.request(link)
                .header("Content-Type", "application/x-www-form-urlencoded")
                .POST(BodyPublishers.ofString(form)));
    }

    /** Leaves out the button that changes the language, which everyone who is signed in has on every page. */
    public static String withoutLanguageForm(String page) {
        return page.replaceAll("(?s)<form class=\"language.*?</form>", "");
    }

    /** Leaves out the value by which a repeated form is recognised, which differs each time that a page is opened. */
    public static String withoutRandomField(String page) {
        return page.replaceAll("name=\"once\" value=\"[^\"]*\"", "");
    }

    /** Of the first field with this name. */
    public static String valueOf(String field, String page) {
        return page.replaceFirst("(?s).*? name=\"" + field + "\" value=\"", "").replaceFirst("(?s)\".*", "");
    }

    /** Links, buttons and fields after this place: htmx gives the focus back to what has an id. */
    public static List<String> losingFocus(String page, String renewed) {
        return FOCUSABLE.matcher(page.substring(page.indexOf(renewed), page.indexOf("</main>"))).results()
                .map(MatchResult::group)
                .filter(tag -> !tag.contains(" id=\""))
                .toList();
    }

    private String read(String link, HttpRequest.Builder request) {
        path = link;
        cookies.forEach((name, value) -> request.header("Cookie", name + "=" + value));
        Answer answer = Client.send(request.timeout(timeout));
        answer.response().headers().allValues("Set-Cookie").forEach(cookie -> {
            String[] parts = cookie.split("[=;]", 3);
            cookies.put(parts[0], parts[1]);
        });
        status = answer.status();
        if (status == 307) {
            String target = answer.response().headers().firstValue("Location").orElseThrow();
            return read(target, HttpRequest.newBuilder(request.build(), (name, value) -> !name.equals("Cookie"))
                    .uri(URI.create(client.url() + target)));
        }
        return status == 302 || status == 303
                ? open(answer.response().headers().firstValue("Location").orElseThrow())
                : answer.response().body();
    }

    /** Of the page that was read last. */
    public String path() {
        return path;
    }

    public int status() {
        return status;
    }
}
