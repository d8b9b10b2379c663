package dev.bookpost.http.legacy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.bookpost.domain.Refusal;
import dev.bookpost.domain.member.Member;
import dev.bookpost.http.Json;
import dev.bookpost.http.UseCases;
import dev.bookpost.http.api.BookingApi;
import dev.bookpost.http.api.Request;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.router.Endpoint;
import java.io.IOException;
import java.time.Instant;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The {@code Location}, {@code ETag}, {@code If-Match} and {@code Idempotency-Replayed} headers of version 0.1. */
@NullMarked
record LegacyHeaders(UseCases useCases) {
    private static final String RECEIVED_AT = "receivedAt";

    void addTo(RoutesConfig routes) {
        routes.beforeMatched(ctx -> {
            if (route(ctx).equals("/api/bookings")) {
                ctx.attribute(RECEIVED_AT, useCases.clock().instant());
            } else if (isAboutOneBooking(ctx)) {
                checkIfMatch(ctx);
            }
        });
        routes.afterMatched(LegacyHeaders::describeResponse);
    }

    private static void describeResponse(Context ctx) throws IOException {
        boolean created = ctx.statusCode() == 201;
        if (isAboutOneBooking(ctx)) {
            addTag(ctx, successBody(ctx));
        } else if (created && route(ctx).equals("/api/resources")) {
            ctx.header("Location", "resources/" + successBody(ctx).path("id").asText());
        } else if (created && route(ctx).equals("/api/bookings")) {
            JsonNode booking = successBody(ctx);
            addTag(ctx, booking);
            ctx.header("Location", "bookings/" + booking.path("id").asText());
            if (Instant.parse(booking.path("createdAt").asText()).isBefore(ctx.attribute(RECEIVED_AT))) {
                ctx.header("Idempotency-Replayed", "true");
            }
        }
    }

    private void checkIfMatch(Context ctx) {
        String expected = ctx.header("If-Match");
        if (expected == null || expected.equals("*")) {
            return;
        }
        Member caller = new Request(ctx).member(useCases.members());
        int revision =
                useCases.bookings().visit(caller, Request.id(ctx)).booking().revision();
        if (Stream.of(expected.split(",")).map(String::strip).noneMatch(tag(revision)::equals)) {
            throw new Refusal(Refusal.Code.PRECONDITION_FAILED);
        }
        ctx.attribute(BookingApi.EXPECTED_REVISION, revision); // checked again under the booking's lock
    }

    private static void addTag(Context ctx, JsonNode booking) {
        if (booking.has("revision")) {
            ctx.header("ETag", tag(booking.path("revision").asInt()));
        }
    }

    private static String tag(int revision) {
        return "\"" + revision + "\"";
    }

    private static boolean isAboutOneBooking(Context ctx) {
        return route(ctx).startsWith("/api/bookings/{id}");
    }

    static String route(Context ctx) {
        Endpoint endpoint = ctx.endpoints().matchedHttpEndpoint();
        return endpoint == null ? "" : endpoint.path;
    }

    /** Returns the JSON that a route has answered, or a missing node if it failed or has no body. */
    static JsonNode successBody(Context ctx) throws IOException {
        String body = ctx.status().isSuccess() ? ctx.result() : null;
        return body == null ? MissingNode.getInstance() : Json.MAPPER.readTree(body);
    }
}
