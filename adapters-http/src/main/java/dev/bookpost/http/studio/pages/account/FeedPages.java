package dev.bookpost.http.studio.pages.account;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import dev.bookpost.application.studio.calendar.CalendarFeeds;
import dev.bookpost.domain.studio.calendar.Feed;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.http.studio.pages.Form;
import dev.bookpost.http.studio.pages.Page;
import dev.bookpost.http.studio.pages.Pages;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Creating and revoking calendar feeds, and the feeds themselves. */
@NullMarked
public record FeedPages(Pages pages) {
    /** One calendar that can be subscribed to. */
    public record Row(Feed.Scope scope, String teacher) {}
    /** The link is empty unless it was just created. */
    public record View(Form form, Set<Row> rows, Map<Row, UUID> active, String link) {
        public String subscribeLink() {
            return link.replaceFirst("^https?", "webcal");
        }
    }

    public void addTo(RoutesConfig routes) {
        for (String path : List.of("/calendars", "/studio/calendars")) {
            routes.get(path, ctx -> show(ctx, ""));
            routes.post(path, ctx -> submit(ctx, path));
        }
        routes.get("/calendar.ics", this::stream);
    }

    private void stream(Context ctx) throws IOException {
        String token = requireNonNullElse(ctx.queryParam("token"), "");
        Stream<String> lines =
                pages.useCases().feeds().lines(token, pages.settings().publicUrl());
        ctx.contentType("text/calendar; charset=utf-8");
        Writer out = new BufferedWriter(new OutputStreamWriter(ctx.outputStream(), UTF_8), 64 * 1024);
        try {
            // An iterator would buffer everything that a nested stream produces.
            lines.forEachOrdered(line -> write(out, line));
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
        out.flush();
    }

    private static void write(Writer out, String line) {
        try {
            out.write(line);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void show(Context ctx, String link) {
        Page page = pages.page(ctx);
        Map<Row, UUID> active = pages.useCases().feeds().of(pages.member(page)).stream()
                .collect(Collectors.toMap(feed -> new Row(feed.scope(), feed.teacher()), Feed::id));
        Set<Row> rows = new LinkedHashSet<>();
        if (page.isForStaff()) {
            rows.add(new Row(Feed.Scope.STUDIO, ""));
            pages.useCases().timetable().teachers().forEach(name -> rows.add(new Row(Feed.Scope.TEACHER, name)));
        }
        rows.add(new Row(Feed.Scope.MEMBER, ""));
        rows.addAll(active.keySet());
        pages.render(ctx, "feeds.jte", new View(new Form(page, ctx.queryParamMap(), null), rows, active, link));
    }

    private void submit(Context ctx, String path) {
        Form form = Form.of(pages.page(ctx), ctx);
        Member owner = pages.member(form.page());
        CalendarFeeds feeds = pages.useCases().feeds();
        if (form.has("revoke")) {
            feeds.revoke(owner, form.id("revoke"));
            pages.go(ctx, path + "?done=revoked");
        } else {
            var issued = feeds.create(pages.session(ctx), owner, form.typed("scope"), form.typed("teacher"));
            show(ctx, issued.url(pages.settings().publicUrl()));
        }
    }
}
