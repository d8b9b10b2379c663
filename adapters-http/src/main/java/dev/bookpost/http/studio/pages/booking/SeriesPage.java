package dev.bookpost.http.studio.pages.booking;

import dev.bookpost.application.studio.bookingfacts.Course;
import dev.bookpost.application.studio.bookingfacts.SeriesLimit;
import dev.bookpost.application.studio.lifecycle.Seats;
import dev.bookpost.application.studio.series.SeriesConflicts;
import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.hours.BookingWindow;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.pass.Pass;
import dev.bookpost.domain.studio.refusal.Refusal;
import dev.bookpost.domain.studio.time.Slot;
import dev.bookpost.http.server.Limits;
import dev.bookpost.http.studio.pages.Form;
import dev.bookpost.http.studio.pages.Page;
import dev.bookpost.http.studio.pages.Pages;
import dev.bookpost.http.studio.pages.ResourceDays;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/** Booking the same time every week, for oneself or for a member. */
@NullMarked
public record SeriesPage(Pages pages, Limits limits) {

    /** The series that is being asked for, and its form. */
    public record View(
            Form form,
            Resource resource,
            Slot slot,
            Member member,
            int visitsLeft,
            List<SeriesConflicts.Conflict> conflicts) {
        View refused(Form answer, List<SeriesConflicts.Conflict> dates) {
            return new View(answer, resource, slot, member, visitsLeft, dates);
        }

        public String reasonFor(SeriesConflicts.Conflict conflict) {
            Page page = form.page();
            String closure =
                    conflict.code() == Refusal.Code.OUTSIDE_HOURS ? page.closureReason(resource, conflict.slot()) : "";
            return closure.isEmpty()
                    ? page.text("refusal." + conflict.code().text())
                    : page.join(page.text("resource.closed"), closure);
        }

        public int available() {
            return days().weeksFrom(slot, form.count("weeks")) - conflicts.size();
        }

        public ResourceDays days() {
            return new ResourceDays(form.page(), resource);
        }

        /** Suggests the rest of a course, and otherwise four weeks. */
        public int suggestedWeeks() {
            int left = days().weeksFrom(slot, Course.MAX_DATES + 1);
            return left <= Course.MAX_DATES ? left : 4;
        }

        /** Returns the most weeks that a series from this date can have. */
        public int maxWeeks() {
            return days().weeksFrom(slot, SeriesLimit.MAX_WEEKS);
        }

        /** Says what the number of weeks in the form costs. The page's script keeps it up to date while the number is typed. */
        public String visitsText() {
            int typed = form.count("weeks");
            int weeks = typed > 0 ? Math.min(typed, maxWeeks()) : suggestedWeeks();
            return form.page().text(weeks == 1 ? "series.visits.one" : "series.visits.many", weeks);
        }
    }

    public static String path(UUID resourceId, Slot slot) {
        return "/resources/" + resourceId + "/weekly?start=" + slot.start() + "&minutes="
                + slot.length().toMinutes();
    }

    /** Returns the query that has the next page confirm a series with this date. */
    static String done(Booking date) {
        return date.state().holdUntil() == null ? "?done=series" : "?done=seriesRequested";
    }

    public void addTo(RoutesConfig routes) {
        routes.get("/resources/{id}/weekly", ctx -> pages.render(ctx, "series.jte", view(ctx)));
        routes.post("/resources/{id}/weekly", this::book);
    }

    private View view(Context ctx) {
        Page page = pages.page(ctx);
        Member actor = pages.member(page);
        Form query = new Form(page, ctx.queryParamMap(), null);
        Resource resource = pages.useCases().resources().get(ResourcePages.id(ctx));
        Slot slot = resource.rules()
                .slotAt(ctx.queryParamAsClass("start", Instant.class).get(), (int)
                        query.minutes(resource.rules().shortestLength()).toMinutes());
        Member member = query.has("member") ? pages.useCases().accounts().get(actor, query.id("member")) : actor;
        int visitsLeft = pages.useCases().passes().of(actor, member.id()).stream()
                .filter(pass -> pass.covers(resource, slot))
                .mapToInt(Pass::remaining)
                .sum();
        return new View(
                Form.of(query.has("member") ? page.ofStudio() : page, ctx),
                resource,
                slot,
                member,
                visitsLeft,
                List.of());
    }

    private void book(Context ctx) {
        View view = view(ctx);
        Form form = view.form();
        Member actor = pages.member(form.page());
        UUID memberId = view.member().id();
        BookingWindow window = actor.role().runsDesk() ? BookingWindow.OVERRIDDEN : BookingWindow.ENFORCED;
        var first = new Seats.SeatRequest(actor, memberId, view.resource().id(), view.slot(), window);
        try {
            limits.countBooking(ctx, actor, false);
            Booking date = pages.useCases()
                    .series()
                    .book(first, form.count("weeks"), form.has("skip"))
                    .dates()
                    .getFirst()
                    .booking();

            pages.go(ctx, (memberId.equals(actor.id()) ? "/bookings" : "/studio/members/" + memberId) + done(date));
        } catch (SeriesConflicts refused) {
            pages.render(ctx.status(409), "series.jte", view.refused(form, refused.conflicts()));
        } catch (Refusal refusal) {
            pages.render(ctx, "series.jte", view.refused(form.refused(ctx, refusal), List.of()));
        }
    }
}
