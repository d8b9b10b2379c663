package dev.bookpost.http.studio.pages.booking;

import dev.bookpost.application.studio.access.Access;
import dev.bookpost.application.studio.booking.Bookings;
import dev.bookpost.application.studio.booking.ChangeConsent;
import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.booking.Visit;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.refusal.Refusal;
import dev.bookpost.domain.studio.time.Slot;
import dev.bookpost.http.studio.pages.Form;
import dev.bookpost.http.studio.pages.Page;
import dev.bookpost.http.studio.pages.Pages;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** Lets operators extend or shorten a booking that is running. */
@NullMarked
public record EndTimePage(Pages pages) {
    /** The running booking, and the form that changes its end. */
    public record View(Page page, Form form, Visit visit) {
        public BookedTime time() {
            return new BookedTime(form, visit.booking(), visit.resource());
        }

        public int currentMinutes() {
            return (int) visit.booking().slot().length().toMinutes();
        }
    }

    public void addTo(RoutesConfig routes) {
        routes.get("/bookings/{id}/end", ctx -> pages.render(ctx, "endtime.jte", view(ctx)));
        routes.post("/bookings/{id}/end", this::save);
    }

    private View view(Context ctx) {
        Page page = pages.page(ctx);
        Member operator = pages.member(page);
        Access.toRunDesk(operator);
        return new View(
                page.ofStudio(),
                Form.of(page, ctx),
                pages.useCases().bookings().visit(operator, ResourcePages.id(ctx)));
    }

    private void save(Context ctx) {
        View view = view(ctx);
        Member operator = pages.member(view.page());
        Booking booking = view.visit().booking();
        Bookings bookings = pages.useCases().bookings();
        try {
            Slot slot = Slot.of(booking.slot().start(), view.form().minutes(view.currentMinutes()));
            if (view.form().typed("again").isEmpty()
                    && bookings.atSameTime(operator, booking, slot).isPresent()) {
                throw new Refusal(Refusal.Code.WRONG_STATE, Map.of("again", "book.held.member"), List.of());
            }
            pages.go(
                    ctx,
                    bookings.reschedule(
                                    operator, booking.id(), slot, view.time().moveTo(slot, ChangeConsent.of(false)))
                            .booking());
        } catch (Refusal refusal) {
            pages.render(ctx, "endtime.jte", new View(view.page(), view.form().refused(ctx, refusal), view.visit()));
        }
    }
}
