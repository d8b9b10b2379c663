package dev.bookpost.http.studio;

import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.jspecify.annotations.NullMarked;

/**
 * Removes {@code If-None-Match} from requests about bookings, so that Javalin never answers 304. A booking's ETag is its
 * revision, which stays the same when attendance is marked or its day is closed.
 */
@NullMarked
final class UncachedBookings extends Handler.Wrapper {
    @Override
    public boolean handle(Request request, Response response, Callback callback) throws Exception {
        boolean isConditional = request.getHeaders().contains(HttpHeader.IF_NONE_MATCH)
                && Request.getPathInContext(request).startsWith("/api/bookings");
        return super.handle(isConditional ? unconditional(request) : request, response, callback);
    }

    private static Request unconditional(Request request) {
        HttpFields headers = HttpFields.build(request.getHeaders()).remove(HttpHeader.IF_NONE_MATCH);
        return new Request.Wrapper(request) {
            @Override
            public HttpFields getHeaders() {
                return headers;
            }
        };
    }
}
