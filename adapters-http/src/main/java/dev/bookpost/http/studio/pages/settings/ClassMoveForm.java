package dev.bookpost.http.studio.pages.settings;

import static java.util.Objects.requireNonNullElse;

import dev.bookpost.application.studio.classmove.ClassMoves;
import dev.bookpost.application.studio.classmove.ClassMoves.Obstacle;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.text.Times;
import dev.bookpost.domain.studio.timetable.ScheduleRepository.Successor;
import dev.bookpost.domain.studio.timetable.WeeklyTime;
import dev.bookpost.http.studio.pages.Form;
import dev.bookpost.http.studio.pages.Page;
import dev.bookpost.http.studio.pages.Pages;
import dev.bookpost.http.studio.pages.ResourceDays;
import dev.bookpost.http.studio.pages.booking.ResourcePages;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The offers on a resource's settings page: to move the bookings at its old times, to email its new details, and to accept last term's passes. */
@NullMarked
public record ClassMoveForm(Pages pages) {
    /** Prefixes an old time to name the field that holds its new one. */
    public static final String FIELD = "move.";

    public void addTo(RoutesConfig routes) {
        routes.post("/studio/resources/{id}/moves", this::move);
        routes.post("/studio/resources/{id}/details", this::announce);
        routes.post("/studio/resources/{id}/passes", this::carryPasses);
        routes.post("/studio/details", this::announceAll);
        // Signing in again leads back to the address of the form.
        Stream.of("moves", "details", "passes")
                .forEach(form -> routes.get(
                        "/studio/resources/{id}/" + form,
                        ctx -> pages.go(ctx, "/studio/resources/" + ResourcePages.id(ctx))));
        routes.get("/studio/details", ctx -> pages.go(ctx, "/studio/resources"));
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
        ClassMoves.Result result = pages.useCases().classMoves().move(actor, id, moves);
        String reasons = result.stayed().entrySet().stream()
                .map(left -> "&left." + left.getKey() + "=" + left.getValue())
                .collect(Collectors.joining());
        pages.go(ctx, "/studio/resources/" + id + "?moved=" + result.moved() + reasons);
    }

    private void announce(Context ctx) {
        Form form = Form.of(pages.page(ctx), ctx);
        UUID id = ResourcePages.id(ctx);
        pages.useCases().announcements().decide(pages.member(form.page()), id, form.has("send"));
        pages.go(ctx, "/studio/resources/" + id + (form.has("send") ? "?done=announced" : ""));
    }

    private void carryPasses(Context ctx) {
        Form form = Form.of(pages.page(ctx), ctx);
        UUID id = ResourcePages.id(ctx);
        pages.useCases().nextTerm().carryPasses(pages.member(form.page()), form.id("from"), id);
        pages.go(ctx, "/studio/resources/" + id + "?done=passesCarried");
    }

    private void announceAll(Context ctx) {
        Form form = Form.of(pages.page(ctx), ctx);
        pages.useCases().announcements().decide(pages.member(form.page()), null, form.has("send"));
        pages.go(ctx, "/studio/resources" + (form.has("send") ? "?saved=announced" : ""));
    }

    /** Describes the move or email that redirected to this page, or returns an empty string. */
    static String result(Form query) {
        if (!query.has("moved")) {
            return requireNonNullElse(query.done(), "");
        }
        Page page = query.page();
        String left = Stream.of(Obstacle.values())
                .filter(why -> query.count("left." + why) > 0)
                .map(why -> " " + page.text("moves.left", query.count("left." + why), page.text("obstacle." + why)))
                .collect(Collectors.joining());
        return page.text("moves.done", query.count("moved"))
                + (left.isEmpty() ? "" : left + " " + page.text("moves.left.told"));
    }

    /** Returns the prefix of the form's texts, which differ if only the class's length has changed. */
    public static String wording(List<ClassMoves.OldTime> times) {
        return times.stream().allMatch(ClassMoves.OldTime::keepsStart) ? "resize" : "moves";
    }

    /** Names an old time: by its date if the class is a workshop, and otherwise by its weekday. */
    public static String from(Page page, Resource resource, ClassMoves.OldTime old) {
        return old.postponement()
                .map(dates -> dates.from().stream()
                        .map(start -> date(page, resource, start))
                        .collect(Collectors.joining(" / ")))
                .orElseGet(() -> ResourceDays.weeklyTime(page, old.from()));
    }

    public static String choice(Page page, Resource resource, ClassMoves.OldTime old, WeeklyTime to) {
        if (old.keepsStart() && old.from().equals(to)) {
            return page.text("moves.length", resource.rules().shortestLength());
        }
        String time = old.postponement()
                .map(dates -> shortDate(page, resource, dates.to()))
                .orElseGet(() -> ResourceDays.weeklyTime(page, to));
        return page.join(page.text("moves.to", time), old.held().contains(to) ? page.text("moves.held") : "");
    }

    /** Says by when a postponed workshop's bookings must be moved. */
    public static Optional<String> deadline(Page page, Resource resource, ClassMoves.OldTime old) {
        return old.postponement().map(dates -> page.text("moves.until", date(page, resource, dates.deadline())));
    }

    public static String leftOut(Page page, Resource resource, Successor session) {
        return page.text(
                session.newStart().isAfter(session.oldStart()) ? "moves.leftOut.last" : "moves.leftOut.first",
                date(page, resource, session.newStart()),
                date(page, resource, session.oldStart()));
    }

    /** A list of choices cuts off a longer text on a phone. */
    private static String shortDate(Page page, Resource resource, Instant start) {
        Times times = page.times(resource.rules().zone());
        LocalDate day = LocalDate.ofInstant(start, times.zone());
        return page.text("day.time", page.withYear(times.format("day.short", day), day), times.clock(start));
    }

    private static String date(Page page, Resource resource, Instant start) {
        Times times = page.times(resource.rules().zone());
        return page.withYear(times.dayAndClock(start), LocalDate.ofInstant(start, times.zone()));
    }
}
