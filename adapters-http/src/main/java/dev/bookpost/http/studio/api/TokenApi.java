package dev.bookpost.http.studio.api;

import static java.util.Objects.requireNonNullElse;

import dev.bookpost.application.studio.UseCases;
import dev.bookpost.domain.studio.apitoken.ApiToken;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.refusal.Faults;
import dev.bookpost.domain.studio.text.Typed;
import dev.bookpost.http.server.Limits;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Creating, listing and revoking API tokens. */
@NullMarked
record TokenApi(UseCases useCases, Limits limits) {
    record Creation(
            @Nullable String name,
            @Nullable String role,
            @Nullable String password,
            @Nullable String expiresAt) {}

    record TokenJson(
            UUID id,
            String name,
            String role,
            @Nullable String token,
            String createdBy,
            Instant createdAt,
            @Nullable Instant expiresAt,
            @Nullable Instant lastUsedAt) {
        static TokenJson of(ApiToken token, @Nullable String secret) {
            return new TokenJson(
                    token.id(),
                    token.name(),
                    token.role().name().toLowerCase(Locale.ROOT),
                    secret,
                    token.owner().emailText(),
                    token.createdAt(),
                    token.expiresAt(),
                    token.lastUsedAt());
        }
    }

    void addTo(RoutesConfig routes) {
        routes.post("/api/tokens", this::create);
        routes.get("/api/tokens", this::list);
        routes.delete("/api/tokens/{id}", ctx -> {
            useCases.apiTokens().revoke(new Request(ctx).member(useCases), Request.id(ctx));
            ctx.status(204);
        });
    }

    private void create(Context ctx) {
        Request request = new Request(ctx);
        Member operator = request.member(useCases);
        Creation body = request.body(Creation.class);
        Instant expiresAt = Faults.readOne("expiresAt", body.expiresAt(), null, "fault.instant", Typed::instant);
        ApiToken token = useCases.apiTokens()
                .draft(
                        operator,
                        UUID.randomUUID(),
                        requireNonNullElse(body.name(), ""),
                        requireNonNullElse(body.role(), ""),
                        expiresAt);
        String secret = limits.countIfRefused(
                ctx,
                operator.email().value(),
                () -> useCases.apiTokens().issue(token, requireNonNullElse(body.password(), "")));
        ctx.status(201).json(TokenJson.of(token, secret));
    }

    private void list(Context ctx) {
        List<ApiToken> all = useCases.apiTokens().list(new Request(ctx).member(useCases));
        ctx.json(Map.of(
                "items", all.stream().map(token -> TokenJson.of(token, null)).toList()));
    }
}
