package dev.bookpost.tests;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Speaks to the API as somebody.
 *
 * @param token null: nobody is signed in
 */
public record Client(String url, String token) {

    private static final AtomicReference<HttpClient> HTTP = new AtomicReference<>(HttpClient.newHttpClient());
    static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(25); // under the server's 30-second timeouts
    private static final JsonMapper JSON = new JsonMapper();

    /** @param json missing if there was none */
    public record Answer(int status, JsonNode json, HttpResponse<String> response) {

        public String text(String field) {
            return json.path(field).asText(null);
        }

        /** Returns an empty string if the header is missing. */
        public String header(String name) {
            return response.headers().firstValue(name).orElse("");
        }

        public Answer expect(int expected) {
            if (status != expected) {
                throw new AssertionError("Not " + expected + " but " + status + " " + json);
            }
            return this;
        }

        /** The last part of a problem's type. */
        public String problem() {
            return text("type").replaceFirst(".*:", "");
        }
    }

    /** @param json with single quotes */
    public Answer post(String path, String json) {
        return send("POST", path, json);
    }

    /** @param json with single quotes */
    public Answer send(String method, String path, String json) {
        String body = json.replace('\'', '"');
        Answer answer = send(request(path).method(method, BodyPublishers.ofString(body)));
        OpenApi.checkRequest(body, answer.response());
        return answer;
    }

    /** The form of a page. */
    public Answer sendForm(String path, String form) {
        return send(request(path)
                .header("Content-Type", "application/x-www-form-urlencoded")
                .POST(BodyPublishers.ofString(form)));
    }

    public Answer get(String path) {
        return send(request(path));
    }

    public HttpRequest.Builder request(String path) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url + path)).timeout(DEFAULT_TIMEOUT);
        return token == null ? request
                : request.header("Authorization", "Bearer " + token).header("Cookie", "session=" + token);
    }

    /** A server that stops would wait a second for them. No other thread may be about to send a request. */
    public static void closeIdleConnections() {
        HTTP.getAndSet(HttpClient.newHttpClient()).shutdown();
    }

    public static Answer send(HttpRequest.Builder request) {
        try {
            HttpResponse<String> response = HTTP.get().send(request.build(), BodyHandlers.ofString());
            OpenApi.check(response);
            return new Answer(response.statusCode(), parse(response.body()), response);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private static JsonNode parse(String body) throws JsonProcessingException {
        return body.startsWith("{") ? JSON.readTree(body) : MissingNode.getInstance();
    }
}
