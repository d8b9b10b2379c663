package dev.bookpost.http.studio.api;

import static java.util.Objects.requireNonNullElse;

import dev.bookpost.application.studio.UseCases;
import dev.bookpost.domain.Page;
import dev.bookpost.domain.studio.apitoken.ApiToken;
import dev.bookpost.domain.studio.booking.Created;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.member.Token;
import dev.bookpost.domain.studio.refusal.Faults;
import dev.bookpost.domain.studio.refusal.Refusal;
import dev.bookpost.domain.studio.refusal.Refusal.Code;
import dev.bookpost.domain.studio.text.Texts;
import dev.bookpost.http.server.Json;
import dev.bookpost.http.server.Limits;
import dev.bookpost.http.server.Problem;
import io.javalin.http.Context;
import java.time.DateTimeException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;

/** What many requests have in common. */
record Request(Context ctx) {

    private static final String BEARER = "Bearer ";
    private static final int SESSION_LENGTH = Token.randomText().length();
    private static final int USUAL_LIMIT = 50;
    private static final int MAX_LIMIT = 200;
    private static final int LONG_LIMIT = 5_000;

    /** Empty if the request has none. */
    String token() {
        String authorization = ctx.header("Authorization");
        boolean bearer = authorization != null && authorization.regionMatches(true, 0, BEARER, 0, BEARER.length());
        return bearer ? authorization.substring(BEARER.length()).strip() : "";
    }

    /** @throws Refusal if nobody is signed in */
    Member member(UseCases useCases) {
        if (ApiToken.isSecret(token())) {
            return TokenAccess.authenticate(ctx, useCases.apiTokens(), token());
        }
        return useCases.members().findBySession(token()).orElseThrow(() -> token().isEmpty() || token().length() == SESSION_LENGTH
                ? new Refusal(Code.UNAUTHENTICATED)
                : Refusal.because(Code.UNAUTHENTICATED, "fault.tokens.malformed"));
    }

    /** What of a list is asked for, by {@code cursor} and {@code limit}. */
    Page.Request page() {
        int limit = requireNonNullElse(query("limit", Integer::valueOf), USUAL_LIMIT);
        new Faults().unless(limit >= 1 && limit <= MAX_LIMIT, "limit", "fault.limit").refuse();
        return new Page.Request(ctx.queryParam("cursor"), limit);
    }

    /** Like {@link #page}, for a list that comes in one response unless the client gives a limit. */
    Page.Request longPage() {
        return ctx.queryParam("limit") == null ? new Page.Request(ctx.queryParam("cursor"), LONG_LIMIT) : page();
    }

    /** @return null: the parameter is missing */
    <T> T query(String name, Function<String, T> parser) {
        return parse(name, ctx.queryParam(name), parser);
    }

    /** Parses a field or parameter, and returns null if it is missing. The error for a time shows an instant as its example. */
    static <T> T parse(String name, String text, Function<String, T> parser) {
        try {
            return text == null ? null : parser.apply(text);
        } catch (RuntimeException e) {
            throw new Refusal(Map.of(name, e instanceof DateTimeException ? "fault.instant" : "fault.unreadable"));
        }
    }

    /** English, unless the reader prefers another language of ours. */
    Locale locale() {
        return Texts.bestOf(requireNonNullElse(ctx.header("Accept-Language"), "en"));
    }

    /** Describes an error that is not a {@link Refusal}, in the reader's language. */
    Problem problem(int status, String code, String detailKey) {
        String detail = new Texts(locale()).get(detailKey);
        return new Problem("urn:bookpost:problem:" + code, code.replace('-', ' '), status, detail, List.of(), List.of());
    }

    static UUID id(Context ctx) {
        return ctx.pathParamAsClass("id", UUID.class).get();
    }

    /** @return the body; its fields are null where they are missing */
    <T> T body(Class<T> type) {
        String contentType = ctx.header("Content-Type");
        if (contentType != null && !contentType.startsWith("application/json")) {
            throw new Refusal(Code.UNSUPPORTED_MEDIA_TYPE);
        }
        // As bytes: JSON is UTF-8, whatever charset a client names.
        return Json.read(ctx.bodyAsBytes(), type);
    }

    /** Reads a switch such as {@code ?dryRun}. An unknown value is refused rather than read as false. */
    boolean flag(String name) {
        return switch (requireNonNullElse(ctx.queryParam(name), "false")) {
            case "", "true", "1" -> true;
            case "false", "0" -> false;
            default -> throw new Refusal(Map.of(name, "fault.unreadable"));
        };
    }

    /** Returns what was created, and tells the client in a header if an earlier request created it. */
    <T> T markIfReplay(Created<T> created) {
        if (created.isReplay()) {
            ctx.header("Idempotency-Replayed", "true");
        }
        return created.value();
    }

    /** Sends an invitation. One from an API token counts toward the mailbox's limit, because a site's visitors can cause it. */
    <T> T limitInvitation(Limits limits, String email, Supplier<T> invite) {
        return ApiToken.isSecret(token()) ? limits.countMail(ctx, email, invite) : invite.get();
    }

    /** Counts an invitation as {@link #limitInvitation} does, but never refuses it. */
    void countInvitation(Limits limits, String email) {
        if (ApiToken.isSecret(token())) {
            limits.recordEmail(email);
        }
    }

    /** Returns the idempotency key, or a new one if the request has none. */
    String key() {
        String key = ctx.header("Idempotency-Key");
        return key == null || key.isEmpty() ? UUID.randomUUID().toString() : key;
    }
}
