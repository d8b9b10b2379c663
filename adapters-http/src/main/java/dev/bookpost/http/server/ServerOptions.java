package dev.bookpost.http.server;

import io.javalin.config.JavalinConfig;
import java.time.Duration;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.eclipse.jetty.server.NetworkConnectionLimit;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.handler.CrossOriginHandler;
import org.eclipse.jetty.server.handler.QoSHandler;
import org.eclipse.jetty.util.Callback;
import org.jspecify.annotations.NullMarked;

/**
 * Applies the limits on requests and connections, and lets other origins call the API.
 *
 * @param corsOrigins the origins whose pages may call the API with a bearer token; cookies are never allowed
 */
@NullMarked
public record ServerOptions(Set<String> corsOrigins, int maxRequests, int maxConnections) implements HttpExtension {
    @Override
    public void addTo(JavalinConfig config, Limits limits) {
        config.jetty.modifyServer(server -> {
            server.getDescendant(QoSHandler.class).setMaxRequestCount(maxRequests);
            server.getBean(NetworkConnectionLimit.class).setMaxNetworkConnectionCount(maxConnections);
            if (!corsOrigins.isEmpty()) {
                server.insertHandler(new ApiCors(corsOrigins));
            }
        });
    }

    private static final class ApiCors extends CrossOriginHandler {
        ApiCors(Set<String> origins) {
            setAllowedOriginPatterns(origins.stream().map(Pattern::quote).collect(Collectors.toSet()));
            setAllowedMethods(Set.of("GET", "HEAD", "POST", "PUT", "PATCH", "DELETE"));
            setAllowedHeaders(Set.of("Authorization", "Content-Type", "Idempotency-Key", "If-Match", "If-None-Match"));
            setExposedHeaders(
                    Set.of("ETag", "Location", "Retry-After", "Idempotency-Replayed", "Bookpost-Ignored-Parameters"));
            setAllowCredentials(false);
            setPreflightMaxAge(Duration.ofHours(1));
        }

        @Override
        public boolean handle(Request request, Response response, Callback callback) throws Exception {
            String path = Request.getPathInContext(request);
            boolean isApi = path.startsWith("/api/") || path.equals("/openapi.yaml");
            return isApi
                    ? super.handle(request, response, callback)
                    : getHandler().handle(request, response, callback);
        }
    }
}
