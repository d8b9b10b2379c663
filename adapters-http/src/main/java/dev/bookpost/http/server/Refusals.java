package dev.bookpost.http.server;

import static java.util.Objects.requireNonNullElse;
import static java.util.stream.Collectors.toMap;

import dev.bookpost.domain.outbox.runtime.Causes;
import dev.bookpost.domain.studio.refusal.Refusal;
import dev.bookpost.domain.studio.refusal.Refusal.Code;
import dev.bookpost.domain.studio.text.Texts;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpResponseException;
import io.javalin.http.MethodNotAllowedResponse;
import io.javalin.validation.ValidationError;
import io.javalin.validation.ValidationException;
import jakarta.servlet.ServletException;
import java.io.IOException;
import java.nio.charset.IllegalCharsetNameException;
import java.nio.charset.UnsupportedCharsetException;
import java.sql.SQLException;
import java.sql.SQLTransientException;
import java.util.Arrays;
import java.util.Map;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Answers everything that goes wrong: to programs in JSON, to people as a page, unless pages is null. */
record Refusals(ErrorPages pages) {

    private static final Logger log = LoggerFactory.getLogger(Refusals.class);

    /** SQLSTATE classes for connections, failover, login, conflicts, resources, locks, timeouts and disk errors. */
    private static final Pattern OUTAGE_STATES = Pattern.compile("(08|25|28|40|53|55|57|58)...");

    void addTo(RoutesConfig routes) {
        routes.exception(Refusal.class, (refusal, ctx) -> answer(ctx, refusal));
        routes.exception(ValidationException.class, (invalid, ctx) -> answer(ctx, refusalOf(invalid, ctx)));
        routes.exception(UnsupportedCharsetException.class, (e, ctx) -> answer(ctx, new Refusal(Code.INVALID_REQUEST)));
        routes.exception(IllegalCharsetNameException.class, (e, ctx) -> answer(ctx, new Refusal(Code.INVALID_REQUEST)));
        routes.exception(ServletException.class, this::answerFailedTransfer);
        routes.exception(IOException.class, this::answerFailedTransfer);
        routes.exception(MethodNotAllowedResponse.class, (e, ctx) -> answer(
                ctx.header("Allow", String.join(", ", e.getDetails().values())), new Refusal(Code.METHOD_NOT_ALLOWED)));
        routes.exception(HttpResponseException.class, (e, ctx) -> answer(ctx, new Refusal(codeOf(e.getStatus()))));
        routes.exception(Exception.class, this::answerFailure);
    }

    private void answerFailedTransfer(Exception e, Context ctx) {
        ctx.header("Connection", "close"); // the rest of the body is never read
        if (Causes.of(e).stream().anyMatch(Uploads.DroppedException.class::isInstance)) {
            answer(ctx, new Refusal(Code.UNAVAILABLE));
            return;
        }
        switch (TransferFailure.of(e)) {
            case CLIENT_GONE -> ctx.status(408); // nobody waits for this answer
            case MALFORMED -> answer(ctx, new Refusal(Code.INVALID_REQUEST));
            case INTERNAL -> answerFailure(e, ctx);
        }
    }

    private void answerFailure(Exception e, Context ctx) {
        log.error("{} {} failed", ctx.method().name(), ctx.path(), e);
        answer(ctx, new Refusal(isOutage(e) ? Code.UNAVAILABLE : Code.INTERNAL_ERROR));
    }

    /** Whether a later retry can succeed. Any other failure is a bug. */
    private static boolean isOutage(Throwable failure) {
        return Causes.of(failure).stream()
                .anyMatch(cause -> cause instanceof SQLException sql && (sql instanceof SQLTransientException
                        || sql.getSQLState() == null
                        || OUTAGE_STATES.matcher(sql.getSQLState()).matches()));
    }

    private void answer(Context ctx, Refusal refusal) {
        Texts texts = new Texts(Texts.bestOf(requireNonNullElse(ctx.header("Accept-Language"), "en")));
        Problem problem = Problem.of(refusal, texts);
        ctx.status(problem.status());
        if (refusal.code() == Code.UNAVAILABLE) {
            ctx.header("Retry-After", "5");
        }
        if (refusal.code() == Code.PAYLOAD_TOO_LARGE || refusal.code() == Code.UNSUPPORTED_MEDIA_TYPE
                || ctx.isMultipart()) {
            ctx.header("Connection", "close"); // the body may be unread, so the connection cannot be reused
        }
        if (refusal.code() == Code.UNAUTHENTICATED && !RequestKind.isPage(ctx)) {
            ctx.header("WWW-Authenticate", (RequestKind.isWebhook(ctx) ? "Basic" : "Bearer") + " realm=\"bookpost\"");
        }
        if (pages != null && RequestKind.isPage(ctx)) {
            pages.refuse(ctx, refusal);
        } else {
            ctx.json(problem).contentType("application/problem+json");
        }
    }

    private static Refusal refusalOf(ValidationException invalid, Context ctx) {
        if (ctx.pathParamMap().keySet().containsAll(invalid.getErrors().keySet())) {
            return new Refusal(Code.NOT_FOUND); // what is no id is the address of nothing
        }
        return new Refusal(invalid.getErrors().entrySet().stream()
                .collect(toMap(Map.Entry::getKey, field -> faultOf(field.getValue().getFirst()))));
    }

    /** Our checks and conversions name the catalogue's key; Javalin's own conversions do not. */
    private static String faultOf(ValidationError<?> error) {
        String message = error.exception() instanceof Refusal refusal
                ? refusal.faults().values().iterator().next()
                : error.getMessage();
        return message.startsWith("fault.") ? message : "fault.unreadable";
    }

    /** What Javalin refuses by itself. */
    private static Code codeOf(int status) {
        return Arrays.stream(Code.values())
                .filter(code -> Problem.status(code) == status)
                .findFirst()
                .orElse(Code.INVALID_REQUEST);
    }
}
