package dev.bookpost.http.pages;

import dev.bookpost.application.timetable.internal.ClassMoves;
import dev.bookpost.application.timetable.internal.ClassMoves.WeeklyTime;
import dev.bookpost.domain.member.Member;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.time.format.TextStyle;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** The offer, on a class's settings page, to move the bookings that a change of its times left behind. */
@NullMarked
record ClassMoveForm(Pages pages) {
    /** Prefixes an old time to name the field that holds its new one. */
    static final String FIELD = "move.";

    void addTo(RoutesConfig routes) {
        routes.post("/studio/resources/{id}/moves", this::move);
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
        String newTimes = moves.values().stream()
                .map(time -> "&to=" + Pages.encode(time.toString()))
                .collect(Collectors.joining());
        pages.go(ctx, "/studio/resources/" + id + "?moved=" + result.moved() + "&left=" + result.left() + newTimes);
    }

    /** Returns whom staff have to tell about the move that redirected to this page. */
    List<Member> toContact(Form query, UUID resourceId) {
        if (!query.has("moved") || query.count("moved") == 0) {
            return List.of();
        }
        Set<WeeklyTime> newTimes =
                query.all("to").stream().map(WeeklyTime::parse).collect(Collectors.toSet());
        return pages.classMoves().withoutEmail(pages.member(query.page()), resourceId, newTimes);
    }

    /** Describes the move that redirected to this page, or returns an empty string. */
    static String result(Form query) {
        if (!query.has("moved")) {
            return "";
        }
        Page page = query.page();
        int left = query.count("left");
        return page.text("moves.done", query.count("moved")) + (left == 0 ? "" : " " + page.text("moves.left", left));
    }

    static String text(Page page, WeeklyTime time) {
        return time.day().getDisplayName(TextStyle.FULL, page.texts().locale()) + " " + time.time();
    }
}
