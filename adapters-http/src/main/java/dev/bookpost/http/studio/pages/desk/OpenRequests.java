package dev.bookpost.http.studio.pages.desk;

import dev.bookpost.application.studio.desk.PendingRequests;
import dev.bookpost.http.studio.pages.Form;
import dev.bookpost.http.studio.pages.Look;
import dev.bookpost.http.studio.pages.Page;
import dev.bookpost.http.studio.pages.Pages;
import dev.bookpost.http.studio.pages.booking.BookingPages.Booked;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** The earliest approval requests and waitlist offers, of any day. A weekly request counts once. */
@NullMarked
public record OpenRequests(Page page, List<Card> shown, boolean hasMore) {
    private static final int MAX_SHOWN = 100;

    /** A request, and what its decision covers besides this date. */
    public record Card(Booked booked, String description) {}

    static OpenRequests read(Pages pages, Form form) {
        Page page = form.page();
        List<PendingRequests.Request> found =
                pages.useCases().pendingRequests().first(pages.member(page), MAX_SHOWN + 1, page.texts());
        List<Card> shown = found.stream()
                .limit(MAX_SHOWN)
                .map(request -> new Card(Booked.ofRequest(pages, form, request.visit()), request.description()))
                .toList();
        return new OpenRequests(page, shown, found.size() > MAX_SHOWN);
    }

    public String title() {
        long approvals = shown.stream()
                .filter(request -> request.booked().look() != Look.OFFERED)
                .count();
        return page.join(
                approvals == 0 ? "" : page.text("schedule.requests", approvals),
                approvals == shown.size() ? "" : page.text("waitlist.offers"));
    }
}
