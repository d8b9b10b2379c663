package dev.bookpost.http.studio.api;

import static java.util.Objects.requireNonNullElse;

import dev.bookpost.application.studio.UseCases;
import dev.bookpost.domain.studio.calendar.Feed;
import dev.bookpost.domain.studio.member.Member;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.time.YearMonth;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The ways to stay informed: notifications, calendar feeds and the monthly report. */
@NullMarked
record UpdatesApi(UseCases useCases, String publicUrl) {
    record Topics(@Nullable List<String> topics) {}

    record NewFeed(@Nullable String scope, @Nullable String teacher) {}

    record FeedJson(
            UUID id,
            Feed.Scope scope,
            String teacher,
            @Nullable String url) {
        static FeedJson of(Feed feed, @Nullable String url) {
            return new FeedJson(feed.id(), feed.scope(), feed.teacher(), url);
        }
    }

    void addTo(RoutesConfig routes) {
        routes.get(
                "/api/notifications",
                ctx -> ctx.json(Map.of("topics", useCases.subscriptions().of(caller(ctx)))));
        routes.put("/api/notifications", this::subscribe);
        routes.get("/api/feeds", this::listFeeds);
        routes.post("/api/feeds", this::createFeed);
        routes.delete("/api/feeds/{id}", ctx -> {
            useCases.feeds().revoke(caller(ctx), Request.id(ctx));
            ctx.status(204);
        });
        routes.get("/api/reports/{month}", ctx -> {
            YearMonth month = ctx.pathParamAsClass("month", YearMonth.class).get();
            ctx.json(useCases.reports().month(caller(ctx), month, new Request(ctx).locale()));
        });
    }

    private void subscribe(Context ctx) {
        Member staff = caller(ctx);
        Topics body = new Request(ctx).body(Topics.class);
        useCases.subscriptions().replace(staff, requireNonNullElse(body.topics(), List.of()));
        ctx.status(204);
    }

    private void listFeeds(Context ctx) {
        List<FeedJson> items = useCases.feeds().of(caller(ctx)).stream()
                .map(feed -> FeedJson.of(feed, null))
                .toList();
        ctx.json(Map.of("items", items));
    }

    private void createFeed(Context ctx) {
        Member owner = caller(ctx);
        NewFeed body = new Request(ctx).body(NewFeed.class);
        var issued = useCases.feeds()
                .create(
                        new Request(ctx).token(),
                        owner,
                        requireNonNullElse(body.scope(), "MEMBER"),
                        requireNonNullElse(body.teacher(), ""));
        ctx.status(201).json(FeedJson.of(issued.feed(), issued.url(publicUrl)));
    }

    private Member caller(Context ctx) {
        return new Request(ctx).member(useCases);
    }
}
