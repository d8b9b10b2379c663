package dev.bookpost.tests.spring.packaged;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.http.outbox.console.Console;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A browser at one application of {@link PackagedConsoleTest}.
 *
 * @param ready the words that the application printed: READY, its two ports, and the ids of its two emails
 * @param token the CSRF field that it adds to forms, if any
 */
record ConsoleVisitor(HttpClient http, List<String> ready, Map<String, String> headers, String token) {

    private static final Pattern TOKEN = Pattern.compile("name=\"_csrf\"[^>]* value=\"([^\"]+)");

    ConsoleVisitor with(String header, String value) {
        Map<String, String> all = new HashMap<>(headers);
        all.put(header, value);
        return new ConsoleVisitor(http, ready, all, token);
    }

    ConsoleVisitor withPassword(String credentials) {
        return with("Authorization", "Basic " + Base64.getEncoder().encodeToString(credentials.getBytes(UTF_8)));
    }

    ConsoleVisitor withoutToken() {
        return new ConsoleVisitor(http, ready, headers, "");
    }

    ConsoleVisitor withTokenOf(String path) {
        Matcher field = TOKEN.matcher(get(path).body());
        assertThat(field.find()).as("a CSRF token in " + path).isTrue();
        return new ConsoleVisitor(http, ready, headers, "&_csrf=" + field.group(1));
    }

    /** Uses Spring Security's form, and keeps a valid token even if the password is wrong. */
    ConsoleVisitor signIn(String user, String password) {
        ConsoleVisitor guest = withCookieOf(get("/shop/login")).withTokenOf("/shop/login");
        return guest.withCookieOf(guest.post("/shop/login", "username=" + user + "&password=" + password))
                .withTokenOf("/shop/login");
    }

    private ConsoleVisitor withCookieOf(HttpResponse<String> response) {
        return response.headers()
                .firstValue("Set-Cookie")
                .map(cookie -> with("Cookie", cookie.split(";", 2)[0]))
                .orElse(this);
    }

    HttpResponse<String> get(String path) {
        return send(ready.get(1), "GET", path, "").join();
    }

    HttpResponse<String> getFromManagementPort(String path) {
        return send(ready.get(2), "GET", path, "").join();
    }

    HttpResponse<String> post(String path, String form) {
        return send(ready.get(1), "POST", path, form + token).join();
    }

    /** Calls every route with this method at once, because wrong passwords are delayed. */
    List<HttpResponse<String>> all(String method) {
        return new Console()
                .routes().stream()
                        .filter(route -> route.method().equals(method))
                        .map(route -> "/shop/outbox"
                                + route.path()
                                        .replaceFirst("^$", "/")
                                        .replace("{id}", ready.get(route.path().startsWith("/inbox") ? 3 : 4))
                                        .replace("{number}", "1"))
                        .map(path -> send(ready.get(1), method, path, method.equals("GET") ? "" : "do=pause" + token))
                        .toList()
                        .stream()
                        .map(CompletableFuture::join)
                        .toList();
    }

    List<HttpResponse<String>> everything() {
        return Stream.of(all("GET"), all("POST"), List.of(get("/shop/outbox/assets/console.css")))
                .flatMap(List::stream)
                .toList();
    }

    private CompletableFuture<HttpResponse<String>> send(String port, String method, String path, String form) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .header("Accept", "text/html,application/json;q=0.9")
                .header("Content-Type", "application/x-www-form-urlencoded")
                .method(method, HttpRequest.BodyPublishers.ofString(form));
        headers.forEach(request::header);
        return http.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString());
    }
}
