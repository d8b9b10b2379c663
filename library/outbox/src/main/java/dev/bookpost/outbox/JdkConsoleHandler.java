package dev.bookpost.outbox;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import java.io.IOException;
import java.net.URI;
import org.jspecify.annotations.NullMarked;

/**
 * Serves an {@link OutboxConsole} with the JDK's HTTP server. Give that server an executor, so that one slow request
 * blocks no other.
 *
 * <pre>{@code
 * OutboxConsole console = OutboxConsole.builder(outbox).password("operator", password).build();
 * server.createContext("/outbox", new JdkConsoleHandler(console));
 * server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
 * }</pre>
 */
@NullMarked
public final class JdkConsoleHandler implements HttpHandler {

    private final OutboxConsole console;

    /** Creates a handler for a console that has a password, and whose path is that of the server's context. */
    public JdkConsoleHandler(OutboxConsole console) {
        this.console = console;
    }

    @Override
    public void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            URI uri = exchange.getRequestURI();
            OutboxConsole.StreamedResponse response = console.stream(OutboxConsole.Request.of(
                    exchange.getRequestMethod(),
                    uri.getRawPath(),
                    uri.getRawQuery(),
                    exchange.getRequestHeaders()::getFirst,
                    exchange.getRequestBody()));
            response.headers().forEach(exchange.getResponseHeaders()::set);
            exchange.sendResponseHeaders(
                    response.status(),
                    response.length() == 0 ? -1 : Math.max(0, response.length())); // -1 is no body, and 0 is chunked
            response.body().transferTo(exchange.getResponseBody());
        }
    }
}
