package dev.bookpost.providers.outbox.api;

import static java.util.Objects.requireNonNull;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.http.AbortableInputStream;
import software.amazon.awssdk.http.ContentStreamProvider;
import software.amazon.awssdk.http.ExecutableHttpRequest;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.HttpExecuteResponse;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.SdkHttpResponse;

/**
 * Sends the AWS SDK's signed requests through an {@link HttpExchange}. The SDK's own HTTP clients do not tell whether a
 * failed request was sent, and one of them sends it again.
 */
@NullMarked
final class SdkTransport implements SdkHttpClient {

    /** The JDK's client sets these itself, to the values that were signed. */
    private static final Set<String> RESERVED_HEADERS = Set.of("host", "content-length", "expect", "connection");

    /** The SDK passes no context to its HTTP client, but calls it on the same thread. */
    private static final ScopedValue<Call> CURRENT = ScopedValue.newInstance();

    private static final class Call {
        private final HttpExchange exchange;
        private @Nullable HttpReply reply;
        private @Nullable IOException failure;

        Call(HttpExchange exchange) {
            this.exchange = exchange;
        }
    }

    /** Runs one operation of the SDK, and returns the reply to it, whatever its status. */
    HttpReply replyTo(Runnable operation, HttpExchange exchange) throws IOException {
        Call call = new Call(exchange);
        try {
            ScopedValue.where(CURRENT, call).run(operation);
        } catch (SdkException | UncheckedIOException e) {
            if (call.reply == null) {
                throw call.failure == null ? new IOException(e.getMessage(), e) : call.failure;
            }
        }
        return requireNonNull(call.reply);
    }

    @Override
    public ExecutableHttpRequest prepareRequest(HttpExecuteRequest request) {
        Call call = CURRENT.get();
        return new ExecutableHttpRequest() {
            @Override
            public HttpExecuteResponse call() throws IOException {
                try {
                    HttpReply reply = send(request, call.exchange);
                    call.reply = reply;
                    return toResponse(reply);
                } catch (IOException e) {
                    call.failure = e;
                    throw e;
                }
            }

            @Override
            public void abort() {
                // The SDK has no timeouts here. The exchange has its own.
            }
        };
    }

    private static HttpReply send(HttpExecuteRequest request, HttpExchange exchange) throws IOException {
        SdkHttpRequest http = request.httpRequest();
        Map<String, String> headers = new HashMap<>();
        http.forEachHeader((name, values) -> {
            if (!RESERVED_HEADERS.contains(name.toLowerCase(Locale.ROOT))) {
                headers.put(name, String.join(",", values));
            }
        });
        ContentStreamProvider body = request.contentStreamProvider().orElseThrow();
        long length = Long.parseLong(http.firstMatchingHeader("Content-Length").orElseThrow());
        return exchange.post(http.getUri(), headers, length, body::newStream);
    }

    private static HttpExecuteResponse toResponse(HttpReply reply) {
        return HttpExecuteResponse.builder()
                .response(SdkHttpResponse.builder()
                        .statusCode(reply.status())
                        .headers(reply.headers().map())
                        .build())
                .responseBody(AbortableInputStream.create(new ByteArrayInputStream(reply.body())))
                .build();
    }

    @Override
    public void close() {
        // The connections belong to the gateway.
    }
}
