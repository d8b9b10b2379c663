package dev.bookpost.smtp.outbox;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.bookpost.domain.outbox.RelayState;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.SendOutcome.Unreachable;
import dev.bookpost.domain.outbox.providers.Loopback;
import dev.bookpost.domain.outbox.runtime.LiveHttpClient;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fetches OAuth 2.0 access tokens for a mail server's XOAUTH2 login. The first token is fetched when it is needed, and
 * is replaced after four fifths of its lifetime. If that fails, it stays in use until it expires. An instance is
 * thread-safe, so SMTP and IMAP can share one. No token or secret appears in a message or a log.
 */
@NullMarked
public final class OAuthTokens {

    /** The scope for Microsoft 365, which covers both SMTP and IMAP. */
    public static final String MICROSOFT_SCOPE = "https://outlook.office365.com/.default";

    private static final JsonMapper JSON = new JsonMapper();
    private static final String FAILURE = "Could not get an OAuth token from ";
    private static final Set<Integer> REJECTION_STATUSES = Set.of(400, 401, 403);
    private static final long DEFAULT_LIFETIME_SECONDS = 300;
    private static final long RENEWAL_RETRY_NANOS = TimeUnit.SECONDS.toNanos(30);
    private static final Logger log = LoggerFactory.getLogger(OAuthTokens.class);

    private record Token(String value, long renewAt, long expiresAt) {

        boolean isValidAt(long now) {
            return now - expiresAt < 0;
        }
    }

    private final LiveHttpClient http =
            new LiveHttpClient(HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1));
    private final ReentrantLock lock = new ReentrantLock();
    private final URI endpoint;
    private final Map<String, String> form;
    private final AtomicReference<@Nullable Token> token = new AtomicReference<>();

    private OAuthTokens(URI endpoint, String clientId, @Nullable String clientSecret, Map<String, String> grant) {
        String host = requireNonNullElse(endpoint.getHost(), "");
        boolean isLocal = "http".equals(endpoint.getScheme()) && Loopback.matches(host);
        if (host.isEmpty() || !(isLocal || "https".equals(endpoint.getScheme()))) {
            throw new IllegalArgumentException("The OAuth token URL must start with https://.");
        }
        this.endpoint = endpoint;
        form = new HashMap<>(grant);
        form.put("client_id", clientId);
        if (clientSecret != null && !clientSecret.isBlank()) {
            form.put("client_secret", clientSecret);
        }
    }

    /**
     * Returns tokens from the client credentials grant, which Microsoft 365 uses with {@link #MICROSOFT_SCOPE}.
     *
     * @param endpoint the token URL
     * @throws IllegalArgumentException if that is not HTTPS, unless it is HTTP on this machine
     */
    public static OAuthTokens clientCredentials(URI endpoint, String clientId, String clientSecret, String scope) {
        return new OAuthTokens(
                endpoint, clientId, clientSecret, Map.of("grant_type", "client_credentials", "scope", scope));
    }

    /**
     * Returns tokens from the refresh token grant, which Google uses. If the server issues a new refresh token, it is
     * kept only in memory.
     *
     * @param endpoint the token URL
     * @param clientSecret null or empty for a public client, which has none
     * @throws IllegalArgumentException if that is not HTTPS, unless it is HTTP on this machine
     */
    public static OAuthTokens refreshToken(
            URI endpoint, String clientId, @Nullable String clientSecret, String refreshToken) {
        return new OAuthTokens(
                endpoint, clientId, clientSecret, Map.of("grant_type", "refresh_token", "refresh_token", refreshToken));
    }

    /** Returns a valid token by the deadline, which is on the clock of {@link System#nanoTime}. */
    public String get(long deadline) throws IOException {
        return get(deadline, System.nanoTime());
    }

    /** Like {@link #get(long)}, with the time by which the token's age is judged. */
    String get(long deadline, long now) throws IOException {
        Token current = token.get();
        try {
            if (current == null || !current.isValidAt(now)) {
                return awaitNewToken(deadline, now);
            }
            return now - current.renewAt() < 0 ? current.value() : renewEarly(current, deadline, now);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw failure("the request was interrupted");
        }
    }

    private String awaitNewToken(long deadline, long now) throws IOException, InterruptedException {
        if (!lock.tryLock(deadline - System.nanoTime(), TimeUnit.NANOSECONDS)) {
            throw failure("the request timed out");
        }
        try {
            Token current = token.get(); // another thread may have fetched one
            return current != null && current.isValidAt(now) ? current.value() : fetch(deadline, now);
        } finally {
            lock.unlock();
        }
    }

    /** One caller spends up to a quarter of its time on the renewal. The others go on with the valid token. */
    private String renewEarly(Token valid, long deadline, long now) throws InterruptedException {
        Token postponed = new Token(valid.value(), now + RENEWAL_RETRY_NANOS, valid.expiresAt());
        if (!token.compareAndSet(valid, postponed) || !lock.tryLock()) {
            return valid.value();
        }
        try {
            long start = System.nanoTime();
            return fetch(start + (deadline - start) / 4, now);
        } catch (IOException e) {
            log.warn("The current OAuth token stays in use until it expires. {}", e.getMessage());
            return valid.value();
        } finally {
            lock.unlock();
        }
    }

    /** Forgets the token after a server rejected it. */
    public void invalidate() {
        token.set(null);
    }

    public boolean hasToken() {
        return token.get() != null;
    }

    private String fetch(long deadline, long now) throws IOException, InterruptedException {
        HttpResponse<String> response = post(deadline);
        JsonNode body;
        try {
            body = JSON.readTree(response.body());
        } catch (JsonProcessingException e) { // its message would quote the body
            throw failure("HTTP " + response.statusCode() + " without JSON");
        }
        String fetched = body.path("access_token").asText("");
        if (response.statusCode() != 200 || fetched.isEmpty()) {
            String reason = OAuthError.describe(response.statusCode(), body);
            throw REJECTION_STATUSES.contains(response.statusCode())
                    ? new RejectedException(describe(reason))
                    : failure(reason);
        }
        if (body.hasNonNull("refresh_token")) {
            form.replace("refresh_token", body.get("refresh_token").asText());
        }
        long lifetime = TimeUnit.SECONDS.toNanos(body.path("expires_in").asLong(DEFAULT_LIFETIME_SECONDS));
        token.set(new Token(fetched, now + lifetime / 5 * 4, now + lifetime));
        return fetched;
    }

    private HttpResponse<String> post(long deadline) throws IOException, InterruptedException {
        String body = form.entrySet().stream()
                .map(field -> field.getKey() + "=" + URLEncoder.encode(field.getValue(), UTF_8))
                .collect(Collectors.joining("&"));
        HttpRequest request = HttpRequest.newBuilder(endpoint)
                .header("Content-Type", "application/x-www-form-urlencoded")
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build();
        Future<HttpResponse<String>> response = http.get().sendAsync(request, HttpResponse.BodyHandlers.ofString());
        try {
            return response.get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException e) {
            throw failure("the connection failed");
        } catch (TimeoutException e) {
            throw failure("the request timed out");
        } finally {
            response.cancel(true);
        }
    }

    private IOException failure(String reason) {
        return new IOException(describe(reason));
    }

    private String describe(String reason) {
        return FAILURE + endpoint.getHost() + ": " + reason;
    }

    /** Turns a failure of {@link #get} into an outcome. Only the endpoint's own refusal blames the credentials. */
    public static Unreachable outcomeOf(IOException failure) {
        RelayState state = failure instanceof RejectedException ? RelayState.PASSWORD_REFUSED : RelayState.UNREACHABLE;
        return new Unreachable(new Reply(0, String.valueOf(failure.getMessage())), state);
    }

    public static boolean isTokenFailure(Reply reply) {
        return reply.text().startsWith(FAILURE);
    }

    private static final class RejectedException extends IOException {
        RejectedException(String message) {
            super(message);
        }
    }
}
