package dev.bookpost.http.studio.api;

import dev.bookpost.application.studio.apitoken.ApiTokens;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.refusal.Refusal;
import io.javalin.http.Context;
import io.javalin.http.HandlerType;
import io.javalin.router.Endpoint;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Authenticates an API token, and keeps it from the routes with which it could take over an account or outlive itself. */
@NullMarked
final class TokenAccess {
    private static final Pattern NO_ACCESS = Pattern.compile("/api/(tokens|feeds|notifications)(/.*)?");
    private static final Pattern READ_ONLY = Pattern.compile("/api/(staff|members/me)(/.*)?");
    private static final Set<String> ACCOUNT_ROUTES = Set.of("/api/members/{id}", "/api/members/{id}/invite");

    private TokenAccess() {}

    /** Returns the token's owner, with the token's role. */
    static Member authenticate(Context ctx, ApiTokens tokens, String secret) {
        Endpoint matched = ctx.endpoints().matchedHttpEndpoint();
        String route = matched == null ? ctx.path() : matched.path;
        Member caller = tokens.authenticate(secret)
                .filter(owner -> route.startsWith("/api/"))
                .orElseThrow(() -> Refusal.because(Refusal.Code.UNAUTHENTICATED, "fault.tokens.ended"));
        boolean writes = !ctx.method().equals(HandlerType.GET);
        if (NO_ACCESS.matcher(route).matches()
                || (writes && READ_ONLY.matcher(route).matches())) {
            throw ApiTokens.sessionRequired();
        }
        if (writes && ACCOUNT_ROUTES.contains(route)) {
            tokens.refuseIfStaff(Request.id(ctx));
        }
        return caller;
    }
}
