package dev.bookpost.http.pages;

import static java.util.Objects.requireNonNullElse;

import dev.bookpost.application.timetable.internal.ClassMoves;
import dev.bookpost.application.timetable.internal.ClassMoves.WeeklyTime;
import dev.bookpost.domain.booking.Resource;
import dev.bookpost.domain.member.Member;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.time.format.TextStyle;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** The offers on a resource's settings page: to move the bookings at its old times, and to email its new details. */
@NullMarked
record ClassMoveForm(Pages pages) {
    /** Prefixes an old time to name the field that holds its new one. */
    static final String FIELD = "move.";

    void addTo(RoutesConfig routes) {
        routes.post("/studio/resources/{id}/moves", this::move);
        routes.post("/studio/resources/{id}/details", this::announce);
        routes.post("/studio/details", this::announceAll);
    }

    private void move(Context ctx) {
        Form form = Form.of(pages.page(ctx), ctx);
        Member actor = pages.member(form.page());
        UUID id = ResourcePages.id(ctx);
        Map<WeeklyTime, WeeklyTime> moves = form.fields().keySet().stream()
                .filter(field -> field.startsWith(FIELD) && form.has(field))
                .collect(Collectors.toMap(
                        field -> WeeklyTime.parse(field.substring(FIELD.length())),
                        field -> WeeklyTime.parse(form.typed(field)),
                        (first, repeated) -> first));
        ClassMoves.Result result = pages.classMoves().move(actor, id, moves);
        pages.go(ctx, "/studio/resources/" + id + "?moved=" + result.moved() + "&left=" + result.left());
    }

    private void announce(Context ctx) {
        Form form = Form.of(pages.page(ctx), ctx);
        UUID id = ResourcePages.id(ctx);
        pages.detailsEmails().decide(pages.member(form.page()), id, form.has("send"));
        pages.go(ctx, "/studio/resources/" + id + (form.has("send") ? "?done=announced" : ""));
    }

    private void announceAll(Context ctx) {
        Form form = Form.of(pages.page(ctx), ctx);
        pages.detailsEmails().decide(pages.member(form.page()), null, form.has("send"));
        pages.go(ctx, "/studio/resources" + (form.has("send") ? "?saved=announced" : ""));
    }

    /** Describes the move or email that redirected to this page, or returns an empty string. */
    static String result(Form query) {
        if (!query.has("moved")) {
            return requireNonNullElse(query.done(), "");
        }
        Page page = query.page();
        int left = query.count("left");
        return page.text("moves.done", query.count("moved")) + (left == 0 ? "" : " " + page.text("moves.left", left));
    }

    static String text(Page page, WeeklyTime time) {
        return time.day().getDisplayName(TextStyle.FULL, page.texts().locale()) + " " + time.time();
    }

    static String choice(Page page, Resource resource, WeeklyTime from, WeeklyTime to) {
        return from.equals(to)
                ? page.text("moves.length", resource.rules().shortestLength())
                : page.text("moves.to", text(page, to));
    }
}
