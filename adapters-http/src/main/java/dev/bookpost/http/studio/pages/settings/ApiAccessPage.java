package dev.bookpost.http.studio.pages.settings;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.bookpost.application.studio.events.WebhookMonitor;
import dev.bookpost.domain.studio.apitoken.ApiToken;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.refusal.Faults;
import dev.bookpost.domain.studio.refusal.Refusal;
import dev.bookpost.domain.studio.text.Typed;
import dev.bookpost.http.server.Limits;
import dev.bookpost.http.studio.pages.Form;
import dev.bookpost.http.studio.pages.Page;
import dev.bookpost.http.studio.pages.Pages;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/** The settings page for API tokens and the state of the event webhook. */
@NullMarked
public record ApiAccessPage(Pages pages, Limits limits, boolean hasEventWebhook) {
    private static final String PATH = "/studio/api";

    /** The secret is empty unless a token was just created. */
    public record View(Form form, List<ApiToken> tokens, String secret, Optional<WebhookMonitor.Status> webhook) {
        public String time(Instant moment) {
            Page page = form.page();
            return page.times(page.studio().zone())
                    .format("api.time", moment.atZone(page.studio().zone()));
        }

        public String usage(ApiToken token) {
            Page page = form.page();
            return page.join(
                    token.lastUsedAt() == null
                            ? page.text("tokens.unused")
                            : page.text("tokens.used", time(token.lastUsedAt())),
                    token.expiresAt() == null ? "" : page.text("tokens.expires", time(token.expiresAt())));
        }
    }

    public void addTo(RoutesConfig routes) {
        routes.get(PATH, ctx -> show(ctx, Form.ofQuery(pages.page(ctx), ctx), ""));
        routes.post(PATH, this::submit);
    }

    private void show(Context ctx, Form form, String secret) {
        Member operator = pages.member(form.page());
        Optional<WebhookMonitor.Status> webhook =
                hasEventWebhook ? pages.useCases().webhookMonitor().status(operator) : Optional.empty();
        pages.render(
                ctx,
                "apiaccess.jte",
                new View(form, pages.useCases().apiTokens().list(operator), secret, webhook));
    }

    private void submit(Context ctx) {
        Form form = Form.of(pages.page(ctx), ctx);
        Member operator = pages.member(form.page());
        try {
            if (form.has("revoke")) {
                pages.useCases().apiTokens().revoke(operator, form.id("revoke"));
                pages.go(ctx, PATH + "?done=tokenRevoked");
            } else if (form.has("retry")) {
                pages.useCases().webhookMonitor().retryNow(operator);
                pages.go(ctx, PATH + "?done=webhookRetried");
            } else {
                show(ctx, new Form(form.page(), Map.of(), null), create(ctx, form, operator));
            }
        } catch (Refusal refusal) {
            show(ctx, form.refused(ctx, refusal), "");
        }
    }

    private String create(Context ctx, Form form, Member operator) {
        ZoneId zone = form.page().studio().zone();
        Instant expiresAt = Faults.readOne(
                "expiresAt",
                form.has("expiresAt") ? form.typed("expiresAt") : null,
                null,
                "fault.unreadable",
                day -> Typed.day(day).atStartOfDay(zone).toInstant());
        ApiToken token = pages.useCases()
                .apiTokens()
                .draft(
                        operator,
                        UUID.nameUUIDFromBytes(form.key().getBytes(UTF_8)),
                        form.typed("name"),
                        form.typed("role"),
                        expiresAt);
        return limits.countIfRefused(
                ctx,
                operator.email().value(),
                () -> pages.useCases().apiTokens().issue(token, form.typed("password")));
    }
}
