package dev.bookpost.http.studio.api;

import dev.bookpost.application.studio.UseCases;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.refusal.Refusal;
import io.javalin.http.Context;
import io.javalin.router.Endpoint;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** A booking's revision in HTTP: answers have it as their {@code ETag}, and requests can require it with {@code If-Match}. */
@NullMarked
record BookingRevisions(UseCases useCases) {
    static String etag(int revision) {
        return "\"" + revision + "\"";
    }

    void checkIfMatch(Context ctx) {
        String expected = ctx.header("If-Match");
        Endpoint route = ctx.endpoints().matchedHttpEndpoint();
        if (expected == null || expected.equals("*") || route == null || !route.path.startsWith("/api/bookings/{id}")) {
            return;
        }
        Member caller = new Request(ctx).member(useCases);
        int revision =
                useCases.bookings().visit(caller, Request.id(ctx)).booking().revision();
        // A proxy that compresses the answer turns "1" into W/"1", which names the same revision.
        if (Stream.of(expected.split(","))
                .map(tag -> tag.strip().replaceFirst("^W/", ""))
                .noneMatch(etag(revision)::equals)) {
            throw new Refusal(Refusal.Code.PRECONDITION_FAILED);
        }
        ctx.attribute(BookingApi.EXPECTED_REVISION, revision); // checked again under the booking's lock
    }
}
